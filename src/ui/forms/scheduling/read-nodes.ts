/** Reads each node's row: its Pods, its marks, and what becomes of the followed Pod there. */
import { lookupTable } from '../../../base/lookup.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { matchesRequiredNodeAffinity } from '../../../kube/pods/node-selector.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { nodeStateAt } from '../../cluster-model/nodes/node-state.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { inferred, stored, type Cited } from '../../../protocol/evidence.ts';
import type { PreemptionResult } from '../../../protocol/view-state.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import type { Candidate } from '../../shapes/poses/close-up-pose.ts';
import type { Barrier, Mark } from '../../shapes/poses/pose.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';
import { marksOf, shortTaintText } from '../../story/poses/marks.ts';
import { type SceneNode, scenePodOf } from '../../story/poses/node-usage.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { podKeyOf } from '../parts/pods.ts';
import type { Reading } from './options.ts';
import { hasLeft, nominationOf, type Placement, type PodTile, tileOf } from './read-placement.ts';
import { CORDON, hardTaintsOf, isEligible, isTolerated, nodeRuleOf, templateSpecOf } from './rules.ts';

const NODES_MAX = 3;
const ZONE_LABEL = 'topology.kubernetes.io/zone';
const DOMAINS = lookupTable<Spread['basis']>({ [ZONE_LABEL]: 'zone', 'kubernetes.io/hostname': 'node' });
const WAIT_MIN_IN_SECONDS = 30;

/** A Pod that is not on the node. One that is `barred` stays outside the track. */
export interface Ghost extends Cited {
  readonly kind: 'fits' | 'idle' | 'refused' | 'barred' | 'nominated';
  readonly name: string;
  readonly colour: string;
  readonly milliCpu: number;
}

export interface NodeRow extends Cited {
  /** The step points at it. */
  readonly isSubject?: boolean;
  readonly name: string;
  /** What is wrong with it. Empty without `with:state`. */
  readonly fault: string;
  readonly allocatableInMilliCpu: number;
  /** Its free CPU, or the Pods that are left out. */
  readonly free: string;
  readonly pods: readonly PodTile[];
  /** A Pod that has left during the step. */
  readonly gone: PodTile | undefined;
  readonly ghost: Ghost | undefined;
  readonly barrier: Barrier | undefined;
  /** The followed Pod tolerates the barrier. */
  readonly isOpen: boolean;
  /** The colour of a Pod here that the subject's anti-affinity avoids, or empty. */
  readonly repelling: string;
  readonly taints: readonly Mark[];
  readonly labels: readonly Mark[];
  readonly candidate: Candidate | undefined;
  /** How long it has been schedulable, if the step has waited since its cordon was lifted. */
  readonly idle: string;
  readonly zone: string;
}

function goneFrom(name: string, reading: Reading): Pod | undefined {
  const { trace, sinceUs, us } = reading;
  const before = trace
    .objectsAt(sinceUs, 'pods/')
    .find(
      ({ key, object }) =>
        (object as Pod).spec.nodeName === name && !isPodTerminal(object as Pod) && hasLeft(key, reading),
    );
  const last = before && trace.objectHistory(before.key).findLast(({ atUs, object }) => atUs <= us && object);
  return last?.object as Pod | undefined;
}

function idleOf({ name, object }: SceneNode, { trace, us, sinceUs, t }: Reading): string {
  const history = trace.objectHistory(`nodes/${name}`).filter(({ atUs }) => atUs <= us);
  const last = history.findLastIndex((one) => (one.object as Node | null)?.spec.unschedulable);
  const liftedAtUs = last < 0 || object.spec.unschedulable ? 0 : (history[last + 1]?.atUs ?? 0);
  const seconds = Math.round((us - liftedAtUs) / SECOND_IN_US);
  return liftedAtUs > sinceUs && seconds >= WAIT_MIN_IN_SECONDS ? t('form.placement.idle', { seconds }) : '';
}

