/** Plays a Pod's path on the stage, with a guess and What if. It leaves out the whole cluster's code, to load quickly. */
import { ReactFlowProvider } from '@xyflow/react';
import { ChevronLeft, type LucideIcon, Table2 } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, Suspense } from 'react';
import { EvidenceLayer } from '../canvas/evidence/evidence-layer.tsx';
import { useFitted } from '../canvas/evidence/use-fitted.ts';
import { useHeightAboveSheet } from '../canvas/evidence/use-height-above-sheet.ts';
import { listenForKeys } from '../canvas/input/keyboard.ts';
import type { Size } from '../diagram/geometry.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { lazyView } from '../kit/lazy-view.ts';
import { useSize } from '../kit/resize.ts';
import { closeOnCanvas } from '../session/change-canvas.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import { GuessControls } from './guess-controls.tsx';
import { WhatIfControls } from './pod-controls.tsx';
import { FlowCanvas } from '../canvas/flow-canvas.tsx';
import { useCamera } from '../canvas/use-camera.ts';
import { useProgress } from '../canvas/use-progress.ts';
import { NO_SIZE, sizeOfRect, useRoom } from '../canvas/use-room.ts';
import { useStable } from '../canvas/use-stable.ts';
import { FrameView } from '../canvas/frame-view.tsx';
import { type Canvas, ROOMY_FROM_WIDTH } from '../pictures/canvas-size.ts';
import { layout, replayFrameOf } from '../pictures/replay/layout.ts';
import { motionFrames } from '../pictures/replay/motion-frames.ts';
import { lazy } from '../../base/lazy.ts';
import { needsRemedy } from '../story/motions/schedule.ts';
import { type PodStep, PodStory } from '../story/pod-story.ts';
import type { StageStep } from '../story/stage-step.ts';
import { useWhatIf } from './use-what-if.ts';
import css from './scene.module.css';

const PendingView = lazyView(async () => ({
  default: (await import('../hands-on/pending/pending-view.tsx')).PendingView,
}));

/** Opened at the very start of a motion, the scene holds the step before, so that Next plays that motion. */
function holdBeforeMotion({ playhead, storySteps }: Session): void {
  const next = storySteps.findIndex(({ standUs }) => standUs >= playhead.us);
  const hold = storySteps[Math.max(0, next - 1)];
  if (hold !== undefined && playhead.us <= (storySteps[next]?.atUs ?? -1)) playhead.seek(hold.standUs);
}

function StepPicture({ step, canvas }: { readonly step: StageStep; readonly canvas: Canvas }) {
  const t = useText();
  const progress = useProgress(step);
  const frameAt = useMemo(
    () => lazy(() => motionFrames(step, (pose) => replayFrameOf(pose, canvas))),
    [step, canvas],
  );
  return (
    <g role="img" aria-label={t('scene.picture')} data-card="stage">
      <FrameView frame={progress < 1 ? frameAt()(progress) : replayFrameOf(step.pose(), canvas)} />
    </g>
  );
}

interface PodSceneProps {
  /** The Pod's object key. */
  readonly pod: string;
  /** The guessed node, or empty. The parent keeps it, so that it outlasts a visit to Details. */
  readonly guess: string;
  readonly onGuess: (node: string) => void;
  readonly onDetails: () => void;
  /** Set on the first page, where the Pod is sure to come and there is no map to return to. */
  readonly loading?: ReactNode;
}

interface StepCanvasProps extends Pick<PodSceneProps, 'guess' | 'onGuess'> {
  readonly root: RefObject<HTMLElement | null>;
  readonly screen: Size;
  readonly step: PodStep;
}

