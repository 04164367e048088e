/** Which of the fitting clusters get the object, when it has to be spread over so many clusters or regions. Models pkg/scheduler/core/spreadconstraint. */
import type { BindingSpec, Placement, SpreadConstraint } from '../types.ts';
import { byScoreAndCapacity, type Candidate, type Refusal } from './candidate.ts';
import { chooseRegions, type Region } from './region-choice.ts';

/** What one unit of a group's main figure weighs beside the scores of its clusters. */
const UNIT = 1000;

type Bounds = Required<Pick<SpreadConstraint, 'minGroups' | 'maxGroups'>>;

const refusal = (message: string): Refusal => ({
  reason: 'SchedulerError',
  message: `failed to select clusters: ${message}`,
});

function boundsOf({ spreadConstraints = [] }: Placement, field: string): Bounds | undefined {
  const found = spreadConstraints.find(
    ({ spreadByField, spreadByLabel }) => (spreadByField ?? (spreadByLabel ? '' : 'cluster')) === field,
  );
  return found && { minGroups: found.minGroups ?? 1, maxGroups: found.maxGroups ?? 0 };
}

export const isDivided = ({ replicaScheduling }: Placement): boolean =>
  replicaScheduling !== undefined && replicaScheduling.replicaSchedulingType !== 'Duplicated';

/** Weights that somebody has written down say where replicas go, so that there is nothing to be spread. */
function hasFixedWeights({ replicaScheduling }: Placement): boolean {
  const { replicaDivisionPreference = 'Weighted', weightPreference } = replicaScheduling ?? {};
  return replicaDivisionPreference === 'Weighted' && !weightPreference?.dynamicWeight;
}

const totalCapacityOf = (candidates: readonly Candidate[]): number =>
  candidates.reduce((total, { available }) => total + available, 0);

/** The best `count`; when there is too little room in them, others with more take the places of the last. */
function selectWithRoom(sorted: readonly Candidate[], count: number, replicas: number): readonly Candidate[] {
  const chosen = sorted.slice(0, count);
  const rest = sorted.slice(count);
  for (let last = count - 1; last >= 0 && totalCapacityOf(chosen) < replicas; last -= 1) {
    const weakest = chosen[last] as Candidate;
    const roomiest = rest.reduce((best, one) => (one.available > best.available ? one : best), weakest);
    if (roomiest === weakest) continue;
    rest[rest.indexOf(roomiest)] = weakest;
    chosen[last] = roomiest;
  }
  return totalCapacityOf(chosen) < replicas ? [] : chosen;
}

function selectByCluster(
  sorted: readonly Candidate[],
  { minGroups, maxGroups }: Bounds,
  replicas: number | null,
): readonly Candidate[] | Refusal {
  if (sorted.length < minGroups)
    return refusal('the number of feasible clusters is less than spreadConstraint.MinGroups');
  const count = Math.min(sorted.length, maxGroups);
  if (replicas === null) return sorted.slice(0, count);
  const chosen = selectWithRoom(sorted, count, replicas);
  return chosen.length > 0 ? chosen : refusal(`no enough resource when selecting ${count} clusters`);
}

const scoreOf = (candidates: readonly Candidate[]): number =>
  Math.floor(candidates.reduce((total, { score }) => total + score, 0) / candidates.length);

/** What a region is worth: how many of its clusters could run everything, or how many of its part of the replicas it has room for. */
function weightOf(
  members: readonly Candidate[],
  spec: BindingSpec,
  regions: number,
  clusters: number,
): number {
  const { replicas = 0, placement = {} } = spec;
  if (!isDivided(placement)) {
    const able = members.filter(({ available }) => available >= replicas);
    return able.length === 0 ? 0 : able.length * UNIT + scoreOf(able);
  }
  const part = Math.ceil(replicas / regions);
  let room = 0;
  for (const [i, { available }] of members.entries()) {
    room += available;
    if (i + 1 >= Math.max(clusters, regions) && room >= part)
      return part * UNIT + scoreOf(members.slice(0, i + 1));
  }
  return Math.min(room, part) * UNIT + scoreOf(members);
}

function regionsOf(
  sorted: readonly Candidate[],
  spec: BindingSpec,
  regions: Bounds,
  clusters: Bounds,
): readonly Region<Candidate>[] {
  const found = new Map<string, Candidate[]>();
  for (const candidate of sorted) {
    const { region = '' } = candidate.cluster.spec;
    const members = found.get(region);
    if (members === undefined) found.set(region, [candidate]);
    else members.push(candidate);
  }
  found.delete('');
  return [...found].map(([name, members]) => ({
    name,
    members,
    weight: weightOf(members, spec, regions.minGroups, clusters.minGroups),
  }));
}

/** The best cluster of each region, and then the best of what is left. */
function selectByRegion(
  sorted: readonly Candidate[],
  spec: BindingSpec,
  bounds: Bounds,
  clusters: Bounds,
): readonly Candidate[] | Refusal {
  const regions = regionsOf(sorted, spec, bounds, clusters);
  if (regions.length < bounds.minGroups)
    return refusal('the number of feasible region is less than spreadConstraint.MinGroups');
  const chosen = chooseRegions(regions, bounds.minGroups, bounds.maxGroups, clusters.minGroups);
  if (chosen.length === 0)
    return refusal('the number of clusters is less than the cluster spreadConstraint.MinGroups');
  const firsts = chosen.flatMap(({ members }) => members.slice(0, 1));
  const others = chosen.flatMap(({ members }) => members.slice(1)).sort(byScoreAndCapacity);
  return [...firsts, ...others.slice(0, Math.max(0, clusters.maxGroups - firsts.length))];
}

/** The clusters among which replicas are assigned, of those that fit, the best first. */
export function selectClusters(
  sorted: readonly Candidate[],
  spec: BindingSpec,
): readonly Candidate[] | Refusal {
  const { placement = {}, replicas = 0 } = spec;
  if ((placement.spreadConstraints ?? []).length === 0) return sorted;
  if (isDivided(placement) && hasFixedWeights(placement)) return sorted;
  const [regions, clusters] = [boundsOf(placement, 'region'), boundsOf(placement, 'cluster')];
  if (regions !== undefined)
    return selectByRegion(sorted, spec, regions, clusters ?? { minGroups: 0, maxGroups: 0 });
  if (clusters !== undefined)
    return selectByCluster(sorted, clusters, isDivided(placement) ? replicas : null);
  return refusal('just support cluster and region spread constraint');
}
