/** A node's static Pods according to its kubelet and its runtime, so that they are right while kube-apiserver is down. */
import { BOOT_UNTIL_US } from '../../../../protocol/default-world.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Machine } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';

export interface StaticPodRow {
  /** The key of its mirror Pod. */
  readonly key: string;
  readonly directory: string;
  readonly file: string;
  /** The file no longer defines the Pod that the cluster started with. */
  readonly isEdited: boolean;
  readonly newArgument: string | undefined;
  /** The first app container. */
  readonly container: string;
  readonly containerCount: number;
  readonly isCreated: boolean;
  readonly isRunning: boolean;
  readonly restarts: number;
}

export function staticPodsAt(trace: TraceWindow, us: number, machine: Machine): readonly StaticPodRow[] {
  const kubeletAt = (atUs: number) => viewStateDetailOf(trace.viewStateAt(machine.kubelet, atUs), 'kubelet');
  const [now, first] = [kubeletAt(us), kubeletAt(BOOT_UNTIL_US)];
  const runtime = viewStateDetailOf(trace.viewStateAt(machine.runtime ?? '', us), 'runtime');
  return (now?.manifests ?? [])
    .map(({ pod, file, newArguments }) => {
      const [row, original] = [now, first].map((one) => one?.pods.findLast(({ key }) => key === pod));
      const name = lastSegmentOf(file);
      const main = row?.containers.find(({ kind }) => kind === undefined);
      const own =
        runtime?.containers.filter((one) => one.pod === pod && one.name === (main?.name ?? one.name)) ?? [];
      return {
        key: `pods/${pod}`,
        directory: file.slice(0, -name.length - 1),
        file: name,
        isEdited: row !== undefined && original !== undefined && row.uid !== original.uid,
        newArgument: newArguments?.[0],
        container: main?.name ?? name.replace(/\.\w+$/, ''),
        isRunning: own.some(({ state }) => state === 'Running'),
        isCreated: own.length > 0 || main?.exit !== undefined,
        containerCount: row?.containers.length ?? 1,
        restarts: main?.restarts ?? 0,
      };
    })
    .toSorted((a, b) => Number(a.file > b.file) - Number(a.file < b.file));
}
