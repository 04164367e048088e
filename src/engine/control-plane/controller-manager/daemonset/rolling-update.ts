/** The next step of a DaemonSet's rolling update, with or without surge. Models pkg/controller/daemon/update.go. */
import type { IntOrString } from '../../../../kube/json/value.ts';
import { isPodAvailable, isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { DaemonSet } from '../../../../kube/types/workload.ts';
import { isUpdated, nodeShouldRunDaemonPod } from './placement.ts';

export interface Rollout {
  readonly ds: DaemonSet;
  /** The hash of the current template. */
  readonly hash: string;
  readonly nodes: readonly Node[];
  /** By node name, oldest first. */
  readonly pods: ReadonlyMap<string, readonly Pod[]>;
  readonly unixUs: number;
}

export interface PodChanges {
  /** Names of nodes. */
  readonly creates: readonly string[];
  readonly deletes: readonly Pod[];
}

/** The Pods on one node that are not being deleted. */
interface NodePods {
  readonly name: string;
  readonly isWanted: boolean;
  readonly old: readonly Pod[];
  readonly updated: readonly Pod[];
}

/** A percentage is rounded up. */
function scaled(value: IntOrString | undefined, total: number): number {
  if (typeof value !== 'string') return value ?? 0;
  return Math.ceil((Number(value.replace('%', '')) / 100) * total);
}

export function allowsSurge({ spec: { updateStrategy } }: DaemonSet): boolean {
  return updateStrategy?.type !== 'OnDelete' && scaled(updateStrategy?.rollingUpdate?.maxSurge, 1) > 0;
}

const isAvailable = ({ ds, unixUs }: Rollout, pod: Pod | undefined): boolean =>
  pod !== undefined && isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, unixUs);

/** Of the running Pods on a node, those too many. With surge, an old Pod stays until the new one is available. */
export function surplusPods(rollout: Rollout, running: readonly Pod[]): readonly Pod[] {
  const { ds, hash } = rollout;
  if (running.length <= 1 || !allowsSurge(ds)) return running.slice(1);
  const updated = running.find((pod) => isUpdated(ds, pod, hash));
  const old = running.find((pod) => !isUpdated(ds, pod, hash));
  const keepsOld =
    old !== undefined && (updated === undefined || (isPodReady(old) && !isAvailable(rollout, updated)));
  return running.filter((pod) => pod !== updated && !(keepsOld && pod === old));
}

function withoutSurge(rollout: Rollout, nodes: readonly NodePods[], maxUnavailable: number): PodChanges {
  const broken: Pod[] = [];
  const candidates: Pod[] = [];
  let unavailable = 0;
  for (const { old, updated } of nodes) {
    const only = old.length + updated.length === 1 ? (old[0] ?? updated[0]) : undefined;
    const isUp = isAvailable(rollout, only);
    if (!isUp) unavailable += 1;
    if (only !== undefined && only === old[0]) (isUp ? candidates : broken).push(only);
  }
  return {
    creates: [],
    deletes: [...broken, ...candidates.slice(0, Math.max(0, maxUnavailable - unavailable))],
  };
}

function withSurge(rollout: Rollout, nodes: readonly NodePods[], maxSurge: number): PodChanges {
  const deletes: Pod[] = [];
  const broken: string[] = [];
  const candidates: string[] = [];
  const unwanted: Pod[] = [];
  let surging = 0;
  let spare = -nodes.filter(({ isWanted }) => isWanted).length;
  for (const {
    name,
    isWanted,
    old: [old, ...moreOld],
    updated: [updated, ...moreUpdated],
  } of nodes) {
    if (moreOld.length + moreUpdated.length > 0) {
      surging += 1;
      continue;
    }
    const isUp = isAvailable(rollout, old ?? updated);
    if (isUp) spare += 1;
    if (old === undefined) continue;
    if (isAvailable(rollout, updated)) deletes.push(old);
    else if (updated !== undefined) surging += 1;
    else if (isWanted) (isUp ? candidates : broken).push(name);
    else (isUp ? unwanted : deletes).push(old);
  }
  return {
    creates: [...broken, ...candidates.slice(0, Math.max(0, maxSurge - surging))],
    deletes: [...deletes, ...unwanted.slice(0, Math.max(0, spare))],
  };
}

export function rollingUpdate(rollout: Rollout): PodChanges {
  const { ds, pods, hash } = rollout;
  const strategy = ds.spec.updateStrategy;
  if (strategy?.type === 'OnDelete') return { creates: [], deletes: [] };
  const wanted = new Set(
    rollout.nodes
      .filter((node) => nodeShouldRunDaemonPod(ds, node).starts)
      .map(({ metadata }) => metadata.name ?? ''),
  );
  const nodes = [...new Set([...pods.keys(), ...wanted])].sort().map((name): NodePods => {
    const live = (pods.get(name) ?? []).filter((pod) => !pod.metadata.deletionTimestamp);
    const updated = live.filter((pod) => isUpdated(ds, pod, hash));
    return { name, isWanted: wanted.has(name), updated, old: live.filter((pod) => !updated.includes(pod)) };
  });
  const { maxSurge, maxUnavailable } = strategy?.rollingUpdate ?? {};
  const surge = scaled(maxSurge, wanted.size);
  return surge > 0
    ? withSurge(rollout, nodes, surge)
    : withoutSurge(rollout, nodes, Math.max(1, scaled(maxUnavailable, wanted.size)));
}
