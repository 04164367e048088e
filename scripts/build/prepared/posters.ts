/** Lays out a lesson's first two pictures and the map's first, with their captions. */
import type { Poster, PosterStep, StepPosters, WindowShape } from '../../../src/app/prepared/poster-file.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { mapLayoutOf, mapPoseOf } from '../../../src/ui/architecture/pose/pose.ts';
import type { Frame, Item } from '../../../src/ui/diagram/frame.ts';
import type { Translate } from '../../../src/ui/kit/i18n.ts';
import { playLesson } from '../../../src/ui/learn/player/play-lesson.ts';
import { Frames, type PlayedLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { asLessonStep, type StoryStep } from '../../../src/ui/narration/story-step.ts';
import type { Canvas } from '../../../src/ui/pictures/canvas-size.ts';
import { placeTitleOf } from '../../../src/ui/session/places/sections.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { playedPictures } from '../../screens/step-pictures.ts';

type Canvases = Readonly<Record<WindowShape, Canvas>>;

/** The canvas in a window of 1366×768, with the view switch in its corner, on an upright tablet, and on a phone. */
const LESSON_CANVASES: Canvases = {
  wide: { width: 1366, height: 561, corner: { width: 150, height: 42 } },
  tall: { width: 630, height: 640 },
  phone: { width: 390, height: 540 },
};
const MAP_CANVASES: Canvases = {
  wide: { width: 1329, height: 558 },
  tall: { width: 630, height: 620 },
  phone: { width: 390, height: 600 },
};

const untargeted = (items: readonly Item[]): readonly Item[] =>
  items.map((item) => ({ ...item, target: undefined }));

/** Without what only a click needs. A chart's own motion is code, so it fades in instead. */
const plain = ({ playedTo: _playedTo, items, wires, labels, ...frame }: Frame): Frame => ({
  ...frame,
  items: untargeted(items),
  wires: wires.map(({ target: _target, ...wire }) => wire),
  labels: untargeted(labels),
});

const framesOf = (
  { wide, tall, phone }: Canvases,
  layout: (canvas: Canvas) => Frame,
): PosterStep['frames'] => ({
  wide: plain(layout(wide)),
  tall: plain(layout(tall)),
  phone: plain(layout(phone)),
});

export const lessonStepPoster = (
  step: StoryStep,
  layout: (canvas: Canvas) => Frame,
  t: Translate,
): PosterStep => ({
  what: t.say(step.what),
  why: t.say(step.why),
  frames: framesOf(LESSON_CANVASES, layout),
});

/** Undefined if the step is not a picture on the stage. */
function posterStepOf(played: PlayedLesson, index: number, t: Translate): Poster['next'] {
  const pictureOn = (area: Canvas) => playedPictures(played, { t, area, shares: [1] }, index)[0];
  const wide = pictureOn(LESSON_CANVASES.wide);
  const step = asLessonStep(wide?.step);
  if (wide === undefined || step === undefined) return undefined;
  const layout = (area: Canvas) => (area === LESSON_CANVASES.wide ? wide : (pictureOn(area) ?? wide)).frame;
  return { ...lessonStepPoster(step, layout, t), motionInSeconds: step.motionInSeconds };
}

const rounded = (_key: string, value: unknown): unknown =>
  typeof value === 'number' ? Math.round(value * 100) / 100 : value;

export const posterJson = (content: Poster | StepPosters): string => JSON.stringify(content, rounded);

/** The session has reached the second step. */
export function lessonPoster(session: Session, lesson: Lesson, t: Translate): Poster | undefined {
  const played = playLesson(session, lesson, { frames: new Frames() });
  const [first, next] = [0, 1].map((index) => posterStepOf({ session, played }, index, t));
  played.close();
  return first && { ...first, kind: 'lesson', title: lesson.texts[t.locale].title, next };
}

export function mapPoster({ trace, playhead, state }: Session, t: Translate): Poster {
  const layout = mapLayoutOf(mapPoseOf({ ...state, trace }, playhead.us, { kind: 'overview' }, t), t);
  return {
    kind: 'map',
    title: placeTitleOf({ kind: 'architecture', cluster: 'sample' }, t),
    what: t('architecture.layer.overview.what'),
    why: t('architecture.layer.overview.why'),
    frames: framesOf(MAP_CANVASES, layout),
  };
}
