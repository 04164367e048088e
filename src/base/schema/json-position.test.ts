import { expect, test } from 'vitest';
import { findJsonError, jsonPositionOf } from './json-position.ts';

test('a syntax error is found exactly when JSON.parse fails', () => {
  const whole = JSON.stringify({ a: [1, -2.5e3, true, null, 'x"\\\n\u2028é'], b: { c: [], d: {} } }, null, 1);
  let seed = 7;
  const draw = (below: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % below;
  };
  const signs = ['', '"', ',', '}', ']', '{', '[', ':', '0', ' ', '\\', '\u0001', 'n', '-', '.'];
  const isJson = (text: string) => {
    try {
      JSON.parse(text);
      return true;
    } catch {
      return false;
    }
  };
  const wrong: string[] = [];
  for (let i = 0; i < 3_000; i += 1) {
    const at = draw(whole.length);
    const text = `${whole.slice(0, at)}${signs[draw(signs.length)] ?? ''}${whole.slice(at + draw(3))}`;
    if ((findJsonError(text) === null) !== isJson(text)) wrong.push(text);
  }
  expect(wrong).toEqual([]);
});

test('an error is found after a very long string', () => {
  expect(findJsonError(`["${'a\\n'.repeat(1_000_000)}",\n]`)).toEqual({ line: 2, column: 1 });
});

const TEXT = '{"a": "\\"b\\": [",\r\n "c": {"b": 0},\n "b": [{}, [],\n  {"c": null}]}';

test.each([
  [[], 1, 1],
  [['b'], 3, 7],
  [['b', 1], 3, 12],
  [['b', 2, 'c'], 4, 9],
  [['b', 2, 'missing'], 4, 3],
])('%j is at line %i, column %i', (path, line, column) => {
  expect(jsonPositionOf(TEXT, path)).toEqual({ line, column });
});
