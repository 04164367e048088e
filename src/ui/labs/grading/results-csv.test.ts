import { expect, test } from 'vitest';
import { encodeCsv } from './results-csv.ts';

test('starts with a byte order mark, ends lines with CRLF, and leaves numbers bare', () => {
  expect(
    encodeCsv([
      ['张三', 85, null],
      ['Ada', 0, 1.5],
    ]),
  ).toBe('\ufeff"张三",85,\r\n"Ada",0,1.5\r\n');
});

test.each([
  ['Lovelace, Ada', '"Lovelace, Ada"'],
  ['Ada "Al" L.', '"Ada ""Al"" L."'],
  ['two\nlines', '"two\nlines"'],
  ['2024001 李雷', '"2024001 李雷"'],
  ['May', '"May"'],
  ['a;=1+1', `"a;'=1+1"`],
])('%j stays as it is', (name, field) => {
  expect(encodeCsv([[name]])).toBe(`\ufeff${field}\r\n`);
});

test.each([
  '=1+1',
  '+SUM(A1)',
  '-2+A1',
  '@A1',
  ' =A1',
  '\tA1',
  '＝A1',
  '007',
  '20240012345678901',
  '1e5',
  '3-4',
  '12:30',
  '50%',
  'May 2',
  '3月4日',
  'TRUE',
  '#N/A',
])('%j is marked as text', (name) => {
  expect(encodeCsv([[name]])).toBe(`\ufeff"'${name}"\r\n`);
});
