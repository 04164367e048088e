/** Draws the steps of a replay or a lesson as SVG, in Node. */
import { createElement as h, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { createStore } from 'zustand';
import { citedCaption } from '../../src/protocol/cited-text.ts';
import type { Lesson, LessonStep } from '../../src/lessons/format/lesson.ts';
import type { RosterEntry } from '../../src/protocol/update.ts';
import type { Frame } from '../../src/ui/diagram/frame.ts';
import type { Size } from '../../src/ui/diagram/geometry.ts';
import { frameProblems } from '../../src/ui/diagram/testing/frame-problems.ts';
import { tween } from '../../src/ui/diagram/tween.ts';
import { stepSceneOf, type TracedRun } from '../../src/ui/figure/step-scene.ts';
import { TextProvider, type Translate } from '../../src/ui/kit/i18n.ts';
import { type PlayedLesson, runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { isInScene } from '../../src/ui/lesson-state/step-subjects.ts';
import { instantAtProgress, type StoryStep } from '../../src/ui/narration/story-step.ts';
import type { Clip } from '../../src/ui/pictures/clip.ts';
import { FrameView } from '../../src/ui/canvas/frame-view.tsx';
import { replayFrameOf } from '../../src/ui/pictures/replay/layout.ts';
import { motionFrames } from '../../src/ui/pictures/replay/motion-frames.ts';
import { lazy } from '../../src/base/lazy.ts';
import { Messages } from '../../src/ui/canvas/overlays/messages.tsx';
import { Trails } from '../../src/ui/canvas/overlays/trails.tsx';
import { formCasesOf } from '../../src/ui/scene/testing/form-cases.ts';
import type { Pose } from '../../src/ui/shapes/poses/step-pose.ts';
import { clusterProblems } from '../../src/ui/scene/testing/cluster-frames.ts';
import { SessionProvider } from '../../src/ui/session/hooks.ts';
import type { Session } from '../../src/ui/session/session.ts';
import type { SessionState } from '../../src/ui/session/state.ts';
import type { TraceWindow } from '../../src/ui/trace/trace-window.ts';
import { type CaptionedClip, lessonClipOf } from './clip-pictures.ts';

export { architectureClips } from './clip-pictures.ts';

/** What the page draws above a frame. It renders only inside `provide`. */
export interface Overlays {
  readonly elements: readonly ReactNode[];
  readonly provide: (children: ReactNode) => ReactNode;
}

export interface StepPicture<Step = StoryStep> {
  readonly step: Step;
  readonly frame: Frame;
  readonly overlays?: Overlays | undefined;
  /** Rendered when it is first read, like `problems`. */
  readonly svg: string;
  readonly problems: readonly string[];
}

export interface PictureSettings {
  readonly t: Translate;
  readonly area: Size;
  /** One picture is drawn for each share of each step's motion. */
  readonly shares: readonly number[];
}

function pictureOf<Step>(
  drawn: Pick<StepPicture<Step>, 'step' | 'frame' | 'overlays'>,
  size: Size,
  progress: number,
  findProblems = () => frameProblems(drawn.frame, size),
): StepPicture<Step> {
  const { frame, overlays } = drawn;
  let svg: string | undefined;
  const problems = lazy(() => (progress === 1 ? findProblems() : []));
  return {
    ...drawn,
    get svg() {
      svg ??= renderToStaticMarkup(
        overlays ? overlays.provide(svgOf(frame, size, ...overlays.elements)) : svgOf(frame, size),
      );
      return svg;
    },
    get problems() {
      return problems();
    },
  };
}

function picturesOfStep(
  run: TracedRun,
  steps: readonly StoryStep[],
  step: StoryStep,
  { t, area, shares }: PictureSettings,
): readonly StepPicture[] {
  const { trace, roster } = run;
  const { staged, clusterAt, frameBefore, storyAt } = stepSceneOf(run, steps, step, t);
  if (staged) {
    const frameOf = (pose: Pose) => replayFrameOf(pose, area);
    const motion = lazy(() => motionFrames(staged, frameOf));
    return shares.map((progress) =>
      pictureOf(
        { step, frame: progress === 1 ? frameOf(staged.pose()) : motion()(progress) },
        area,
        progress,
      ),
    );
  }
  const before = lazy(() => frameBefore(area));
  return shares.map((progress) => {
    const us = instantAtProgress(step, progress);
    const [scene, story] = [clusterAt(us, area), () => storyAt(us)];
    const frame = progress === 1 ? scene.frame : tween(before(), scene.frame)(progress);
    const overlays: Overlays = {
      elements: [
        h(Trails, { story, drawn: scene }),
        h(Messages, { story, routes: scene.routes, onSelectedAt: () => undefined }),
      ],
      provide(children) {
        const text = { locale: t.locale, children };
        const page = { session: pausedSession(trace, roster, steps, us), children: h(TextProvider, text) };
        return h(SessionProvider, page);
      },
    };
    // A form draws its own messages.
    const drawn = { step, frame, overlays: scene.pose.form ? undefined : overlays };
    return pictureOf(drawn, scene.canvas, progress, () => clusterProblems(scene));
  });
}

export const stepPictures = (
  run: TracedRun,
  steps: readonly StoryStep[],
  settings: PictureSettings,
): readonly StepPicture[] => steps.flatMap((step) => picturesOfStep(run, steps, step, settings));

/** These forms, or all of them, for a random app. */
export const formPictures = (
  seed: number,
  names: readonly string[],
  { t, area }: PictureSettings,
): readonly StepPicture<CaptionedClip['step']>[] =>
  formCasesOf(seed, t, names).map(({ title, key, draw }) => {
    const { frame, problems } = draw(area);
    return pictureOf({ step: citedCaption(title, key), frame }, area, 1, () => problems);
  });

const svgOf = (frame: Frame, size: Size, ...overlays: readonly ReactNode[]) =>
  h(
    'svg',
    {
      ...size,
      viewBox: `0 0 ${frame.size.width} ${frame.size.height}`,
      fill: 'none',
      strokeLinecap: 'round',
    },
    h(FrameView, { frame }),
    ...overlays,
  );

/** As much of a session as the messages read. */
function pausedSession(
  trace: TraceWindow,
  roster: readonly RosterEntry[],
  storySteps: readonly StoryStep[],
  us: number,
): Session {
  const state: Partial<SessionState> = {
    roster,
    place: { kind: 'playground' },
    placeStatus: { kind: 'ready' },
    isLive: false,
    hasActed: true,
    playheadUs: us,
    selection: null,
    canvas: { kind: 'cluster' },
    details: {},
    presenting: null,
    replay: null,
    highlight: [],
    selectedPods: [],
    subjects: [],
  };
  return {
    trace,
    storySteps,
    state,
    store: createStore(() => state),
    playhead: { us },
  } as unknown as Session;
}

export function clipPictures<Step>(
  { step, clip }: { readonly step: Step; readonly clip: Clip },
  { area, shares }: PictureSettings,
): readonly StepPicture<Step>[] {
  return shares.map((progress) => {
    const frame = (progress < 1 && clip.motionOn?.(area)(progress)) || clip.frameOn(area);
    return pictureOf({ step, frame }, area, progress);
  });
}

/** The summary takes the canvas at a last step without subjects. */
export const isStaged = ({ summary }: Lesson, step: LessonStep): boolean =>
  (isInScene(step) || step.view === 'architecture') &&
  (step.kind !== 'end' || step.subjects.length > 0 || summary.terms.length === 0);

/** Of the steps that the run has reached and that the stage draws: all, or the one at `index`. */
export function playedPictures(
  { session, played: { lesson, reading } }: PlayedLesson,
  settings: PictureSettings,
  index?: number,
): readonly StepPicture[] {
  const staged = reading.storySteps(session.wholeTrace).flatMap((step, i) => {
    const own = lesson.steps[i];
    return own && isStaged(lesson, own) ? { step, own, i } : [];
  });
  const run = { trace: session.trace, roster: session.state.roster };
  const steps = staged.flatMap(({ step, own }) => (own.view === 'architecture' ? [] : step));
  return staged
    .filter(({ i }) => index === undefined || i === index)
    .flatMap(({ step, own }) => {
      const clip = lessonClipOf(session, own, step, settings.t);
      return clip ? clipPictures({ step, clip }, settings) : picturesOfStep(run, steps, step, settings);
    });
}

export const lessonPictures = async (
  lesson: Lesson,
  settings: PictureSettings,
): Promise<readonly StepPicture[]> => playedPictures(await runLesson(lesson, 'step'), settings);
