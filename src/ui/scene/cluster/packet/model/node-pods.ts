/** Chooses the Pods that an opened node has room for. */
import { isPodReady } from '../../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { ObjectNow } from '../../../../trace/trace-window.ts';
import { nodeOf, type PodView, podView } from '../../model/pod-view.ts';
import { SLOTS } from './stage.ts';

export interface BridgedPod {
  readonly view: PodView;
  /** Empty until the CNI plugin has connected it. */
  readonly address: string;
  readonly isTerminating: boolean;
  readonly isReady: boolean;
}

export interface NodePods {
  readonly shown: readonly BridgedPod[];
  /** The user's Pods that got no slot. */
  readonly hiddenCount: number;
}

const isDns = ({ app }: PodView): boolean => app.id === 'kube-system/coredns';

/** `wanted` has Pod keys and addresses, the most important first. The Pods keep their order of creation. */
export function podsOn(node: string, pods: readonly ObjectNow[], wanted: readonly string[]): NodePods {
  const own = pods.flatMap(({ key, object }) => {
    const { metadata, spec, status } = object as Pod;
    if (nodeOf(object) !== node || spec.hostNetwork === true || !(status?.podIP ?? wanted.includes(key)))
      return [];
    const view = podView(key, object, undefined, true);
    const place = wanted.findIndex((one) => one === key || one === status?.podIP);
    if (place < 0 && (status?.phase !== 'Running' || (view.isSystem && !isDns(view)))) return [];
    const rank =
      place < 0 ? wanted.length + Number(view.isSystem) + 2 * Number(!isPodReady(object as Pod)) : place;
    const isTerminating = metadata.deletionTimestamp !== undefined;
    const [isReady, created] = [isPodReady(object as Pod), metadata.creationTimestamp ?? ''];
    return [{ view, address: status?.podIP ?? '', isTerminating, isReady, rank, created }];
  });
  const ranked = own.toSorted((a, b) => a.rank - b.rank);
  return {
    shown: own
      .filter((pod) => ranked.indexOf(pod) < SLOTS)
      .sort((a, b) => a.created.localeCompare(b.created)),
    hiddenCount: ranked.slice(SLOTS).filter(({ view }) => !view.isSystem).length,
  };
}
