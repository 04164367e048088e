/** The Pods that a person means who names what they belong to. Models polymorphichelpers/helpers.go. */
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import { formatLabelSelector } from '../../../../kube/notation/labels.ts';
import { comparePodsForKubectl, type PodPurpose } from '../../../../kube/pods/pod-ranking.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeList, KubeObject, LabelSelector } from '../../../../kube/json/value.ts';
import { pathOf } from '../resource-args.ts';
import { ask } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Step } from '../types.ts';

export const PODS = findResource('pods') as Resource;

const DOING: Readonly<Record<PodPurpose, string>> = { logs: 'get the logs from', attach: 'attach to' };
const WITH_LABELS = ['Service', 'ReplicationController'];
const WITH_SELECTOR = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Deployment', 'Job'];

/** How the object chooses its Pods; a text is why it chooses none. */
function selectorOf({ metadata, ...object }: KubeObject, kind: string): LabelSelector | string {
  const { selector } = (object['spec'] ?? {}) as {
    readonly selector?: LabelSelector & Readonly<Record<string, string>>;
  };
  if (WITH_SELECTOR.includes(kind)) return selector ?? {};
  if (!WITH_LABELS.includes(kind)) return `selector for *v1.${kind} not implemented`;
  if (kind === 'Service' && Object.keys(selector ?? {}).length === 0)
    return `invalid service '${metadata.name}': Service is defined without a selector`;
  return { matchLabels: selector ?? {} };
}

/** The Pods of a workload or a Service, those that are rather meant first, at least one; a text is why there are none. */
export function* podsOfObject(
  object: KubeObject,
  kind: string,
  { namespace, accept, purpose }: { namespace: string; accept: string; purpose: PodPurpose },
): Step<readonly Pod[] | string> {
  const selector = selectorOf(object, kind);
  if (typeof selector === 'string') return `error: cannot ${DOING[purpose]} *v1.${kind}: ${selector}`;
  const list = yield* ask({
    method: 'GET',
    path: pathOf({ resource: PODS, name: '' }, namespace),
    query: [['labelSelector', formatLabelSelector(selector)]],
    accept,
  });
  const broken = failureOf(list);
  if (broken !== undefined) return broken;
  const pods = bodyOf<KubeList<Pod>>(list).items;
  if (pods.length === 0) return 'error: timed out waiting for the condition';
  return [...pods].sort((a, b) => comparePodsForKubectl(a, b, purpose));
}
