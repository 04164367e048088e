/**
 * One scheduling decision as a pure function: filter ▸ score ▸ pick. What every plugin said of every node is kept in columns and unfolded
 * for people by `decisionOf`. Models kube-scheduler schedule_one.go schedulePod, without extenders.
 */
import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import { filterNode, preFilter, type PreFiltered, type Refusal, roundOfFilters } from './filtering.ts';
import { fitErrorMessage, messageOf } from './fit-error.ts';
import type { FilterPlugin, Snapshot } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { preempt, type Preemption } from './preemption.ts';
import type { Profile } from './profile.ts';
import { type ScoreColumn, type Scored, scoreNodes } from './scoring.ts';
import type { UserPluginRecord } from './user-plugin-record.ts';

const MIN_FEASIBLE_NODES = 100;
const MIN_PERCENTAGE = 5;

export interface DecisionRecord {
  readonly pod: PodInfo;
  readonly profile: SchedulerProfile;
  readonly attempt: number;
  readonly startedAtUs: number;
  readonly snapshot: Snapshot;
  /** Indexes of the nodes that were looked at, in that order. */
  readonly looked: readonly number[];
  /** By position in `looked`: null where the node fits. */
  readonly refusals: readonly (Refusal | null)[];
  /** Names of filters and scorers that had nothing to do. */
  readonly skippedFilters: readonly string[];
  readonly skippedScores: readonly string[];
  /** Positions in `looked` of the nodes that fit. */
  readonly feasible: readonly number[];
  readonly columns: readonly ScoreColumn[];
  /** By position in `feasible`. */
  readonly totals: readonly number[];
  readonly tied: readonly string[];
  readonly chosen: string;
  /** Plugins that refused some node; they decide which events may help. */
  readonly rejectors: readonly string[];
  /** Why no node fits, and the same with what preemption said; both empty when one does. */
  readonly fitError: string;
  readonly message: string;
  /** What PostFilter found when no node fits; null when it was not asked. */
  readonly preemption: Preemption | null;
  /** Where the next round of the nodes begins. */
  readonly nextStartIndex: number;
  /** Set while the user's plugins are loaded. */
  readonly user?: UserPluginRecord;
}

/** How many nodes that fit are enough. Models numFeasibleNodesToFind. */
export function numFeasibleNodesToFind(nodes: number, { config, scorers }: Profile): number {
  if (scorers.length === 0) return 1;
  if (nodes < MIN_FEASIBLE_NODES) return nodes;
  const percentage =
    config.percentageOfNodesToScore || Math.max(MIN_PERCENTAGE, 50 - Math.trunc(nodes / 125));
  return Math.max(MIN_FEASIBLE_NODES, Math.trunc((nodes * percentage) / 100));
}

export interface CycleInput {
  readonly pod: PodInfo;
  readonly attempt: number;
  readonly snapshot: Snapshot;
  readonly profile: Profile;
  /** Where the round of the nodes begins, so that all get their turn. */
  readonly startIndex: number;
  readonly nowUs: number;
  /** Draws one of several equal nodes: a number in [0, 1). */
  readonly draw: () => number;
}

interface Filtered {
  readonly looked: readonly number[];
  readonly refusals: readonly (Refusal | null)[];
  readonly feasible: readonly number[];
}

const NOTHING_LOOKED: Filtered = { looked: [], refusals: [], feasible: [] };

/** Goes round the nodes from `startIndex` on until enough of them fit. */
function findNodes(
  { pod, snapshot, profile, startIndex }: CycleInput,
  { active, restricted }: PreFiltered,
): Filtered {
  const { nodes } = snapshot;
  const refusalOf = roundOfFilters(profile.filters, active, pod, snapshot);
  const named = restricted === null ? null : new Set(restricted.names);
  const enough = numFeasibleNodesToFind(
    named === null ? nodes.length : nodes.filter(({ name }) => named.has(name)).length,
    profile,
  );
  const looked: number[] = [];
  const refusals: (Refusal | null)[] = [];
  const feasible: number[] = [];
  for (let i = 0; i < nodes.length && feasible.length < enough; i += 1) {
    const index = (startIndex + i) % nodes.length;
    const node = nodes[index];
    if (node === undefined || (named !== null && !named.has(node.name))) continue;
    const refusal = refusalOf(node, index);
    if (refusal === null) feasible.push(looked.length);
    looked.push(index);
    refusals.push(refusal);
  }
  return { looked, refusals, feasible };
}

