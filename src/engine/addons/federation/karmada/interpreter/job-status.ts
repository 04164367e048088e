/** The status of a Job whose completions are divided among clusters. Models pkg/util/helper/job.go. */
import type { Condition, JsonObject, KubeObject } from '../../../../../kube/json/value.ts';
import type { AggregatedStatusItem } from '../types.ts';

interface JobStatus {
  readonly active?: number;
  readonly succeeded?: number;
  readonly failed?: number;
  readonly conditions?: readonly Condition[];
  readonly startTime?: string;
  readonly completionTime?: string;
}

const has = ({ conditions = [] }: JobStatus, wanted: string): boolean =>
  conditions.some(({ type, status }) => type === wanted && status === 'True');

const isFinished = (status: JobStatus): boolean => has(status, 'Complete') || has(status, 'Failed');

/** A Job that has ended stays as it is. */
export function jobStatus(
  job: KubeObject,
  items: readonly AggregatedStatusItem[],
  time: string,
): JsonObject | undefined {
  const old = (job['status'] ?? {}) as JobStatus;
  if (isFinished(old)) return undefined;
  const members = items.map(({ clusterName, status }) => ({
    clusterName,
    status: (status ?? {}) as JobStatus,
  }));
  const sum = (field: 'active' | 'succeeded' | 'failed') =>
    members.reduce((total, { status }) => total + (status[field] ?? 0), 0);
  const timesOf = (field: 'startTime' | 'completionTime') =>
    members.flatMap(({ status }) => status[field] ?? []).sort();
  const condition = (type: string, reason: string, message: string): Condition => ({
    type,
    status: 'True',
    reason,
    message,
    lastProbeTime: time,
    lastTransitionTime: time,
  });
  const failed = members.filter(({ status }) => has(status, 'Failed')).map(({ clusterName }) => clusterName);
  const areAll = (type: string) => members.length > 0 && members.every(({ status }) => has(status, type));
  const conditions = [
    ...(failed.length === 0
      ? []
      : [condition('Failed', 'JobFailed', `Job executed failed in member clusters ${failed.join(',')}`)]),
    ...(areAll('Complete') ? [condition('Complete', 'Completed', 'Job completed')] : []),
    ...(areAll('Complete') && areAll('SuccessCriteriaMet')
      ? [
          condition(
            'SuccessCriteriaMet',
            'CompletionsReached',
            'All member clusters have met success criteria',
          ),
        ]
      : []),
  ];
  const [starts, ends] = [timesOf('startTime'), timesOf('completionTime')];
  const startTime = old.startTime ?? (starts.length === members.length ? starts[0] : undefined);
  const completionTime = ends.length === members.length ? ends.at(-1) : undefined;
  return {
    active: sum('active'),
    succeeded: sum('succeeded'),
    failed: sum('failed'),
    ...(conditions.length === 0 ? {} : { conditions }),
    ...(startTime === undefined ? {} : { startTime }),
    ...(completionTime === undefined ? {} : { completionTime }),
  };
}
