/** Derives changes from the obstacles that a trial ran into. Whether they work is for the next trial to say. */
import { groupBy } from '../../base/collections/group-by.ts';
import { closestName } from '../../base/edit-distance.ts';
import { keyOf } from '../../kube/json/value.ts';
import { conditionOf } from '../../kube/pods/pod-status.ts';
import { maxUnavailable, replicasOf } from '../../kube/pods/rolling-update.ts';
import type { Node } from '../../kube/types/node.ts';
import type { NodeSelectorRequirement, Pod } from '../../kube/types/pod.ts';
import { canBePlaced } from '../capacity.ts';
import { withoutPods } from '../cluster.ts';
import { priorityClassesIn } from '../draft.ts';
import type { NodeObstacles, Obstacle } from '../explanation.ts';
import { affinityTargetElsewhere } from '../facts.ts';
import { HOSTNAME, type NodeInfo } from '../framework/node-info.ts';
import { priorityOf } from '../framework/pod-info.ts';
import { shortfallOf } from '../groups.ts';
import { unmetAffinity, unmetSelector } from '../node-requirements.ts';
import { isConditionTaint, isControlPlane } from '../nodes.ts';
import { obstacleId, obstaclesOf, ofKind } from '../obstacles.ts';
import { text } from '../texts.ts';
import type { Change, Plan } from './change.ts';
import { createClaim } from './new-claim.ts';
import { label, uncordon, untaint } from './node-changes.ts';
import * as rules from './pod-changes.ts';
import { smallerRequest } from './smaller-request.ts';
import type { Target } from './target.ts';
import { type Outcome, withStrategyOf } from './trial.ts';

const MAX_GROUPS = 12;
const MAX_STEPS_PER_GROUP = 24;

/** Nodes with the same obstacles, in a trial that failed. */
interface Group {
  readonly target: Target;
  readonly plan: Plan;
  readonly outcome: Outcome;
  /** The nearest miss is first. */
  readonly nodes: readonly NodeObstacles[];
  readonly first: NodeObstacles;
  /** These nodes and those that only lack room, without the Pods that an edit replaces. */
  readonly hosts: () => readonly NodeInfo[];
}

const each = (changes: readonly Change[]): readonly Plan[] => changes.map((change) => [change]);

/** Set if the node has a similar label for each unmet one. */
function correctionOf(unmet: readonly NodeSelectorRequirement[], { metadata }: Node): readonly Change[] {
  const labels = Object.entries(metadata.labels ?? {}).filter(([key]) => key !== HOSTNAME);
  const isNear = (a: string, b: string) => closestName(a, [b]) !== undefined;
  const similar = unmet.flatMap(({ key, values: [value = ''] = [] }) =>
    labels.filter(([k, v]) => (k === key && isNear(value, v)) || (v === value && isNear(key, k))).slice(0, 1),
  );
  return similar.length < unmet.length
    ? []
    : [
        rules.correctSelector(
          unmet.map(({ key }) => key),
          Object.fromEntries(similar),
        ),
      ];
}

function selectorOptions(group: Group): readonly Plan[] {
  // The Pod of a DaemonSet is meant for one node.
  if (group.target.workload.kind === 'DaemonSet') return [];
  const { spec } = group.outcome.pod;
  const { node } = group.first;
  const [selector, affinity] = [unmetSelector(spec, node), unmetAffinity(spec, node)];
  const rest = affinity.length === 0 ? [] : [rules.preferNodes];
  const meant = group.nodes.find((one) => correctionOf(selector, one.node).length > 0)?.node ?? node;
  const edits =
    selector.length === 0
      ? [[]]
      : each([...correctionOf(selector, meant), rules.dropSelector(selector.map(({ key }) => key))]);
  return [...edits.map((edit) => [...edit, ...rest]), ...each(label(group, [...affinity, ...selector]))];
}

/** Doing nothing is an option if the Pods in the way are about to be replaced. */
function waitFor(pods: readonly string[], { target }: Group): readonly Plan[] {
  const replaced = new Set(target.replaced.map((pod) => `pods/${keyOf(pod)}`));
  return pods.every((key) => replaced.has(key)) ? [[]] : [];
}

