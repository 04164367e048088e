import { Suspense, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { ClusterPicture, preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { createRoot } from 'react-dom/client';
import { loadCatalog } from '../../ui/kit/catalog.ts';
import { TextProvider, useText } from '../../ui/kit/i18n.ts';
import { TooltipLayer } from '../../ui/kit/tooltip.tsx';
import { decisionPodOf } from '../../ui/session/canvas.ts';
import { connectHostPage } from './host-bridge.ts';
import { EmbedBar } from './embed-bar.tsx';
import './texts.ts';
import { openEmbedContent } from './open-embed-content.ts';
import { resolveEmbedContent } from './embed-content.ts';
import { SessionProvider, useTimeAttribute, useSessionState } from '../../ui/session/hooks.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import type { EnginePort } from '../../ui/session/engine-port.ts';
import type { PreparedRun } from '../../ui/session/prepared.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import type { Session } from '../../ui/session/session.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { DecisionView } from '../decision-view.tsx';
import { ErrorBoundary } from '../error-boundary.tsx';
import { loadPodScene } from '../load-pod-scene.ts';
import { makeSession } from '../make-session.ts';
import { readPreferences } from '../preferences.ts';
import { removePoster } from '../prepared/show-poster.ts';
import { RestoreCover } from '../restore-cover.tsx';
import css from './embed.module.css';
import { allowPageScroll } from './touch-scroll.ts';

/** True until the session is at the place that the address names. The way there is not shown. */
const isLoadingStore = createStore(() => true);

/** Starts the page that other pages show. It keeps nothing: a visit to it is no session of the reader's. */
export async function bootEmbedded(engine: EnginePort): Promise<void> {
  // A view that suspends shows its fallback for 300 ms.
  const picture = preloadClusterPicture().catch(() => undefined);
  const shown = await resolveEmbedContent(location.hash);
  const { theme, locale: ownLocale, reducedMotion } = readPreferences();
  const { moment, lesson, place, problems } = shown;
  const locale = moment?.view.locale ?? place.lang ?? ownLocale;
  Object.assign(document.documentElement.dataset, { theme, motion: reducedMotion ? 'reduced' : 'full' });
  document.documentElement.lang = locale;
  // What the surrounding page hears is said at once: the language must be here.
  await loadCatalog(locale).catch(() => undefined);
  // The scene supplies the steps, which the host may ask for as soon as the frame is ready.
  if (moment?.view.inside) await loadPodScene().catch(() => undefined);
  await picture;
  const session = makeSession(engine, {
    journal: memoryJournal(),
    // As on a projector nothing stands beside the map, and its letters must be read from small pictures, too.
    settings: { theme, locale, reducedMotion, depth: place.depth ?? 1, textSize: 'large' },
    // Published embeds refer to steps of the first Pod's story in this cluster.
    preset: lesson?.world ?? 'ha',
  });
  const [problem] = problems;
  if (problem !== undefined) session.say({ id: 'address', tone: 'problem', text: problem });
  createRoot(document.querySelector('#root') as HTMLElement).render(
    <ErrorBoundary>
      <SessionProvider session={session}>
        <TextProvider locale={locale}>
          <TooltipLayer>
            <Embedded />
          </TooltipLayer>
        </TextProvider>
      </SessionProvider>
    </ErrorBoundary>,
  );
  // The surrounding page wants another place.
  window.addEventListener('hashchange', () => location.reload());
  const run = lesson && moment === null ? await session.prepared?.runOf(lesson.id) : undefined;
  const ready = whenReady(session.store);
  void session.start(run ? momentOf(run) : moment, run?.name);
  await ready;
  await openEmbedContent(session, shown).finally(() => {
    isLoadingStore.setState(false, true);
    removePoster(() => session.playhead.step(1, 'storyStep'));
  });
  connectToParent(session);
}

const momentOf = ({ steps, preset, seed, atUs }: PreparedRun): SharedMoment => ({
  saved: { steps, place: { preset, seed, playheadUs: atUs, playedTo: {}, bookmarks: [] } },
  view: {},
});

/** Nobody but the page that shows this one has a say in it; what it hears is no secret. */
function connectToParent(session: Session): void {
  const { parent } = window;
  if (parent === window) return;
  const hear = connectHostPage(session, (news) => parent.postMessage(news, '*'));
  window.addEventListener('message', ({ source, data }: MessageEvent<unknown>) => {
    if (source === parent) hear(data);
  });
}

function Embedded() {
  const isLoading = useStore(isLoadingStore);
  return (
    <div className={css.page} data-loading={isLoading}>
      <Map />
      <EmbedBar isLoading={isLoading} />
    </div>
  );
}

/** The cluster, or what a lesson shows from inside. */
function Map() {
  const t = useText();
  const inside = useSessionState(decisionPodOf);
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <main
      ref={(element) => {
        box.current = element;
        return element === null ? undefined : allowPageScroll(element);
      }}
      id="map"
      className={css.map}
      aria-label={t('shell.map')}
      tabIndex={-1}
    >
      <RestoreCover isSmall />
      <ErrorBoundary resetKey={inside ?? 'map'}>
        <Suspense fallback={null}>
          {inside !== null ? <DecisionView pod={inside} /> : <ClusterPicture isFixed />}
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}
