import { isPodReady, printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { readyCondition } from '../../../kube/api/ready-condition.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type App, appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, stored } from '../../../protocol/evidence.ts';
import type { PodRow, Status } from '../../../protocol/view-state.ts';
import { podGlyph } from '../../widgets/objects/pod-glyph.ts';

/** A Pod's chip: what `kubectl get pods` prints, and the shape that goes with it. */
export interface PodView extends Cited {
  /** `pods/default/web`. */
  readonly key: string;
  readonly name: string;
  readonly status: Status;
  /** Its STATUS; before it how many containers are ready (`0/1 Running`), if it runs and is not ready. */
  readonly word: string;
  /** How often its containers were started anew; told of a Pod that runs. */
  readonly restarts: number;
  /** End of a back-off, for the countdown; 0 if none. */
  readonly backoffUntilUs: number;
  /** False if its kubelet is not heard: the cluster's word is old. */
  readonly heard: boolean;
  /** Key of what made it, `ReplicaSet/web-6d4b`; empty if a person did. */
  readonly owner: string;
  readonly app: App;
  readonly isSystem: boolean;
}

const NO_POD: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, spec: { containers: [] } };

/** What the trace holds under a Pod's key; an empty Pod in place of what it lacks. */
function asPod(object: unknown): Pod {
  const given = object as Partial<Pod> | null | undefined;
  return given?.metadata && given.spec?.containers
    ? (given as Pod)
    : { ...NO_POD, ...given, spec: { ...NO_POD.spec, ...given?.spec } };
}

/** Name of the node that a stored Pod is bound to; empty if none yet. */
export const nodeOf = (object: unknown): string => asPod(object).spec.nodeName ?? '';

/** What controls a stored Pod, `ReplicaSet/web-6d4b`; empty if nothing does. */
function ownerOf(object: unknown): string {
  const owner = asPod(object).metadata.ownerReferences?.find((reference) => reference.controller === true);
  return owner ? `${owner.kind}/${owner.name}` : '';
}

/** The chip of a stored Pod; `row` is what its kubelet says, if it is heard. */
export function podView(key: string, object: unknown, row: PodRow | undefined, heard: boolean): PodView {
  const pod = asPod(object);
  const { status, ready, total, restarts } = printedPodStatus(pod);
  const printed = status || 'Pending';
  const name = pod.metadata.name ?? key.split('/').at(-1) ?? key;
  const backoffUntilUs = Math.max(0, ...(row?.containers.map((container) => container.backoffUntilUs) ?? []));
  return {
    key,
    evidence: stored(key, pod),
    name,
    status: heard ? podGlyph(printed, pod) : 'unknown',
    word: heard && printed === 'Running' && !isPodReady(pod) ? `${ready}/${total} ${printed}` : printed,
    restarts: printed === 'Running' ? restarts : 0,
    backoffUntilUs,
    heard,
    owner: ownerOf(object),
    app: appOf(pod as unknown as KubeObject),
    isSystem: isSystemObject(pod as unknown as KubeObject),
  };
}

/** A system Pod can be folded away unless it is failing. Static Pods stay: they are what a kubeadm cluster is about. */
export const isFoldable = ({ isSystem, status, owner }: PodView): boolean =>
  isSystem && status !== 'warning' && status !== 'failed' && !owner.startsWith('Node/');

export interface NodeView {
  readonly status: Status;
  /** As `kubectl get nodes` prints it; empty before the node has registered. */
  readonly word: string;
  /** True while the cluster hears its kubelet. */
  readonly heard: boolean;
  readonly unschedulable: boolean;
  readonly maxPods: number;
  readonly podCidr: string;
}

interface NodeLike {
  readonly spec?: { readonly unschedulable?: boolean; readonly podCIDR?: string };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly capacity?: { readonly pods?: string | number };
  };
}

/** The state of a machine as the stored Node says it. */
export function nodeView(object: unknown): NodeView {
  if (typeof object !== 'object' || object === null)
    return { status: 'pending', word: '', heard: true, unschedulable: false, maxPods: 0, podCidr: '' };
  const node = object as NodeLike;
  const ready = readyCondition(node)?.status ?? 'Unknown';
  const status: Status = ready === 'True' ? 'ready' : ready === 'False' ? 'pending' : 'unknown';
  return {
    status,
    word: ready === 'True' ? 'Ready' : 'NotReady',
    heard: ready !== 'Unknown',
    unschedulable: node.spec?.unschedulable === true,
    maxPods: Number(node.status?.capacity?.pods ?? 0),
    podCidr: node.spec?.podCIDR ?? '',
  };
}

/** Counts by status, for more Pods than a card can name. */
export function countByStatus(pods: readonly PodView[]): readonly (readonly [Status, number])[] {
  const counts = new Map<Status, number>();
  for (const pod of pods) counts.set(pod.status, (counts.get(pod.status) ?? 0) + 1);
  return [...counts].sort((one, two) => two[1] - one[1]);
}
