/** Finds the part of a command that failed, although another part was written. */
import { type Cited, observed } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Command } from '../command/command.ts';
import { linesOf } from '../parts/output.ts';

export interface Refusal {
  /** The HTTP status, or 0 if the error is the client's own. */
  readonly code: number;
  readonly request?: HopEvent;
  readonly message: string;
  readonly atUs: number;
  /** What the command could not write. */
  readonly objects: readonly (Cited &
    Readonly<{ key: string; kind: string; name: string; isSent: boolean }>)[];
}

const ERROR = /^error\b/i;
/** A document of an unknown kind is never sent, so only the output names it. */
const UNKNOWN_KIND = /for name: "([^"]*)".*no matches for kind "([^"]*)"/;

/** The rejections that the client reported, and that no retry made up for. */
function rejectionsOf({ exchanges }: Command): readonly Call[] {
  const all = exchanges.flatMap(({ allCalls }) => allCalls);
  const isRetried = ({ request }: Call) =>
    all.some(
      ({ request: { id, verb, label, subject }, code }) =>
        id > request.id &&
        code > 0 &&
        code < 400 &&
        [verb, label, subject].join() === [request.verb, request.label, request.subject].join() &&
        (verb !== 'POST' || label.includes('/eviction')),
    );
  return exchanges
    .filter(({ kind, output }) => kind === 'rejected' && linesOf(output).some(({ isError }) => isError))
    .flatMap(({ calls }) => calls)
    .filter((call) => call.code >= 400 && !isRetried(call));
}

function objectOf({
  request,
  facts,
  attributes: { name, resource, subresource },
}: Call): Refusal['objects'][number] {
  const sent = facts?.sent as { readonly metadata?: { readonly name?: unknown } } | null | undefined;
  const own = sent?.metadata?.name;
  return {
    key: request.subject,
    evidence: observed(request),
    isSent: true,
    kind: subresource === 'eviction' ? 'Pod' : (facts?.kind ?? resource ?? ''),
    name: name || (typeof own === 'string' ? own : ''),
  };
}

export function refusalOf(command: Command): Refusal | undefined {
  const errors = command.output.flatMap((event) =>
    linesOf([event]).flatMap(({ text, isError }) => (isError ? { text, atUs: event.atUs, event } : [])),
  );
  const rejections = rejectionsOf(command);
  const unknown = errors.flatMap(({ text, event }) => {
    const [, name = '', kind] = UNKNOWN_KIND.exec(text) ?? [];
    return kind === undefined ? [] : { key: '', kind, name, isSent: false, evidence: observed(event) };
  });
  const named = [...rejections.map(objectOf), ...unknown];
  const objects = [...new Map(named.map((one) => [`${one.kind}/${one.name}`, one])).values()];
  const [rejected] = rejections;
  if (rejected) {
    const { code, message, request } = rejected;
    return { code, request, message, atUs: request.atUs, objects };
  }
  // A pipe or a later command hides the exit code. Ctrl-C is no failure.
  const error = errors.find(({ text }) => ERROR.test(text) || UNKNOWN_KIND.test(text));
  const { text: exit = '0', atUs: exitUs = 0 } = command.exit ?? {};
  if (exit === '130' || (exit === '0' && error === undefined)) return undefined;
  const { text: message = '', atUs = exitUs } = error ?? errors.at(-1) ?? {};
  return {
    code: 0,
    message: message.slice(Math.max(0, message.indexOf('no matches for kind'))),
    atUs,
    objects,
  };
}
