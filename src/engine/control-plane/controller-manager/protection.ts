/** A finalizer that keeps an object for as long as it is used. Models pkg/util/slice and volume/protectionutil. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Plan } from '../../client-go/controller.ts';
import { listReason } from '../../client-go/reasons.ts';

/** Wants to go, and only this finalizer's owner can say whether it may. */
export function isDeletionCandidate({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(finalizer) === true;
}

/** Came into being before anybody protected it. */
export function needsFinalizer({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.deletionTimestamp === undefined && metadata.finalizers?.includes(finalizer) !== true;
}

/** The object written with the finalizer, or without it. */
export function withFinalizer(
  object: KubeObject,
  finalizer: string,
  isKept: boolean,
  place: { readonly path: string; readonly subject: string },
): Plan {
  const others = (object.metadata.finalizers ?? []).filter((one) => one !== finalizer);
  const finalizers = isKept ? [...others, finalizer] : others;
  const body = { ...object, metadata: { ...object.metadata, finalizers } };
  return {
    batches: [{ actions: [{ method: 'PUT', ...place, body, ignore: ['NotFound'] }] }],
    saw: [isKept ? 'nobody protects it' : 'nobody uses it'],
    reason: isKept ? undefined : listReason('unused', object, [], []),
  };
}
