import { createRoot } from 'react-dom/client';
import '../ui/kit/theme.css';
import { loadCatalog } from '../ui/kit/catalog.ts';
import { SessionProvider } from '../ui/session/hooks.ts';
import { IndexedDbJournal } from '../ui/storage/indexed-db-journal.ts';
import type { EnginePort } from '../ui/session/engine-port.ts';
import { showStorageNotice } from '../ui/session/banners.ts';
import type { Session } from '../ui/session/session.ts';
import { whenReady } from '../ui/session/when-ready.ts';
import { followHistory } from './places/follow-history.ts';
import { setUpPlaces } from './places/places.ts';
import { readMomentFromUrl, repairPageUrl } from './url-state.ts';
import { connectEngine } from './connect.ts';
import { listenForDroppedFiles } from './open-files.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { whenFirstPageSettles } from './first-page/follow-first-page.ts';
import { mainEngineTurn, startEngineInTurn, startMainEngine } from './engine-turn.ts';
import { makeSession } from './make-session.ts';
import { followPreferences, readPreferences, takeLanguageFromUrl } from './preferences.ts';
import { addressedEntrance } from './prepared/entrance-address.ts';
import { keepPosterWhileLoading, showPoster } from './prepared/show-poster.ts';
import { firstPaint, firstSight, releaseAfterPaint } from './first-paint.ts';
import { paneOf } from './panes.tsx';
import { preloadView } from '../ui/kit/lazy-view.ts';
import { preparedBuild } from './prepared/prepared-build.ts';
import { prefetchRun } from '../ui/session/prefetch-run.ts';
import { Page } from './shell.tsx';
import { ADDONS } from '../ui/addons/addons.ts';
import { registerAddons } from '../ui/widgets/addon-registry.ts';
import { listenForSnapshots } from './listen-for-snapshots.ts';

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
  const preferences = readPreferences();
  document.documentElement.dataset['theme'] = preferences.theme;
  document.documentElement.lang = preferences.locale;
  void loadCatalog(preferences.locale).catch(() => undefined);
  void showPoster({ ...preferences, isEmbedded: false });
  if (firstSight === 'prompt')
    void Promise.allSettled([preloadView(paneOf('terminal').View)]).then(() => releaseAfterPaint('prompt'));
  const session: Session = makeSession(engine, {
    journal: new IndexedDbJournal((notice) => showStorageNotice(session.store, notice)),
    // In development, the engine's code can change without its fingerprint.
    usesSnapshots: import.meta.env.PROD,
    draftScope: 'playground',
    settings: {
      ...preferences,
      isMainSession: true,
    },
  });
  // Before the history, which replaces the address.
  const moment = readMomentFromUrl();
  followPreferences(session, preferences);
  setUpPlaces(session);
  listenForSnapshots(session);
  followHistory(session);
  startEngineInTurn(session);
  keepPosterWhileLoading(session);
  if (addressedEntrance)
    void session.prefetch(addressedEntrance.name, addressedEntrance.isPermanent ? 1 : addressedEntrance.step);

  // Behind the first picture: what is kept for later must not delay it.
  if (import.meta.env.PROD)
    void whenReady(session.store)
      .then(whenFirstPageSettles)
      .then(() => import('./offline/register-service-worker.ts'))
      .then(({ registerServiceWorker }) => registerServiceWorker());
  keepThroughVisits(session);
  enableKubectlBridge(session);
  listenForDroppedFiles(session);
  createRoot(document.querySelector('#root') as HTMLElement).render(
    <ErrorBoundary>
      <SessionProvider session={session}>
        <Page />
      </SessionProvider>
    </ErrorBoundary>,
  );
  void moment.then(async (shared) => {
    if (shared !== null) startMainEngine();
    await session.start(shared);
    if (session.state.guest !== '')
      await (await import('../ui/session/session-drafts.ts')).offerOwnDrafts(session);
  });
}

/** The poster comes first, because an embed's own code is not part of the first load. */
async function bootEmbedded(engine: EnginePort): Promise<void> {
  const { theme, locale: ownLocale, reducedMotion } = readPreferences();
  const lang = new URLSearchParams(location.hash.slice(1)).get('lang');
  const locale = lang === 'en' || lang === 'zh-CN' ? lang : ownLocale;
  document.documentElement.dataset['theme'] = theme;
  await showPoster({ locale, reducedMotion, isEmbedded: true });
  await firstPaint;
  if (addressedEntrance) void prefetchRun({ port: engine, prepared: preparedBuild }, addressedEntrance.name);
  await (await import('./embed/embed.tsx')).bootEmbedded(engine);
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
takeLanguageFromUrl();

/** `?embed=1` is for other pages to show: only the map, its sentence and the steps. */
const isEmbedded = new URLSearchParams(location.search).get('embed') === '1';

registerAddons(ADDONS);
// The early script has told the user of an old browser why nothing follows.
if (document.documentElement.dataset['browser'] !== 'too-old')
  void choosePort().then((engine) => (isEmbedded ? bootEmbedded(engine) : boot(engine)));