function victimsOn(name: string, { candidates }: PreemptionResult, { t, cluster }: Reading): string {
  const victim = candidates.find(({ node }) => node === name)?.pods[0];
  const priority = cluster.index.get<Pod>(`pods/${victim}`)?.spec.priority;
  return priority === undefined
    ? t('form.placement.noVictim')
    : t('form.placement.victim', { priority: `${priority}` });
}

/** With priorities, a rejection also says whether preemption could help. Once it has begun, only its node matters. */
function candidateOf(
  name: string,
  { verdicts, decision, priorities, reading, followed }: Placement,
): Candidate | undefined {
  const { t } = reading;
  const own = verdicts?.candidates.find((one) => one.name === name && one.verdict.tone !== 'plain');
  if (own === undefined || (verdicts?.stages.includes('preempt') && !own.isChosen)) return undefined;
  if (own.victims.length > 0 && nominationOf(followed, reading) === name)
    return {
      ...own,
      verdict: { text: t('form.placement.nominated'), tone: 'warning' },
      detail: t('form.placement.notBound'),
    };
  if (own.barrier) return { ...own, verdict: { text: own.verdict.text, tone: 'bad' }, detail: '' };
  const preemption = own.verdict.tone === 'bad' && priorities.length > 0 && decision?.preemption;
  return preemption ? { ...own, detail: victimsOn(name, preemption, reading) } : own;
}

function trialOf({ name, barrier, verdict }: Candidate, { decision }: Placement): Ghost['kind'] {
  if (barrier) return 'barred';
  if (verdict.tone === 'good') return decision?.chosen && decision.chosen !== name ? 'idle' : 'fits';
  return 'refused';
}

/** A DaemonSet has a place on each eligible node. */
function vacancyOn(node: SceneNode, { reading: { cluster, t, key }, object }: Placement): Ghost | undefined {
  const owner = object?.kind === 'Pod' ? cluster.ownerOf(object)?.object : object;
  const spec = owner?.kind === 'DaemonSet' ? templateSpecOf(owner) : undefined;
  if (!owner || !spec || !isEligible(spec, node.object)) return undefined;
  const isTaken = node.pods.some((pod) => cluster.ownerOf(pod.object)?.object === owner);
  const evidence = inferred('scheduling', [
    cluster.evidenceOf(key),
    cluster.evidenceOf(`nodes/${node.name}`),
  ]);
  return isTaken
    ? undefined
    : { kind: 'idle', name: t('form.placement.vacant'), colour: '', milliCpu: 0, evidence };
}

function ghostOn(node: SceneNode, candidate: Candidate | undefined, placement: Placement): Ghost | undefined {
  const { reading, followed, verdicts } = placement;
  if (followed && verdicts && candidate && followed.spec.nodeName !== node.name) {
    const isNominated = candidate.victims.length > 0 && nominationOf(followed, reading) === node.name;
    const kind = isNominated ? 'nominated' : trialOf(candidate, placement);
    return {
      ...tileOf(followed, placement),
      evidence: verdicts.evidence,
      kind,
      ...(kind === 'idle' && { name: reading.t('form.placement.wouldFit') }),
    };
  }
  const evidence = inferred('scheduling', [reading.cluster.evidenceOf(`nodes/${node.name}`)]);
  return reading.has('with:others') && hardTaintsOf(node.object).length > 0
    ? { kind: 'barred', name: reading.t('form.placement.others'), colour: '', milliCpu: 0, evidence }
    : vacancyOn(node, placement);
}

