import { basename } from 'node:path';
import { expect, test } from 'vitest';
import {
  counterexampleFolders,
  lessonFolders,
  problemLine,
  readLessonFolder,
} from '../../../scripts/build/lesson-files.ts';
import { readCounterexample, readLesson } from './read-lesson.ts';
import { lessonCards, openLesson } from '../catalog.ts';

const EN = `# Title

words for the shelf

## q

Why?

## p

Guess.

## p.after

So it was.

## b

Break it.

## off

Switch it off

## c

Who was it?

## c.after

That one.

## e

The end.
`;

const YAML = `minutes: 1
goal:
  - { object: nodes/node-1 }
steps:
  - question: q
  - predict: p
    choose: [1, 2]
    answer: { count: "nodes/*" }
  - break: b
    offer:
      - { text: off, stop: etcd-1 }
  - check: c
    click: part
    answer: { sender: { message: POST } }
  - end: e
`;

const problemsOf = (yaml: string, en = EN, chinese = en) =>
  readLesson({ id: 'x', yaml, en, chinese }).problems.map(problemLine);

test('what a lesson must not be is told with its place and with what may stand there', () => {
  const sound = YAML.replace('  - break: b', '  - break: b\n    do: { kubectl: get pods }');
  expect(problemsOf(sound)).toEqual([]);
  expect(problemsOf(YAML)).toEqual([
    'x/lesson.yaml, line 1: "p" is no prediction: the step that decides it neither does anything nor waits for an event',
  ]);
  expect(problemsOf(sound.replace('do:', 'doo:'))).toEqual([
    'x/lesson.yaml, line 10: unknown key "doo" in steps[2]. Did you mean "do"?',
  ]);
  expect(problemsOf(sound.replace('minutes: 1', 'minutes: 11'))).toEqual([
    'x/lesson.yaml, line 1: minutes is 11; expected a whole number from 1 to 10',
  ]);
  expect(problemsOf(sound.replace('object: nodes/node-1', 'objet: nodes/node-1'))).toContain(
    'x/lesson.yaml, line 3: unknown key "objet" in goal[0]. Did you mean "object"?',
  );
  expect(problemsOf(`world: ha+istio\n${sound}`)[0]).toContain(
    'x/lesson.yaml, line 1: there is no add-on "istio", which the preset "ha+istio" has; use "standard"',
  );
  expect(problemsOf('steps: [')[0]).toMatch(/^x\/lesson.yaml, line 1: invalid YAML: /);
});

test('minutes are counted from an earlier step to a later one', () => {
  const counting = (answer: string) =>
    problemsOf(
      YAML.replace('- break: b', '- break: b\n    do: { power-off: node-1 }').replace(
        '{ count: "nodes/*" }',
        answer,
      ),
    );
  expect(counting('{ minutes-since: q, at: c }')).toEqual([]);
  const problem =
    'x/lesson.yaml, line 1: "p" counts minutes: from an earlier step ("minutes-since") to a later one ("at")';
  expect(counting('{ minutes-since: q }')).toEqual([problem]);
  expect(counting('{ minutes-since: b, at: c }')).toEqual([problem]);
});

test('a lesson may say where it stands in the curriculum and which questions it answers', () => {
  const sound = YAML.replace('  - break: b', '  - break: b\n    do: { kubectl: get pods }');
  const placed = `number: 30b\nexams: [cka/networking]\nafter: [first-pod]\nasks: [why-so]\nkeywords: Service 503\n${sound}`;
  const texts = `${EN}\n## why-so\n\nWhy is that so?\n`;
  const { lesson, problems } = readLesson({ id: 'x', yaml: placed, en: texts, chinese: texts });
  expect(problems).toEqual([]);
  expect(lesson.course).toEqual({
    number: '30b',
    exams: ['cka/networking'],
    after: ['first-pod'],
    asks: ['why-so'],
    keywords: 'Service 503',
  });
  expect(problemsOf(placed)).toContain('x/en.md, line 1: the text "why-so" is missing');
  expect(problemsOf(placed.replace('30b', 'thirty'), texts)[0]).toBe(
    'x/lesson.yaml, line 1: number is "thirty"; expected a number such as 30, or 30b for another lesson on the same topic',
  );
});

test('both languages say the same things, shortly', () => {
  const sound = YAML.replace('  - break: b', '  - break: b\n    do: { kubectl: get pods }');
  const long = EN.replace('Guess.', `${'word '.repeat(41)}end.`);
  expect(problemsOf(sound, long, EN)).toEqual(['x/en.md, line 9: "p" has 42 words; 40 are allowed']);
  expect(problemsOf(sound, EN, EN.replace('## off', '## of'))).toEqual([
    'x/zh-CN.md, line 1: the text "off" is missing',
    'x/zh-CN.md, line 21: no step says "of"',
  ]);
  expect(problemsOf(sound, EN, EN.replace('Guess.', 'Guess {pod}.'))).toEqual([
    'x/zh-CN.md, line 9: "p" speaks of {pod}, which no step names',
  ]);
  expect(problemsOf(sound, EN.replace('Why?', 'Because.'), EN)).toEqual([
    'x/en.md, line 5: "q" is the lesson\'s question and ends with a question mark',
  ]);
});

