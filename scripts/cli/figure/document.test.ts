import { expect, test } from 'vitest';
import { ENCODINGS, gbk } from '../../../src/base/testing/encodings.ts';
import { bytesWithFigures, documentOf } from './document.ts';
import { readMarkup } from './marked-blocks.ts';

const BEFORE = '# 第一周的作业\r\n```sh orrery\r\nls\r\n```\r\n';
const AFTER = '然后查看事件。\n';
const figure = (markdown: string) =>
  `\r\n<!-- kube-orrery figure -->\r\n\r\n${markdown}\r\n\r\n<!-- end figure -->\r\n`;

function updated(bytes: Uint8Array, markdown: string): Buffer {
  const document = documentOf(Buffer.from(bytes));
  return bytesWithFigures(document, new Map(readMarkup(document.text).blocks.map((one) => [one, markdown])));
}

test.each([...ENCODINGS, ['GBK', gbk] as const])('a figure is added in %s', (_, encode) => {
  // In UTF-8, the last byte is that of a no-break space in Latin-1.
  const markdown = '![创建](a.svg) 添加';
  expect(updated(encode(BEFORE + AFTER), markdown)).toEqual(
    Buffer.from(encode(BEFORE + figure(markdown) + AFTER)),
  );
});

test('GBK keeps bytes that have two spellings, and gets characters that it lacks in GB18030', () => {
  const euro = Buffer.of(0x80, 0x0a);
  const markdown = '![ß 🚀](a.svg)';
  const bytes = updated(Buffer.concat([gbk(BEFORE + AFTER), euro]), markdown);
  expect(bytes.subarray(-2)).toEqual(euro);
  expect(documentOf(bytes).text).toBe(`${BEFORE}${figure(markdown)}${AFTER}€\n`);
});

test.each([
  ['UTF-16 that does not start with ASCII', Buffer.from('中\n```sh orrery\nls\n```\n', 'utf16le')],
  ['UTF-16 with an odd byte', Buffer.from('#\0a')],
])('%s is refused', (_, bytes) => expect(() => documentOf(bytes)).toThrow('Save it as UTF-8'));
