/** In-place resizes that the kubelet has deferred or cannot apply. */
import { conditionOf, isPodActive } from '../../../kube/pods/pod-status.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { quote } from '../../objects.ts';
import { podRule } from '../../pod-rule.ts';
import type { Rule } from '../../rule.ts';
import { text } from '../../texts.ts';
import { containersOf } from './pod-fields.ts';

const stuckResize = podRule(isPodActive, (pod) => {
  const { spec, status } = pod.object;
  const progress = conditionOf(status, 'PodResizeInProgress');
  const pending = conditionOf(status, 'PodResizePending');
  const condition = pending ?? (progress?.reason === 'Error' ? progress : undefined);
  if (condition === undefined) return undefined;
  const part = pending ? 'requests' : 'limits';
  const resource = condition.message?.includes('resource: cpu') ? 'cpu' : 'memory';
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  const changed = containersOf(pod).find(
    ({ container: { name, resources } }) =>
      statuses.find((one) => one.name === name)?.resources?.[part]?.[resource] !==
      resources?.[part]?.[resource],
  );
  const params = {
    object: pod.title,
    field: `spec.${changed ? `${changed.path}.` : ''}resources.${part}.${resource}`,
    value: (changed?.container ?? spec).resources?.[part]?.[resource] ?? '',
    node: spec.nodeName ?? '',
  };
  return {
    links: [linkTo(pod, text('pod.resize-stuck', { object: pod.title }), quote(condition))],
    rootCause: causeAt(pod.key, text(pending ? 'cause.resize-deferred' : 'cause.resize-below-usage', params)),
  };
});

export const resizeRules: readonly Rule[] = [stuckResize];
