import type { HorizontalPodAutoscaler } from '../../../../kube/types/autoscaling.ts';
import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'autoscaler',
  place: 'kube-controller-manager',
  summary: "Each Pod's CPU usage against the target and its tolerance. Only for a CPU utilization target.",
  appliesTo: ['horizontalpodautoscalers.*'],
  options: ['hide:formula', 'hide:before', 'with:growth'],
  conclusions: ['hide:formula'],
  keyFor: ({ key, cluster, workloadKey }) => {
    if (key.startsWith('horizontalpodautoscalers.')) return key;
    const { kind, metadata } = cluster.get(workloadKey) ?? {};
    return cluster.index
      .list<HorizontalPodAutoscaler>('horizontalpodautoscalers.autoscaling', metadata?.namespace)
      .find(
        ({ object: { spec } }) =>
          spec.scaleTargetRef.kind === kind && spec.scaleTargetRef.name === metadata?.name,
      )?.key;
  },
});

export type Reading = ReadingOf<typeof declaration>;
