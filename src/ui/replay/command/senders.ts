/** Groups a line's requests and connections by the program that made them, and gives each group its output. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { type Printed, sendersBehind } from './printed.ts';
import { NO_RUN, type Run, textOf } from './runs.ts';

export interface Sender {
  /** Of several alike in a row, as in a loop, the last one with the results of all. */
  readonly run: Run;
  readonly ids: readonly number[];
  /** Empty for a program that only connects. */
  readonly calls: readonly Call[];
  /** The event with which it began to send. */
  readonly start: number;
  readonly output: readonly Printed[];
}

type Group = Omit<Sender, 'output'>;

/** Programs that agree in this share one picture. Each command in a container, and each explanation, gets its own. */
const likenessOf = ({ run, calls }: Group): string =>
  JSON.stringify([
    run.command,
    run.command === 'kubectl exec' && run.typed,
    run.command === 'kubectl explain' && run.args,
    run.flags['output'],
    run.flags['dry-run'],
    run.stages.map(textOf),
    run.file,
    run.isSubstituted,
    run.hasFailed,
    calls.length > 0,
  ]);

const scopeOf = ({ attributes: { verb, namespace }, query }: Call): string =>
  JSON.stringify([verb, namespace, query.get('labelSelector'), query.get('fieldSelector')]);

/** The picture of a read has one namespace and one selector for each resource. */
function readsOtherScope({ calls }: Group, earlier: Group): boolean {
  const reads = calls.filter(({ kind }) => kind !== 'catalog');
  const [first] = reads;
  if (first === undefined || reads.some(({ kind }) => kind !== 'read')) return false;
  const same = earlier.calls.find((call) => resourceKeyOf(call) === resourceKeyOf(first));
  return same !== undefined && scopeOf(same) !== scopeOf(first);
}

function merged(groups: readonly Group[]): readonly Group[] {
  const all: Group[] = [];
  for (const group of groups) {
    const last = all.at(-1);
    if (last === undefined || likenessOf(last) !== likenessOf(group) || readsOtherScope(group, last))
      all.push(group);
    else
      all[all.length - 1] = {
        run: { ...group.run, results: [...last.run.results, ...group.run.results] },
        ids: [...last.ids, ...group.ids],
        calls: [...last.calls, ...group.calls],
        start: last.start,
      };
  }
  return all;
}

/** The trace does not say which program a connection is from, so all of a line's count as one. */
function connectorOf(runs: readonly Run[], [first]: readonly HopEvent[]): readonly Group[] {
  const own = runs.filter((run) => resultOf(run, 'tunnel') ?? resultOf(run, 'network'));
  const [run] = own;
  return run ? [{ run, ids: own.map(({ id }) => id), calls: [], start: first?.id ?? 0 }] : [];
}

export function sendersOf(
  runs: readonly Run[],
  calls: readonly Call[],
  connections: readonly HopEvent[],
  output: readonly Printed[],
): readonly Sender[] {
  const byId = new Map(runs.map((run) => [run.id, run]));
  const requesters = [...groupBy(calls, ({ request }) => request.programs?.by ?? 0)].map(
    ([id, own]): Group => ({
      run: byId.get(id) ?? NO_RUN,
      ids: [id],
      calls: own,
      start: own[0]?.request.id ?? 0,
    }),
  );
  const groups = [...merged(requesters), ...connectorOf(runs, connections)];
  const groupOf = new Map(groups.flatMap((group) => group.ids.map((id) => [id, group] as const)));
  const behind = sendersBehind(runs, new Set(groupOf.keys()));
  const ownerOf = ({ by, id }: Printed) => {
    // The terminal's own notices, such as `^C`, belong to whatever was running.
    const candidates = by ? behind(by).flatMap((one) => groupOf.get(one) ?? []) : groups.toReversed();
    // A stage may fail before anything is sent.
    return candidates.find(({ start }) => start < id) ?? candidates.at(-1);
  };
  const printed = groupBy(output, ownerOf);
  return groups.map((group) => ({
    ...group,
    output: (printed.get(group) ?? []).map((piece) =>
      piece.by && !groupOf.has(piece.by) ? { ...piece, isFromStage: true } : piece,
    ),
  }));
}
