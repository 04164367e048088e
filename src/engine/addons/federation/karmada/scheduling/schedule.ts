/** One scheduling of one object, as a pure function that tells how it came about. Models pkg/scheduler/core/generic_scheduler.go. */
import type { BindingSpec, BindingStatus, Cluster, TargetCluster } from '../types.ts';
import { assignReplicas } from './assign.ts';
import { byScoreAndCapacity, type Candidate, isRefusal, type Refusal } from './candidate.ts';
import { estimate } from './estimate.ts';
import { filterPlugins, hasCluster, type FilterInput } from './filters.ts';
import { selectClusters } from './select.ts';

/** The most that a plugin gives. */
const SCORE_MAX = 100;

/** What became of one cluster. */
export interface Verdict {
  readonly cluster: string;
  /** Why it does not fit; empty when it does. */
  readonly refused: string;
  readonly score: number;
  readonly room: number;
  readonly replicas: number;
}

export interface Outcome {
  readonly verdicts: readonly Verdict[];
  /** Where the object goes; nowhere after a refusal. */
  readonly targets: readonly TargetCluster[];
  readonly refusal: Refusal | null;
}

/** `0/3 clusters are available: 1 …, 2 ….` */
function fitMessage(total: number, reasons: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const texts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
  return `0/${total} clusters are available: ${texts.length === 0 ? 'no cluster exists' : texts.join(', ')}.`;
}

function targetsOf(
  candidates: readonly Candidate[],
  spec: BindingSpec,
  status: BindingStatus,
): readonly TargetCluster[] | Refusal {
  const selected = selectClusters(candidates, spec);
  return isRefusal(selected) ? selected : assignReplicas(selected, spec, status);
}

function candidateOf(cluster: Cluster, spec: BindingSpec): Candidate {
  const { name = '' } = cluster.metadata;
  const room = estimate(cluster, spec);
  const own = spec.clusters?.find((target) => target.name === name)?.replicas ?? 0;
  return { name, cluster, score: hasCluster(spec, name) ? SCORE_MAX : 0, room, available: room + own };
}

function refusalOf(question: FilterInput): string {
  for (const { refuse } of filterPlugins) {
    const refused = refuse(question);
    if (refused !== undefined) return refused;
  }
  return '';
}

/** `affinityName` is that of the affinity to go by, where a placement has several. */
export function schedule(
  clusters: Iterable<Cluster>,
  spec: BindingSpec,
  status: BindingStatus,
  affinityName = '',
): Outcome {
  const { placement = {} } = spec;
  const present = [...clusters].filter(({ metadata }) => !metadata.deletionTimestamp);
  const refusals = present.map((cluster) => refusalOf({ spec, placement, affinityName, cluster }));
  const candidates = present
    .filter((_, i) => refusals[i] === '')
    .map((cluster) => candidateOf(cluster, spec));
  const found: readonly TargetCluster[] | Refusal =
    candidates.length === 0
      ? { reason: 'NoClusterFit', message: fitMessage(present.length, refusals) }
      : targetsOf([...candidates].sort(byScoreAndCapacity), spec, status);
  const targets = isRefusal(found) ? [] : found;
  const known = new Map(candidates.map((candidate) => [candidate.name, candidate]));
  const assigned = new Map(targets.map(({ name, replicas = 0 }) => [name, replicas]));
  const verdicts = present.map(({ metadata: { name: cluster = '' } }, i): Verdict => {
    const { score = 0, room = 0 } = known.get(cluster) ?? {};
    return { cluster, refused: refusals[i] ?? '', score, room, replicas: assigned.get(cluster) ?? 0 };
  });
  return { verdicts, targets, refusal: isRefusal(found) ? found : null };
}
