import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { testSize } from '../../base/testing/test-size.ts';
import { labOf, readLabText } from '../testing/lab-of.ts';
import { joinLabFile, LAB_FILE_LENGTH_MAX, splitLabFile } from './lab-file.ts';
import { streamOf } from './variant.ts';

const reference = readFileSync(new URL('../../../docs/reference/lab-format.md', import.meta.url), 'utf8');
const EXAMPLE = /```text\n(.*?)```/s.exec(reference)?.[1] ?? '';
const CHECK = 'checks:\n  ready: { expect: { object: pods/default/web } }\nsolutions: [kubectl get pods]';

const lineOf = (content: string, text: string): number =>
  content.split('\n').findIndex((line) => line.includes(text)) + 1;

describe('variants', () => {
  test('a seed always gives the same variant, and uses its values in every file', () => {
    const variants = Array.from({ length: 12 }, (_, seed) => readLabText(EXAMPLE, seed).lab);
    expect(readLabText(EXAMPLE, 5).lab).toEqual(variants[5]);
    const apps = variants.map((lab) => /`(\w+)`/.exec(JSON.stringify(lab?.task.en))?.[1]);
    expect(new Set(apps)).toEqual(new Set(['web', 'shop']));
    for (const [i, lab] of variants.entries())
      expect(JSON.stringify(lab?.setup)).toMatch(
        new RegExp(`deployment ${apps[i]} --image=nginx:(1.277|lates)"`),
      );
  });

  test('consecutive seeds cover every fault, and a group is planted at most once', () => {
    const plan = `plant: { from: 1, to: 3 }\nfaults: { a: { group: x }, b: { group: x }, c: {}, d: {} }\n${CHECK}`;
    const planted = Array.from({ length: 60 }, (_, seed) => labOf(plan, seed).problems.map(({ id }) => id));
    expect(new Set(planted.slice(7, 11).flat()).size).toBe(4);
    expect(new Set(planted.map(({ length }) => length))).toEqual(new Set([1, 2, 3]));
    expect(planted.filter((ids) => ids.includes('a') && ids.includes('b'))).toEqual([]);
  });

  test.each([
    ['', false],
    ['faults: { a: {} }', false],
    ['faults: { a: {}, b: {} }', true],
    ['vars: { app: [web, shop] }', true],
  ])('a lab with "%s" has variants: %s', (plan, hasVariants) => {
    expect(labOf(`${plan}\n${CHECK}`).hasVariants).toBe(hasVariants);
  });

  test('a lab without variables keeps text that looks like one', () => {
    expect(JSON.stringify(labOf(`setup: ["echo '<<x>>'"]\n${CHECK}`).setup)).toContain('<<x>>');
  });
});

test('the setup runs on a fixed schedule, and gets only the files that it names', () => {
  const plan =
    'setup: [kubectl apply -f a.yaml, { wait: 1m }, { run: sleep 9, takes: 10s }, { stop: etcd-1 }]';
  const files = '--- a.yaml\nkind: A\n--- b.yaml\nkind: B\n--- home/c.yaml\nkind: C';
  const { setup, startUs } = labOf(`${plan}\nstarts-after: 5s\n${CHECK}\n${files}`);
  expect(setup.map(({ atUs }) => atUs / 1e6)).toEqual([11, 12, 74, 84]);
  expect(startUs).toBe(89e6);
  expect(setup.map(({ action }) => ('files' in action ? action.files : null))).toEqual([
    { 'c.yaml': 'kind: C\n' },
    { 'a.yaml': 'kind: A\n' },
    null,
    null,
  ]);
});

test('a text has paragraphs, lists and code, and one language serves for both', () => {
  const task = 'One\ntwo.\n\n- a\n  b\n- c\n\n```\n## kept\n```\n\\## also kept';
  const { lab } = readLabText(`${CHECK}\n--- zh-CN\n# 标题\n## task\n${task}\n## check.ready\n就绪`);
  expect(lab?.task.en).toEqual([
    { kind: 'paragraph', text: 'One two.' },
    { kind: 'list', items: ['a b', 'c'] },
    { kind: 'code', text: '## kept' },
    { kind: 'paragraph', text: '## also kept' },
  ]);
});

