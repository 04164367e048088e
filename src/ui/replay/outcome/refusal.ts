/** Finds the part of a command that failed, although another part was written. */
import { type Cited, observed, observedAll } from '../../../protocol/evidence.ts';
import { resultOf, resultsOf } from '../../../protocol/program-call.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Command } from '../command/command.ts';
import { isClient } from '../command/local-run.ts';
import { isNotice } from '../command/notice.ts';
import type { Printed } from '../command/printed.ts';
import type { Run } from '../command/runs.ts';
import { linesOf } from '../parts/output.ts';

export interface Refusal {
  /** The HTTP status, or 0 if the error is the client's own. */
  readonly code: number;
  readonly request?: HopEvent;
  /** The rejected requests. An eviction that a drain keeps trying counts once. */
  readonly rejections: readonly Cited[];
  readonly message: string;
  readonly atUs: number;
  /** What the command could not write. */
  readonly objects: readonly (Cited &
    Readonly<{ key: string; kind: string; name: string; isSent: boolean }>)[];
}

const isError = (event: Printed): boolean =>
  event.stream === 'stderr' && !event.isHarmless && !isNotice(event);

const isErrorOf = ({ id }: Run, event: Printed): boolean =>
  isError(event) && event.programs?.pieces.some(({ by }) => by === id) === true;

/** The rejections that the client reported, and that no retry made up for. */
function rejectionsOf({ exchanges }: Command): readonly Call[] {
  const all = exchanges.flatMap(({ allCalls }) => allCalls);
  const isRetried = ({ request, attributes }: Call) =>
    all.some(
      ({ request: { id, verb, label, subject }, code }) =>
        id > request.id &&
        code > 0 &&
        code < 400 &&
        [verb, label, subject].join() === [request.verb, request.label, request.subject].join() &&
        (verb !== 'POST' || attributes.subresource === 'eviction'),
    );
  return exchanges
    .filter(({ kind, output }) => kind === 'rejected' && output.some(isError))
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

/** A document of an unknown kind is never sent, so only its client's report names it. */
function unknownObjectsOf(run: Run, { output }: Command): Refusal['objects'] {
  const evidence = observedAll(output.filter((event) => isErrorOf(run, event)));
  return resultsOf(run, 'unknown-kind').flatMap(({ name: kind, object: name }) =>
    name === undefined || evidence === undefined ? [] : { key: '', kind, name, isSent: false, evidence },
  );
}

/** Chooses the line that is quoted, and leaves out the start of one that would bury its cause. */
function quoteOf(errors: readonly Printed[]): string {
  const lines = linesOf(errors).map(({ text }) => text);
  const line = lines.find((text) => /^error\b/i.test(text)) ?? lines.at(-1) ?? '';
  return line.slice(Math.max(0, line.indexOf('no matches for kind')));
}

/** At this instant, a drain is still retrying evictions, and only budgets have refused them. */
export function awaitsBudget(command: Command, us: number): boolean {
  const drains = command.runs.filter((run) => run.command === 'kubectl drain');
  const rejections = rejectionsOf(command);
  return (
    (command.exit?.atUs ?? Number.POSITIVE_INFINITY) > us &&
    drains.some(({ exitCode, hasFailed }) => exitCode === undefined || !hasFailed) &&
    rejections.length > 0 &&
    rejections.every(({ refusal }) => refusal?.kind === 'budget')
  );
}

export function refusalOf(command: Command): Refusal | undefined {
  const { runs, output } = command;
  const rejections = rejectionsOf(command);
  const named = [...rejections.map(objectOf), ...runs.flatMap((run) => unknownObjectsOf(run, command))];
  const objects = [...new Map(named.map((one) => [`${one.kind}/${one.name}`, one])).values()];
  const [rejected] = rejections;
  if (rejected) {
    const { code, message, request } = rejected;
    const idOf = (call: Call) =>
      call.attributes.subresource === 'eviction' ? call.request.subject : call.request.id;
    const each = [...new Map(rejections.map((call) => [idOf(call), objectOf(call)])).values()];
    return { code, request, rejections: each, message, atUs: request.atUs, objects };
  }
  // A pipe or a later command hides the exit code. Ctrl-C is no failure.
  const failed = runs.find(
    (run) =>
      isClient(run) &&
      run.hasFailed &&
      !resultOf(run, 'remote-exit') &&
      output.some((event) => isErrorOf(run, event)),
  );
  const { text: exit = '0', atUs: exitUs = 0 } = command.exit ?? {};
  if (exit === '130' || (exit === '0' && failed === undefined)) return undefined;
  const errors = output.filter((event) => (failed ? isErrorOf(failed, event) : isError(event)));
  return { code: 0, rejections: [], message: quoteOf(errors), atUs: errors.at(-1)?.atUs ?? exitUs, objects };
}