function marksOn({ object }: SceneNode, { reading, spec, verdicts, ownPods }: Placement) {
  const marks = marksOf(object, reading.t);
  const own = reading.has('hide:tolerations') ? undefined : spec;
  const { labelKey = '', text = '' } = (spec && nodeRuleOf(spec)) ?? {};
  const isSelected = (mark: Mark) => Number(mark.text.startsWith(`${shortLabelKey(labelKey)}=`));
  const isMissing = verdicts !== undefined && labelKey !== '' && !object.metadata.labels?.[labelKey];
  // A DaemonSet's template lacks the tolerations that its Pods get.
  const actual = ownPods[0]?.spec ?? spec;
  const showsCordonTaint = actual && object.spec.unschedulable && isTolerated(actual, CORDON);
  return {
    isOpen: own !== undefined && hardTaintsOf(object).every((taint) => isTolerated(own, taint)),
    taints: [
      ...marks.filter(({ kind }) => kind !== 'label'),
      ...(showsCordonTaint ? [{ kind: 'taint', text: shortTaintText(CORDON), state: 'set' } as const] : []),
    ],
    labels: [
      ...(isMissing
        ? [
            {
              kind: 'label',
              text: reading.t('form.placement.lacks', { label: text }),
              state: 'missing',
            } as const,
          ]
        : []),
      ...marks.filter(({ kind }) => kind === 'label').sort((a, b) => isSelected(b) - isSelected(a)),
    ],
  };
}

function repellingOn({ pods }: SceneNode, { object, spec, reading }: Placement): string {
  const terms = spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const pod = pods.find(
    ({ object: { metadata } }) =>
      metadata.namespace === object?.metadata.namespace &&
      terms.some(({ labelSelector }) => matchesLabelSelector(labelSelector, metadata.labels)),
  );
  return pod ? reading.cluster.colourOf(pod.object) : '';
}

const spreadOf = ({ spec }: Placement) => spec?.topologySpreadConstraints?.[0];

const zoneOf = ({ object }: SceneNode, placement: Placement): string =>
  object.metadata.labels?.[spreadOf(placement)?.topologyKey ?? ZONE_LABEL] ?? '';

/** A Pod that requests no CPU has no width in a CPU track, so it is counted here. */
function freeOn({ allocatable, pods }: SceneNode, reading: Reading): string {
  const { t } = reading;
  const free = allocatable.milliCpu - pods.reduce((sum, { requests }) => sum + requests.milliCpu, 0);
  const { length } = pods.filter(({ isSystem, requests }) => !isSystem && requests.milliCpu === 0);
  const percent = Math.round(100 * (1 - free / Math.max(1, allocatable.milliCpu)));
  const amount = reading.has('with:share')
    ? t('form.placement.share', { percent })
    : t('scene.cpusFree', { cpu: milliCpuToCores(Math.max(0, free)) });
  return length > 0 ? `${amount} · ${t('scene.withoutRequest')} ${length}` : amount;
}

function stateOf(name: string, reading: Reading): { readonly fault: string; readonly isOff: boolean } {
  const { t, trace, us, topology } = reading;
  const machine = reading.has('with:state') && topology.machines.find((one) => one.name === name);
  return machine ? nodeStateAt(t, trace, us, machine) : { fault: '', isOff: false };
}

function rowOf(node: SceneNode, placement: Placement): NodeRow {
  const { reading, trackInMilliCpu, ownPods } = placement;
  const { name, object, allocatable, pods } = node;
  const own = new Set(ownPods.map(podKeyOf));
  const gone = reading.has('hide:deleted') ? undefined : goneFrom(name, reading);
  const { fault, isOff } = stateOf(name, reading);
  const tried = candidateOf(name, placement);
  // An earlier "Fits" would make a dead node look healthy.
  const candidate = isOff && tried?.verdict.tone === 'good' && !tried.isChosen ? undefined : tried;
  const relevant = pods.filter(({ key, isSystem, requests }) =>
    trackInMilliCpu > 0 ? requests.milliCpu : !isSystem || own.has(key),
  );
  // Unless they compete for CPU, the Pods of other namespaces would only be mistaken for the subject's.
  const namespace = trackInMilliCpu > 0 ? undefined : placement.object?.metadata.namespace;
  const shown = relevant.filter(
    ({ key }) => !namespace || key.startsWith(`pods/${namespace}/`) || reading.subjects.includes(key),
  );
  const count = relevant.length - shown.length;
  return {
    name,
    fault,
    evidence: stored(`nodes/${name}`, object),
    candidate,
    ...marksOn(node, placement),
    allocatableInMilliCpu: allocatable.milliCpu,
    free:
      trackInMilliCpu > 0
        ? freeOn(node, reading)
        : count > 0
          ? reading.t('form.placement.elsewhere', { count })
          : '',
    pods: shown.map((pod) => ({ ...tileOf(pod.object, placement), ...(isOff && { state: 'off' }) })),
    gone: gone && !scenePodOf(gone).isSystem ? tileOf(gone, placement) : undefined,
    ghost: ghostOn(node, candidate, placement),
    barrier: object.spec.unschedulable ? 'rope' : hardTaintsOf(object).length > 0 ? 'fence' : undefined,
    repelling: repellingOn(node, placement),
    idle: idleOf(node, reading),
    zone: zoneOf(node, placement),
  };
}

