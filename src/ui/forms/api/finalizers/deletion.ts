/** How far an object's deletion has come. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import type { Cited } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { CONTROLLERS, KUBECTL } from '../../../cluster-model/components/topology.ts';
import type { Reading } from './declaration.ts';
import { shownWriteOf } from '../exchange.ts';

export const BUILT_IN = /^(?:orphan|foregroundDeletion)$|^(?:[\w.-]+\.)?(?:kubernetes|k8s)\.io\//;
export interface Deletion extends Cited {
  /** Its last version. */
  readonly object: KubeObject;
  readonly finalizers: readonly string[];
  readonly isGone: boolean;
  readonly markedAtUs: number | undefined;
  /** The latest one from kubectl, or from the built-in controller that has a finalizer on it. */
  readonly request: HopEvent | undefined;
}

export function deletionOf(reading: Reading): Deletion | undefined {
  const { trace, us, key, cluster } = reading;
  const object = lastVersionOf(trace, key, us);
  if (object === undefined) return undefined;
  const { namespace, uid, finalizers = [] } = object.metadata;
  const markedAtUs = trace.objectHistory(key).find((version) => {
    const metadata = (version.object as KubeObject | null)?.metadata;
    return version.atUs <= us && metadata?.uid === uid && metadata?.deletionTimestamp !== undefined;
  })?.atUs;
  const isBuiltIn = BUILT_IN.test(finalizers[0] ?? '');
  const request = shownWriteOf(reading, ({ from, subject, atUs }) =>
    from === KUBECTL
      ? subject === key || subject === `namespaces/${namespace}`
      : isBuiltIn && from.startsWith(CONTROLLERS) && subject === key && atUs > (markedAtUs ?? us),
  );
  return {
    object,
    markedAtUs,
    request,
    isGone: cluster.get(key) === undefined,
    finalizers: reading.has('hide:locks') ? [] : finalizers,
    evidence: evidenceAt(trace, key, us),
  };
}