/** Alternative ways around one obstacle. The taints of a node are handled together. */
function optionsFor(obstacle: Obstacle, group: Group): readonly Plan[] {
  const { cluster, pod } = group.outcome;
  switch (obstacle.kind) {
    case 'resource':
      return each(smallerRequest(group.target, obstacle.resource, obstacle.requested, group.hosts()));
    case 'taint': {
      const taints = ofKind('taint', group.first).map(({ taint }) => taint);
      return obstacle.taint === taints[0] ? each([rules.tolerate(taints), untaint(group, taints)]) : [[]];
    }
    case 'cordon':
      return [[uncordon(group)]];
    case 'selector':
      return selectorOptions(group);
    case 'affinity': {
      const elsewhere = affinityTargetElsewhere(cluster, pod);
      return each([
        ...(elsewhere ? [rules.searchNamespace(elsewhere.namespace)] : []),
        rules.preferPods(obstacle.kind, obstacle.topologyKey),
      ]);
    }
    case 'anti-affinity':
      return [
        ...(obstacle.isTheirs ? [] : [[rules.preferPods(obstacle.kind, obstacle.topologyKey)]]),
        ...waitFor(obstacle.pods, group),
      ];
    case 'spread': {
      const kinds = obstacle.domain === null ? [] : (['honor-taints', 'min-domains'] as const);
      return each(
        [...kinds, 'prefer-spread' as const].map((kind) => rules.relaxSpread(kind, obstacle.topologyKey)),
      );
    }
    case 'host-port':
      return [
        ...(pod.spec.hostNetwork ? [] : [[rules.removeHostPort(obstacle.port)]]),
        ...waitFor(obstacle.pods, group),
      ];
    case 'volume':
      // A StatefulSet creates its claims itself.
      return group.target.workload.kind === 'StatefulSet' ? [] : each(createClaim(cluster, pod, obstacle));
    default:
      return [];
  }
}

/** Every combination of one option for each obstacle. */
function stepsFor(group: Group): readonly Plan[] {
  let steps: readonly Plan[] = [[]];
  for (const obstacle of group.first.obstacles) {
    const options = optionsFor(obstacle, group);
    steps = steps
      .flatMap((step) => options.map((option) => [...step, ...option]))
      .slice(0, MAX_STEPS_PER_GROUP);
  }
  return steps;
}

const isHealthy = (one: NodeObstacles): boolean =>
  (conditionOf(one.node.status, 'Ready')?.status ?? 'True') === 'True' &&
  !ofKind('taint', one).some(({ taint }) => isConditionTaint(taint));

const OS = 'kubernetes.io/os';
const PLATFORM =
  /kubernetes\.io\/(?:os|arch)\b|^taint (?:eks\.amazonaws\.com\/compute-type|virtual-kubelet\.io\/)/;

/** The Pod could be scheduled there, but a real image would not run. */
const isOtherPlatform = ({ node, obstacles }: NodeObstacles, { spec }: Pod): boolean =>
  (node.metadata.labels?.[OS] === 'windows' && spec.nodeSelector?.[OS] !== 'windows') ||
  obstacles.some((one) => PLATFORM.test(obstacleId(one)));

/** Only its size or other Pods are in the way. */
const isCrowded = ({ obstacles }: NodeObstacles): boolean =>
  obstacles.every(({ kind }) => ['resource', 'spread', 'anti-affinity', 'host-port'].includes(kind));

function nodeSteps(target: Target, plan: Plan, outcome: Outcome): readonly Plan[] {
  const all = obstaclesOf(outcome.cluster, outcome.pod);
  const hasWorkers = all.some(({ node }) => !isControlPlane(node));
  const nearestFirst = all
    .filter((one) => isHealthy(one) && !(target.cluster.isReal && isOtherPlatform(one, outcome.pod)))
    .map((one) => ({ one, distance: one.obstacles.length + shortfallOf(one) }))
    .sort((a, b) => a.distance - b.distance)
    .map(({ one }) => one);
  const vacated = new Map(
    withoutPods(target.cluster, target.replaced).snapshot.nodes.map((node) => [node.name, node]),
  );
  const crowded = nearestFirst.filter(isCrowded);
  const groups = groupBy(
    nearestFirst,
    ({ node, obstacles }) => `${isControlPlane(node)} ${obstacles.map(obstacleId).join()}`,
  );
  const steps: (readonly Plan[])[] = [];
  for (const nodes of groups.values()) {
    const first = nodes[0] as NodeObstacles;
    const hosts = () => [...new Set([...nodes, ...crowded])].flatMap(({ name }) => vacated.get(name) ?? []);
    const isReserved = hasWorkers && isControlPlane(first.node);
    const mark = (change: Change) =>
      isReserved && (change.nodes || change.kind === 'tolerate')
        ? { ...change, opensControlPlane: true }
        : change;
    const found = stepsFor({ target, plan, outcome, nodes, first, hosts });
    if (found.length > 0) steps.push(found.map((step) => step.map(mark)));
    if (steps.length === MAX_GROUPS) break;
  }
  return steps.flat();
}

