/** The nodes and their Pods at an instant, from the API objects. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { milliValueOf, valueOf } from '../../../kube/notation/quantity.ts';
import { podRequestNumbers } from '../../../kube/pods/pod-requests.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { type App, appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ResourceAmounts, SchedulerDetail } from '../../../protocol/view-state.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface ScenePod {
  readonly key: string;
  readonly object: Pod;
  readonly app: App;
  readonly requests: ResourceAmounts;
  readonly isSystem: boolean;
  readonly isTerminating: boolean;
}

export interface SceneNode {
  readonly name: string;
  readonly object: Node;
  readonly allocatable: ResourceAmounts;
  /** In the order of their arrival, so that a new Pod moves no other. */
  readonly pods: readonly ScenePod[];
}

export const scenePodOf = memoizeByIdentity((object: Pod): ScenePod => {
  const requests = podRequestNumbers(object);
  return {
    key: `pods/${object.metadata.namespace}/${object.metadata.name}`,
    object,
    app: appOf(object),
    requests: { milliCpu: requests.get('cpu') ?? 0, memoryInBytes: requests.get('memory') ?? 0 },
    isSystem: isSystemObject(object),
    isTerminating: object.metadata.deletionTimestamp !== undefined,
  };
});

export function boundAtUs(trace: TraceWindow, { key, object: { metadata } }: ScenePod): number {
  const isBound = (pod: Pod | null) => pod?.metadata.uid === metadata.uid && pod?.spec.nodeName;
  return trace.objectHistory(key).find(({ object }) => isBound(object as Pod | null))?.atUs ?? 0;
}

export function nodesAt(
  trace: TraceWindow,
  us: number,
  assumed: SchedulerDetail['binding'],
): readonly SceneNode[] {
  const pods = trace
    .objectsAt(us, 'pods/')
    .map(({ object }) => scenePodOf(object as Pod))
    .filter(({ object }) => !isPodTerminal(object));
  const bound = pods
    .filter(({ object }) => object.spec.nodeName)
    .map((pod) => ({ pod, node: pod.object.spec.nodeName ?? '', atUs: boundAtUs(trace, pod) }))
    .sort((a, b) => a.atUs - b.atUs);
  // The scheduler has chosen their node, but the Binding is not stored yet.
  const binding = assumed.flatMap(({ pod: name, node }) => {
    const pod = pods.find(({ key, object }) => key === `pods/${name}` && !object.spec.nodeName);
    return pod === undefined ? [] : [{ pod, node }];
  });
  const podsByNode = new Map<string, ScenePod[]>();
  for (const { pod, node } of [...bound, ...binding])
    podsByNode.set(node, [...(podsByNode.get(node) ?? []), pod]);
  return trace
    .objectsAt(us, 'nodes/')
    .map(({ object }): SceneNode => {
      const node = object as Node;
      const { name = '' } = node.metadata;
      const { cpu, memory } = node.status?.allocatable ?? {};
      const allocatable = { milliCpu: milliValueOf(cpu), memoryInBytes: valueOf(memory) };
      return { name, object: node, allocatable, pods: podsByNode.get(name) ?? [] };
    })
    .sort((a, b) => compareNames(a.name, b.name));
}

/** The largest node's amounts. A full track stands for these, so that lengths compare across nodes. */
export const largestOf = (nodes: readonly Pick<SceneNode, 'allocatable'>[]): ResourceAmounts => ({
  milliCpu: Math.max(1, ...nodes.map(({ allocatable }) => allocatable.milliCpu)),
  memoryInBytes: Math.max(1, ...nodes.map(({ allocatable }) => allocatable.memoryInBytes)),
});

export const heldMilliCpuOf = (pod: Pod): number =>
  isPodTerminal(pod) ? 0 : scenePodOf(pod).requests.milliCpu;
