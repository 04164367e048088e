/** `/stats/summary`: the same figures as an object. Models staging kubelet/pkg/apis/stats/v1alpha1 and pkg/kubelet/server/stats/summary.go; disks, networks and rates are left out. */
import { timeText } from '../../../kube/notation/time.ts';
import type { CriContainerStats } from '../../wires/cri.ts';
import type { Stats } from './resource-metrics.ts';

interface PodStats {
  readonly podRef: { readonly name: string; readonly namespace: string; readonly uid: string };
  readonly startTime: string;
  readonly containers: readonly object[];
  readonly cpu: object;
  readonly memory: object;
}

type Used = Pick<CriContainerStats, 'cpuInUs' | 'memoryInBytes'>;

export function statsSummary({ atUs, containers, node }: Stats, name: string, epochSeconds: number): object {
  const time = timeText(atUs, epochSeconds);
  const figures = ({ cpuInUs, memoryInBytes }: Used) => ({
    cpu: { time, usageCoreNanoSeconds: cpuInUs * 1000 },
    memory: { time, workingSetBytes: memoryInBytes },
  });
  const byPod = new Map<string, CriContainerStats[]>();
  for (const stats of containers) {
    const own = byPod.get(stats.podUid);
    if (own === undefined) byPod.set(stats.podUid, [stats]);
    else own.push(stats);
  }
  const pods = [...byPod].map(([uid, own]): PodStats => {
    const first = own[0] as CriContainerStats;
    const sum = { cpuInUs: 0, memoryInBytes: 0 };
    for (const { cpuInUs, memoryInBytes } of own) {
      sum.cpuInUs += cpuInUs;
      sum.memoryInBytes += memoryInBytes;
    }
    const startedAtUs = Math.min(...own.map((stats) => stats.startedAtUs));
    return {
      podRef: { name: first.pod, namespace: first.namespace, uid },
      startTime: timeText(startedAtUs, epochSeconds),
      containers: own.map((stats) => ({
        name: stats.name,
        startTime: timeText(stats.startedAtUs, epochSeconds),
        ...figures(stats),
      })),
      ...figures(sum),
    };
  });
  return { node: { nodeName: name, startTime: timeText(0, epochSeconds), ...figures(node) }, pods };
}
