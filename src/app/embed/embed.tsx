import { lazy, Suspense, useRef } from 'react';
import { createRoot } from 'react-dom/client';
import { readCatalog } from '../../ui/kit/catalog.ts';
import { TextProvider, useText } from '../../ui/kit/i18n.ts';
import { TooltipLayer } from '../../ui/kit/tooltip.tsx';
import { converse } from '../../ui/panels/embed/converse.ts';
import { EmbedBar } from '../../ui/panels/embed/embed-bar.tsx';
import '../../ui/panels/embed/texts.ts';
import { tellWanted } from '../../ui/panels/embed/tell-wanted.ts';
import { whatToShow } from '../../ui/panels/embed/what-to-show.ts';
import { SessionProvider, useInstantOf, useSessionState } from '../../ui/session/hooks.ts';
import { memoryJournal } from '../../ui/session/journal.ts';
import type { Port } from '../../ui/session/port.ts';
import type { Session } from '../../ui/session/session.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { ErrorBoundary } from '../error-boundary.tsx';
import { makeSession } from '../make-session.ts';
import { readPreferences } from '../preferences.ts';
import css from './embed.module.css';
import { leaveScrolling } from './leave-scrolling.ts';

const ClusterCanvas = lazy(async () => ({
  default: (await import('../../ui/canvas/cluster-canvas.tsx')).ClusterCanvas,
}));
const DecisionStory = lazy(async () => ({
  default: (await import('../../ui/parts/scheduler/decision-story.tsx')).DecisionStory,
}));
const XRay = lazy(async () => ({ default: (await import('../../ui/parts/xray.tsx')).XRay }));

/** Starts the page that other pages show. It keeps nothing: a visit to it is no session of the reader's. */
export async function bootWithin(engine: Port): Promise<void> {
  const shown = await whatToShow(location.hash);
  const { theme, locale: ownLocale, reducedMotion } = readPreferences();
  const { moment, lesson, place, problems } = shown;
  const locale = moment?.view.locale ?? place.lang ?? ownLocale;
  Object.assign(document.documentElement.dataset, { theme, motion: reducedMotion ? 'reduced' : 'full' });
  document.documentElement.lang = locale;
  // What the surrounding page hears is said at once: the language must be here.
  await readCatalog(locale).catch(() => undefined);
  const session = makeSession(engine, {
    journal: memoryJournal(),
    // As on a projector nothing stands beside the map, and its letters must be read from small pictures, too.
    settings: { theme, locale, reducedMotion, depth: place.depth ?? 1, textSize: 'large' },
    ...(lesson === null ? {} : { preset: lesson.world }),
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
  const ready = whenReady(session.store);
  void session.start(moment);
  await ready;
  await tellWanted(session, shown);
  speakWithParent(session);
}

/** Nobody but the page that shows this one has a say in it; what it hears is no secret. */
function speakWithParent(session: Session): void {
  const { parent } = window;
  if (parent === window) return;
  const hear = converse(session, (news) => parent.postMessage(news, '*'));
  window.addEventListener('message', ({ source, data }: MessageEvent<unknown>) => {
    if (source === parent) hear(data);
  });
}

function Embedded() {
  return (
    <div className={css.page}>
      <Map />
      <EmbedBar />
    </div>
  );
}

/** The cluster, or what a lesson shows from inside. */
function Map() {
  const t = useText();
  const xray = useSessionState((state) => state.xray);
  const inside = useSessionState((state) => state.inside);
  const box = useRef<HTMLElement>(null);
  useInstantOf(box);
  return (
    <main
      ref={(element) => {
        box.current = element;
        return element === null ? undefined : leaveScrolling(element);
      }}
      id="map"
      className={css.map}
      aria-label={t('shell.map')}
      tabIndex={-1}
    >
      <ErrorBoundary resetKey={inside ?? xray ?? 'map'}>
        <Suspense fallback={null}>
          {inside !== null ? (
            <DecisionStory pod={inside} />
          ) : xray === null ? (
            <ClusterCanvas fixed />
          ) : (
            <XRay part={xray} />
          )}
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}
