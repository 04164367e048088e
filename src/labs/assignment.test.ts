import { expect, test } from 'vitest';
import { cleanLine, labDigest, seedFor } from './assignment.ts';

test.each([
  [
    'Ada Lovelace',
    ['ada lovelace', '  ADA\tLovelace\n', 'Ａｄａ\u3000Ｌｏｖｅｌａｃｅ', 'Ada\u00a0Love\u200blace'],
  ],
  ['José Weiß', ['Jose\u0301 WEISS', 'JOSÉ WEIẞ']],
  ['张三', ['张 三', '张\u3000三', '\ufeff张三 ']],
  ['2024001 李雷', ['２０２４００１李雷']],
  ['阿依·木', ['阿依•木', '阿依・木']],
  ['İpek Işık', ['ipek ışık', 'IPEK IŞIK']],
  ["Conor O'Neil", ['Conor O’Neil']],
])('every way to type %s gives the same variant', (name, spellings) => {
  for (const spelling of spellings) expect(seedFor(spelling, 'lab')).toBe(seedFor(name, 'lab'));
});

test('different names and labs give different seeds', () => {
  const names = ['Li Na', 'Lina', '张三', '张山', 'Jose', 'José', '007', '7'];
  const seeds = names.flatMap((name) => [seedFor(name, 'a'), seedFor(name, 'b')]);
  expect(new Set(seeds).size).toBe(seeds.length);
});

test('a displayed name is one line, and cannot reverse the text around it', () => {
  expect(cleanLine(' Ada\r\n\u202eLovelace\u0000')).toBe('Ada Lovelace');
});

test("a lab's digest follows its plan and manifests, not its wording", () => {
  const files = { 'lab.yaml': 'a', 'app.yaml': 'b', 'en.md': 'c' };
  const digestWith = (changed: object) => labDigest({ id: 'lab', files: { ...files, ...changed } });
  expect(digestWith({ 'en.md': 'x' })).toBe(digestWith({}));
  expect(digestWith({ 'lab.yaml': 'x' })).not.toBe(digestWith({}));
  expect(digestWith({ 'app.yaml': 'x' })).not.toBe(digestWith({}));
});
