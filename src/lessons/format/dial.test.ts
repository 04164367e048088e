import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { experimentOf, figureOf } from './dial.ts';
import { readLessonFile } from './lesson-file.ts';
import type { PlotDial } from './lesson.ts';

const MANUAL = readFileSync(join(import.meta.dirname, '../../../docs/reference/lesson-format.md'), 'utf8');
const LESSON = /```text\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';
const [SCENE_DIAL = '', DIAL = ''] = [...MANUAL.matchAll(/```yaml\n(dial:.*?)```/gs)].map(([, yaml]) => yaml);
const TEXTS = 'term dial dial.setting dial.figure dial.scaled dial.ready dial.starting'.split(' ');
const FILE = `terms: [term]\n${DIAL}${LESSON}${TEXTS.map((id) => `\n## ${id}\nText\n`).join('')}`;

const read = (content: string) => readLessonFile('x', 'my.lesson', content);
const dial = read(FILE).lesson.dial as PlotDial;

test("the manual's dial is valid, and its experiment has the value filled in", () => {
  expect(read(FILE).problems).toEqual([]);
  expect(experimentOf(dial, 'ha', '4')).toMatchObject({
    preset: 'ha',
    setup: [{ kind: 'run' }],
    run: [
      { kind: 'wait' },
      { action: { line: 'kubectl scale deployment web --replicas=4' } },
      { kind: 'wait' },
    ],
  });
});

test("the manual's dial with subjects is valid", () => {
  const { lesson, problems } = read(
    `terms: [term]\n${SCENE_DIAL}${LESSON}${TEXTS.slice(0, 3)
      .map((id) => `\n## ${id}\nText\n`)
      .join('')}`,
  );
  expect(problems).toEqual([]);
  expect(lesson.dial).toMatchObject({ start: '1', subjects: ['rollout:deployments.apps/default/web'] });
});

test.each([
  ['[1, 2, 4]', '[1, 1]', 'at least two values'],
  ['[1, 2, 4]', '[1, 2]\n  start: 3', 'must be one of "values"'],
  ['[1, 2, 4]', '[1, 8]\n  sets-control-planes: true', 'from 1 to 7'],
  ['{value}', '3', 'does not use {value}'],
  ['every: 1s', 'every: 4s', 'a multiple of "every"'],
  ['every: 1s', 'every: 0s', '1 to 120 intervals'],
  ['every: 1s', 'every: 10ms', '1 to 120 intervals'],
  ['color: app-1', 'color: blue', 'app-1, app-2'],
  ['terms: [term]\n', '', 'also needs "terms"'],
  ['## dial.scaled', '## dial.other', '"dial.scaled" is missing'],
])('changing %s to %s is reported', (from, to, problem) => {
  expect(read(FILE.replace(from, to)).problems[0]?.text).toContain(problem);
});

test.each([
  ['total', 1, 6],
  ['last', 1, 3],
  ['percent', 1, 30],
  // The mark is at 2 s, and the fourth sample is taken at 4 s.
  ['seconds-until', 3, 2],
  ['seconds-until', 4, null],
] as const)('the figure "%s", reaching %d, is %s', (measure, reaches, expected) => {
  const samples = [0, 1, 2, 3].map((count) => [4, 1, count]);
  expect(figureOf({ ...dial, figure: { ...dial.figure, measure, reaches } }, samples)).toBe(expected);
});
