/** Finds a step's subjects in the scene. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import { NODE_FACTS, type NodeFact } from '../nodes/node-fact.ts';
import { nodeOf } from '../pods/pod-view.ts';
import {
  APISERVER,
  cardOfNode,
  CONTROLLERS,
  ETCD,
  isNodeCard,
  SCHEDULER,
  type Topology,
  USERS,
} from '../components/topology.ts';
import { volumesAt } from '../pods/volumes.ts';

export interface SceneContext {
  readonly trace: TraceWindow;
  readonly topology: Topology;
}

export const CONTROL_PLANE = 'control-plane';
/** Each node shows its CPU as a track. */
export const TRACKS = 'tracks';
export const VERDICTS = 'verdicts';
const TRAFFIC_SUBJECTS = new Set([USERS, 'service', 'ingress', 'cloud-load-balancer', 'dropped-packets']);

const isService = (key: string): boolean => key.startsWith('services/default/');
const isFact = (key: string): key is NodeFact => NODE_FACTS.some((fact) => fact === key);
const isOnAllNodes = (key: string): boolean => isFact(key) || key === VERDICTS || key === TRACKS;

const nodesOfVolume = (trace: TraceWindow, us: number, key: string): readonly string[] =>
  key.startsWith('persistentvolume')
    ? volumesAt(trace, us).flatMap(({ keys, node }) => (keys.includes(key) ? [node] : []))
    : [];

const cardsOfPod = (pod: unknown): readonly string[] =>
  pod === undefined ? [] : [nodeOf(pod) === '' ? SCHEDULER : cardOfNode(nodeOf(pod))];

/** The stored object, or the last version of one that has been deleted. */
export const lastVersionOf = (trace: TraceWindow, key: string, us: number): KubeObject | undefined =>
  (trace.objectAt(key, us) ?? trace.objectHistory(key).findLast(({ atUs, object }) => atUs <= us && object))
    ?.object as KubeObject | undefined;

/** The cards that draw a part or an object. An object without a shape of its own is a record in etcd. */
export function cardsOfKey({ trace, topology }: SceneContext, key: string, us: number): readonly string[] {
  if (isNodeCard(key) || topology.components.some(({ id }) => id === key)) return [key];
  if (key === CONTROL_PLANE) return [APISERVER, ETCD, SCHEDULER, CONTROLLERS];
  if (isOnAllNodes(key)) return topology.machines.map(({ name }) => cardOfNode(name));
  if (TRAFFIC_SUBJECTS.has(key) || isService(key)) return [USERS];
  if (key.startsWith('nodes/')) return [cardOfNode(key.slice('nodes/'.length))];
  const volumeNodes = nodesOfVolume(trace, us, key);
  if (volumeNodes.length > 0) return volumeNodes.map(cardOfNode);
  if (key.startsWith('pods/')) return cardsOfPod(trace.objectAt(key, us)?.object);
  const card = lastVersionOf(trace, key, us) ? ETCD : topology.cardOf(key);
  return card === undefined ? [] : [card];
}

/** What the cards show for a step, beyond what they show at rest. */
export interface Unfolded {
  /** If there are any, the other Pods are muted. */
  readonly pods: readonly string[];
  readonly records: readonly string[];
  /** If there are any, the only record is the first object among the subjects, with these fields. */
  readonly fields: readonly string[];
  /** Shown on the tiles of `pods`. */
  readonly podField: string | undefined;
  readonly startUs: number;
  /** Parts of nodes that have no chip of their own, such as the kernel. */
  readonly hiddenParts: readonly PartId[];
  readonly facts: readonly NodeFact[];

  /** Components that show their replicas. */
  readonly opened: readonly string[];
}

export const FOLDED: Unfolded = {
  pods: [],
  records: [],
  hiddenParts: [],
  fields: [],
  podField: undefined,
  startUs: 0,
  facts: [],

  opened: [],
};

const programsOf = ({ machines }: Topology): ReadonlySet<PartId | undefined> =>
  new Set(machines.flatMap(({ kubelet, runtime, proxy }) => [kubelet, runtime, proxy]));

export function unfoldedOf(
  { trace, topology }: SceneContext,
  { subjects, recordFields: fields = [], podField, atUs, standUs }: StoryStep,
): Unfolded {
  if (subjects === undefined) return FOLDED;
  const keys = subjectEnds(subjects);
  const programs = programsOf(topology);
  const isStored = (key: string) => lastVersionOf(trace, key, standUs) !== undefined;
  const isRecord = (key: string) =>
    !/^(?:pods|nodes)\//.test(key) && !isService(key) && nodesOfVolume(trace, standUs, key).length === 0;
  const stored = keys.filter(isStored);
  const isOnNode = (key: string) => topology.cardOf(key)?.startsWith(cardOfNode('')) === true;
  return {
    pods: keys.filter((key) => key.startsWith('pods/')),
    records: fields.length > 0 ? stored.slice(0, 1) : stored.filter(isRecord),
    fields,
    podField,
    startUs: atUs,
    hiddenParts: keys.filter(
      (key) => isOnNode(key) && !programs.has(key) && !/^(?:nodes|process)\//.test(key) && !isStored(key),
    ),
    facts: keys.filter(isFact),

    opened: [
      ...topology.components.flatMap(({ id, parts }) =>
        parts.length > 1 && subjects.some((key) => key.split('~').every((end) => parts.includes(end)))
          ? [id]
          : [],
      ),
      ...(topology.balancer && keys.includes(topology.balancer) ? [APISERVER] : []),
    ],
  };
}
