/** Reads where the Pods are, and the scheduler's latest decision about the Pod that the form follows. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod, PodSpec } from '../../../kube/types/pod.ts';
import { latestEvidence } from '../parts/sources.ts';
import type { Cited } from '../../../protocol/evidence.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { DecisionView } from '../../shapes/poses/close-up-pose.ts';
import { attemptOf } from '../../story/motions/schedule.ts';
import type { PodState } from '../../shapes/poses/pose.ts';
import { decisionViewOf, stagesOf } from '../../story/poses/decision.ts';
import { statusTextOf } from '../../story/poses/fields.ts';
import { fullNameOf, nameOf } from '../../story/poses/names.ts';
import { largestOf, nodesAt, type SceneNode, scenePodOf } from '../../story/poses/node-usage.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { podKeyOf } from '../parts/pods.ts';
import type { Reading } from './options.ts';
import { nodeRuleOf, templateSpecOf, toleratedKeyOf } from './rules.ts';

/** Width means CPU only if a request of the subject, or else of any Pod, is at least this share of the largest node. */
const CPU_SHARE_MIN = 0.12;

/** Whether the user's Pods request at least half of its CPU. */
const isBusy = ({ pods, allocatable }: SceneNode): boolean =>
  pods.reduce((sum, { isSystem, requests }) => sum + (isSystem ? 0 : requests.milliCpu), 0) >=
  allocatable.milliCpu / 2;

export interface Placement<Own = Reading> {
  readonly reading: Own;
  readonly nodes: readonly SceneNode[];
  /** The Pod or workload that the form is about, with its spec or its template's. */
  readonly object: KubeObject | undefined;
  readonly spec: PodSpec | undefined;
  readonly ownPods: readonly Pod[];
  readonly waiting: readonly Pod[];
  /** The Pod whose verdicts are shown. */
  readonly followed: Pod | undefined;
  readonly decision: Decision | undefined;
  readonly verdicts: DecisionView | undefined;
  /** What the longest track stands for, or 0 if all Pods are equally wide. */
  readonly trackInMilliCpu: number;
  /** The distinct priorities in ascending order. Empty if no Pod has one. */
  readonly priorities: readonly number[];
}

export interface PodTile extends Cited {
  readonly key: string;
  readonly name: string;
  /** Its trouble, or what tells it from its app's other replicas. */
  readonly note: string;
  readonly colour: string;
  readonly state: PodState;
  readonly isSubject: boolean;
  readonly isNew: boolean;
  readonly milliCpu: number;
  readonly usedMilliCpu: number | undefined;
  /** Why it is leaving or gone. */
  readonly fate: string;
  readonly priority: { readonly value: number; readonly level: number } | undefined;
  readonly selector: string;
  readonly toleration: string;
  /** Its node, if the step points at that field. */
  readonly pin: string;
}

export const disruptionOf = ({ status }: Pod): string =>
  status?.conditions?.find(({ type }) => type === 'DisruptionTarget')?.reason ?? '';

export const nominationOf = (pod: Pod | undefined, reading: Reading): string =>
  pod?.spec.nodeName || reading.has('hide:nomination') ? '' : (pod?.status?.nominatedNodeName ?? '');

/** A deleted Pod frees its place once its containers have stopped, shortly before its record goes. */
export function hasLeft(key: string, { cluster }: Reading): boolean {
  const pod = cluster.index.get<Pod>(key);
  return pod === undefined || (isPodTerminal(pod) && pod.metadata.deletionTimestamp !== undefined);
}

export const isNewlyBound = (pod: Pod, { trace, sinceUs }: Reading): boolean =>
  Boolean(pod.spec.nodeName) &&
  !(trace.objectAt(podKeyOf(pod), sinceUs)?.object as Pod | undefined)?.spec.nodeName;

const isReplacement = (pod: Pod, reading: Reading): boolean =>
  reading.has('with:new') &&
  pod.metadata.generateName !== undefined &&
  (!pod.spec.nodeName || isNewlyBound(pod, reading));

function fateOf(pod: Pod, reading: Reading): string {
  const { t } = reading;
  const reason = disruptionOf(pod);
  if (reason !== '')
    return t(reason === 'PreemptionByScheduler' ? 'form.placement.preempted' : 'form.placement.evicted');
  if (hasLeft(podKeyOf(pod), reading)) return t('form.placement.deleted');
  return pod.metadata.deletionTimestamp ? 'Terminating' : '';
}

function noteOf(pod: Pod, { t }: Reading): string {
  if (podStateOf(pod) === 'starting' && pod.spec.nodeName) return t('form.placement.unready');
  if (podStateOf(pod) === 'failing') return statusTextOf(pod);
  return pod.metadata.generateName === undefined ? '' : nameOf(pod);
}

