/** Mistakes that do not stop a lesson from playing, but change what it shows. */
import type { LessonStep } from '../../lessons/format/lesson.ts';
import type { ReadLesson } from '../../lessons/format/read-lesson.ts';
import { readPreset } from '../../protocol/presets.ts';
import type { Text } from '../../protocol/text.ts';
import { unconvertedSubjects } from './old-views/convert.ts';
import { termsOf } from './parse-subjects.ts';
import { hasShorthands, isInScene } from './step-subjects.ts';
import { type SubjectMistake, subjectMistakes } from './subject-mistakes.ts';
import './texts.ts';

export interface LessonWarning {
  readonly file: string;
  readonly line: number;
  /** The index of its step; -1 for the dial. */
  readonly step: number;
  readonly text: Text;
}

interface Mistake {
  readonly index: number;
  readonly kind: SubjectMistake['kind'] | 'no-recalled-form' | 'lost';
  readonly alternatives?: readonly string[];
}

const isOld = ({ xray, inside }: LessonStep): boolean => xray !== null || inside !== '';

const hasForm = (step: LessonStep): boolean =>
  isInScene(step) && termsOf(step.subjects, hasShorthands(step)).form !== undefined;

function recallMistakes({ recalls, subjects }: LessonStep, steps: readonly LessonStep[]): readonly Mistake[] {
  if (recalls === undefined || steps.some((step) => step.text === recalls && hasForm(step))) return [];
  const alternatives = steps.filter(hasForm).map(({ text }) => `recall:${text}`);
  return [{ index: subjects.indexOf(`recall:${recalls}`), kind: 'no-recalled-form', alternatives }];
}

function textOf({ kind, alternatives = [] }: Mistake, subject = ''): Text {
  const params = { subject, n: alternatives.length, alternatives: alternatives.join(', ') };
  return { code: `lesson-warning.${kind}`, params };
}

export function lessonWarnings({
  lesson: { steps, dial, world },
  locate,
}: Pick<ReadLesson, 'lesson' | 'locate'>): readonly LessonWarning[] {
  const isFederation = readPreset(world).kind === 'federation';
  const mistakesOf = (step: LessonStep): readonly Mistake[] => [
    ...(isInScene(step) && !isOld(step) && !isFederation
      ? subjectMistakes(step.subjects, hasShorthands(step))
      : []),
    ...recallMistakes(step, steps),
    ...unconvertedSubjects(step).map((index) => ({ index, kind: 'lost' as const })),
  ];
  const dialSubjects = dial && 'subjects' in dial && !isFederation ? dial.subjects : [];
  return [
    ...steps.flatMap((step, i) =>
      mistakesOf(step).map((mistake) => ({
        ...locate('steps', i, 'subjects', mistake.index),
        step: i,
        text: textOf(mistake, step.subjects[mistake.index]),
      })),
    ),
    ...subjectMistakes(dialSubjects, false).map((mistake) => ({
      ...locate('dial', 'subjects', mistake.index),
      step: -1,
      text: textOf(mistake, dialSubjects[mistake.index]),
    })),
  ].toSorted((a, b) => a.line - b.line);
}
