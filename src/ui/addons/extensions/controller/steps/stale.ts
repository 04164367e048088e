/** Compares a read from the informer cache with what kube-apiserver had stored at that instant. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { ApiCall, JsControllerDetail } from '../../../../../protocol/addons/extension-controller.ts';
import { RECORDED_WITHIN_IN_US } from '../../../../forms/extensions/controller/controller-copies.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';

const storedVersionOf = (trace: TraceWindow, key: string, us: number): number =>
  Number((trace.objectAt(key, us)?.object as KubeObject | undefined)?.metadata.resourceVersion ?? 0);

/** The key of an object of the read's kind whose latest write the cache has not seen. For a get, only its own. */
export function staleKeyOf(
  trace: TraceWindow,
  detail: JsControllerDetail | undefined,
  { source, kind, key, verb, atUs }: ApiCall,
  ownWrite: ApiCall | undefined,
): string | undefined {
  const cache = detail?.caches.find((one) => one.kind === kind);
  if (source !== 'cache' || cache === undefined) return undefined;
  const prefix = `${cache.resource}/`;
  // Watch events arrive in order, so the cache has seen every write up to its newest entry.
  const newest = Math.max(0, ...cache.entries.map(({ resourceVersion }) => Number(resourceVersion)));
  // The response to a write can arrive before the trace records it.
  const isBehindOwn =
    ownWrite !== undefined &&
    Number(ownWrite.resourceVersion) > newest &&
    atUs - ownWrite.atUs < RECORDED_WITHIN_IN_US;
  if (isBehindOwn && (verb === 'list' || ownWrite.key === key)) return ownWrite.key;
  const stored =
    verb === 'get' ? [] : trace.objectsAt(atUs, prefix).map((one) => one.key.slice(prefix.length));
  const keys = verb === 'get' ? [key] : [...stored, ...cache.entries.map((entry) => entry.key)];
  return keys.find((one) => {
    const version = storedVersionOf(trace, prefix + one, atUs);
    if (version > 0) return version > newest;
    const wasDeleted = trace.objectHistory(prefix + one).some((write) => write.atUs <= atUs);
    return wasDeleted && cache.entries.some((entry) => entry.key === one);
  });
}
