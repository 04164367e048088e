/** Lays out the first picture of a lesson and of the map, with its caption. */
import type { Poster } from '../../../src/app/prepared/poster-file.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { mapLayoutOf, mapPoseOf } from '../../../src/ui/architecture/pose/pose.ts';
import type { Frame } from '../../../src/ui/diagram/frame.ts';
import type { Size } from '../../../src/ui/diagram/geometry.ts';
import type { Translate } from '../../../src/ui/kit/i18n.ts';
import { playLesson } from '../../../src/ui/learn/player/play-lesson.ts';
import { Frames } from '../../../src/ui/learn/player/testing/run-lesson.ts';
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

/** Without what only a motion or a click needs. */
const still = ({ size, items, wires, labels }: Frame): Frame => ({
  size,
  items: items.map(({ id, parent, rect, paint, opacity }) => ({
    id,
    parent,
    rect,
    paint,
    opacity,
    target: undefined,
    cue: undefined,
  })),
  wires: wires.map(({ target: _target, span: _span, ...wire }) => wire),
  labels,
});

/** Undefined if the first step is not a picture on the stage. */
export function lessonPoster(session: Session, lesson: Lesson, t: Translate): Poster | undefined {
  const played = playLesson(session, lesson, { frames: new Frames() });
  const pictures = LESSON_CANVASES.flatMap((area) =>
    playedPictures({ session, played }, { t, area, shares: [1] }, 0),
  );
  played.close();
  const step = pictures[0]?.step;
  return (
    step && {
      title: lesson.texts[t.locale].title,
      what: t.say(step.what),
      why: t.say(step.why),
      frames: pictures.map(({ frame }) => still(frame)),
    }
  );
}

export function mapPoster({ trace, playhead, state }: Session, t: Translate): Poster {
  const layout = mapLayoutOf(mapPoseOf({ ...state, trace }, playhead.us, { kind: 'overview' }, t), t);
  return {
    title: placeTitleOf({ kind: 'architecture', cluster: 'sample' }, t),
    what: t('architecture.layer.overview.what'),
    why: t('architecture.layer.overview.why'),
    frames: MAP_CANVASES.map((canvas) => still(layout(canvas))),
  };
}
