import { lazy, Suspense, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { TextProvider, useText } from '../ui/kit/i18n.ts';
import { KeyNames } from '../ui/kit/key-names.ts';
import { Slot } from '../ui/kit/slot.tsx';
import { TooltipLayer } from '../ui/kit/tooltip.tsx';
import { CaptionBar } from '../ui/panels/caption/caption-bar.tsx';
import { SelectionBar } from '../ui/panels/faults/selection-bar.tsx';
import { keyNamesOf } from '../ui/panels/commands/keys.ts';
import { useShortcuts } from '../ui/panels/palette/shortcut-listener.ts';
import { isPresentationLayout } from '../ui/session/presenting.ts';
import { TopBar } from '../ui/panels/top-bar/top-bar.tsx';
import { Transport } from '../ui/panels/transport/transport.tsx';
import { useTimeAttribute, useSessionState } from '../ui/session/hooks.ts';
import type { SessionState } from '../ui/session/state.ts';
import { Banners } from './banners.tsx';
import { connectEngine } from './connect.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { FaultMenuLayer } from './fault-menu-layer.tsx';
import type { PanelPosition } from './panel-layout.ts';
import { Panels } from './panels.tsx';
import { Pane } from './panes.tsx';
import { Sheets } from './sheets.tsx';
import { usePodHighlight } from '../ui/widgets/objects/use-pod-highlight.ts';
import css from './shell.module.css';
import { useHasSelection, usePanelPosition } from './use-panel-layout.ts';

// The map is half of what the page weighs. It is on its way at once, and the button need not wait for it.
const canvas = import('../ui/map/cluster-canvas.tsx');
const ClusterCanvas = lazy(async () => ({ default: (await canvas).ClusterCanvas }));
const RequestList = lazy(async () => ({
  default: (await import('../ui/panels/trace/request-list.tsx')).RequestList,
}));
const CompareView = lazy(async () => ({
  default: (await import('../ui/panels/compare/compare.tsx')).CompareView,
}));
const LessonCatalog = lazy(async () => ({
  default: (await import('../ui/learn/player/lesson-catalog.tsx')).LessonCatalog,
}));
// Both show nothing on a first visit, and have a place of their own over the map.
const LessonLayer = lazy(async () => ({
  default: (await import('../ui/learn/player/lesson-layer.tsx')).LessonLayer,
}));
const TrafficButton = lazy(async () => ({
  default: (await import('../ui/panels/traffic/traffic-button.tsx')).TrafficButton,
}));
const StorySidebar = lazy(async () => ({
  default: (await import('../ui/panels/suggestions/story-sidebar.tsx')).StorySidebar,
}));
const DecisionStory = lazy(async () => ({
  default: (await import('../ui/xray/scheduler/decision-story.tsx')).DecisionStory,
}));
const GlossaryTooltip = lazy(async () => ({
  default: (await import('../ui/panels/glossary/glossary-tooltip.tsx')).GlossaryTooltip,
}));
const Presenter = lazy(async () => ({
  default: (await import('../ui/learn/presenter/presenter.tsx')).Presenter,
}));
const XRay = lazy(async () => ({ default: (await import('../ui/xray/xray.tsx')).XRay }));
const OutageView = lazy(async () => ({
  default: (await import('../ui/learn/case-studies/outage/outage.tsx')).OutageView,
}));
const OutageButton = lazy(async () => ({
  default: (await import('../ui/learn/case-studies/outage/outage-button.tsx')).OutageButton,
}));
const CompareRuntimesButton = lazy(async () => ({
  default: (await import('../ui/xray/runtimes/compare-runtimes-button.tsx')).CompareRuntimesButton,
}));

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
  return (
    <TextProvider locale={locale}>
      <KeyNames value={keyNames}>
        <TooltipLayer>
          <Shell />
        </TooltipLayer>
      </KeyNames>
    </TextProvider>
  );
}

/** Only a picture and its sentence: no panels. */
const isPlain = (state: SessionState): boolean =>
  state.depth === 1 || state.xray !== null || state.inside !== null || state.compare !== null;

/** Told in large words, by chapters instead of a clock: the story, and a decision from inside at any depth. */
const isStory = (state: SessionState): boolean =>
  (state.depth === 1 || state.inside !== null) && state.compare === null;

/** The story's own column stands beside its map, and only there. For a projector the map gets its room, too. */
const hasStoryColumn = (state: SessionState): boolean =>
  isStory(state) && state.inside === null && state.xray === null && state.textSize === 'normal';

/** What stands on the page at this depth, in this window. */
interface Arrangement {
  /** For a class: nothing but the map, its caption and the steps. */
  readonly stage: boolean;
  readonly comparing: boolean;
  readonly story: boolean;
  readonly wire: boolean;
  /** The story's own column. */
  readonly column: boolean;
  readonly narrow: boolean;
  /** The lower right corner is a column's or a panel's, and holds nothing to steer by. */
  readonly corner: boolean;
  /** Where the panels stand; null = there are none. */
  readonly panels: PanelPosition | null;
}

