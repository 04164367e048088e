import { describe, expect, it } from 'vitest';
import { findJsonPath, jsonPathText, parseJsonPath, relaxedJsonPath } from './json-path.ts';

const list = {
  items: [
    { name: 'a', n: 1, ports: [80, 443], labels: { 'x.y/z': 'q' } },
    { name: 'b', n: 2, ports: [] },
  ],
};

function printed(template: string): string {
  const path = parseJsonPath(template);
  const found = typeof path === 'string' ? path : findJsonPath(path, list);
  return typeof found === 'string'
    ? `! ${found}`
    : found.map((values) => values.map(jsonPathText).join(' ')).join('');
}

describe('JSONPath', () => {
  it.each([
    ['{.items[*].name}', 'a b'],
    ['{.items[0].ports}', '[80,443]'],
    ['{.items[-1].name}', 'b'],
    ['{.items[0:1].name}', 'a'],
    ['{.items[].name}', 'a'],
    ['{.items[?(@.name=="b")].n}', '2'],
    ['{.items[?(@.n>1)].name}', 'b'],
    ['{.items[?(@.labels)].name}', 'a'],
    ["{.items[0].labels['x.y/z']}", 'q'],
    ['{.items[0].labels.x\\.y/z}', 'q'],
    ['{..name}', 'a b'],
    ["{.items[*]['name', 'n']}", 'a b 1 2'],
    ['{range .items[*]}{.name}{"\\t"}{.n}{"\\n"}{end}', 'a\t1\nb\t2\n'],
    ['n={.items[0].n}!', 'n=1!'],
    ['{.nope}', ''],
    ['{.items[9]}', '! array index out of bounds: index 9, length 2'],
    ['{end}', '! not in range, nothing to end'],
    ['{.items[0', '! unterminated array'],
    ['{.items', '! unclosed action'],
    ['{.items[?(@.name==1)]}', '! incompatible types for comparison'],
  ])('%s', (template, text) => {
    expect(printed(template)).toBe(text);
  });

  it('takes a path without braces where kubectl does', () => {
    expect(relaxedJsonPath('items[0].name')).toEqual(parseJsonPath('{.items[0].name}'));
    expect(relaxedJsonPath('{a}{b}')).toContain('unexpected path string');
  });
});
