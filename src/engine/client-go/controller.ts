import type { SortedMap } from '../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { Reason } from '../../protocol/reason.ts';
import type { EventSpec } from './event-recorder.ts';
import type { Change, InformerConfig, InformerSet } from './informer.ts';
import { storeOf } from './informer.ts';
import type { KeyBackoff } from './work-queue.ts';

/** One request that a reconcile wants made. Plain data: tests compare lists of these. */
export interface Action {
  /** Another cluster's API server, one of the client's `others`. */
  readonly server?: PartId;
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly query?: readonly (readonly [string, string])[];
  readonly body?: unknown;
  readonly contentType?: string;
  /** The forms of an answer that it takes; left out: application/json. */
  readonly accept?: string;
  /** `pods/default/web-x` or, for what has no name yet, `pods/default`. */
  readonly subject: string;
  /** Recorded when it succeeds; `{name}` in the message stands for the name in the answer. */
  readonly onSuccess?: EventSpec;
  /** Recorded when it fails; `{error}` stands for the server's message. */
  readonly onFailure?: EventSpec;
  /** Reasons of refusals that are as good as success: NotFound for a delete. */
  readonly ignore?: readonly string[];
  /** Any refusal is an answer like others, for a plan that goes on from it. */
  readonly mayFail?: boolean;
  /** It finds out whether the server is there: no answer is one, too, with the code 0 and what went wrong as its body. */
  readonly isProbe?: boolean;
  /** Takes the resourceVersion from the answer to the last request about the same subject in this plan. */
  readonly freshVersion?: boolean;
  /** Strings `{uid}` and `{resourceVersion}` in the body stand for those in the answer to the last request about this subject in the plan. */
  readonly refersTo?: string;
  /** How long it waits for the answer; left out: for ever. */
  readonly timeoutInUs?: number;
  /** The controller's own mark, handed back in `settled`. */
  readonly mark?: string;
  /** Replaces the plan's. */
  readonly reason?: Reason | undefined;
}

/** Requests that are made together. The next batch waits for all of them. */
export interface Batch {
  readonly actions: readonly Action[];
  /** When it is made: left out = only while nothing has failed. `{error}` in the bodies of a `failed` batch stands for the first failure. */
  readonly when?: 'failed' | 'always';
}

/** What a reconcile wants. Nothing in it = all is as it should be. */
export interface Plan {
  readonly batches: readonly Batch[];
  /** Look again after this long, even if nothing changes. */
  readonly requeueAfterInUs?: number;
  /** Events to be recorded at once, whatever becomes of the requests. */
  readonly events?: readonly EventSpec[];
  /** Other keys that have to be looked at now. */
  readonly wake?: readonly string[];
  /** What the controller wants to know later: `begun` takes it into the memory. */
  readonly remember?: unknown;
  /** What is wrong although no request failed: the key comes back with back-off. */
  readonly failure?: string;
  /** The work goes on once every answer is there and none is a failure: `proceed` gets this mark and the answers, and plans what comes next. */
  readonly then?: unknown;
  /** It only looks, as it always does: nothing of it comes out of the background, and what `requeueAfterInUs` brings back is routine, too. */
  readonly isRoutine?: boolean;
  /** Why it writes. The plans that follow through `then` inherit it. */
  readonly reason?: Reason | undefined;
  /** Why it does not act yet. */
  readonly wait?: Reason | undefined;
  /** What it saw, one line each, for people. */
  readonly saw: readonly string[];
}

/** What came back on one action of a plan that goes on. */
export interface Answer {
  readonly action: Action;
  readonly code: number;
  readonly body: unknown;
}

export const NOTHING_TO_DO: Plan = { batches: [], saw: [] };

/** What a reconcile may look at. Never edit what is in it: the stores are shared. */
export interface View<M> {
  readonly caches: InformerSet;
  readonly memory: M;
  readonly nowUs: number;
  readonly epochSeconds: number;
}

export interface Observed<M> {
  readonly memory: M;
  readonly keys: readonly string[];
  readonly later?: readonly { readonly key: string; readonly afterInUs: number }[];
}

/**
 * A controller: it watches, and makes the world as it should be, one key at a time. `reconcile` is pure and level-triggered: it never sees
 * the event that woke it. `observe` only keeps indexes in the controller's memory and says which keys to look at.
 */
export interface Controller<M = unknown> {
  readonly name: string;
  /** Keys worked on at the same time. */
  readonly workers: number;
  /** Informers whose changes it hears of; the first holds the objects that its keys name. */
  readonly informers: readonly string[];
  /** It hears of the changes of all others, too. */
  readonly hearsAll?: boolean;
  /** What it wants to have watched besides, from what it remembers. The list stays the same thing until it changes. */
  watches?(memory: M): readonly InformerConfig[];
  /** How long a key that failed waits; left out: 5 ms, doubled each time, at most 1000 s. */
  readonly backoff?: KeyBackoff;
  /** How often a key that fails is tried again before it is dropped until something changes; left out: for ever. */
  readonly retriesMax?: number;
  /** What `requeueAfterInUs` brings back is routine: it begins causes of its own, in the background. */
  readonly looksRegularly?: boolean;
  /** Looks at an object again only when the cache shows what it last wrote of it (PUT). Models upstream's ConsistencyStore. */
  readonly waitsForOwnWrites?: boolean;
  readonly initial: M;
  observe(memory: M, change: Change, caches: InformerSet): Observed<M>;
  reconcile(key: string, view: View<M>): Plan;
  /** Plans on from the answers to a plan with `then`; as pure as `reconcile`. */
  proceed?(key: string, view: View<M>, then: unknown, answers: readonly Answer[]): Plan;
  /** Keys that are looked at as soon as the caches are filled, and then again and again. */
  readonly periodic?: readonly { readonly key: string; readonly everyInUs: number }[];
  /** A plan is about to be carried out, or has something to `remember`. */
  begun?(memory: M, key: string, plan: Plan, nowUs: number): M;
  /** An action was answered (`ok`), failed, or was left out because an earlier one failed. */
  settled?(memory: M, key: string, action: Action, ok: boolean): M;
}

/** One cache of the view. */
export function cacheOf<T extends KubeObject>(
  view: { readonly caches: InformerSet },
  informer: string,
): SortedMap<T> {
  return storeOf<T>(view.caches, informer);
}
