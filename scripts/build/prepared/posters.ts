/** Lays out a lesson's first two pictures and the map's first, with their captions. */
import type { Poster } from '../../../src/app/prepared/poster-file.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { mapLayoutOf, mapPoseOf } from '../../../src/ui/architecture/pose/pose.ts';
import type { Frame, Item } from '../../../src/ui/diagram/frame.ts';
import type { Size } from '../../../src/ui/diagram/geometry.ts';
import type { Translate } from '../../../src/ui/kit/i18n.ts';
import { playLesson } from '../../../src/ui/learn/player/play-lesson.ts';
import { Frames, type PlayedLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { asLessonStep } from '../../../src/ui/narration/story-step.ts';
import type { Canvas } from '../../../src/ui/pictures/canvas-size.ts';
import { placeTitleOf } from '../../../src/ui/session/places/sections.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { playedPictures } from '../../screens/step-pictures.ts';

/** The canvas in a window of 1366×768, with the view switch in its corner, and on a phone. */
const LESSON_CANVASES: readonly Canvas[] = [
  { width: 1366, height: 560, corner: { width: 150, height: 42 } },
  { width: 390, height: 540 },
];
const MAP_CANVASES: readonly Size[] = [
  { width: 1329, height: 558 },
  { width: 390, height: 600 },
];

const untargeted = (items: readonly Item[]): readonly Item[] =>
  items.map((item) => ({ ...item, target: undefined }));

/** Without what only a click needs. A chart's own motion is code, so it fades in instead. */
const plain = ({ playedTo: _playedTo, items, wires, labels, ...frame }: Frame): Frame => ({
  ...frame,
  items: untargeted(items),
  wires: wires.map(({ target: _target, ...wire }) => wire),
  labels: untargeted(labels),
});

/** Undefined if the step is not a picture on the stage. */
function posterStepOf(played: PlayedLesson, index: number, t: Translate): Poster['next'] {
  const pictures = LESSON_CANVASES.flatMap((area) => playedPictures(played, { t, area, shares: [1] }, index));
  const step = asLessonStep(pictures[0]?.step);
  return (
    step && {
      what: t.say(step.what),
      why: t.say(step.why),
      frames: pictures.map(({ frame }) => plain(frame)),
      motionInSeconds: step.motionInSeconds,
    }
  );
}

/** The session has reached the second step. */
export function lessonPoster(session: Session, lesson: Lesson, t: Translate): Poster | undefined {
  const played = playLesson(session, lesson, { frames: new Frames() });
  const [first, next] = [0, 1].map((index) => posterStepOf({ session, played }, index, t));
  played.close();
  return first && { ...first, title: lesson.texts[t.locale].title, next };
}

export function mapPoster({ trace, playhead, state }: Session, t: Translate): Poster {
  const layout = mapLayoutOf(mapPoseOf({ ...state, trace }, playhead.us, { kind: 'overview' }, t), t);
  return {
    title: placeTitleOf({ kind: 'architecture', cluster: 'sample' }, t),
    what: t('architecture.layer.overview.what'),
    why: t('architecture.layer.overview.why'),
    frames: MAP_CANVASES.map((canvas) => plain(layout(canvas))),
  };
}
