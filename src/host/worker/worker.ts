import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import type { Command, Prefetch } from '../../protocol/command.ts';
import type { Update } from '../../protocol/update.ts';
import { TRACE_LIMITS } from './branch-window.ts';
import { forbidSandbox, SandboxRefusal } from './forbid-sandbox.ts';
import { CodeLoadError, Inbox } from './inbox.ts';
import { loadLazyModules } from './lazy-modules.ts';
import { setBugHandler } from '../../base/bug.ts';
import { NotLoadedError } from '../../base/not-loaded.ts';
import { fetchGzipped } from './prepared/fetch-gzipped.ts';
import { setDescriptionsUrl } from './request-descriptions.ts';
import { SessionHost } from './session-host.ts';
import { indexedDbSnapshots } from './snapshot/indexed-db-snapshots.ts';

/** The browser's shell around the engine: Commands come in by message, Updates go out by message, and whatever breaks is said. */
const scope = globalThis as unknown as DedicatedWorkerGlobalScope;

const DOWNLOAD_NOTICE_EVERY_IN_MS = 2_000;

function post(update: Update): void {
  scope.postMessage(update);
}

function broken(error: unknown): void {
  const known = error instanceof Error;
  post({
    kind: 'broken',
    message: known ? error.message : String(error),
    stack: known ? (error.stack ?? '') : '',
    isLoadFailure: error instanceof CodeLoadError,
  });
}

// An exception in an async handler reaches nobody on the page unless the worker says it itself.
scope.addEventListener('error', (event) => broken(event.error ?? event.message));
scope.addEventListener('unhandledrejection', (event) => broken(event.reason));

setBugHandler((error) => console.error('kube-orrery: internal error:', error));

const host = new SessionHost(post, TRACE_LIMITS, {
  snapshots: indexedDbSnapshots,
  fetchFile: fetchGzipped,
  nowInMs: () => performance.now(),
});
const inbox = new Inbox((command) => {
  try {
    host.handle(command);
  } catch (error) {
    if (error instanceof SandboxRefusal) post({ kind: 'refused', id: command.id, message: error.message });
    else if (error instanceof NotLoadedError) throw error;
    else broken(error);
  }
}, loadLazyModules);

// On a slow network, the page would take the silence for a hang.
setInterval(() => inbox.isWaiting && post({ kind: 'downloading' }), DOWNLOAD_NOTICE_EVERY_IN_MS);

/** A later start asks for the same, and reports what fails. */
function prefetch(request: Prefetch): void {
  host.prefetch(request, loadLazyModules(request.preset, 'soon')).catch(() => undefined);
}

scope.addEventListener('message', ({ data }: MessageEvent<Command | Prefetch | string>) => {
  // Before its first command the page sends a plain address.
  if (typeof data === 'string') setDescriptionsUrl(data);
  else if (data.kind === 'prefetch') prefetch(data);
  else {
    if (data.kind === 'start' && data.refusesExtensions) forbidSandbox();
    // The files load beside the code that the inbox waits for.
    if (data.kind === 'start') void host.prepared.load(data.prepared);
    inbox.take(data);
  }
});

// Nearly every start needs this code, and the page may still be loading its own.
loadLazyModules(DEFAULT_WORLD.preset, 'soon')?.catch(() => undefined);
