/** The canvas: a view, or what is open over it. */
import { lazy, Suspense, useMemo, useRef } from 'react';
import { ClusterPicture } from '../ui/scene/cluster-picture.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useIsBesideTerminal } from '../ui/kit/beside-terminal.ts';
import { useScreenScale } from '../ui/kit/screen-scale.ts';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { SelectionBar } from '../ui/panels/faults/selection-bar.tsx';
import { ROOMY_FROM_WIDTH } from '../ui/pictures/canvas-size.ts';
import { type Canvas, exhibitsOf, isOpenOnCanvas, viewOf } from '../ui/session/canvas.ts';
import { isInspecting } from '../ui/session/close-card.ts';
import { offersGestures } from '../ui/session/gesture.ts';
import { usePermits, useSessionState, useStoryStep, useTimeAttribute } from '../ui/session/hooks.ts';
import { permits } from '../ui/session/permissions.ts';
import { isPresentationLayout } from '../ui/session/presenting.ts';
import type { SessionState } from '../ui/session/state.ts';
import { TerminalButton } from '../ui/widgets/terminal-button.tsx';
import { CanvasTools } from './canvas-tools.tsx';
import { DecisionView } from './decision-view.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import {
  ArchitectureView,
  Composer,
  PendingView,
  Exhibits,
  LessonLayer,
  ObjectsView,
  OutageView,
  XRay,
} from './canvas-views.ts';
import { SceneAndInside } from './inside-panel.tsx';
import { LessonOpening } from './lesson-opening.tsx';
import { useIsPodSceneSettled } from './load-pod-scene.ts';
import { ReplayedCommand } from './replay-bar.tsx';
import { RestoreCover } from './restore-cover.tsx';
import css from './stage.module.css';
import { isForPanel } from './page-layout.ts';
import { useIsNarrow, useWindowWidth } from './use-page-layout.ts';
import { ViewSwitch } from './view-switch.tsx';

const LessonPreloader = lazy(async () => ({
  default: (await import('./lesson-preloader.ts')).LessonPreloader,
}));
const TrafficButton = lazy(async () => ({
  default: (await import('../ui/panels/traffic/traffic-button.tsx')).TrafficButton,
}));
const SceneNotice = lazy(async () => ({
  default: (await import('../ui/panels/traffic/scene-notice.tsx')).SceneNotice,
}));
const OutageButton = lazy(async () => ({
  default: (await import('../ui/learn/case-studies/outage/outage-button.tsx')).OutageButton,
}));
const CompareRuntimesButton = lazy(async () => ({
  default: (await import('../ui/inside/runtimes/compare-runtimes-button.tsx')).CompareRuntimesButton,
}));

/** The composer and Why Pending stay open but hidden during a replay, and wherever gestures are not offered. */
function shownOf(state: SessionState, canvas: Canvas = state.canvas): Canvas {
  if (canvas.kind !== 'composer' && canvas.kind !== 'pending') return canvas;
  return offersGestures(state) && state.replay === null ? canvas : shownOf(state, canvas.under);
}

/** The part or Pod of a view that replaces the view switch; otherwise null. */
function subjectOf(state: SessionState): string | null {
  const canvas = shownOf(state);
  if (canvas.kind === 'composer') return canvas.kind;
  if (canvas.kind === 'inside') return canvas.part;
  return 'pod' in canvas ? canvas.pod : null;
}

/**
 * The view switch gets a row of its own, or floats over the canvas: the scene needs all the height,
 * and the Objects and Architecture views put their toolbars in the same row.
 */
function switchPlacementOf(state: SessionState, needsRow: boolean): 'row' | 'floating' | 'none' {
  if (subjectOf(state) !== null || isPresentationLayout(state)) return 'none';
  if (viewOf(state) === 'architecture') return state.place.kind !== 'lesson' ? 'floating' : 'row';
  if (state.overlay === 'lesson-maker') return 'none';
  const hasFreeCorner = state.clusters.length === 0 && state.replay === null && !needsRow;
  return viewOf(state) === 'objects' || hasFreeCorner ? 'floating' : 'row';
}

export function Stage() {
  const t = useText();
  const hasToolbar = useIsBesideTerminal();
  const isPhone = useIsPhone();
  const isRoomy = useWindowWidth() / useScreenScale().pictureMin >= ROOMY_FROM_WIDTH;
  // In a narrower picture of a lesson's step, etcd's title is in the corner.
  const placement = useSessionState((state) =>
    switchPlacementOf(state, isPhone || hasToolbar || (!isRoomy && state.place.kind === 'lesson')),
  );
  const shown = useSessionState((state) => subjectOf(state) ?? viewOf(state));
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <main
      ref={box}
      id="map"
      className={css.stage}
      aria-label={t('shell.map')}
      tabIndex={-1}
      data-switch={placement}
      data-toolbar={hasToolbar}
    >
      <RestoreCover />
      {placement !== 'none' && <ViewSwitch />}
      {placement === 'row' && (
        <div className={css.row}>
          <ReplayedCommand />
          {hasToolbar && <CanvasTools />}
        </div>
      )}
      {placement === 'row' && isPhone && <TerminalButton className={css.terminal} />}
      <div className={css.canvas}>
        <ErrorBoundary resetKey={shown}>
          <Suspense fallback={<Loading />}>
            <LessonOpening>
              <CurrentView />
            </LessonOpening>
          </Suspense>
          <Suspense fallback={null}>
            <LessonLayer />
            <LessonPreloader />
          </Suspense>
        </ErrorBoundary>
      </div>
    </main>
  );
}