function moreUnavailable(
  { deployment }: Target,
  plan: Plan,
  { cluster, pod, oldPods = [] }: Outcome,
): readonly Change[] {
  if (deployment === undefined || oldPods.length === 0 || !canBePlaced(withoutPods(cluster, oldPods), pod))
    return [];
  const current = maxUnavailable(withStrategyOf(plan, deployment));
  // Deleting an old Pod that has no node frees nothing.
  const pending = oldPods.filter(({ spec }) => !spec.nodeName).length;
  const count = Math.min(replicasOf(deployment), current + Math.max(pending + 1, Math.floor(current / 2)));
  return [
    {
      kind: 'max-unavailable',
      subject: '',
      field: 'maxUnavailable',
      title: text('change.max-unavailable', { count }),
      maxUnavailable: count,
    },
  ];
}

const HIGHEST_USER_PRIORITY = 1_000_000_000;
const PRIORITY_STEP = 1000;

/** A PriorityClass is immutable, so the Pod moves to another one: of the same value if only the policy is in the way. */
function preemption({ cluster, pod }: Target): readonly Change[] {
  const own = priorityOf(pod);
  const isBarred = pod.spec.preemptionPolicy === 'Never';
  const classes = priorityClassesIn(cluster);
  const [existing] = classes
    .filter(
      ({ value, preemptionPolicy, metadata }) =>
        !(cluster.isReal && metadata.name?.includes('critical')) &&
        preemptionPolicy !== 'Never' &&
        value <= HIGHEST_USER_PRIORITY &&
        (isBarred ? value === own : value > own),
    )
    .sort((a, b) => a.value - b.value);
  const value = existing?.value ?? (isBarred ? own : own + PRIORITY_STEP);
  const name = existing?.metadata.name ?? `priority-${value}`;
  if (value > HIGHEST_USER_PRIORITY || (!existing && classes.some(({ metadata }) => metadata.name === name)))
    return [];
  const priorityClass = existing ?? {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value,
  };
  const fields = { priorityClassName: name, priority: undefined, preemptionPolicy: undefined };
  return [
    {
      ...rules.podChange(isBarred ? 'preempt' : 'priority', 'priorityClassName', '', () => fields, { value }),
      priorityClass,
    },
  ];
}

/** Adding a machine is an action of its own, so it cannot be combined with commands. */
function addNode({ cluster: { spareNode } }: Target, plan: Plan): readonly Change[] {
  if (spareNode === undefined || plan.length > 0) return [];
  return [
    { kind: 'add-node', subject: '', field: 'nodes', title: text('change.add-node'), newNode: spareNode },
  ];
}

const NEW_NODE = 'new-node';
const MAX_NODE_TYPES = 3;

/** A real cluster has no spare machine, but it can get another node of a type that is only full. */
export function copiesOfFullNodes({ cluster, pod }: Target): readonly Change[] {
  const full = obstaclesOf(cluster, pod).filter(
    (one) => isHealthy(one) && !isOtherPlatform(one, pod) && isCrowded(one),
  );
  const types = groupBy(full, ({ node }) => JSON.stringify(node.status?.allocatable));
  return [...types.values()].slice(0, MAX_NODE_TYPES).map((alike) => {
    const { name, node } = alike[0] as NodeObstacles;
    return {
      kind: 'add-node',
      subject: '',
      field: 'nodes',
      title: text('change.add-node-like', { node: name }),
      newNode: {
        ...node,
        metadata: { name: NEW_NODE, labels: { ...node.metadata.labels, [HOSTNAME]: NEW_NODE } },
      },
    };
  });
}

/** What could be added to a plan that failed. */
export function nextSteps(target: Target, plan: Plan, outcome: Outcome): readonly Plan[] {
  if (plan.some(({ newNode }) => newNode)) return [];
  return [
    ...nodeSteps(target, plan, outcome),
    ...each([...moreUnavailable(target, plan, outcome), ...preemption(target), ...addNode(target, plan)]),
  ];
}
