import { createRoot } from 'react-dom/client';
import '../ui/kit/theme.css';
import { loadCatalog } from '../ui/kit/catalog.ts';
import { SessionProvider } from '../ui/session/hooks.ts';
import { IndexedDbJournal } from '../ui/storage/indexed-db-journal.ts';
import type { EnginePort } from '../ui/session/engine-port.ts';
import { showStorageNotice } from '../ui/session/banners.ts';
import type { Session } from '../ui/session/session.ts';
import { whenReady } from '../ui/session/when-ready.ts';
import { watchUrl, readMomentFromUrl, repairPageUrl } from './url-state.ts';
import { asksForFullCluster, followUrlMode } from './url-mode.ts';
import { initialState } from '../ui/session/state.ts';
import { connectEngine } from './connect.ts';
import { openClassLinks, openNamedLesson, openNamedPlaylist, listenForDroppedFiles } from './open-files.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import {
  followFirstPage,
  openFirstPageFromUrl,
  whenFirstPageSettles,
} from './first-page/follow-first-page.ts';
import { mainEngineTurn, releaseAfterLab } from './lab-first.ts';
import { makeSession } from './make-session.ts';
import { readPreferences, writePreferences } from './preferences.ts';
import { Page } from './shell.tsx';
import { ADDONS } from '../ui/addons/addons.ts';
import { showFullArchitecture } from '../ui/architecture/show-full-architecture.ts';
import { registerAddons } from '../ui/widgets/addon-registry.ts';
import { gestureHosts } from '../ui/session/gesture-host.ts';
import { listenForSnapshots } from './snapshot-layer.tsx';

/** In development `?sample` shows a fixed story without an engine. */
async function choosePort(): Promise<EnginePort> {
  if (import.meta.env.DEV && new URLSearchParams(location.search).has('sample')) {
    // A glob keeps the test fixture out of this TypeScript project.
    const [load] = Object.values(
      import.meta.glob<() => EnginePort>('../ui/session/testing/sample-port.ts', { import: 'samplePort' }),
    );
    if (load !== undefined) return (await load())();
  }
  return connectEngine(isEmbedded ? undefined : mainEngineTurn);
}

/** Nothing that may be slow stands before the first picture: not the storage, not the reader's language. */
function boot(engine: EnginePort): void {
  const { playgroundDepth, ...preferences } = readPreferences();
  document.documentElement.dataset['theme'] = preferences.theme;
  document.documentElement.lang = preferences.locale;
  void loadCatalog(preferences.locale).catch(() => undefined);
  const session: Session = makeSession(engine, {
    journal: new IndexedDbJournal((notice) => showStorageNotice(session.store, notice)),
    // In development, the engine's code can change without its fingerprint.
    usesSnapshots: import.meta.env.PROD,
    draftScope: 'playground',
    settings: {
      ...preferences,
      isMainSession: true,
      otherMode: { ...initialState.otherMode, depth: playgroundDepth },
    },
  });
  gestureHosts.set(session, {
    loadReplay: async () => (await import('../ui/panels/transport/start-replay.ts')).startReplay,
  });
  const opensFullCluster = asksForFullCluster(location.search);
  followUrlMode(session);
  releaseAfterLab(session);
  followFirstPage(session);

  // Behind the first picture: what is kept for later must not delay it.
  if (import.meta.env.PROD)
    void whenReady(session.store)
      .then(whenFirstPageSettles)
      .then(() => import('./offline/register-service-worker.ts'))
      .then(({ registerServiceWorker }) => registerServiceWorker());
  session.store.subscribe((state, before) => writePreferences(state, before, session.isLending));
  keepThroughVisits(session);
  enableKubectlBridge(session);
  listenForSnapshots();
  listenForDroppedFiles(session);
  createRoot(document.querySelector('#root') as HTMLElement).render(
    <ErrorBoundary>
      <SessionProvider session={session}>
        <Page />
      </SessionProvider>
    </ErrorBoundary>,
  );
  const address = readMomentFromUrl().catch(() => null);
  void address.then((shared) => {
    void session.start(shared).then(() => {
      if (opensFullCluster && shared === null) showFullArchitecture(session);
      openFirstPageFromUrl(session);
      if (session.state.guest !== '')
        void import('../ui/session/session-drafts.ts').then(({ offerOwnDrafts }) => offerOwnDrafts(session));
    });
    void openNamedLesson(session, shared);
    openNamedPlaylist(session);
    openClassLinks(session);
    return watchUrl(session, shared);
  });
}

/** Connects to the kubectl bridge if the server announces one in a meta tag. Embedded pages never connect. */
function enableKubectlBridge(session: Session): void {
  const bridgePath = document.querySelector<HTMLMetaElement>('meta[name="kubectl-door"]')?.content;
  if (bridgePath === undefined || window.parent !== window) return;
  void import('../ui/session/kubectl-bridge/connect-terminal.ts').then(({ connectTerminal }) =>
    connectTerminal(session, bridgePath),
  );
}

/** A page that is left may be shown again as it was; meanwhile another one may need the storage. */
function keepThroughVisits(session: Session): void {
  window.addEventListener('pagehide', () => session.leave({ isOnScreen: !document.hidden }));
  window.addEventListener('pageshow', (event) => {
    if (event.persisted) void session.comeBack();
  });
  // On a phone this may be the last that a page hears.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') void session.saveNow();
  });
}

repairPageUrl();
// The first listener, so that all others see the repaired URL.
window.addEventListener('hashchange', repairPageUrl);

/** `?embed=1` is for other pages to show: only the map, its sentence and the steps. */
const isEmbedded = new URLSearchParams(location.search).get('embed') === '1';

registerAddons(ADDONS);
void choosePort().then(async (engine) =>
  isEmbedded ? (await import('./embed/embed.tsx')).bootEmbedded(engine) : boot(engine),
);
