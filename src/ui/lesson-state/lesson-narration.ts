/** Registers a lesson's texts and turns its progress in a trace into story steps. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { readPreset } from '../../protocol/presets.ts';
import { dialStepOf } from '../../lessons/format/dial.ts';
import { followLesson, type LessonProgress } from '../../lessons/format/follow-lesson.ts';
import { hasBlanks } from '../../lessons/format/has-blanks.ts';
import type { Lesson, LessonStep } from '../../lessons/format/lesson.ts';
import { blanksOf, type TaskState } from '../../protocol/step-manifest.ts';
import { markedCode, registerTexts } from '../kit/catalog.ts';
import type { Direction } from '../narration/direction.ts';
import type { LessonStoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import { type LearnerCommand, learnerCommandsOf, postponeSteps } from './learner-commands.ts';
import { detailsOf } from './old-views/convert.ts';
import { stepMotionOf } from './step-motion.ts';
import { isInScene, type DirectionReader, directionReader } from './step-subjects.ts';

/** Code of a lesson's text in the catalogs; its reason has `.why` behind it. */
export const lessonTextCode = (lesson: Lesson, text: string): string => `lesson.${lesson.id}.${text}`;

/** From now on the lesson's texts can be said, in both languages. */
export function registerLessonTexts(lesson: Lesson): void {
  for (const locale of ['en', 'zh-CN'] as const) {
    const { said } = lesson.texts[locale];
    const texts = Object.entries(said).flatMap(([text, { what, why }]): (readonly [string, string])[] => [
      [lessonTextCode(lesson, text), what],
      [`${lessonTextCode(lesson, text)}.why`, why],
    ]);
    const plain = texts.map(([code, text]) => [code, text.replaceAll(/`([^`]*)`/g, '$1')]);
    const marked = texts.map(([code, text]) => [markedCode(code), text]);
    registerTexts(locale, Object.fromEntries([...plain, ...marked]) as Record<string, string>);
  }
}

/** A task with blanks before the learner has typed anything. */
export function openTaskOf(lesson: Lesson, { manifest, checks = [] }: LessonStep): TaskState {
  return {
    values: manifest ? blanksOf(manifest).map(() => '') : [],
    phase: 'editing',
    checks: checks.map(({ text }) => ({ code: lessonTextCode(lesson, text), isPassed: undefined })),
  };
}

function storyStepOf(lesson: Lesson, moment: LessonMoment, direction: Direction): LessonStoryStep {
  const { step, names, sources, atUs, standUs, event, lights } = moment;
  const code = lessonTextCode(lesson, step.text);
  return {
    kind: 'lesson',
    atUs,
    standUs,
    what: { code, params: names, sources },
    why: { code: `${code}.why`, params: names, sources },
    event,
    lights,
    chapter: step.chapter,
    isInside: detailsOf(step) !== null,
    hasEvidence: step.show.length > 0,
    asksForCard: typeof step.ask?.places === 'string',
    hasDial: step === dialStepOf(lesson),
    position: { step: lesson.steps.indexOf(step) + 1, of: lesson.steps.length },
    // Behind a counter-world the lesson goes on: nothing ends there.
    ...(step.kind === 'end' && lesson.steps[0]?.kind === 'question' ? { ending: 'done' as const } : {}),
    subject: lights.find((light) => light.startsWith('pods/') || light.startsWith('deployments')) ?? '',
    hops: [],
    motionInSeconds: 0,
    ...direction,
    ...(direction.form && hasBlanks(step) && { form: { ...direction.form, task: openTaskOf(lesson, step) } }),
  };
}

/** A step's motion begins where the playhead was held: at the step before it, or after the learner's latest command. */
function storyStepsOf(
  lesson: Lesson,
  trace: TraceWindow,
  moments: readonly LessonMoment[],
  commands: readonly LearnerCommand[],
  directionAt: DirectionReader,
): readonly LessonStoryStep[] {
  const isFederation = readPreset(lesson.world).kind === 'federation';
  const steps = moments.map((moment, i): LessonStoryStep => {
    const step = storyStepOf(lesson, moment, directionAt(trace, moment));
    const before = moments[i - 1];
    if (before === undefined) return step;
    const answers = commands.flatMap(({ answeredAtUs: us }) => (us !== null && us < moment.atUs ? [us] : []));
    const isCut = !isInScene(before.step) && !isInScene(moment.step);
    const heldUs = Math.max(before.standUs, ...answers);
    return {
      ...step,
      ...stepMotionOf(trace, moment, { heldUs, isCut, direction: step, isFederation }),
    };
  });
  return steps.map((step, i) => {
    const index = moments.findIndex((moment) => moment.step.text === moments[i]?.step.recalls);
    const [recalled, moment] = [steps[index], moments[index]];
    return recalled && moment ? { ...step, ...directionAt(trace, moment), recalled } : step;
  });
}

/** The step that is current at `us`. */
export function lessonMomentAt(moments: readonly LessonMoment[], us: number): LessonMoment | undefined {
  return moments.findLast((moment) => moment.atUs <= us);
}

/** A lesson's progress in a trace. Each function returns the same value while the trace is unchanged. */
export interface LessonNarration {
  readonly progress: (trace: TraceWindow) => LessonProgress;
  readonly storySteps: (trace: TraceWindow) => readonly LessonStoryStep[];
  readonly commands: (trace: TraceWindow) => readonly LearnerCommand[];
}

const isSameMoment = (a: LessonMoment, b: LessonMoment | undefined): boolean =>
  a.atUs === b?.atUs && (a.postponedFrom ?? a) === (b.postponedFrom ?? b);

const answersOf = (commands: readonly LearnerCommand[]): string =>
  commands.map(({ answeredAtUs }) => answeredAtUs).join();

export function lessonNarrationOf(lesson: Lesson): LessonNarration {
  const follow = followLesson(lesson, BOOT_UNTIL_US);
  const directionAt = directionReader();
  let known: {
    readonly version: number;
    readonly progress: LessonProgress;
    readonly storySteps: readonly LessonStoryStep[];
    readonly commands: readonly LearnerCommand[];
  } | null = null;
  const read = (trace: TraceWindow) => {
    if (known?.version === trace.version) return known;
    const found = follow(trace);
    const commands = learnerCommandsOf(lesson, found.moments, trace);
    const moments = postponeSteps(found.moments, commands);
    const next = moments.length < found.moments.length ? 'time' : found.next;
    const before = known?.progress.moments ?? [];
    const same =
      answersOf(commands) === answersOf(known?.commands ?? []) &&
      before.length === moments.length &&
      moments.every((one, i) => isSameMoment(one, before[i]))
        ? known
        : null;
    known = {
      version: trace.version,
      progress: { ...found, next, moments: same?.progress.moments ?? moments },
      storySteps: same?.storySteps ?? storyStepsOf(lesson, trace, moments, commands, directionAt),
      commands,
    };
    return known;
  };
  return {
    progress: (trace) => read(trace).progress,
    storySteps: (trace) => read(trace).storySteps,
    commands: (trace) => read(trace).commands,
  };
}
