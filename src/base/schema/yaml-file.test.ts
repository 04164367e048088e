import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { FileProblem } from './file-problem.ts';
import { byKey, mapping, orderedDictionary } from './mappings.ts';
import { integer, oneOf, oneOrMany, text } from './values.ts';
import { openYaml } from './yaml-file.ts';

const step = byKey<object>({ run: mapping({ run: text }), wait: mapping({ wait: integer(1, 9) }) });
const schema = mapping({
  mode: v.optional(oneOf(['practice', 'exam'])),
  steps: v.optional(oneOrMany(step)),
  names: v.optional(orderedDictionary(text)),
  range: v.optional(mapping({ from: integer(1, 9) })),
});

function read(yaml: string) {
  const problems: FileProblem[] = [];
  const output = openYaml('a.yaml', yaml, problems, 'the file')?.read(schema);
  return { output, problems: problems.map(({ line, text: cause }) => `${line}: ${cause}`) };
}

test('a dictionary keeps every key, in the order of the file', () => {
  const { output } = read('names: { b: x, 2: x, 1: x, constructor: x, __proto__: x }');
  expect([...(output?.names?.keys() ?? [])]).toEqual(['b', '2', '1', 'constructor', '__proto__']);
});

test.each([
  ['- mode: exam', ['1: the file is a list; expected a mapping']],
  ['\nmode: exma', ['2: mode is "exma"; expected one of practice, exam. Did you mean "exam"?']],
  [
    'range: {}\nstep: []\n__proto__: 1',
    [
      '1: range.from is missing; expected a whole number from 1 to 9',
      '2: unknown key "step". Did you mean "steps"?',
      '3: unknown key "__proto__"; expected mode, steps, names, range',
    ],
  ],
  ['steps:\n  wait: 0.5', ['2: steps.wait is 0.5; expected a whole number from 1 to 9']],
  ['steps:\n- run: a\n  wait: 1', ['3: steps[0].wait cannot be combined with "run"']],
  ['steps:\n- run: a\n- {}', ['3: steps[1] needs one of the keys run, wait']],
  ['names: &a\n  wait: soon\nsteps: *a', ['2: steps.wait is "soon"; expected a whole number from 1 to 9']],
  [
    'mode: &a exam\nnames: &b { a: *a }\nsteps: *b',
    ['3: *b must refer to an earlier anchor without aliases'],
  ],
])('%j is refused with its lines', (yaml, problems) => {
  expect(read(yaml)).toEqual({ output: undefined, problems });
});

test.each([
  ['open brackets', '['.repeat(20_000)],
  ['closed brackets', '['.repeat(101) + ']'.repeat(101)],
  ['dashes', `${'- '.repeat(20_000)}x\nmode: exam`],
  ['keys', `${'? '.repeat(20_000)}x\nmode: exam`],
  ['a no-break space', `${'- '.repeat(20_000)}\u00a0x\nmode: exam`],
])('deep nesting with %s gives one problem', (_, nested) => {
  expect(read(`steps:\n ${nested}`).problems).toEqual([
    "2: the file is nested too deeply, past Kube Orrery's limit of 100 levels",
  ]);
});

test('brackets in a text are not nesting', () => {
  const brackets = '['.repeat(500);
  expect(read(`names:\n  a: "${brackets}"\n  b: |\n    ${brackets}`).problems).toEqual([]);
});

test('several unclosed brackets give one problem', () => {
  expect(read('steps: [[[[').problems).toEqual([expect.stringContaining('1: invalid YAML')]);
});