test('a list can be numbered, and a number that starts a wrapped line is no item', () => {
  const task = 'Use port\n8080. Then:\n1. a\n443. b\n2. c\n\n```\nls\n```\n3. d\n- e';
  const { lab } = readLabText(`${CHECK}\n--- en\n# Title\n## task\n${task}\n## check.ready\n1. Ready`);
  expect(lab?.task.en).toEqual([
    { kind: 'paragraph', text: 'Use port 8080. Then:' },
    { kind: 'list', start: 1, items: ['a 443. b', 'c'] },
    { kind: 'code', text: 'ls' },
    { kind: 'list', start: 3, items: ['d'] },
    { kind: 'list', items: ['e'] },
  ]);
  expect(lab?.checks[0]?.label.en).toBe('1. Ready');
});

describe('a bad file is refused with its line and cause', () => {
  test.each([
    ['    within: 1m', '    withn: 1m', 'Did you mean "within"?'],
    ['    within: 1m', '    within: soon', 'expected a duration'],
    ['nginx:<<tag>>', 'nginx:<<version>>', '<<version>> is not defined'],
    ['set: { tag:', 'set: { image:', '"image" needs a default value'],
    ['## check.ready', '## check.raedy', 'nothing uses the section "check.raedy"'],
    ['default/<<app>>, ready: true }', "default/<<app>>, has: { 'a[': 1 } }", 'not a valid JSONPath'],
    ['default/<<app>>, ready: true }', "default/<<app>>, count: '>= many' }", 'not a number or a quantity'],
    ['deployments.apps/default/<<app>>', 'web-app', 'not an object key'],
    ['- kubectl set image deployment/<<app>> nginx=nginx:1.27', '- { heal: all }', 'only have the terminal'],
    ['setup:', 'world: large\nsetup:', 'no preset "large"'],
    ['setup:', 'level: &a [*a]\nsetup:', 'must refer to an earlier anchor'],
    ['# A Deployment', '# <<app>>', 'cannot use variables'],
  ])('%s → %s', (right, wrong, cause) => {
    const content = EXAMPLE.replace(right, wrong);
    const { lab, problems } = readLabText(content);
    const line = lineOf(content, wrong.split('\n')[0] ?? '');
    expect(lab).toBeUndefined();
    expect(problems).toContainEqual({ file: 'my.lab', line, text: expect.stringContaining(cause) as string });
  });

  test.each([
    ['', 'the text is missing'],
    ['--- en\n# Title', 'the lab is empty; expected a mapping'],
    [`${EXAMPLE}--- en\n`, 'appears twice'],
    [' '.repeat(LAB_FILE_LENGTH_MAX + 1), 'the limit is'],
    [EXAMPLE.replace('setup:', `setup:${'\n  - wait: 1h'.repeat(4)}`), 'more than 3 hours'],
  ])('%#: %.20s', (content, cause) => {
    expect(readLabText(content).problems[0]?.text).toContain(cause);
  });
});

test('a file opens with a byte order mark and Windows line ends, and after it is split and joined', () => {
  const { lab } = readLabText(EXAMPLE);
  expect(lab).toBeDefined();
  expect(readLabText(`\uFEFF${EXAMPLE.replaceAll('\n', '\r\n')}`).lab).toEqual(lab);
  expect(readLabText(joinLabFile(splitLabFile('my.lab', EXAMPLE).source)).lab).toEqual(lab);
});

test('a damaged file gives a lab or problems on its own lines, and never throws', () => {
  const lines = EXAMPLE.split('\n');
  const debris = ['', '[', '{}', '- ', ': ', '<<', '*a', '## ', '--- ', '```', 'null', '__proto__: 1', '\t'];
  for (let seed = 0; seed < testSize('LAB_FILE_SEEDS', 300, 5000); seed += 1) {
    const random = streamOf(seed, 'damage');
    const damaged = lines.map((line) => {
      if (random.next() > 0.06) return line;
      const cut = random.between(0, line.length);
      return line.slice(0, cut) + random.pick(debris) + random.pick(['', line.slice(cut)]);
    });
    const { lab, problems } = readLabText(damaged.join('\n'), seed);
    expect(lab === undefined, `seed ${seed}`).toBe(problems.length > 0);
    expect(
      problems.filter(({ line }) => line < 1 || line > lines.length),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
