import type { KubeObject } from '../../../../kube/json/value.ts';
import { isWorkload } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { TextCode } from '../../../kit/i18n.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { podsOf } from '../../../trace/pods-of.ts';
import type { RelatedObjects } from '../../../trace/relations-at.ts';

export interface Waiting {
  readonly code: TextCode;
  readonly params: Readonly<Record<string, string | number>>;
}

const isHealthy = (object: KubeObject | undefined) =>
  object === undefined || (objectStatus(object)?.glyph ?? 'ready') === 'ready';

function podWaiting(pod: Pod, status: string): Waiting {
  const params = { node: pod.spec.nodeName ?? '', status };
  if (params.node === '') return { code: 'object.waiting.scheduler', params };
  if (/^Init:\d/.test(status)) return { code: 'object.waiting.init', params };
  if (status.endsWith(' Running')) return { code: 'object.waiting.readiness', params };
  const isStarting = ['Pending', 'ContainerCreating', 'PodInitializing'].includes(status);
  return { code: isStarting ? 'object.waiting.kubelet' : 'object.waiting.unknown', params };
}

const ROUTES = new Set(['Service', 'Ingress', 'HTTPRoute']);

/** What an object that is not ready yet waits for. Undefined if it is ready, or does not exist. */
export function waitingFor(key: string, { index, relations }: RelatedObjects): Waiting | undefined {
  const object = index.get(key);
  if (object === undefined) return undefined;
  const status = objectStatus(object);
  if (status === undefined || status.glyph === 'ready') {
    const pods = ROUTES.has(object.kind) ? podsOf(key, index, relations) : [];
    const ready = pods.filter((pod) => isHealthy(index.get(pod))).length;
    if (ready === pods.length) return undefined;
    return { code: 'object.waiting.pods', params: { ready, desired: pods.length } };
  }
  const params = { status: status.word, ready: status.ready ?? 0, desired: status.desired ?? 0 };
  if (status.glyph === 'terminating') return { code: 'object.waiting.deletion', params };
  if (object.kind === 'Pod') return podWaiting(object as Pod, status.word);
  return {
    code: status.glyph === 'pending' ? pendingCode(object, status.word) : 'object.waiting.unknown',
    params,
  };
}

function pendingCode(object: KubeObject, status: string): TextCode {
  if (object.kind === 'Job') return 'object.waiting.job';
  if (object.kind === 'PersistentVolumeClaim') return 'object.waiting.volume';
  if (object.kind === 'Service') return 'object.waiting.address';
  if (!isWorkload(object)) return 'object.waiting.unknown';
  return status === 'Progressing' ? 'object.waiting.rollout' : 'object.waiting.pods';
}
