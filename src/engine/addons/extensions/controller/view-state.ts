import { qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { watchedKinds } from '../../../../protocol/addons/controller-exports.ts';
import {
  type InformerCache,
  type JsControllerDetail,
  summaryOf,
} from '../../../../protocol/addons/extension-controller.ts';
import type { ViewState } from '../../../../protocol/view-state.ts';
import { isSynced } from './caches.ts';
import { resourceOfKind } from './calls.ts';
import type { ControllerState } from './types.ts';
import { ROWS_MAX } from './worker.ts';

/** The worker changes the state far more often than the watches change a store. */
const shownEntries = new WeakMap<object, InformerCache['entries']>();

function cacheOf(state: ControllerState, kind: string): InformerCache {
  const { store, synced = false } = state.informers.informers.get(kind) ?? {};
  const resource = resourceOfKind(state, kind);
  if (store !== undefined && !shownEntries.has(store)) {
    const entries = [...store]
      .sort(([, a], [, b]) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion))
      .slice(0, ROWS_MAX)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, object]) => ({
        key,
        resourceVersion: object.metadata.resourceVersion ?? '',
        summary: summaryOf(object),
      }));
    shownEntries.set(store, entries);
  }
  const error = state.cacheErrors.get(kind);
  return {
    kind,
    resource: resource === undefined ? '' : qualifiedResource(resource),
    isSynced: synced,
    ...(error && { error }),
    count: store?.size ?? 0,
    entries: (store && shownEntries.get(store)) ?? [],
  };
}

function detailOf(state: ControllerState): JsControllerDetail {
  const { name, program, loadError, queue, last, reconcileCount } = state;
  return {
    kind: 'js-controller',
    name,
    phase: program === null ? 'loading' : isSynced(state) ? 'running' : 'syncing',
    ...(loadError !== undefined && { loadError }),
    caches: program === null ? [] : watchedKinds(program).map((kind) => cacheOf(state, kind)),
    queue: queue.order.slice(0, ROWS_MAX),
    queueLength: queue.order.length,
    isQueuedAgain: state.run !== null && queue.dirty.has(state.run.reconcile.key),
    delayed: state.delayed.range('', undefined, ROWS_MAX).map(([, delayed]) => delayed),
    running: state.run?.reconcile ?? null,
    last,
    reconcileCount,
    isThrottled: state.timer === 'cpu' || state.client.waiting.length > 0,
  };
}

export function viewStateOf(id: string, place: string, state: ControllerState): ViewState {
  const detail = detailOf(state);
  const hasErrors = state.loadError !== undefined || state.cacheErrors.size + state.queue.failures.size > 0;
  const isRunning = detail.phase === 'running';
  const isIdle = detail.running === null && detail.queueLength === 0;
  return {
    id,
    kind: 'js-controller',
    title: state.name,
    place,
    status: hasErrors ? 'warning' : isRunning ? 'ready' : 'pending',
    waitingFor: isRunning ? (isIdle ? { code: 'waiting.change' } : null) : { code: 'waiting.caches' },
    badges: [],
    gauges: [],
    rows: [{ name: 'queued', value: String(detail.queueLength) }],
    charts: [],
    timers: [],
    detail,
  };
}