test('only a caption can recall a step, and only one with a form', () => {
  const recalling = (subject: string, id: string) =>
    problemsOf(
      YAML.replace(
        '  - break: b',
        `  - break: b\n    do: { kubectl: get pods }\n    subjects: ["${subject}"]`,
      ).replace('  - end: e', `  - end: e\n    subjects: ["recall:${id}"]`),
    ).join();
  expect(recalling('memory:nodes/node-1', 'b')).toBe('');
  expect(recalling('memory:nodes/node-1', 'typo')).toContain(
    '"e" recalls "typo", which is no earlier step with a form',
  );
  expect(recalling('kubectl', 'b')).toContain('"e" recalls "b"');
  expect(recalling('recall:q', 'b')).toContain('"b" recalls a step, which only a "say" or "end" step can do');
});

test('a dial can be at any caption', () => {
  const dialAt = (step: string) =>
    problemsOf(
      `${YAML.replace('  - break: b', '  - say: s\n    wait: 1s\n  - break: b')}terms: [q]
dial: { step: ${step}, values: [1, 2], run: [{ kubectl: "get pods {value}" }], subjects: [kubectl] }`,
      `${EN}\n## s\n\nSo.\n\n## dial\n\nTry.\n\n## dial.setting\n\nName\n`,
    );
  expect([...dialAt('s'), ...dialAt('e')]).toEqual([]);
  expect(dialAt('b')).toEqual(['x/lesson.yaml, line 1: the dial is at "b", which is no "say" or "end" step']);
});

test('where the reader is waited for there may be hints, and what they are to reach can be reached', () => {
  const trying = (step: string, next: string) =>
    problemsOf(
      YAML.replace('  - break: b', `  - try: t\n    ${step}\n  - say: s\n    ${next}\n  - break: b`),
      `${EN}\n## t\n\nTry.\n\n## t.hint-1\n\nSo.\n\n## s\n\nDone.\n`,
    ).filter((text) => !text.includes('no prediction'));
  const solved = 'hints: 1\n    solution: { kubectl: get pods }';
  expect(trying(solved, 'until: { object: pods/default/web }')).toEqual([]);
  expect(trying(solved, 'until: { prints: web }')).toEqual([
    'x/lesson.yaml, line 1: "t" can be reached in any way, so the step behind it waits for how things are: object or gone',
  ]);
  expect(trying('hints: 4\n    solution: { stop: etcd-1 }', 'until: { gone: pods/default/web }')).toEqual([
    'x/lesson.yaml, line 10: steps[2].hints is 4; expected a whole number from 1 to 3',
  ]);
  expect(trying('hints: 1\n    solution: { stop: etcd-1 }', 'until: { gone: pods/default/web }')).toEqual([
    'x/lesson.yaml, line 11: steps[2].solution must be a command: { kubectl: … }',
  ]);
});

test('a counter-world is a few sentences', () => {
  const scene = (steps: string) =>
    readCounterexample({ id: 'M00', yaml: `steps:\n${steps}`, en: TEXTS, chinese: TEXTS }).problems.map(
      problemLine,
    );
  const TEXTS = '# If so\n\nso\n\n## a\n\nSo.\n\n## b\n\nNot so.\n';
  expect(scene('  - say: a\n  - end: b\n')).toEqual([]);
  expect(scene('  - break: a\n    offer: [{ text: c, stop: etcd-1 }]\n  - end: b\n')[0]).toBe(
    'M00/scene.yaml, line 1: a counter-world has steps "say", and "end" as the last',
  );
});

test.each(counterexampleFolders().map((folder) => [basename(folder), folder]))('%s is sound', (_, folder) => {
  expect(readLessonFolder(folder).problems.map(problemLine)).toEqual([]);
});

test.each(lessonFolders().map((folder) => [basename(folder), folder]))('%s is sound', (_, folder) => {
  expect(readLessonFolder(folder).problems.map(problemLine)).toEqual([]);
});

test('the page gets plain data: a card for the shelf, the whole lesson when it is opened', async () => {
  expect(lessonCards.map((card) => card.id).toSorted()).toEqual(
    lessonFolders().map((folder) => basename(folder)),
  );
  const numbers = lessonCards.map((card) => Number.parseInt(card.number, 10));
  expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  const first = lessonCards.find(({ id }) => id === 'first-pod');
  const required = Object.keys(first ?? {}).filter((key) => key !== 'picture');
  expect(required).toEqual(['id', 'number', 'minutes', 'title', 'line', 'scene', 'topic', 'keywords']);
  const lesson = await openLesson(first?.id ?? '');
  expect(lesson?.steps[0]?.kind).toBe('question');
  expect(await openLesson('no-such-lesson')).toBeUndefined();
});

test.each([
  ['layer: logs', 'steps[2].layer needs "view: architecture"'],
  ['show: { yaml: nodes/node-1 }', 'steps[2].show needs "mark": the fields to show, such as spec.replicas'],
  ['show: { mark: a }', 'steps[2].show needs one of the keys yaml, output, table, events, logs, code, graph'],
  ['show: [{ logs: a }, { logs: b }, { logs: c }]', 'steps[2].show has 3 items; at most 2 fit on the page'],
])('a step with "%s" is refused with its line', (field, problem) => {
  const yaml = YAML.replace('  - break: b', `  - break: b\n    ${field}\n    do: { kubectl: get pods }`);
  expect(problemsOf(yaml)).toEqual([`x/lesson.yaml, line 10: ${problem}`]);
});

test('a summary links only to https pages', () => {
  expect(problemsOf(`terms: [q]\ndocs: "javascript:alert(1)"\n${YAML}`)).toEqual([
    'x/lesson.yaml, line 2: docs is "javascript:alert(1)"; expected a URL that starts with https://',
  ]);
});
