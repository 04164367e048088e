/** `kubectl get pods,podmetrics` prints tables from two servers. */
import { resultsOf } from '../../../protocol/program-call.ts';
import { resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import type { Exchange } from './command.ts';

/** Leaves an exchange the tables that its own requests have filled. kubectl prints each in one piece. */
export function withOwnTables(exchange: Exchange): Exchange {
  const { run, calls, output } = exchange;
  const own = new Set(calls.map(resourceKeyOf));
  const tables = resultsOf(run, 'table');
  const printed = output.filter(({ stream, by }) => stream === 'stdout' && by);
  const isOwn = (i: number) => i < 0 || own.has(tables[i]?.resource ?? '');
  return { ...exchange, output: output.filter((piece) => isOwn(printed.indexOf(piece))) };
}

/** After a pipe, or in one document, the parts cannot be told apart. */
export const hasSeparateTables = ({ run, output }: Pick<Exchange, 'run' | 'output'>): boolean =>
  run.stages.length === 0 &&
  resultsOf(run, 'table').length === output.filter(({ stream, by }) => stream === 'stdout' && by).length;