function usageOf({ metadata, spec }: Pod, { trace, us, topology }: Reading): number {
  const runtime = topology.machines.find(({ name }) => name === spec.nodeName)?.runtime ?? '';
  return (viewStateDetailOf(trace.viewStateAt(runtime, us), 'runtime')?.containers ?? [])
    .filter(({ pod }) => pod === `${metadata.namespace}/${metadata.name}`)
    .reduce((sum, { milliCpu }) => sum + milliCpu, 0);
}

/** A question hides which taint it is, but not that there is a toleration. */
export function tolerationOf(spec: PodSpec, { reading, nodes }: Placement): string {
  const objects = nodes.map(({ object }) => object);
  const key = toleratedKeyOf(spec, objects);
  return key && reading.has('hide:tolerations') ? '…' : key;
}

export function tileOf(pod: Pod, placement: Placement): PodTile {
  const { reading, priorities } = placement;
  const { key, app, requests } = scenePodOf(pod);
  const { nodeName = '', priority = 0 } = pod.spec;
  const isNew = isReplacement(pod, reading);
  // The second line is taken, so the name has to tell a Pod from its replacement.
  const hasSuffix = priorities.length > 0 || hasLeft(key, reading);
  return {
    key,
    evidence: latestEvidence(reading, key, pod),
    isNew,
    name: hasSuffix ? fullNameOf(pod) : pod.metadata.generateName ? app.name : nameOf(pod),
    note: noteOf(pod, reading),
    colour: reading.cluster.colourOf(pod),
    state: hasLeft(key, reading) ? 'off' : podStateOf(pod),
    isSubject: key === reading.key || reading.subjects.includes(key) || isNew,
    milliCpu: requests.milliCpu,
    usedMilliCpu:
      reading.has('with:usage') && nodeName !== '' && isPodActive(pod) ? usageOf(pod, reading) : undefined,
    fate: fateOf(pod, reading),
    priority:
      priorities.length > 0
        ? { value: priority, level: priorities.filter((one) => one <= priority).length / priorities.length }
        : undefined,
    selector: nodeRuleOf(pod.spec)?.text ?? '',
    toleration: tolerationOf(pod.spec, placement),
    pin: reading.has('with:nodeName') ? nodeName : '',
  };
}

/** Once a Pod has its node, the decision is shown only in the step that made it. */
function decisionOf(reading: Reading, pod: Pod | undefined): Pick<Placement, 'decision' | 'verdicts'> {
  const { trace, us, sinceUs, cluster, t, key } = reading;
  const none = { decision: undefined, verdicts: undefined };
  if (pod === undefined || reading.has('hide:verdicts')) return none;
  const cycle = schedulingCyclesOf(trace, podKeyOf(pod)).findLast(
    ({ decision }) => decision.startedAtUs <= us,
  );
  if (cycle === undefined) return none;
  const { decision } = cycle;
  const isOld = decision.startedAtUs < sinceUs && !reading.has('with:verdicts');
  if (pod.spec.nodeName ? isOld : decision.chosen !== '' && key !== podKeyOf(pod)) return none;
  const hasVictims = decision.preemption?.chosen?.pods.some(
    (victim) => cluster.get(`pods/${victim}`)?.metadata.deletionTimestamp,
  );
  const plays = stagesOf(decision).filter((stage) => stage !== 'preempt' || hasVictims);
  return { decision, verdicts: decisionViewOf(trace, { pod }, { ...attemptOf(trace, cycle), plays }, [], t) };
}

export function readPlacement(reading: Reading): Placement {
  const { trace, us, cluster, key } = reading;
  const named = cluster.get(key);
  const pod = key.startsWith('pods/') ? (named as Pod | undefined) : undefined;
  const spec = pod?.spec ?? templateSpecOf(named);
  const object = spec && named;
  const ownPods = (pod ? [pod] : object ? cluster.podsOf(object) : []).filter(isPodActive);
  const pods = cluster.index
    .list<Pod>('pods')
    .map((one) => scenePodOf(one.object))
    .filter((one) => !one.isSystem || ownPods.includes(one.object));
  const nodes = nodesAt(trace, us, []);
  const { milliCpu } = largestOf(nodes);
  const measured = ownPods.length > 0 ? ownPods.map(scenePodOf) : pods;
  const isByCpu =
    measured.some(({ requests }) => requests.milliCpu >= milliCpu * CPU_SHARE_MIN) ||
    (reading.has('with:state') && nodes.some(isBusy));
  const followed = pod ?? ownPods.find((one) => !one.spec.nodeName);
  const priorities = [...new Set(pods.map((one) => one.object.spec.priority ?? 0))].sort((a, b) => a - b);
  return {
    reading,
    nodes,
    object,
    spec,
    ownPods,
    followed,
    ...decisionOf(reading, followed),
    waiting: pods.map((one) => one.object).filter((one) => !one.spec.nodeName && isPodActive(one)),
    trackInMilliCpu: isByCpu ? milliCpu : 0,
    priorities: priorities.some((one) => one !== 0) ? priorities : [],
  };
}
