import { deleteOf, type EtcdRequestWithoutId, putOf, rangeOf } from './etcd-client.ts';
import { storeKeyOf } from './stages/decode.ts';
import { forStore } from './stored.ts';
import type { Call } from './types.ts';

export type WritePlan = Extract<Call['plan'], { kind: 'write' }>;

/** The transaction of a write; only a read when the client asks what would happen. What is written with a `lease` goes when that ends. */
export function writeTxnOf(call: Call, plan: WritePlan, lease = 0): EtcdRequestWithoutId {
  const key = storeKeyOf(call, plan.object.metadata.name ?? call.info.name);
  if (plan.dryRun) return rangeOf(key);
  return plan.verb === 'DELETED'
    ? deleteOf(key, plan.revision)
    : putOf(key, forStore(plan.object), plan.revision, lease);
}