function StepCanvas({ root, screen, step, guess, onGuess }: StepCanvasProps) {
  const t = useText();
  const { kind, attempt } = step.motion;
  const asked = kind === 'whatIf' ? attempt : undefined;
  const whatIf = useWhatIf(asked);
  // The controls are drawn with the answer, so that a change needs only one layout.
  const { answered: changes, decision } = whatIf;
  const input = useMemo(
    () => ({ guess, ...(changes && { whatIf: { changes, decision } }) }),
    [guess, changes, decision],
  );
  const shown = useMemo(() => step.with(input), [step, input]);

  const room = useRoom(root, screen, true, false);
  const canvas = useStable(room.canvasOf(undefined));
  const { nodes, closeUp } = shown.pose();
  const frame = replayFrameOf(shown.pose(), canvas);
  const extent = useStable({ x: 0, y: 0, ...frame.size });
  useHeightAboveSheet(root, (area) => layout(shown.pose(), area), canvas, room.zoom);
  const fitted = useFitted(frame, extent, screen, room.zoom);
  const camera = useCamera(fitted, screen);

  const view = closeUp?.decision;
  const answer = decision ?? asked?.decision;
  const controls =
    asked && view ? (
      <WhatIfControls {...{ frame, view, whatIf }} />
    ) : (
      ['submit', 'enqueue'].includes(kind) && <GuessControls {...{ frame, nodes, guess, onGuess }} />
    );
  return (
    <>
      <FlowCanvas {...{ fitted, camera, controls }} size={canvas}>
        <StepPicture step={shown} canvas={canvas} />
        <EvidenceLayer frame={frame} />
      </FlowCanvas>
      <p className="unseen" role="status" data-answered={answer?.asks.milliCpu}>
        {answer?.chosen
          ? t('scene.whatIf.chosen', { node: answer.chosen })
          : (answer?.message ?? view?.feedback)}
      </p>
    </>
  );
}

/** The step at the playhead. Before the story, it is the first one. */
export function usePodStep(pod: string): PodStep | undefined {
  const t = useText();
  const session = useSession();
  const story = useMemo(() => new PodStory(pod, t), [pod, t]);
  const isRestoring = useSessionState((state) => state.isRestoring);
  const step = useAtPlayhead((trace, us) => {
    const steps = isRestoring ? [] : story.storySteps(trace);
    return steps.findLast(({ atUs }) => atUs <= us) ?? steps[0];
  });
  useLayoutEffect(() => {
    session.narrateScene(story);
    return () => session.narrateScene(null);
  }, [session, story]);
  const hasStep = step !== undefined;
  useLayoutEffect(() => {
    if (hasStep) holdBeforeMotion(session);
  }, [session, hasStep]);
  return step;
}

/** More obstacles would not help a Pod that fits nowhere, so its What if tries remedies. */
const asksForRemedy = (step: PodStep | undefined): boolean =>
  step?.motion.kind === 'whatIf' && needsRemedy(step.motion.attempt?.decision);

export function PodScene({ pod, guess, onGuess, onDetails, loading }: PodSceneProps) {
  const t = useText();
  const session = useSession();
  const step = usePodStep(pod);
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect, true);
  useEffect(() => (ref.current ? listenForKeys(ref.current) : undefined), [ref]);
  const name = pod.split('/').at(-1) ?? pod;
  const hasMap = loading === undefined;
  const isNarrow = size.width / useRoom(ref, size, true, false).zoom < ROOMY_FROM_WIDTH;
  const button = (icon: LucideIcon, label: string, onClick: () => void) =>
    isNarrow && !hasMap ? (
      <IconButton icon={icon} label={label} look="fill" onClick={onClick} />
    ) : (
      <Button icon={icon} look="fill" onClick={onClick}>
        {label}
      </Button>
    );
  const buttons = (
    <>
      {hasMap && button(ChevronLeft, t('decision.map'), () => closeOnCanvas(session, 'decision'))}
      {(hasMap || step?.motion.attempt) && button(Table2, t('scene.details'), onDetails)}
    </>
  );
  const isUnschedulable = asksForRemedy(step);
  return (
    <section className={css.scene} aria-label={t('scene.title', { name })} data-motion={step?.motion.kind}>
      <div className={css.buttons} data-place={isNarrow ? (hasMap ? 'above' : 'right') : 'left'}>
        {!isUnschedulable && buttons}
      </div>
      <div
        ref={ref}
        className={css.canvas}
        role="application"
        aria-label={t('canvas.evidence.help')}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
        tabIndex={0}
      >
        {step === undefined ? (
          (loading ?? <p className={css.empty}>{t('scene.empty', { name })}</p>)
        ) : isUnschedulable ? (
          <Suspense fallback={null}>
            <PendingView pod={pod} whatIf={buttons} />
          </Suspense>
        ) : (
          size.width > 0 &&
          size.height > 0 && (
            <ReactFlowProvider>
              <StepCanvas root={ref} screen={size} {...{ step, guess, onGuess }} />
            </ReactFlowProvider>
          )
        )}
      </div>
    </section>
  );
}
