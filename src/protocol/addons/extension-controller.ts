/**
 * The user's controller as the page sees it. It runs in the Pod `orrery-extensions/NAME`, as a part of the kind
 * `js-controller` that joins when the container starts and leaves when it ends. It has one worker.
 */
import { leavesOf } from '../../kube/json/leaves.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { CodeError, CodeLog } from './extensions.ts';

export const CONTROLLER_IMAGE = 'kube-orrery.example/js-controller';
/** On the ServiceAccount of an extension that runs in place of a built-in controller: `replicaset`. */
export const REPLACES_LABEL = 'kube-orrery.example/replaces';

/** Changed code starts this much later, so that the new RBAC rules are applied first. */
export const RELOAD_IN_US = 300_000;
/** API calls in one reconcile, including cache reads. */
export const CALL_LIMIT = 100;
/** How long the client waits for a response. */
export const REQUEST_TIMEOUT_IN_US = 5_000_000;

export const CALL_VERBS = [
  'get',
  'list',
  'create',
  'update',
  'updateStatus',
  'patch',
  'delete',
  'event',
] as const;

export type CallVerb = (typeof CALL_VERBS)[number];

/** What a failed call throws in the user's code. */
export interface CallError {
  /** The HTTP status, or 0 if there was no response. */
  readonly code: number;
  /** A Status reason such as `Conflict`, or `Timeout`, `ConnectionLost`, `NoKindMatch`, `NotCached`, `BadCall`. */
  readonly reason: string;
  readonly message: string;
}

/** One call of `api` in a reconcile. */
export interface ApiCall {
  readonly verb: CallVerb;
  /** The line of the user's file, from 1. */
  readonly line: number;
  /** `get` and `list` read the cache, unless called on `api.uncached`. `event` is sent later, by the recorder. */
  readonly source: 'cache' | 'server' | 'recorder';
  /** `Deployment`. */
  readonly kind: string;
  /** `shop/blog`. Empty for a list. With generateName, `shop/blog-` until the response has the name. */
  readonly key: string;
  readonly atUs: number;
  /** Only a call to the server is ever `waiting`. `missing` is a get that returned null. */
  readonly outcome: 'waiting' | 'ok' | 'missing' | 'failed';
  /** The one that a waiting update carries, or else that of the returned object. */
  readonly resourceVersion?: string;
  /** How many objects a list returned. */
  readonly count?: number;
  /** What an update or updateStatus changes, compared with the cache: `spec.replicas: 2 → 3`. At most three. */
  readonly changes?: readonly string[];
  /** The code may catch it, so the reconcile can still succeed. */
  readonly error?: CallError;
}

export interface Reconcile {
  /** `shop/blog`. */
  readonly key: string;
  readonly startedAtUs: number;
  readonly calls: readonly ApiCall[];
  readonly logs: readonly CodeLog[];
  /** Absent while it runs. */
  readonly endedAtUs?: number;
  /** What it threw. For an uncaught API error, the message is like `Conflict (409): Operation cannot …`. */
  readonly error?: CodeError;
  /** When the key returns: its back-off after an error, or the `requeueAfterSeconds` that was returned. */
  readonly requeueAfterInUs?: number;
}

/** One telling field, such as `replicas: 3`. May be empty. */
export function summaryOf(object: KubeObject): string {
  const { spec, data, status } = object as { spec?: { replicas?: number }; data?: object; status?: object };
  if (spec?.replicas !== undefined) return `replicas: ${spec.replicas}`;
  if (status && 'phase' in status) return `phase: ${String(status.phase)}`.slice(0, 40);
  const [first] = leavesOf(spec ?? data);
  return first?.join(': ').slice(0, 40) ?? '';
}

export interface CacheEntry {
  readonly key: string;
  readonly resourceVersion: string;
  readonly summary: string;
}

export interface InformerCache {
  /** `Website`. */
  readonly kind: string;
  /** `websites.example.com`, as in the keys of objects. Empty while the kind is unknown. */
  readonly resource: string;
  readonly isSynced: boolean;
  /** Why it is not synced: `NoKindMatch` while the CRD is missing, or the server's error, such as a 403. */
  readonly error?: CallError;
  readonly count: number;
  /** The 12 with the highest resourceVersion, in the order of their keys. */
  readonly entries: readonly CacheEntry[];
}

/** A key that waits for a timer. It stays listed during its retry, until a reconcile succeeds. */
export interface DelayedKey {
  readonly key: string;
  /** In a row. 0 for `requeueAfterSeconds`. */
  readonly failures: number;
  readonly sinceUs: number;
  readonly untilUs: number;
  readonly error?: CodeError;
}

/** `ViewState.detail`. Its lists hold 12 entries at most. */
export interface JsControllerDetail {
  readonly kind: 'js-controller';
  /** The extension's name. */
  readonly name: string;
  /** `loading`: it has no code yet, or is about to reload. `syncing`: the worker waits for the caches. */
  readonly phase: 'loading' | 'syncing' | 'running';
  /** Why the source could not be loaded, such as after `kubectl edit` of its ConfigMap. */
  readonly loadError?: string;
  /** The reconciled kind first, then the owned ones. */
  readonly caches: readonly InformerCache[];
  /** The next key first. */
  readonly queue: readonly string[];
  readonly queueLength: number;
  /** The running key was queued again. It joins `queue` when its reconcile ends. */
  readonly isQueuedAgain: boolean;
  readonly delayed: readonly DelayedKey[];
  readonly running: Reconcile | null;
  /** The last finished reconcile of each key, the newest first. */
  readonly last: readonly Reconcile[];
  /** Since the code was loaded. */
  readonly reconcileCount: number;
  /** The client's rate limit or the CPU limit is holding the worker back. */
  readonly isThrottled: boolean;
}

/**
 * The controller's notes in the trace: `data` by `code`. `params` has the same `key`, if there is one. Their
 * causes form a chain: the watch event's hop, `queued`, `started`, a `call` (with its request, its response and
 * `answered`), the next `call`, `finished`. From `started` on, each has an instant of its own, at which the view
 * state already shows it.
 */
export interface ControllerNotes {
  /** New code is running, with empty caches and an empty queue. */
  'js-controller.loaded': { readonly name: string };
  /** `key` entered the work queue because `object` changed in the cache, or because its timer fired. */
  'js-controller.queued': {
    readonly key: string;
    readonly why: 'add' | 'update' | 'delete' | 'retry' | 'requeue';
    readonly object?: { readonly kind: string; readonly key: string; readonly resourceVersion: string };
    /** It was in the queue already, and is not added twice. */
    readonly isDuplicate: boolean;
  };
  /** The worker took the key. */
  'js-controller.started': { readonly key: string; readonly failures: number };
  /** A call was made. Unless it is `waiting`, it is complete. `index` is its place in `Reconcile.calls`. */
  'js-controller.call': { readonly key: string; readonly index: number; readonly call: ApiCall };
  /** A waiting call got its response, timed out or lost its connection. */
  'js-controller.answered': { readonly key: string; readonly index: number; readonly call: ApiCall };
  'js-controller.finished': Reconcile;
}

export type ControllerNoteCode = keyof ControllerNotes;
