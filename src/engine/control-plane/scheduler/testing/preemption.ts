/** One case of `preemption`: who may evict whom, in the shape in which it was recorded. */
import { schedulePod } from '../../../../scheduling/framework/cycle.ts';
import type { Refusal } from '../../../../scheduling/framework/filtering.ts';
import { podInfoOf } from '../../../../scheduling/framework/pod-info.ts';
import { profileOf } from '../../../../scheduling/framework/profile.ts';
import { postFilterOf } from './post-filter.ts';
import {
  type RecordedCluster,
  snapshotOfCase,
  type Verdict,
  verdictOf,
} from '../../../../scheduling/framework/testing/recorded-cluster.ts';

export function findVictims(input: RecordedCluster): object {
  const profile = profileOf({ schedulerName: 'default-scheduler', pluginConfig: input.pluginConfig ?? [] });
  const snapshot = snapshotOfCase(input);
  const record = schedulePod({
    pod: podInfoOf(input.pod),
    attempt: 1,
    snapshot,
    profile,
    startIndex: 0,
    nowUs: 0,
    draw: () => 0,
  });
  const said = (refusal: Refusal | null): Verdict =>
    verdictOf(refusal, refusal === null ? undefined : profile.filters[refusal.plugin]?.name);
  const { preemption } = record;
  const early = {
    error: record.fitError,
    errorAfterPreemption: record.message,
    nodes: Object.fromEntries(
      record.looked.map((index, at) => [snapshot.nodes[index]?.name, said(record.refusals[at] ?? null)]),
    ),
    eligible: preemption?.ineligible === '',
    postFilter: postFilterOf(record),
  };
  if (preemption === null) return early;
  if (preemption.ineligible !== '') return { ...early, notEligible: preemption.ineligible };
  const { potentialNodes, candidates, rejected } = preemption;
  if (potentialNodes.length === 0) return { ...early, potentialNodes };
  return {
    ...early,
    potentialNodes: [...potentialNodes].sort(),
    candidates: Object.fromEntries(
      candidates.map(({ node, pods, violations }) => [
        node,
        { victims: pods.map(({ key }) => key), pdbViolations: violations },
      ]),
    ),
    rejected: Object.fromEntries([...rejected].map(([node, refusal]) => [node, said(refusal)])),
    bestAnyOf: [...preemption.tied].sort(),
  };
}
