/** Plays a lesson, and pins each step as a learner sees it on arrival. */
import { playedPictures, type StepPicture } from '../../scripts/screens/step-pictures.ts';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { choicesAt } from '../../src/lessons/format/measure.ts';
import { listingAt } from '../../src/ui/learn/exhibits/listing.ts';
import { columnsMaxIn } from '../../src/ui/learn/exhibits/panel-layout.ts';
import '../../src/ui/learn/exhibits/texts.ts';
import {
  type LessonRunResult,
  type PlayedLesson,
  runLesson,
} from '../../src/ui/learn/player/testing/run-lesson.ts';
import { lessonTextCode } from '../../src/ui/lesson-state/lesson-narration.ts';
import { exhibitsOf } from '../../src/ui/session/canvas.ts';
import { PINNED, type PinnedStep, pinnedStepOf, pinOf } from './pin-file.ts';

const EVIDENCE_LINES_MAX = 12;

function choiceNotes(
  { session, played: { lesson, reading } }: PlayedLesson,
  index: number,
): readonly string[] {
  const moment = reading.progress(session.wholeTrace).moments[index];
  const places = moment?.step.ask?.places;
  if (moment === undefined || places === undefined) return [];
  if (typeof places === 'string') return [`choices: any ${places}`];
  const choices = choicesAt(moment).map(({ value, text }) =>
    text === '' ? value : PINNED.t.say({ code: lessonTextCode(lesson, text), params: moment.names }),
  );
  return [`choices: ${choices.join(' | ')}`];
}

/** The YAML, table or output beside the scene. A marked line starts with `*`. */
function evidenceNotes({ session: { trace, state } }: PlayedLesson, us: number): readonly string[] {
  const { epochSeconds } = state;
  const exhibits = exhibitsOf(state);
  const room = { linesMax: EVIDENCE_LINES_MAX / exhibits.length, columnsMax: columnsMaxIn('evidence') };
  return exhibits.flatMap((exhibit) => {
    if (exhibit.kind === 'graph' || exhibit.kind === 'summary') return `${exhibit.kind} of ${exhibit.of}`;
    const { command, blocks } = listingAt(exhibit, { trace, us, epochSeconds, t: PINNED.t, ...room });
    const lines = blocks.flatMap((block) =>
      block.lines.map((line) => `${block.marks.length > 0 ? '*' : ' '} ${line}`),
    );
    return [`$ ${command}`, ...lines];
  });
}

interface PinOptions {
  /** The ID of the last step to play. */
  readonly until?: string;
  readonly onPicture?: (picture: StepPicture) => void;
}

interface PinnedLesson {
  readonly run: LessonRunResult;
  readonly pin: string;
  readonly pictures: readonly StepPicture[];
}

export async function pinLesson(lesson: Lesson, { onPicture, ...extent }: PinOptions): Promise<PinnedLesson> {
  const [pictures, steps]: [StepPicture[], PinnedStep[]] = [[], []];
  const onStep = (run: PlayedLesson, index: number) => {
    const [picture, step] = [playedPictures(run, PINNED, index)[0], lesson.steps[index]];
    if (picture === undefined || step === undefined)
      throw new Error(`The stage does not draw step ${index + 1} of ${lesson.id}, so it cannot be pinned.`);
    const { notes, outline } = pinnedStepOf(picture);
    steps.push({
      title: `${step.kind} ${step.text}`,
      notes: [...notes, ...choiceNotes(run, index), ...evidenceNotes(run, picture.step.standUs)],
      outline,
    });
    pictures.push(picture);
    onPicture?.(picture);
  };
  const run = await runLesson(lesson, 'step', { ...extent, onStep });
  return { run, pin: pinOf(steps), pictures };
}
