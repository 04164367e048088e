import { ReleaseCache, type Release } from './release-cache.ts';

declare global {
  /** The build puts it here (scripts/build/service-worker.ts). */
  const KEPT_RELEASE: Release;
}

interface WorkerEvent extends Event {
  readonly waitUntil: (done: Promise<unknown>) => void;
}

interface RequestEvent extends Event {
  readonly request: Request;
  readonly respondWith: (answer: Promise<Response>) => void;
}

/** What of a service worker's scope is used here: a page's types have none. */
interface WorkerScope {
  readonly caches: CacheStorage;
  readonly registration: { readonly scope: string };
  readonly clients: { readonly claim: () => Promise<void> };
  readonly skipWaiting: () => Promise<void>;
  readonly addEventListener: <E extends Event>(type: string, hear: (event: E) => void) => void;
}

const scope = globalThis as unknown as WorkerScope;
const kept = new ReleaseCache(KEPT_RELEASE, {
  caches: scope.caches,
  fetch: (request) => fetch(request),
  folder: scope.registration.scope,
  wait: (inMs) => new Promise((done) => setTimeout(done, inMs)),
});

// A tab with the release before goes on with that one's files, so the new worker need not wait until it is closed.
scope.addEventListener<WorkerEvent>('install', (event) =>
  event.waitUntil(kept.keep().then(() => scope.skipWaiting())),
);
scope.addEventListener<WorkerEvent>('activate', (event) =>
  event.waitUntil(kept.forgetOlder().then(() => scope.clients.claim())),
);
scope.addEventListener<RequestEvent>('fetch', (event) => {
  const answer = kept.answer(event.request);
  if (answer !== undefined) event.respondWith(answer);
});
