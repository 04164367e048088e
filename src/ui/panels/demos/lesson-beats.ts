import { BOOT_UNTIL_US } from '../../../protocol/first-world.ts';
import { followLesson, type LessonMoment, type LessonProgress } from '../../../lessons/follow-lesson.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import { learnTexts } from '../../kit/catalog.ts';
import type { Beat } from '../../session/beat.ts';
import type { TraceWindow } from '../../session/trace-window.ts';

/** Code of a lesson's text in the catalogs; its reason has `.why` behind it. */
export const codeOf = (lesson: Lesson, text: string): string => `lesson.${lesson.id}.${text}`;

/** From now on the lesson's texts can be said, in both languages. */
export function learnLesson(lesson: Lesson): void {
  for (const locale of ['en', 'zh-CN'] as const) {
    const { said } = lesson.texts[locale];
    const texts = Object.entries(said).flatMap(([text, { what, why }]) => [
      [codeOf(lesson, text), what],
      [`${codeOf(lesson, text)}.why`, why],
    ]);
    learnTexts(locale, Object.fromEntries(texts) as Record<string, string>);
  }
}

function beatOf(lesson: Lesson, moment: LessonMoment): Beat {
  const { step, names, atUs, standUs, event, lights } = moment;
  const code = codeOf(lesson, step.text);
  return {
    atUs,
    standUs,
    what: { code, params: names },
    why: { code: `${code}.why`, params: names },
    event,
    lights,
    chapter: step.chapter,
    // Behind a counter-world the demo goes on: nothing ends there.
    ...(step.kind === 'end' && lesson.steps[0]?.kind === 'question' ? { ending: 'done' as const } : {}),
    subject: lights.find((light) => light.startsWith('pods/') || light.startsWith('deployments')) ?? '',
  };
}

/** A lesson in a session's trace: how far it is, and its moments as the page tells them. The same list while nothing changed. */
export interface LessonReading {
  readonly progress: (trace: TraceWindow) => LessonProgress;
  readonly beats: (trace: TraceWindow) => readonly Beat[];
}

export function readingOf(lesson: Lesson): LessonReading {
  const follow = followLesson(lesson, BOOT_UNTIL_US);
  let known: {
    readonly version: number;
    readonly progress: LessonProgress;
    readonly beats: readonly Beat[];
  } | null = null;
  const read = (trace: TraceWindow) => {
    if (known === null || known.version !== trace.version) {
      const progress = follow(trace);
      const same = known !== null && known.progress.moments.length === progress.moments.length;
      const isSame = same && progress.moments.every((moment, i) => moment === known?.progress.moments[i]);
      known = {
        version: trace.version,
        progress,
        beats:
          isSame && known !== null ? known.beats : progress.moments.map((moment) => beatOf(lesson, moment)),
      };
    }
    return known;
  };
  return { progress: (trace) => read(trace).progress, beats: (trace) => read(trace).beats };
}
