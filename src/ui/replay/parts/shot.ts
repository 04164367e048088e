/** What the picture of an exchange is made from, and what it returns. */
import { observed } from '../../../protocol/evidence.ts';
import { type Caption, fact, type Fact } from '../../../protocol/cited-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { citeReport } from '../command/call-evidence.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Named } from './texts.ts';

/** One click. */
export interface Shot extends Caption {
  /** The instant that it shows. */
  readonly atUs: number;
  readonly chapter: Named<'chapter'>;
  /** The keys of the objects that it is about. */
  readonly subjects?: readonly string[];
  readonly draw: Drawing;
}

export type Picture = (exchange: Exchange, command: Command, t: Translate) => readonly Shot[];

/** When the user had the whole answer. */
export const answeredAtUs = ({ output, calls, hops }: Exchange, { prompt }: Command): number =>
  output.at(-1)?.atUs ??
  calls.at(-1)?.response?.dueAtUs ??
  (calls.at(-1)?.request ?? hops.at(-1))?.dueAtUs ??
  prompt.atUs;

/** Such as `kubectl`, `helm` or `curl`. The simulated minikube runs kubectl for its requests. */
export const clientOf = ({ run: { command, caller }, program }: Exchange): string =>
  caller === 'minikube' ? caller : ((command || program).split(' ')[0] ?? '');

/** It cites a request that names the program, or else the program's report. */
export function citedClientOf(exchange: Exchange, command: Command): Fact<string> {
  const name = clientOf(exchange);
  const call = exchange.allCalls.find(({ facts }) => facts?.program.startsWith(name));
  const evidence = call ? observed(call.request) : citeReport(command, (one) => one.command.startsWith(name));
  return fact(name, evidence);
}
