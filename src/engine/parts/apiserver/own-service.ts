/**
 * The Service `kubernetes` and its endpoints, by which Pods find the server: what is deleted of them is made again. The real server looks every ten seconds;
 * here it looks only after a deletion, at the instant of the next such round. Models pkg/controlplane/controller/kubernetesservice.
 */
import { apiPathOf, kindOf } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/value.ts';
import { askMyself } from './own-requests.ts';
import type { Env } from './types.ts';

export const OWN_SERVICE_TIMER = 'own-service ';
const ROUND_IN_US = 10_000_000;
const KINDS: ReadonlySet<string> = new Set(['Service', 'Endpoints', 'EndpointSlice']);

export function onDeleted({ context, draft }: Env, object: KubeObject): void {
  const { name, namespace, labels } = object.metadata;
  if (name !== 'kubernetes' || namespace !== 'default' || !KINDS.has(object.kind)) return;
  context.timer({
    name: `${OWN_SERVICE_TIMER}${object.kind}`,
    afterInUs: ROUND_IN_US - ((context.nowUs - draft.startedAtUs) % ROUND_IN_US),
    data: { ...object, metadata: { name, namespace, ...(labels ? { labels } : {}) } },
  });
}

/** Where somebody was sooner, the answer is 409, and nobody minds. */
export function makeAgain(env: Env, object: KubeObject): void {
  const resource = kindOf(object.apiVersion, object.kind);
  if (resource !== undefined) askMyself(env, 'POST', apiPathOf(resource, 'default'), object);
}
