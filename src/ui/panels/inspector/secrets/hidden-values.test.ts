import { expect, test } from 'vitest';
import { hiddenDiff, hiddenText } from './hidden-values.ts';

const hidden = (lines: readonly string[], isOfSecret = false) =>
  hiddenText(lines.join('\n'), { isOfSecret }).split('\n');

test('a Secret keeps its keys and loses its values, also inside a Raft entry', () => {
  const entry = ['data:', '  seq: 4', '  request:', '    kind: Secret', '    data:', '      key: c2VjcmV0'];
  const rest = ['    stringData:', '      pem: |', '        secret', '', '        text:', '    type: Opaque'];
  expect(hidden([...entry, ...rest]).slice(1)).toEqual([
    ...entry.slice(1, -1),
    '      key: •••••',
    '    stringData:',
    '      pem: •••••',
    '    type: Opaque',
  ]);
});

test.each([
  [['kubectl.kubernetes.io/last-applied-configuration: |', '  {"stringData":{"key":"hunter2"}}']],
  [['- op: replace', '  path: /data/key', '  value: hunter2']],
  [['{"data":{"key":"hunter2"}}']],
  [['data: { key: hunter2 }']],
])('%j is hidden in a request about a Secret', (lines) => {
  expect(hidden(lines, true).join()).not.toContain('hunter2');
});

test('a ConfigMap is left alone', () => {
  const lines = ['kind: ConfigMap', 'data:', '  key: value'];
  expect(hidden(lines)).toEqual(lines);
});

test('a diff still shows that a value has changed', () => {
  const diff = [
    { sign: ' ', text: 'data:', by: '' },
    { sign: '-', text: '  key: b2xk', by: '' },
    { sign: '+', text: '  key: bmV3', by: '' },
  ] as const;
  expect(hiddenDiff(diff, { isOfSecret: true }).map(({ sign, text }) => sign + text)).toEqual([
    ' data:',
    '-  key: •••••',
    '+  key: •••••',
  ]);
});
