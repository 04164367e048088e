import type { HorizontalPodAutoscaler } from '../../../kube/types/autoscaling.ts';

export function cpuTargetOf({ spec }: HorizontalPodAutoscaler): number | undefined {
  const resource = spec.metrics?.[0]?.resource;
  return resource?.name === 'cpu' ? resource.target?.averageUtilization : undefined;
}
