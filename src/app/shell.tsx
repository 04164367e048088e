import { lazy, type ReactNode, Suspense, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';

import { BesideTerminal } from '../ui/kit/beside-terminal.ts';
import { TextProvider, useText } from '../ui/kit/i18n.ts';
import { KeyNames } from '../ui/kit/key-names.ts';
import { Slot } from '../ui/kit/slot.tsx';
import { TooltipLayer } from '../ui/kit/tooltip.tsx';
import { SessionPlayer } from '../ui/panels/caption/session-player.tsx';
import { keyNamesOf } from '../ui/panels/commands/keys.ts';
import { SnapshotQuestionSheet } from '../ui/snapshot/question-sheet.tsx';
import { useShortcuts } from './palette/shortcut-listener.ts';
import { TopBar } from '../ui/panels/top-bar/top-bar.tsx';
import { useTimeAttribute, useSessionState } from '../ui/session/hooks.ts';
import { GlossaryTooltip } from '../ui/widgets/glossary/glossary-tooltip.tsx';
import { LessonCatalogContext } from '../ui/widgets/lesson-catalog-context.ts';
import { Banners } from './banners.tsx';
import { connectEngine } from './connect.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { FaultMenuLayer } from './fault-menu-layer.tsx';
import { FirstPage } from './first-page/first-page.tsx';
import { firstPageStore } from './first-page/follow-first-page.ts';
import { releaseAfterPaint } from './first-paint.ts';
import { InspectorSheet } from './inspector-sheet.tsx';
import type { PageLayout } from './page-layout.ts';
import { Panels } from './panels.tsx';
import { Pane } from './panes.tsx';
import { Sheets } from './sheets.tsx';
import { usePodHighlight } from '../ui/widgets/objects/use-pod-highlight.ts';
import css from './shell.module.css';
import { Stage } from './stage.tsx';
import { useHasSelection, useIsNarrow, usePageLayout } from './use-page-layout.ts';
import { SnapshotLayer } from './snapshot-layer.tsx';

const RequestList = lazy(async () => ({
  default: (await import('../ui/panels/trace/request-list.tsx')).RequestList,
}));
const CompareView = lazy(async () => ({
  default: (await import('../ui/panels/compare/compare.tsx')).CompareView,
}));
const LessonCatalog = lazy(async () => ({
  default: (await import('../ui/learn/player/lesson-catalog.tsx')).LessonCatalog,
}));
const StorySidebar = lazy(async () => ({
  default: (await import('../ui/panels/suggestions/story-sidebar.tsx')).StorySidebar,
}));

const Presenter = lazy(async () => ({
  default: (await import('../ui/lecture/presenter/presenter.tsx')).Presenter,
}));
const PromptLine = lazy(async () => ({
  default: (await import('../ui/panels/terminal/prompt/prompt-line.tsx')).PromptLine,
}));
const LearnHome = lazy(async () => ({
  default: (await import('../ui/learn/index/learn-home.tsx')).LearnHome,
}));
const LabsPage = lazy(async () => ({ default: (await import('./labs/labs-page.tsx')).LabsPage }));

/** Writes theme, language, motion and size of text where CSS and assistive technology look for them. */
function usePageAttributes(): void {
  const theme = useSessionState((state) => state.theme);
  const locale = useSessionState((state) => state.locale);
  const reduced = useSessionState((state) => state.reducedMotion);
  const textSize = useSessionState((state) => state.textSize);
  const presenting = useSessionState((state) => state.presenting !== null);
  // Before the effects of the panels: some of them read the theme's colours.
  useLayoutEffect(() => {
    const root = document.documentElement;
    root.dataset['theme'] = theme;
    root.dataset['motion'] = reduced ? 'reduced' : 'full';
    root.dataset['text'] = textSize;
    root.dataset['presenting'] = String(presenting);
    root.lang = locale;
  }, [theme, locale, reduced, textSize, presenting]);
}

export function Page() {
  const locale = useSessionState((state) => state.locale);
  const ownKeys = useSessionState((state) => state.ownKeys);
  const keyNames = useMemo(() => keyNamesOf(ownKeys), [ownKeys]);
  useEffect(releaseAfterPaint, []);
  return (
    <TextProvider locale={locale}>
      <KeyNames value={keyNames}>
        <TooltipLayer>
          <ShellOrLabs />
          <SnapshotLayer />
          <SnapshotQuestionSheet />
        </TooltipLayer>
      </KeyNames>
    </TextProvider>
  );
}

function ShellOrLabs() {
  usePageAttributes();
  const isInLabs = useSessionState((state) => state.isInLabs);
  return (
    <LessonCatalogContext value={<LessonCatalog />}>
      <Suspense fallback={null}>{isInLabs ? <LabsPage /> : <Shell />}</Suspense>
    </LessonCatalogContext>
  );
}

function Shell() {
  const t = useText();
  usePodHighlight();
  const layout = usePageLayout();
  const isNarrow = useIsNarrow();
  const isRestoring = useSessionState((state) => state.isRestoring);

  const firstPage = useStore(firstPageStore);
  const { isPresentation, panels, side } = layout;
  useShortcuts(!isPresentation, firstPage);

  return (
    <div className={css.page} data-stage={isPresentation} data-restoring={isRestoring && firstPage === null}>
      <a className={css.skip} href="#map">
        {t('shell.skip')}
      </a>
      {!isPresentation && <TopBar />}
      <Banners inCorner={!isNarrow && !isPresentation && (side === 'story' || panels === 'open')} />
      <div className={css.body} data-docked={layout.isDocked}>
        {firstPage ? <FirstPage session={firstPage} /> : <HomeOrCluster layout={layout} />}
      </div>
      <FaultMenuLayer />
      <Sheets />
      <GlossaryTooltip />
    </div>
  );
}

function HomeOrCluster({ layout }: { readonly layout: PageLayout }) {
  const isHome = useSessionState(
    (state) => state.isOnLearnHome && state.mode === 'learn' && state.lesson === null,
  );
  const [selected, setSelected] = useState<string>();
  if (!isHome) return <OwnCluster layout={layout} />;
  return (
    <ErrorBoundary>
      <Suspense fallback={null}>
        <LearnHome selected={selected} onSelect={setSelected} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** An inside view gives the inspector a column, unless the terminal has taken the width. */
const hasSheet = ({ isBeside, panels }: PageLayout): boolean => isBeside && panels === 'open';

function OwnCluster({ layout }: { readonly layout: PageLayout }) {
  const isNarrow = useIsNarrow();
  // In a narrow window, the inspector is one of the panels.
  const hasSelection = useHasSelection();
  const isReplaying = useSessionState((state) => state.replay !== null);
  const { isPresentation, isComparison, isWire, isBeside, caption, panels, side, hasBandCallout } = layout;
  return (
    <>
      <div
        className={isWire ? `${css.left} ${css.wire}` : css.left}
        data-beside={isBeside}
        data-replay={isReplaying && !(isNarrow && hasSelection)}
      >
        {isComparison ? <Comparison /> : <CanvasRow layout={layout} />}
        {layout.hasPrompt && <Prompt />}
        {isPresentation && (
          <Suspense fallback={null}>
            <Presenter connect={connectEngine} hasCallout={hasBandCallout} />
          </Suspense>
        )}
        {(caption !== null || layout.hasTransport) && (
          <SessionPlayer
            look={caption}
            hasColumn={side === 'story'}
            hasTransport={layout.hasTransport}
            hasCallout={hasBandCallout}
          />
        )}
        {(panels !== null || layout.hasPrompt) && <Panels key={`${isWire} ${isNarrow}`} layout={layout} />}
      </div>
      {side === 'story' && <StoryColumn />}
      {side === 'inspector' && !isBeside && <InspectorPane />}
      {side === 'xray-inspector' && !hasSheet(layout) && (
        <SelectedInside>
          <InspectorPane />
        </SelectedInside>
      )}
    </>
  );
}

/** It has its height before it has loaded, so that the canvas stays still. */
function Prompt() {
  return (
    <div className={css.prompt}>
      <ErrorBoundary>
        <Suspense fallback={null}>
          <PromptLine />
        </Suspense>
      </ErrorBoundary>
    </div>
  );
}

/** The canvas, with a lesson's card unless it has a place elsewhere, and the request list at Wire depth. */
function CanvasRow({ layout }: { readonly layout: PageLayout }) {
  const { isWire, isBeside, side, hasBandCallout } = layout;
  return (
    <BesideTerminal value={isBeside}>
      <div className={css.stage}>
        <div className={css.mapAndPlate}>
          <Stage />
          {side !== 'story' && !hasBandCallout && <Slot name="plate" className={css.plate} />}
        </div>
        {isWire && <Requests />}
        {isBeside && side === 'inspector' && <InspectorSheet />}
        {side === 'xray-inspector' && hasSheet(layout) && (
          <SelectedInside>
            <InspectorSheet side="right" />
          </SelectedInside>
        )}
      </div>
    </BesideTerminal>
  );
}

/** The lessons on a first visit; after that, the steps so far and what to try next. A lesson's card is on top. */
function StoryColumn() {
  const t = useText();
  const hasActed = useSessionState((state) => state.hasActed);
  return (
    <aside className={css.column} aria-label={t(hasActed ? 'shell.beside' : 'lessons.title')}>
      <Slot name="plate" className={css.plate} />
      <div className={css.columnContent}>
        <ErrorBoundary>
          <Suspense fallback={null}>{hasActed ? <StorySidebar /> : <LessonCatalog />}</Suspense>
        </ErrorBoundary>
      </div>
    </aside>
  );
}

/** Two branches side by side. */
function Comparison() {
  const t = useText();
  return (
    <main id="map" className={css.compare} aria-label={t('compare.label')} tabIndex={-1}>
      <ErrorBoundary>
        <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
          <CompareView />
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}

/** In an inside view, only a selection made there opens the inspector. */
function SelectedInside({ children }: { readonly children: ReactNode }) {
  const selection = useSessionState((state) => state.selection);
  const [before] = useState(selection);
  return selection === null || selection === before ? null : children;
}

function InspectorPane() {
  const t = useText();
  return (
    <aside className={css.inspector} aria-label={t('shell.inspector')}>
      <Pane tab="inspector" />
    </aside>
  );
}

function Requests() {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <section ref={box} className={css.requests} aria-label={t('shell.requests')}>
      <ErrorBoundary>
        <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
          <RequestList />
        </Suspense>
      </ErrorBoundary>
    </section>
  );
}