/** In a large cluster, the nodes that matter most to the subject. */
export function nodeRowsOf(placement: Placement): readonly NodeRow[] {
  const { nodes, ownPods, reading, spec } = placement;
  const rankOf = ({ name, object }: SceneNode) =>
    16 * Number([reading.key, ...reading.subjects].includes(`nodes/${name}`)) +
    8 * Number(ownPods.some((pod) => pod.spec.nodeName === name && podStateOf(pod) === 'failing')) +
    4 * Number(ownPods.some((pod) => [pod.spec.nodeName, pod.status?.nominatedNodeName].includes(name))) +
    2 * Number(spec !== undefined && matchesRequiredNodeAffinity(spec, object)) +
    Number(object.spec.unschedulable === true);
  const ranked = nodes.toSorted((a, b) => rankOf(b) - rankOf(a));
  // A spread constraint needs a node from each zone.
  const zones = ranked.map((node) => (spreadOf(placement) ? zoneOf(node, placement) : ''));
  const leaders = ranked.filter((_, i) => zones.indexOf(zones[i] ?? '') === i);
  const shown = new Set([...new Set([...leaders, ...ranked])].slice(0, NODES_MAX));
  return nodes.filter((node) => shown.has(node)).map((node) => rowOf(node, placement));
}

export interface Spread {
  /** What `fewest` is the count of. With too few domains for `minDomains`, it is 0. */
  readonly basis: 'zone' | 'node' | 'domain' | 'minDomains';
  readonly colour: string;
  readonly counts: ReadonlyMap<string, number>;
  /** The Pods behind each count. */
  readonly pods: ReadonlyMap<string, readonly Cited[]>;
  readonly fewest: number;
  /** Undefined if a question hides it. */
  readonly maxSkew: number | undefined;
}

/** The matching Pods in each domain of the subject's first topology spread constraint. */
export function readSpread(placement: Placement): Spread | undefined {
  const { nodes, object, spec, reading } = placement;
  const constraint = spreadOf(placement);
  if (!constraint || !object || !spec) return undefined;
  const pods = new Map<string, readonly Cited[]>();
  for (const node of nodes) {
    const zone = zoneOf(node, placement);
    if (zone === '' || !matchesRequiredNodeAffinity(spec, node.object)) continue;
    if (
      constraint.nodeTaintsPolicy === 'Honor' &&
      !hardTaintsOf(node.object).every((one) => isTolerated(spec, one))
    )
      continue;
    const matching = node.pods.filter(
      ({ object: { metadata }, isTerminating }) =>
        !isTerminating &&
        metadata.namespace === object.metadata.namespace &&
        matchesLabelSelector(constraint.labelSelector, metadata.labels),
    );
    pods.set(zone, [...(pods.get(zone) ?? []), ...matching.map((pod) => citePod(pod.object))]);
  }
  const counts = new Map([...pods].map(([zone, { length }]) => [zone, length]));
  const hasTooFew = counts.size < (constraint.minDomains ?? 1);
  return {
    basis: hasTooFew ? 'minDomains' : (DOMAINS[constraint.topologyKey] ?? 'domain'),
    counts,
    pods,
    colour: reading.cluster.colourOf(object),
    fewest: hasTooFew ? 0 : Math.min(...counts.values()),
    maxSkew: reading.has('hide:limit') ? undefined : constraint.maxSkew,
  };
}