/** The node where room was made for the Pod is tried first, and taken if it fits. Models evaluateNominatedNode. */
function tryNominatedNode({ pod, snapshot }: CycleInput, { active }: PreFiltered): Filtered | null {
  const name = pod.pod.status?.nominatedNodeName;
  if (!name) return null;
  const index = snapshot.nodes.findIndex((node) => node.name === name);
  const node = snapshot.nodes[index];
  if (node === undefined || filterNode(active, pod, node, snapshot.nominated.get(name)) !== null) return null;
  return { looked: [index], refusals: [null], feasible: [0] };
}

/** Positions of the highest totals. */
function bestOf(totals: readonly number[]): readonly number[] {
  let best = -1;
  let tied: number[] = [];
  totals.forEach((total, position) => {
    if (total > best) {
      best = total;
      tied = [position];
    } else if (total === best) tied.push(position);
  });
  return tied;
}

function rejectorsOf(
  filters: readonly FilterPlugin[],
  { refusals }: Filtered,
  { restricted, refusal }: PreFiltered,
): readonly string[] {
  const rejectors = new Set<string>(restricted?.by);
  for (const one of refusals) if (one !== null) rejectors.add((filters[one.plugin] as FilterPlugin).name);
  if (refusal !== null && refusal.plugin !== '') rejectors.add(refusal.plugin);
  return [...rejectors];
}

/** Would it help if less important Pods left? */
function postFilter(
  { pod, snapshot, profile, draw }: CycleInput,
  { active, refusal }: PreFiltered,
  { looked, refusals }: Filtered,
): Preemption | null {
  if (refusal !== null || snapshot.nodes.length === 0 || !profile.postFilters.includes('DefaultPreemption'))
    return null;
  const byNode = new Map<string, Refusal>();
  looked.forEach((index, at) => {
    const said = refusals[at];
    if (said) byNode.set((snapshot.nodes[index] as NodeInfo).name, said);
  });
  return preempt(pod, snapshot, active, byNode, draw);
}

/** Decides where a Pod goes. `chosen` is empty when no node fits; then `message` is the API's sentence. */
export function schedulePod(input: CycleInput): DecisionRecord {
  const { pod, snapshot, profile, startIndex } = input;
  const { nodes } = snapshot;
  const prepared = preFilter(profile.filters, pod, snapshot);
  const nominated = prepared.refusal === null ? tryNominatedNode(input, prepared) : null;
  const filtered = nominated ?? (prepared.refusal === null ? findNodes(input, prepared) : NOTHING_LOOKED);
  const { looked, feasible, refusals } = filtered;
  const places = feasible.map((at) => looked[at] as number);
  // With one node left there is nothing to compare.
  const scored: Scored =
    places.length > 1
      ? scoreNodes(profile.scorers, pod, snapshot, places)
      : { columns: [], totals: places.map(() => 0), skipped: [] };
  const tied = bestOf(scored.totals).map((position) => (nodes[places[position] as number] as NodeInfo).name);
  const chosen = tied.length > 1 ? tied[Math.floor(input.draw() * tied.length)] : tied[0];
  const fitError = chosen === undefined ? fitErrorMessage(nodes.length, refusals, prepared) : '';
  const preemption = chosen === undefined ? postFilter(input, prepared, filtered) : null;
  const went = nominated === null ? looked.length : 0;
  return {
    pod,
    profile: profile.config,
    attempt: input.attempt,
    startedAtUs: input.nowUs,
    snapshot,
    looked,
    refusals,
    skippedFilters: prepared.skipped,
    skippedScores: scored.skipped,
    feasible,
    columns: scored.columns,
    totals: scored.totals,
    tied,
    chosen: chosen ?? '',
    rejectors: rejectorsOf(profile.filters, filtered, prepared),
    fitError,
    message:
      chosen === undefined
        ? messageOf(fitError, nodes.length, prepared, preemption, profile.postFilters)
        : '',
    preemption,
    nextStartIndex: nodes.length === 0 ? 0 : (startIndex + went) % nodes.length,
  };
}
