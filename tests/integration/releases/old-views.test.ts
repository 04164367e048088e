/** Steps with `xray:` or `inside:` in the lessons of earlier releases open today's pictures. */
import { readdirSync, readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { playedPictures, type StepPicture } from '../../../scripts/screens/step-pictures.ts';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { readLessonFile } from '../../../src/lessons/format/lesson-file.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { runLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { detailsOf, unconvertedSubjects } from '../../../src/ui/lesson-state/old-views/convert.ts';
import { FORMS } from '../../../src/ui/forms/catalog.ts';
import { AREAS } from '../../../src/ui/scene/testing/story-problems.ts';
import { type Release, releasedPath } from './released-data.ts';

const lessonOf = (id: string, commit: Release = '02c540e0'): Lesson =>
  readLessonFile(id, id, readFileSync(releasedPath(commit, `lessons/${id}.lesson`), 'utf8')).lesson;

const LESSONS = readdirSync(releasedPath('02c540e0', 'lessons')).map((name) =>
  lessonOf(name.replace(/\.lesson$/, '')),
);
const OLD_STEPS = LESSONS.flatMap(({ id, steps }) =>
  steps.flatMap((step) => (step.xray ? { id, step } : [])),
);

/** By the step's ID. */
async function picturesOf(lesson: Lesson): Promise<ReadonlyMap<string, StepPicture>> {
  // A lesson plays in microtasks, so earlier sessions are only freed once the event loop runs.
  await setImmediate();
  const settings = { t: translatorFor('en'), area: AREAS.wide, shares: [1] };
  const pictures = playedPictures(await runLesson(lesson, 'step'), settings);
  return new Map(pictures.map((picture) => [picture.step.what.code.split('.').at(-1) ?? '', picture]));
}

function problemsOf({ step, frame }: StepPicture): readonly string[] {
  if (!frame.items.some(({ id }) => id === 'form')) return ['has no form'];
  return (step.form?.marks ?? [])
    .map((patterns) => `mark:${patterns.join('|')}`)
    .filter((mark) => !frame.wires.some(({ id }) => id === mark));
}

test('every subject of 02c540e0 converts, apart from one that no form draws', () => {
  expect([LESSONS.length, OLD_STEPS.length]).toEqual([77, 148]);
  const leftovers = OLD_STEPS.flatMap(({ id, step }) =>
    unconvertedSubjects(step).map((i) => `${id} ${step.text}: ${step.subjects[i]}`),
  );
  expect(leftovers).toEqual(['created-but-not-there it-is-allowed: backoff']);
});

test('only the views that no form replaces stay Details', () => {
  const views = OLD_STEPS.flatMap(({ step }) => detailsOf(step) ?? []);
  expect([...new Set(views.map(({ part, view }) => view || part))].sort()).toEqual([
    'graph',
    'js-controller',
    'outage',
    'search',
  ]);
});

test('a form’s conclusions are among its options', () => {
  const unknown = FORMS.flatMap(({ options, conclusions = [] }) =>
    conclusions.filter((option) => !options.includes(option)),
  );
  expect(unknown).toEqual([]);
});

test.each(IS_FULL_RUN ? [...new Set(OLD_STEPS.map(({ id }) => id))] : ['what-a-container-is'])(
  '%s has a form in each converted step, with every subject outlined',
  async (id) => {
    const lesson = lessonOf(id);
    const pictures = await picturesOf(lesson);
    const problems = lesson.steps
      .filter((step) => step.xray !== null && detailsOf(step) === null)
      .flatMap(({ text }) => problemsOf(pictures.get(text) as StepPicture).map((one) => `${text}: ${one}`));
    expect(problems).toEqual([]);
    if (id !== 'what-a-container-is') return;
    expect(pictures.get('how-many-kernels')?.step.form?.marks).toHaveLength(2);
    // The question must not show its answer.
    expect(pictures.get('how-many-kernels')?.svg).not.toContain('One Linux kernel');
    expect(pictures.get('one-kernel')?.svg).toContain('One Linux kernel');
  },
);

test('`inside:` plays the whole decision as a close-up', async () => {
  const picture = (await picturesOf(lessonOf('how-the-scheduler-chooses', '43624241'))).get('from-inside');
  expect(picture?.step).toMatchObject({ subjects: ['pods/default/web'], schedulingStages: ['choose'] });
  expect(picture?.frame.items.map(({ id }) => id)).toContain('scheduler-view');
});
