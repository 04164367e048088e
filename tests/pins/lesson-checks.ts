/** Everything that is checked for each lesson, from one run. */
import { basename } from 'node:path';
import { expect } from 'vitest';
import { auditLesson } from '../audit/subjects.ts';
import { problemsOf } from '../audit/held-frames.ts';
import {
  counterexampleFolders,
  expectedAnswers,
  lessonFolders,
  readLessonFolder,
} from '../../scripts/build/lesson-files.ts';
import { playedPictures, type StepPicture } from '../../scripts/screens/step-pictures.ts';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { verdictOf } from '../../src/lessons/format/measure.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { answerProblems } from '../../src/ui/learn/player/testing/answer-problems.ts';
import { type LessonRunResult, runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { changedStepOf } from '../../src/ui/lesson-state/changed-cluster.ts';
import { asLessonStep } from '../../src/ui/narration/story-step.ts';
import { AREAS } from '../../src/ui/scene/testing/story-problems.ts';
import { pinLesson } from './lesson-pin.ts';
import { expectPin, PINNED } from './pin-file.ts';

await loadCatalog('zh-CN');

/** The number of `lessons-N` test files. */
const SHARE_COUNT = 4;

/** The legibility of the pinned pictures is checked too. */
const OTHER_LOOKS = [
  ['en', 'phone'],
  ['zh-CN', 'wide'],
  ['zh-CN', 'phone'],
] as const;

/** Between them: records and fields, replicas, programs on nodes, facts, webhooks and forms. */
const CHECKED_IN_MOTION = [
  'first-pod',
  'admission-webhooks',
  'one-scheduler-works',
  'let-in-not-drawn-in',
  'canary',
  'custom-resources',
];

/** Which etcd member can lead depends on the seed, and `expected.yaml` has the answer for seed 7. */
const ANSWERS_WITH_PAGE_SEED: Readonly<Record<string, readonly string[]>> = {
  'when-a-write-is-safe': ['0', 'etcd-2'],
};

/** The pin's name and the folder of each lesson in one of the shares, which are counted from 1. */
export const lessonsInShare = (share: number): (readonly [name: string, folder: string])[] =>
  [...lessonFolders(), ...counterexampleFolders()]
    .filter((_, i) => i % SHARE_COUNT === share - 1)
    .map((folder) => [`lessons/${basename(folder)}`, folder]);

function expectOutcome(run: LessonRunResult, expected: readonly string[] = []): void {
  const { lesson } = run.played;
  const trace = run.session.wholeTrace;
  expect(run.isOver).toBe(true);
  expect(run.session.state.branches).toHaveLength(1);
  const { moments } = run.played.reading.progress(trace);
  expect(moments.map(({ step }) => step.text)).toEqual(lesson.steps.map(({ text }) => text));
  expect(answerProblems(lesson, run)).toEqual([]);
  expect(changedStepOf(trace, lesson, run.played.reading)).toBeUndefined();
  // The texts explain these answers: if the cluster gives others, the lesson teaches something false.
  const answers = moments
    .filter(({ step }) => step.ask !== null)
    .map((moment) => verdictOf(trace, moments, moment)?.answer);
  expect(answers).toEqual(expected);
}

/** The values that a caption sets in code font, and that its picture lacks. */
function missingValues({ steps, texts }: Lesson, { step, svg }: StepPicture): readonly string[] {
  const id = step.what.code.split('.').at(-1) ?? '';
  // A misconception run has no opening question, and need not show what it quotes.
  if (steps[0]?.kind !== 'question') return [];
  if (asLessonStep(step)?.hasEvidence || steps.find(({ text }) => text === id)?.kind !== 'say') return [];
  const words = svg.replaceAll(/<[^>]*>/g, ' ').toLowerCase();
  return (
    [...(texts.en.said[id]?.what ?? '').matchAll(/`([^`]+)`/g)]
      .map(([, value = '']) =>
        value.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(step.what.params?.[name])),
      )
      // A command is what the step does, not what it shows.
      .filter((value) => !value.startsWith('kubectl ') && !words.includes(value.toLowerCase()))
      .map((value) => `${value} is not in the picture`)
  );
}

const badNumbers = ({ svg }: StepPicture): readonly string[] => svg.match(/NaN|Infinity/g) ?? [];

const problemsIn = (
  look: string,
  pictures: readonly StepPicture[],
  find: (picture: StepPicture) => readonly string[],
): readonly string[] =>
  pictures.flatMap((picture) => find(picture).map((text) => `${picture.step.what.code} (${look}): ${text}`));

export async function checkLesson(name: string, folder: string): Promise<void> {
  const { lesson } = readLessonFolder(folder);
  const problems: string[] = [];
  // A picture's SVG reads the trace, so it is checked before the lesson goes on.
  const { run, pin, pictures } = await pinLesson(lesson, {
    onPicture: (picture) =>
      problems.push(
        ...problemsIn('en, wide', [picture], (one) => [
          ...one.problems,
          ...missingValues(lesson, one),
          ...badNumbers(one),
        ]),
      ),
  });
  expectPin(name, pin);
  expectOutcome(run, ANSWERS_WITH_PAGE_SEED[lesson.id] ?? expectedAnswers(folder));
  expect(pictures).toHaveLength(lesson.steps.length);
  for (const [locale, size] of OTHER_LOOKS) {
    const others = playedPictures(run, { t: translatorFor(locale), area: AREAS[size], shares: [1] });
    problems.push(...problemsIn(`${locale}, ${size}`, others, (picture) => picture.problems));
  }
  if (IS_FULL_RUN || CHECKED_IN_MOTION.includes(lesson.id))
    problems.push(...problemsIn('in motion', playedPictures(run, { ...PINNED, shares: [0.5] }), badNumbers));
  expect([...problems, ...problemsOf(auditLesson(run))]).toEqual([]);
  // Another seed than the page's gives other names, tie-breaks and delays.
  if (IS_FULL_RUN) expectOutcome(await runLesson(lesson, 'step', { seed: 7 }), expectedAnswers(folder));
}
