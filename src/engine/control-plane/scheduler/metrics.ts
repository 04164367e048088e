/** What kube-scheduler says of itself at /metrics, as far as its state tells. Models pkg/scheduler/metrics. */
import { schedulerNameOf } from '../../../protocol/scheduler-names.ts';
import { isLeading } from '../../client-go/lease-election.ts';
import { leaderMetric, type MetricFamily } from '../../os/metrics.ts';
import { GATES } from './queue.ts';
import type { SchedulerState } from './types.ts';

/** How many Pods each plugin has refused. */
function refusals(
  { active, backoff, unschedulable }: SchedulerState['queue'],
  profile: string,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const queue of [active, backoff, unschedulable])
    for (const { info, rejectors } of queue.values())
      for (const plugin of schedulerNameOf(info.pod) === profile ? rejectors : [])
        counts.set(plugin, (counts.get(plugin) ?? 0) + 1);
  return counts;
}

export function schedulerMetrics(state: SchedulerState): readonly MetricFamily[] {
  const { config, queue, cache, binding, election, scheduled } = state;
  const profiles = config.profiles.map(({ schedulerName }) => schedulerName);
  const gated = [...queue.unschedulable.values()].filter(({ rejectors }) => rejectors.includes(GATES)).length;
  const byLabel = (label: string, values: Readonly<Record<string, number>>) =>
    Object.entries(values).map(([name, value]) => ({ labels: { [label]: name }, value }));
  return [
    ...(election === null ? [] : [leaderMetric('kube-scheduler', isLeading(election))]),
    {
      name: 'scheduler_pending_pods',
      stability: 'STABLE',
      type: 'gauge',
      samples: byLabel('queue', {
        active: queue.active.size,
        backoff: queue.backoff.size,
        gated,
        unschedulable: queue.unschedulable.size - gated,
      }),
    },
    {
      name: 'scheduler_cache_size',
      stability: 'ALPHA',
      type: 'gauge',
      samples: byLabel('type', {
        assumed_pods: binding.size,
        nodes: cache.nodes.length,
        pods: cache.pods.size,
      }),
    },
    {
      name: 'scheduler_schedule_attempts_total',
      stability: 'STABLE',
      type: 'counter',
      samples: profiles
        .map((profile, i) => ({ labels: { profile, result: 'scheduled' }, value: scheduled[i] ?? 0 }))
        .filter(({ value }) => value > 0),
    },
    {
      name: 'scheduler_unschedulable_pods',
      stability: 'BETA',
      type: 'gauge',
      samples: profiles.flatMap((profile) =>
        Array.from(refusals(queue, profile), ([plugin, value]) => ({ labels: { plugin, profile }, value })),
      ),
    },
  ];
}