function useArrangement(): Arrangement {
  const place = usePanelPosition();
  const stage = useSessionState(isPresentationLayout);
  const comparing = useSessionState((state) => state.compare !== null);
  const plain = useSessionState(isPlain);
  const story = useSessionState(isStory);
  const wire = useSessionState((state) => state.depth === 3 && !isPlain(state));
  const hasColumn = useSessionState(hasStoryColumn);
  // Folded panels are a row of tabs, and that stands below.
  const isBelow = useSessionState((state) => !state.bottomOpen) || wire;
  const panels = place === 'beside' && isBelow ? 'below' : place;
  const narrow = place === 'sheet';
  return {
    stage,
    comparing,
    story,
    wire,
    column: hasColumn && !narrow,
    narrow,
    corner: !narrow && (plain ? hasColumn : !isBelow),
    panels: plain ? null : panels,
  };
}

function Shell() {
  const t = useText();
  usePageAttributes();
  usePodHighlight();
  const { stage, comparing, story, wire, column, narrow, panels, corner } = useArrangement();
  useShortcuts(!stage);
  return (
    <div className={css.page} data-stage={stage}>
      <a className={css.skip} href="#map">
        {t('shell.skip')}
      </a>
      {!stage && <TopBar />}
      <Banners inCorner={corner} />
      <div className={css.body}>
        <div className={wire ? `${css.left} ${css.wire}` : css.left}>
          {comparing ? <Comparison /> : <MapAndMore wire={wire} narrow={narrow} column={column} />}
          {stage && (
            <Suspense fallback={null}>
              <Presenter connect={connectEngine} />
            </Suspense>
          )}
          {!stage && !wire && !comparing && <CaptionBar story={story} hasColumn={column} />}
          {!story && <Transport />}
          {panels !== null && panels !== 'beside' && <Panels key={String(wire)} place={panels} wire={wire} />}
        </div>
        {column && <StoryColumn />}
        {panels !== null && !wire && !narrow && <RightOfMap panels={panels} />}
      </div>
      <FaultMenuLayer />
      <Sheets />
      <Suspense fallback={null}>
        <GlossaryTooltip />
      </Suspense>
    </div>
  );
}

/** The map, and what belongs to it at this depth. */
function MapAndMore({ wire, narrow, column }: Pick<Arrangement, 'wire' | 'narrow' | 'column'>) {
  const xray = useSessionState((state) => state.xray);
  const isShown = useSessionState(isPresentationLayout);
  return (
    <div className={css.stage}>
      <div className={css.mapAndPlate}>
        <Stage />
        {!column && <Slot name="plate" className={css.plate} />}
      </div>
      {wire && <Requests />}
      {wire && !narrow && <SelectedPane />}
      {xray !== null && !isShown && <XrayInspector />}
    </div>
  );
}

/** On a low window the panels; and what is selected, as long as something is. */
function RightOfMap({ panels }: { readonly panels: PanelPosition }) {
  if (panels !== 'beside') return <SelectedPane />;
  return (
    <div className={css.right}>
      <Panels place="beside" wire={false} />
      <SelectedPane />
    </div>
  );
}

function SelectedPane() {
  return useHasSelection() ? <InspectorPane /> : null;
}

/**
 * On the first visit the lessons stand beside the map; after that what was told, and what to try next. A
 * lesson's plate stands above them.
 */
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

/** In an X-ray the inspector comes with what is chosen there, and goes with it; what was chosen on the map before does not bring it. */
function XrayInspector() {
  const selection = useSessionState((state) => state.selection);
  const [before] = useState(selection);
  return selection === null || selection === before ? null : <InspectorPane />;
}

function InspectorPane() {
  const t = useText();
  return (
    <aside className={css.inspector} aria-label={t('shell.inspector')}>
      <Pane tab="inspector" />
    </aside>
  );
}

/** At Wire depth every message stands in a list beside the map. */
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

/** Whether the world has Prometheus or the logging stack. */
const hasObservability = ({ world }: SessionState): boolean => /\+(?:prometheus|logs)\b/.test(world);

/** The map, one decision in slow motion, or one part from inside. */
function Stage() {
  const t = useText();
  const xray = useSessionState((state) => state.xray);
  const inside = useSessionState((state) => state.inside);
  const isShown = useSessionState(isPresentationLayout);
  const roster = useSessionState((state) => state.roster);
  const hasRuntimeChains = useMemo(() => roster.some(({ kind }) => kind === 'runc'), [roster]);
  const isObservable = useSessionState(hasObservability);
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <main ref={box} id="map" className={css.map} aria-label={t('shell.map')} tabIndex={-1}>
      <ErrorBoundary resetKey={inside ?? xray ?? 'map'}>
        {inside !== null ? (
          <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
            <DecisionStory pod={inside} />
          </Suspense>
        ) : xray === null ? (
          <Suspense fallback={null}>
            <ClusterCanvas />
            {!isShown && <SelectionBar />}
            <Suspense fallback={null}>
              {!isShown && <TrafficButton />}
              {hasRuntimeChains && <CompareRuntimesButton />}
              {isObservable && <OutageButton />}
            </Suspense>
          </Suspense>
        ) : (
          <Suspense fallback={<p className={css.loading}>{t('shell.loading')}</p>}>
            {xray === 'outage' ? <OutageView /> : <XRay part={xray} />}
          </Suspense>
        )}
        <Suspense fallback={null}>
          <LessonLayer />
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}
