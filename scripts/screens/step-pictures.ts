/** Draws the steps of a replay or a lesson as SVG, in Node. */
import { createElement as h, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { createStore } from 'zustand';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import type { RosterEntry } from '../../src/protocol/update.ts';
import type { Frame } from '../../src/ui/diagram/frame.ts';
import type { Size } from '../../src/ui/diagram/geometry.ts';
import { frameProblems } from '../../src/ui/diagram/testing/frame-problems.ts';
import { tween } from '../../src/ui/diagram/tween.ts';
import { TextProvider, type Translate } from '../../src/ui/kit/i18n.ts';
import { runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { isInScene } from '../../src/ui/lesson-state/step-subjects.ts';
import { instantAtProgress, type StoryStep } from '../../src/ui/narration/story-step.ts';
import type { StoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';
import { type StepCards, storyReader } from '../../src/ui/scene/cluster/model/story-frame.ts';
import { topologyOf } from '../../src/ui/scene/cluster/model/topology.ts';
import type { Clip } from '../../src/ui/scene/stage/clip.ts';
import { FrameView } from '../../src/ui/scene/stage/frame-view.tsx';
import { arrangementOf } from '../../src/ui/scene/stage/layout/cluster-places.ts';
import { layout } from '../../src/ui/scene/stage/layout/layout.ts';
import { motionFrames } from '../../src/ui/scene/stage/layout/motion-frames.ts';
import { Messages } from '../../src/ui/scene/stage/overlays/messages.tsx';
import { Trails } from '../../src/ui/scene/stage/overlays/trails.tsx';
import { clusterReader } from '../../src/ui/scene/stage/overview/cluster-reader.ts';
import { DEFAULT_VIEWING, type Viewing } from '../../src/ui/scene/stage/overview/moment.ts';
import { stagedStep } from '../../src/ui/scene/stage/story/lesson-close-ups.ts';
import { clusterProblems, drawCluster } from '../../src/ui/scene/stage/testing/cluster-frames.ts';
import { SessionProvider } from '../../src/ui/session/hooks.ts';
import type { Session } from '../../src/ui/session/session.ts';
import type { SessionState } from '../../src/ui/session/state.ts';
import type { TraceWindow } from '../../src/ui/trace/trace-window.ts';
import { lessonClipOf } from './clip-pictures.ts';

export { architectureClips } from './clip-pictures.ts';

export interface StepPicture<Step = StoryStep> {
  readonly step: Step;
  readonly svg: string;
  readonly problems: readonly string[];
}

export interface PictureSettings {
  readonly t: Translate;
  readonly area: Size;
  /** One picture is drawn for each share of each step's motion. */
  readonly shares: readonly number[];
}

/** About what a lesson's evidence leaves of a wide canvas. */
const BESIDE_EVIDENCE = 0.52;

export function stepPictures(
  { trace, roster }: Pick<StoryHarness, 'trace' | 'roster'>,
  steps: readonly StoryStep[],
  { t, area, shares }: PictureSettings,
): readonly StepPicture[] {
  const isNarrow = arrangementOf(area) === 'stacked';
  // The card of a user's controller stays while it is down.
  const controllers = new Map<string, RosterEntry>();
  return steps.flatMap((step) => {
    for (const entry of trace.dynamicComponents.presentAt(step.standUs))
      if (entry.kind === 'js-controller') controllers.set(entry.id, entry);
    const topology = topologyOf([...roster, ...controllers.values()], []);
    const [read, poseAt] = [storyReader({ trace, topology }), clusterReader(trace, topology, t)];
    const viewing: Viewing = {
      ...DEFAULT_VIEWING,
      isLive: false,
      systemPods: step.position ? 'always' : 'folded',
    };
    const draw = (focus: StepCards | undefined, us: number) =>
      drawCluster(
        poseAt(us, viewing, focus),
        topology,
        { ...area, width: area.width * (focus?.step.hasEvidence && !isNarrow ? BESIDE_EVIDENCE : 1) },
        focus,
      );
    const { current, previous } = read(steps, step.standUs) ?? {};
    const staged = stagedStep(trace, t, current, previous?.step);
    return shares.map((progress) => {
      if (staged) {
        const frame = motionFrames(staged, (pose) => layout(pose, area))(progress);
        return {
          step,
          svg: renderToStaticMarkup(svgOf(frame, area)),
          problems: progress === 1 ? frameProblems(frame, area) : [],
        };
      }
      const us = instantAtProgress(step, progress);
      const [scene, before, story] = [draw(current, us), draw(previous, step.atUs), () => read(steps, us)];
      const { routes } = scene;
      const overlays = [
        h(Trails, { story, drawn: scene }),
        h(Messages, { story, routes, onSelectedAt: () => undefined }),
      ];
      const text = {
        locale: t.locale,
        children: svgOf(tween(before.frame, scene.frame)(progress), scene.canvas, ...overlays),
      };
      const page = { session: pausedSession(trace, roster, steps, us), children: h(TextProvider, text) };
      return {
        step,
        svg: renderToStaticMarkup(h(SessionProvider, page)),
        problems: progress === 1 ? clusterProblems(scene) : [],
      };
    });
  });
}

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
    mode: 'playground',
    pace: 'step',
    depth: 1,
    hasActed: true,
    playheadUs: us,
    selection: null,
    xray: null,
    lesson: null,
    lab: null,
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
    return {
      step,
      svg: renderToStaticMarkup(svgOf(frame, area)),
      problems: progress === 1 ? frameProblems(frame, area) : [],
    };
  });
}

/** Only the steps that the stage draws. */
export async function lessonPainter(
  lesson: Lesson,
): Promise<(settings: PictureSettings) => readonly StepPicture[]> {
  const { session, played } = await runLesson(lesson, 'step');
  const { roster } = session.state;
  const staged = played.reading.storySteps(session.wholeTrace).flatMap((step, i) => {
    const own = lesson.steps[i];
    const isStaged =
      own &&
      (isInScene(own) || own.view === 'architecture') &&
      (own.kind !== 'end' || own.subjects.length > 0);
    return isStaged ? { step, own } : [];
  });
  return (settings) => {
    const clips = staged.map(({ step, own }) => ({
      step,
      clip: lessonClipOf(session, own, step, settings.t),
    }));
    const rest = stepPictures(
      { trace: session.trace, roster },
      clips.flatMap(({ step, clip }) => (clip ? [] : step)),
      settings,
    );
    return clips.flatMap(({ step, clip }) =>
      clip ? clipPictures({ step, clip }, settings) : rest.filter((picture) => picture.step === step),
    );
  };
}

export const lessonPictures = async (
  lesson: Lesson,
  settings: PictureSettings,
): Promise<readonly StepPicture[]> => (await lessonPainter(lesson))(settings);
