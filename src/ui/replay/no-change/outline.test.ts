import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { withIndentUpTo } from './outline.ts';

const containers = [{ command: ['sh', 'date'], env: [{ name: 'A', value: 'a' }], image: 'busybox' }];
const cronJob = {
  spec: {
    jobTemplate: { spec: { template: { spec: { containers, restartPolicy: 'Never' } } } },
    schedule: 'x',
  },
};

const lines = stringify(cronJob, { indentSeq: false })
  .trimEnd()
  .split('\n')
  .map((line) => {
    const [text, isItem] = [line.trim(), line.trim().startsWith('- ')];
    return { text, isItem, indent: line.length - text.length + (isItem ? 2 : 0) };
  });

test('a deep document is indented less, and stays the same YAML', () => {
  const narrow = withIndentUpTo(lines, 8);
  const yaml = narrow.map(({ text, indent, isItem }) => ' '.repeat(indent - (isItem ? 2 : 0)) + text);
  expect(parse(yaml.join('\n'))).toEqual(cronJob);
  expect([lines, narrow].map((all) => Math.max(...all.map(({ indent }) => indent)))).toEqual([14, 9]);
});

test('a document that has the room keeps its indentation', () => {
  expect(withIndentUpTo(lines, 14)).toBe(lines);
});
