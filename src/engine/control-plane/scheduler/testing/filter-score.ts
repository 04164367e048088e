/** One case of `scheduler-filter-score`: every verdict and figure of a decision, in the shape in which they were recorded. */
import { schedulePod } from '../../../../scheduling/framework/cycle.ts';
import { filterNode, preFilter, type PreFiltered } from '../../../../scheduling/framework/filtering.ts';
import type { Snapshot } from '../../../../scheduling/framework/framework.ts';
import type { NodeInfo } from '../../../../scheduling/framework/node-info.ts';
import { podInfoOf } from '../../../../scheduling/framework/pod-info.ts';
import { type Profile, profileOf } from '../../../../scheduling/framework/profile.ts';
import { scoreNodes } from '../../../../scheduling/framework/scoring.ts';
import { postFilterOf } from './post-filter.ts';
import {
  type RecordedCluster,
  snapshotOfCase,
  type Verdict,
  verdictOf,
} from '../../../../scheduling/framework/testing/recorded-cluster.ts';

type Table<T> = Record<string, Record<string, T>>;

function preFilterOf({ skipped, restricted, refusal }: PreFiltered): object {
  if (refusal !== null)
    return {
      code: 'UnschedulableAndUnresolvable',
      plugin: refusal.plugin,
      reasons: [refusal.message],
      skipFilter: [...skipped].sort(),
    };
  return {
    code: 'Success',
    ...(restricted === null ? {} : { nodeNames: [...restricted.names].sort(), restrictedBy: restricted.by }),
    skipFilter: [...skipped].sort(),
  };
}

/** Each filter alone on each node. */
function filterTable(
  { filters }: Profile,
  { active }: PreFiltered,
  nodes: readonly NodeInfo[],
): Table<Verdict> {
  return Object.fromEntries(
    nodes.map((node) => [
      node.name,
      Object.fromEntries(
        active.map(({ plugin, filter }) => [filters[plugin]?.name ?? '', verdictOf(filter.check(node))]),
      ),
    ]),
  );
}

function scoreTables(
  profile: Profile,
  input: RecordedCluster,
  snapshot: Snapshot,
  feasible: readonly NodeInfo[],
) {
  const places = feasible.map((node) => snapshot.nodes.indexOf(node));
  const { columns, totals, skipped } = scoreNodes(profile.scorers, podInfoOf(input.pod), snapshot, places);
  const table = (valueOf: (column: (typeof columns)[number], i: number) => number): Table<number> =>
    Object.fromEntries(
      feasible.map(({ name }, i) => [
        name,
        Object.fromEntries(
          columns.map((column) => [profile.scorers[column.plugin]?.name ?? '', valueOf(column, i)]),
        ),
      ]),
    );
  const weightOf = (plugin: number) => profile.scorers[plugin]?.weight ?? 0;
  const highest = Math.max(...totals);
  return {
    preScore: { code: 'Success', skipScore: [...skipped].sort() },
    score: {
      raw: table(({ raw }, i) => raw[i] ?? 0),
      normalized: table(({ normalized }, i) => normalized[i] ?? 0),
      weighted: table(({ plugin, normalized }, i) => (normalized[i] ?? 0) * weightOf(plugin)),
      total: Object.fromEntries(feasible.map(({ name }, i) => [name, totals[i] ?? 0])),
    },
    best: feasible
      .filter((_, i) => totals[i] === highest)
      .map(({ name }) => name)
      .sort(),
  };
}

export function filterAndScore(input: RecordedCluster): object {
  const profile = profileOf({ schedulerName: 'default-scheduler', pluginConfig: input.pluginConfig ?? [] });
  const snapshot = snapshotOfCase(input);
  const { nodes, nominated } = snapshot;
  const pod = podInfoOf(input.pod);
  const prepared = preFilter(profile.filters, pod, snapshot);
  const record = schedulePod({
    pod,
    attempt: 1,
    snapshot,
    profile,
    startIndex: 0,
    nowUs: 0,
    draw: () => 0,
  });
  const failure = record.chosen === '' ? { error: record.fitError } : {};
  const afterwards =
    record.chosen === '' && nodes.length > 0
      ? {
          errorAfterPreemption: record.message,
          postFilter: postFilterOf(record),
          unschedulablePlugins: [...record.rejectors].sort(),
        }
      : {};
  const early = { preFilter: preFilterOf(prepared), ...failure, ...afterwards };
  if (prepared.refusal !== null) return early;
  const refusals = nodes.map((node) => filterNode(prepared.active, pod, node, nominated.get(node.name)));
  const feasible = nodes.filter(
    ({ name }, i) => refusals[i] === null && (prepared.restricted?.names.includes(name) ?? true),
  );
  const late = {
    ...early,
    filter: filterTable(profile, prepared, nodes),
    combined: Object.fromEntries(
      nodes.map(({ name }, i) => {
        const refusal = refusals[i] ?? null;
        return [
          name,
          verdictOf(refusal, refusal === null ? undefined : profile.filters[refusal.plugin]?.name),
        ];
      }),
    ),
    feasible: feasible.map(({ name }) => name).sort(),
  };
  if (feasible.length === 0) return nodes.length === 0 ? { ...late, internalError: true } : late;
  return {
    ...late,
    evaluatedNodes: record.looked.length,
    feasibleNodes: record.feasible.length,
    ...scoreTables(profile, input, snapshot, feasible),
  };
}