function Loading() {
  const t = useText();
  return (
    <p className={css.loading} aria-busy>
      {t('shell.loading')}
    </p>
  );
}

/** YAML and output are evidence beside the scene. A summary has the canvas to itself. */
const isEvidence = (state: SessionState): boolean =>
  viewOf(state) === 'cluster' &&
  !(state.allClusters && state.clusters.length > 0) &&
  exhibitsOf(state)[0]?.kind !== 'summary';

function useShownCanvas(): Canvas {
  // The cluster stays until the story has loaded, so that the camera can move from one to the other.
  const isWaiting = useSessionState(
    ({ canvas, place }) => canvas.kind === 'decision' && place.kind !== 'lesson',
  );
  const isLoading = !useIsPodSceneSettled(isWaiting) && isWaiting;
  return useSessionState((state) =>
    isLoading && state.canvas.kind === 'decision' ? shownOf(state, state.canvas.under) : shownOf(state),
  );
}

function CurrentView() {
  const canvas = useShownCanvas();
  const isBesideScene = useSessionState(isEvidence);
  switch (canvas.kind) {
    case 'cluster':
    case 'form':
      return <Scene />;
    case 'inside':
      return <Scene part={canvas.part} />;
    case 'exhibit':
      return isBesideScene ? <Scene hasEvidence /> : <Exhibits />;
    case 'objects':
      return <ObjectsView />;
    case 'architecture':
      return <ArchitectureView />;
    case 'decision':
      return <DecisionView pod={canvas.pod} />;
    case 'pending':
      return <PendingView pod={canvas.pod} />;
    case 'composer':
      return <Composer />;
  }
}

function Scene({ part, hasEvidence }: { readonly part?: string; readonly hasEvidence?: boolean }) {
  return (
    <>
      <SceneAndInside
        scene={<ClusterView />}
        inside={part === undefined ? null : <InsideView part={part} />}
      />
      <Suspense fallback={<span hidden aria-busy />}>{hasEvidence && <Exhibits isEvidence />}</Suspense>
    </>
  );
}

function InsideView({ part }: { readonly part: string }) {
  return (
    <Suspense fallback={<Loading />}>{part === 'outage' ? <OutageView /> : <XRay part={part} />}</Suspense>
  );
}

/** Whether the world has Prometheus or the logging stack. */
const hasObservability = ({ world }: SessionState): boolean => /\+(?:prometheus|logs)\b/.test(world);

/** The Evidence panel has these buttons itself. A presented lesson has its own use for a click on a card. */
const offersSelectionBar = (state: SessionState, isNarrow: boolean): boolean =>
  !isForPanel(state, isNarrow) &&
  permits(state, 'faults') &&
  isInspecting(state) &&
  !isOpenOnCanvas(state, 'inside') &&
  !(isPresentationLayout(state) && state.place.kind === 'lesson');

const isCovered = (state: SessionState): boolean =>
  isOpenOnCanvas(state, 'inside') || isOpenOnCanvas(state, 'exhibit') || state.replay !== null;

const useHasForm = (): boolean => useStoryStep()?.form !== undefined;

function ClusterView() {
  const hasControls = useSessionState(
    (state) => !isPresentationLayout(state) && !isOpenOnCanvas(state, 'inside'),
  );
  const roster = useSessionState((state) => state.roster);
  const hasRuntimeChains = useMemo(() => roster.some(({ kind }) => kind === 'runc'), [roster]);
  // A lesson's form has no free corner.
  const hasForm = useHasForm();
  const hasCorner = useSessionState((state) => !isCovered(state) && !hasForm);
  const isObservable = useSessionState(hasObservability);
  const isBeside = useIsBesideTerminal();
  const isNarrow = useIsNarrow();
  const hasSelectionBar = useSessionState((state) => offersSelectionBar(state, isNarrow));
  const isFree = useSessionState((state) => state.place.kind !== 'lesson' && state.replay === null);
  const canSendTraffic = usePermits('anyAction') && isFree;
  const hasAllViews = usePermits('allViews');

  const isLive = useSessionState((state) => state.isLive);
  return (
    <Suspense fallback={<span hidden aria-busy />}>
      <ClusterPicture />
      {hasSelectionBar && <SelectionBar />}
      <Suspense fallback={null}>
        {hasControls && canSendTraffic && !isBeside && <TrafficButton />}
        {hasControls && <SceneNotice canInstall={canSendTraffic} showsProblems={isLive && hasAllViews} />}
        {hasRuntimeChains && hasCorner && (isFree || hasControls) && <CompareRuntimesButton />}
        {isObservable && hasAllViews && hasCorner && <OutageButton />}
      </Suspense>
    </Suspense>
  );
}
