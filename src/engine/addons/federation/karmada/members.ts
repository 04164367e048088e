/** Requests to member clusters, and what their caches hold. */
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { Action } from '../../../client-go/controller.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import { memberInformerName, type ResourceRef } from './resources.ts';

/** Where the API server of each member is reached. */
export type Members = ReadonlyMap<string, PartId>;

/** How long the client of a member waits for an answer. */
const PATIENCE_IN_US = 32_000_000;

/** The request goes to a member. No answer is one, too: clusters get lost. */
export const toMember = (server: PartId, action: Action): Action => ({
  ...action,
  server,
  isProbe: true,
  mayFail: true,
  timeoutInUs: PATIENCE_IN_US,
});

/** An object as a member has it; `unknown` while its cache is not filled, null when there is none. */
export function observedIn(
  caches: InformerSet,
  cluster: string,
  place: ResourceRef,
  { metadata }: KubeObject,
): KubeObject | null | 'unknown' {
  const informer = caches.informers.get(memberInformerName(cluster, place));
  return informer?.synced === true ? (informer.store.get(keyOf({ metadata })) ?? null) : 'unknown';
}
