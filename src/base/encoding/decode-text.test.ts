import { afterEach, expect, test, vi } from 'vitest';
import { ENCODINGS, gbk } from '../testing/encodings.ts';
import { decodeText, EncodingError, readTextUpTo } from './decode-text.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each(ENCODINGS)('decodes %s', (_name, encode) => {
  for (const text of [
    '',
    'a',
    'until: 6s\n',
    '# 一个 Pod 🚀 🐀 \ufffd\nuntil: 6s\n',
    `# ${'说明一下'.repeat(200)}\na: 1\n`,
  ])
    expect(decodeText(encode(text))).toBe(text);
});

test('a stray zero byte does not turn UTF-8 into UTF-16', () => {
  const text = `a: "\0"\n${'b: 1\n'.repeat(20)}`;
  expect(decodeText(Buffer.from(text))).toBe(text);
});

test.each([
  'title: 第三周\n',
  'name: 张三',
  'a: 是\n',
  '# 创建Pod和Service，然后查看“事件”。\n',
  'student: 陶喆同学\n',
])('decodes %j in GBK', (text) => {
  expect(decodeText(gbk(text))).toBe(text);
});

test('decodes the four-byte characters of GB18030', () => {
  expect(decodeText(Buffer.from('b5dac8fdd6dc9439fc36', 'hex'))).toBe('第三周😀');
});

const hex = (digits: string) => Buffer.from(digits, 'hex');
const latin1 = (text: string) => Buffer.from(text, 'latin1');

test.each([
  ['Windows-1252', latin1('café au lait')],
  ['Windows-1252 that is valid GBK', latin1('Größe')],
  ['Windows-1252 that is a common character in GBK', latin1('CONFIGURAÇÃO')],
  ['Windows-1252 quotes', latin1('don\x92t')],
  ['Windows-1251', hex('cff0e8e2e5f2')],
  ['Big5', hex('b2c4a454b667aabaa740b77e')],
  ['Shift JIS', hex('82b182f182c982bf82cd')],
  ['EUC-KR', hex('bec8b3e7c7cfbcbcbfe420c4edb9f6b3d7c6bcbdba20bcf6bef7')],
  ['UTF-8 with one damaged byte', Buffer.concat([Buffer.from('第三周'), hex('e5')])],
  ['GBK with one damaged byte', Buffer.concat([gbk('第三周的作业'), hex('ff')])],
  ['an image', hex('89504e470d0a1a0a')],
])('refuses %s, with the line', (_name, bytes) => {
  expect(() => decodeText(Buffer.concat([Buffer.from('a: 1\r\nb: '), bytes]))).toThrow(new EncodingError(2));
});

test('refuses GBK in a Node that cannot decode it', () => {
  const bytes = gbk('title: 第三周');
  vi.stubGlobal('TextDecoder', undefined);
  expect(() => decodeText(bytes)).toThrow('line 1 is not UTF-8 text; save the file as UTF-8');
});

test.each([
  ['UTF-8', Buffer.from('a: 第三周的作业'), 13],
  ['GBK', gbk('a: 第三周的作业'), 10],
])('a limit may cut a character in %s', async (_name, bytes, bytesMax) => {
  expect(await readTextUpTo(new Blob([Uint8Array.from(bytes)]), bytesMax)).toBe('a: 第三周');
});
