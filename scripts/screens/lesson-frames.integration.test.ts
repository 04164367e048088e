import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COURSE } from '../../src/lessons/course.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { runDialValue } from '../../src/ui/learn/dial/run-dial-value.ts';
import { localEngine } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { stillFrameOf } from '../../src/ui/scene/stage/overview/still-frame.ts';
import { frameProblems } from '../../src/ui/diagram/testing/frame-problems.ts';
import { AREAS } from '../../src/ui/scene/stage/testing/story-problems.ts';
import { lessonFolders, readLessonFolder } from '../build/lesson-files.ts';
import { lessonPainter, type StepPicture } from './step-pictures.ts';

const LESSONS = lessonFolders().map((folder) => readLessonFolder(folder).lesson);

const wordsOf = (svg: string): string => svg.replaceAll(/<[^>]*>/g, ' ').toLowerCase();

test.each(LESSONS)(
  '$id fits a laptop and a phone, and shows the values that its captions state',
  async (lesson) => {
    const paint = await lessonPainter(lesson);
    const problems = (['en', 'zh-CN'] as const).flatMap((locale) =>
      (['wide', 'phone'] as const).flatMap((size) =>
        paint({ t: translatorFor(locale), area: AREAS[size], shares: [1] }).flatMap(
          ({ step, problems: own }) =>
            own.map((problem) => `${step.what.code} (${locale}, ${size}): ${problem}`),
        ),
      ),
    );
    const missingValues = ({ step, svg }: StepPicture) => {
      const id = step.what.code.split('.').at(-1) ?? '';
      if (step.hasEvidence || lesson.steps.find(({ text }) => text === id)?.kind !== 'say') return [];
      return (
        [...(lesson.texts.en.said[id]?.what ?? '').matchAll(/`([^`]+)`/g)]
          .map(([, value = '']) =>
            value.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(step.what.params?.[name])),
          )
          // A command is what the step does, not what it shows.
          .filter((value) => !value.startsWith('kubectl ') && !wordsOf(svg).includes(value.toLowerCase()))
          .map((value) => `${id}: ${value} is not in the picture`)
      );
    };
    const pictures = paint({ t: translatorFor('en'), area: AREAS.wide, shares: [1] });
    expect(pictures).toHaveLength(lesson.steps.length);
    expect([...problems, ...pictures.flatMap(missingValues)]).toEqual([]);
  },
);

test.each(LESSONS.flatMap(({ id, dial, world }) => (dial && 'subjects' in dial ? { id, dial, world } : [])))(
  'the dial of $id draws another picture at each end',
  async ({ dial, world }) => {
    const frameAt = async (value = '') => {
      const run = await runDialValue(localEngine(), dial, world, value);
      return stillFrameOf(run, dial.subjects, AREAS.wide, translatorFor('en'));
    };
    const [first, last] = [await frameAt(dial.values[0]), await frameAt(dial.values.at(-1))];
    expect([first, last].flatMap((frame) => frameProblems(frame, AREAS.wide))).toEqual([]);
    expect(first).not.toEqual(last);
  },
);

test('each lesson of the course has a thumbnail', () => {
  const folder = new URL('../../src/ui/learn/index/thumbnails/', import.meta.url);
  expect(COURSE.filter(({ id }) => !existsSync(new URL(`${id}.svg`, folder)))).toEqual([]);
});
