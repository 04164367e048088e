/** Finds a step's subjects in the scene. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { NODE_FACTS, type NodeFact } from './node-fact.ts';
import { nodeOf } from './pod-view.ts';
import type { SceneContext } from './topic.ts';
import {
  APISERVER,
  cardOfNode,
  CONTROLLERS,
  ETCD,
  KUBECTL,
  SCHEDULER,
  type Topology,
  USERS,
} from './topology.ts';
import { volumesAt } from './volumes.ts';

export const CONTROL_PLANE = 'control-plane';
const TRAFFIC_SUBJECTS = new Set([USERS, 'service', 'ingress', 'cloud-load-balancer', 'dropped-packets']);

const isService = (key: string): boolean => key.startsWith('services/default/');
const isFact = (key: string): key is NodeFact => NODE_FACTS.some((fact) => fact === key);
const isOnAllNodes = (key: string): boolean => isFact(key) || key.startsWith('scheduling:');

const nodesOfVolume = (trace: TraceWindow, us: number, key: string): readonly string[] =>
  key.startsWith('persistentvolume')
    ? volumesAt(trace, us).flatMap(({ keys, node }) => (keys.includes(key) ? [node] : []))
    : [];

/** The cards that draw a part or an object. An object without a shape of its own is a record in etcd. */
export function cardsOfKey(
  { trace, topology, layout }: SceneContext,
  key: string,
  us: number,
): readonly string[] {
  if (layout.cards.has(key)) return [key];
  if (key === CONTROL_PLANE) return [APISERVER, ETCD, SCHEDULER, CONTROLLERS];
  if (key === 'kubectl:request') return [KUBECTL, APISERVER];
  if (isOnAllNodes(key)) return topology.machines.map(({ name }) => cardOfNode(name));
  if (key.startsWith('entrance:')) return [USERS, ...topology.machines.map(({ name }) => cardOfNode(name))];
  if (TRAFFIC_SUBJECTS.has(key) || isService(key)) return [USERS];
  if (key.startsWith('nodes/')) return [cardOfNode(key.slice('nodes/'.length))];
  const volumeNodes = nodesOfVolume(trace, us, key);
  if (volumeNodes.length > 0) return volumeNodes.map(cardOfNode);
  const stored = trace.objectAt(key, us);
  if (key.startsWith('pods/')) {
    const node = nodeOf(stored?.object);
    return node === '' ? (stored ? [SCHEDULER] : []) : [cardOfNode(node)];
  }
  const card = stored ? ETCD : topology.cardOf(key);
  return card === undefined ? [] : [card];
}

/** What the cards show for a step, beyond what they show at rest. */
export interface Unfolded {
  /** If there are any, the other Pods are dimmed. */
  readonly pods: readonly string[];
  readonly records: readonly string[];
  /** Parts of nodes that have no chip of their own, such as the kernel. */
  readonly hiddenParts: readonly PartId[];
  readonly fact: NodeFact | undefined;
  readonly opensNodes: boolean;
  /** Components that show their replicas. */
  readonly opened: readonly string[];
  /** A topic draws the step, with its own counts of responses. */
  readonly hasTopic?: boolean;
}

export const FOLDED: Unfolded = {
  pods: [],
  records: [],
  hiddenParts: [],
  fact: undefined,
  opensNodes: false,
  opened: [],
};

const programsOf = ({ machines }: Topology): ReadonlySet<PartId | undefined> =>
  new Set(machines.flatMap(({ kubelet, runtime, proxy }) => [kubelet, runtime, proxy]));

export function unfoldedOf({ trace, topology }: SceneContext, { subjects, standUs }: StoryStep): Unfolded {
  if (subjects === undefined) return FOLDED;
  const keys = subjectEnds(subjects);
  const programs = programsOf(topology);
  const isStored = (key: string) => trace.objectAt(key, standUs) !== undefined;
  const isOnNode = (key: string) => topology.cardOf(key)?.startsWith(cardOfNode('')) === true;
  return {
    pods: keys.filter((key) => key.startsWith('pods/')),
    records: keys.filter(
      (key) =>
        !/^(?:pods|nodes)\//.test(key) &&
        !isService(key) &&
        isStored(key) &&
        nodesOfVolume(trace, standUs, key).length === 0,
    ),
    hiddenParts: keys.filter(
      (key) => isOnNode(key) && !programs.has(key) && !/^(?:nodes|process)\//.test(key) && !isStored(key),
    ),
    fact: keys.find(isFact),
    opensNodes: keys.some((key) => programs.has(key)),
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
