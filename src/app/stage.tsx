/** The canvas: the Cluster, Objects or Architecture view, an X-ray, or a scheduling decision. */
import { lazy, Suspense, useMemo, useRef } from 'react';
import { ClusterPicture } from '../ui/scene/cluster-picture.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useIsBesideTerminal } from '../ui/kit/beside-terminal.ts';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { SelectionBar } from '../ui/panels/faults/selection-bar.tsx';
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
  ObjectsView,
  OutageView,
  XRay,
} from './canvas-views.ts';
import { SceneAndInside } from './inside-panel.tsx';
import { useIsPodSceneSettled } from './load-pod-scene.ts';
import { ReplayedCommand } from './replay-bar.tsx';
import { RestoreCover } from './restore-cover.tsx';
import css from './stage.module.css';
import { ViewSwitch } from './view-switch.tsx';

const LessonLayer = lazy(async () => ({
  default: (await import('../ui/learn/player/lesson-layer.tsx')).LessonLayer,
}));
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

/** `submit`, or the key of a Pending Pod, while its view takes the cluster's place. */
const openCardOf = (state: SessionState): string | null =>
  offersGestures(state) && state.replay === null && state.xray === null
    ? state.menu === 'submit'
      ? 'submit'
      : state.placing
    : null;

/**
 * The view switch gets a row of its own, or floats over the canvas: the scene needs all the height,
 * and the Objects and Architecture views put their toolbars in the same row.
 */
function switchPlacementOf(state: SessionState, needsRow: boolean): 'row' | 'floating' | 'none' {
  if ((state.xray ?? state.inside ?? openCardOf(state)) !== null || isPresentationLayout(state))
    return 'none';
  if (state.view === 'architecture') return state.lesson === null ? 'floating' : 'row';
  if (state.overlay === 'lesson-maker') return 'none';
  const hasFreeCorner =
    state.depth !== 3 && state.clusters.length === 0 && state.replay === null && !needsRow;
  return state.view === 'objects' || hasFreeCorner ? 'floating' : 'row';
}

export function Stage() {
  const t = useText();
  const hasToolbar = useIsBesideTerminal();
  const isPhone = useIsPhone();
  const placement = useSessionState((state) => switchPlacementOf(state, isPhone || hasToolbar));
  const shown = useSessionState((state) => state.inside ?? state.xray ?? openCardOf(state) ?? state.view);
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
            <CurrentView />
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
function exhibitPlacementOf({
  exhibits,
  xray,
  inside,
  view,
  allClusters,
  clusters,
}: SessionState): 'none' | 'beside' | 'alone' {
  if (exhibits.length === 0 || xray !== null || inside !== null) return 'none';
  const isScene = view === 'cluster' && !(allClusters && clusters.length > 0);
  return isScene && exhibits[0]?.kind !== 'summary' ? 'beside' : 'alone';
}

function CurrentView() {
  const xray = useSessionState((state) => state.xray);
  // The cluster stays until the story has loaded, so that the camera can move from one to the other.
  const wanted = useSessionState((state) => state.inside);
  const isWaiting = useSessionState((state) => state.inside !== null && state.lesson === null);
  const inside = useIsPodSceneSettled(isWaiting) || !isWaiting ? wanted : null;
  const view = useSessionState((state) => state.view);
  const exhibits = useSessionState(exhibitPlacementOf);
  const card = useSessionState(openCardOf);
  if (exhibits === 'alone') return <Exhibits />;
  if (inside !== null) return <DecisionView pod={inside} />;
  if (card !== null) return card === 'submit' ? <Composer /> : <PendingView pod={card} />;
  if (xray === null && view !== 'cluster') return view === 'objects' ? <ObjectsView /> : <ArchitectureView />;
  return (
    <>
      <SceneAndInside scene={<ClusterView />} inside={xray === null ? null : <InsideView part={xray} />} />
      <Suspense fallback={<span hidden aria-busy />}>
        {exhibits === 'beside' && <Exhibits isEvidence />}
      </Suspense>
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

/** A presented lesson has its own use for a click on a card. */
const offersSelectionBar = (state: SessionState): boolean =>
  permits(state, 'faults') &&
  isInspecting(state) &&
  state.xray === null &&
  !(isPresentationLayout(state) && state.lesson !== null);

const isCovered = (state: SessionState): boolean =>
  state.xray !== null || state.exhibits.length > 0 || state.replay !== null;

const useHasForm = (): boolean => useStoryStep()?.form !== undefined;

function ClusterView() {
  const hasControls = useSessionState((state) => !isPresentationLayout(state) && state.xray === null);
  const roster = useSessionState((state) => state.roster);
  const hasRuntimeChains = useMemo(() => roster.some(({ kind }) => kind === 'runc'), [roster]);
  // A lesson's form has no free corner.
  const hasForm = useHasForm();
  const hasCorner = useSessionState((state) => !isCovered(state) && !hasForm);
  const isObservable = useSessionState(hasObservability);
  const isBeside = useIsBesideTerminal();
  const hasSelectionBar = useSessionState(offersSelectionBar) && !isBeside;
  const isFree = useSessionState((state) => state.lesson === null && state.replay === null);
  const canSendTraffic = usePermits('anyAction') && isFree;
  const hasAllViews = usePermits('allViews');

  const isLive = useSessionState((state) => state.pace === 'live');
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
