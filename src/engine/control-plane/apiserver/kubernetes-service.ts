/**
 * The Service `kubernetes` and its endpoints, by which Pods find the server, are recreated when deleted. The
 * real server checks every ten seconds; this one checks only after a deletion, at the time of the next such
 * round. Models pkg/controlplane/controller/kubernetesservice.
 */
import { apiPathOf, kindOf } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { sendLoopbackRequest } from './loopback.ts';
import type { Env } from './types.ts';

export const KUBERNETES_SERVICE_TIMER = 'own-service ';
const ROUND_IN_US = 10_000_000;
const KINDS: ReadonlySet<string> = new Set(['Service', 'Endpoints', 'EndpointSlice']);

export function onDeleted({ context, draft }: Env, object: KubeObject): void {
  const { name, namespace, labels } = object.metadata;
  if (name !== 'kubernetes' || namespace !== 'default' || !KINDS.has(object.kind)) return;
  context.timer({
    name: `${KUBERNETES_SERVICE_TIMER}${object.kind}`,
    afterInUs: ROUND_IN_US - ((context.nowUs - draft.startedAtUs) % ROUND_IN_US),
    data: { ...object, metadata: { name, namespace, ...(labels ? { labels } : {}) } },
  });
}

/** Where somebody was sooner, the answer is 409, and nobody minds. */
export function recreateKubernetesService(env: Env, object: KubeObject): void {
  const resource = kindOf(object.apiVersion, object.kind);
  if (resource !== undefined) sendLoopbackRequest(env, 'POST', apiPathOf(resource, 'default'), object);
}
