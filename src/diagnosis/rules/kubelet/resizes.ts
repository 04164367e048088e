/** In-place resizes that the kubelet has deferred or cannot apply. */
import { conditionOf, containerStatusOf, isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Container } from '../../../kube/types/pod.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { quote } from '../../objects.ts';
import { type PodCase, podRule } from '../../pod-rule.ts';
import type { Rule } from '../../rule.ts';
import { text } from '../../texts.ts';
import { containersOf } from './pod-fields.ts';

/** The first container whose spec differs from its status, or else the Pod-level field. */
function changedField(
  pod: PodCase,
  part: 'requests' | 'limits',
  resource: string,
): { field: string; value: string } {
  const amountIn = (holder?: Pick<Container, 'resources'>) => holder?.resources?.[part]?.[resource] ?? '';
  const changed = containersOf(pod).find(
    ({ container }) => amountIn(containerStatusOf(pod.object, container.name)) !== amountIn(container),
  );
  return {
    field: `spec.${changed ? `${changed.path}.` : ''}resources.${part}.${resource}`,
    value: amountIn(changed?.container ?? pod.object.spec),
  };
}

const stuckResize = podRule(isPodActive, (pod) => {
  const { spec, status } = pod.object;
  const progress = conditionOf(status, 'PodResizeInProgress');
  const pending = conditionOf(status, 'PodResizePending');
  const condition = pending ?? (progress?.reason === 'Error' ? progress : undefined);
  if (condition === undefined) return undefined;
  const resource = condition.message?.includes('resource: cpu') ? 'cpu' : 'memory';
  const changed = changedField(pod, pending ? 'requests' : 'limits', resource);
  const params = { object: pod.title, node: spec.nodeName ?? '', ...changed };
  return {
    links: [linkTo(pod, text('pod.resize-stuck', { object: pod.title }), quote(condition))],
    rootCause: causeAt(pod.key, text(pending ? 'cause.resize-deferred' : 'cause.resize-below-usage', params)),
  };
});

export const resizeRules: readonly Rule[] = [stuckResize];
