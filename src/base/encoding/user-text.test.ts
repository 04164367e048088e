import { describe, expect, test } from 'vitest';
import { PASTES } from '../testing/encodings.ts';
import { normalizeCommand } from './user-text.ts';
import { normalizeYaml } from './user-yaml.ts';

/** `·` stands for a no-break space. */
const nbsp = (text: string) => text.replaceAll('·', '\u00a0');

test.each([
  ['kubectl·get\u202fpods\u3000-A\u200b', 'kubectl get pods -A'],
  [`echo·"a·b"·'c·d'·\\"·e`, `echo "a·b" 'c·d' \\" e`],
  ['\u200b\u200becho·"·a\\"·"·b', 'echo "·a\\"·" b'],
  [`#·don't\recho·it's`, `# don't\necho it's`],
  [`cat·<<'EOF'·|·wc\r\n·it's·text\r\nEOF·\r\necho·'a'`, `cat <<'EOF' | wc\n·it's·text\nEOF \necho 'a'`],
])('normalizes the command %j', (line, wanted) => {
  expect(normalizeCommand(nbsp(line))).toBe(nbsp(wanted));
});

describe('YAML', () => {
  const yaml = 'kind: Pod\nspec:\n  args: [a b, "c d"] # note\n  list:\n    - name: web\n';

  test.each(PASTES)('is repaired after %s', (_name, change) => {
    expect(normalizeYaml(change(yaml))).toBe(yaml);
  });

  test.each([
    [`a:·"x·y"\nb:·'·z·'·\n`, `a: "x·y"\nb: '·z·' \n`],
    ['a:·|\n··x·y\n····z·\n··\n··w\nb:·1\n', 'a: |\n  x·y\n  ··z·\n  \n  w\nb: 1\n'],
    ['a: >-\n··x·y\nb: 1\n', 'a: >-\n  x·y\nb: 1\n'],
    ['run:·echo·"a·b"·c\n', 'run: echo "a·b" c\n'],
    ['a: 1\n---·\nb:·{·c:·"·"·}\n', 'a: 1\n--- \nb: { c: "·" }\n'],
  ])('keeps quoted values and block text in %j', (text, wanted) => {
    expect(normalizeYaml(nbsp(text))).toBe(nbsp(wanted));
  });

  test.each([
    'price: 5·€ # a·comment\n',
    'label: Prix·:·5\n',
    'title: 你好\u3000世界\n',
    'text: |\n  \u3000\u3000第一段\n  第二行\n',
    'text: |\n  ·x\n',
  ])('leaves the valid %j alone', (text) => {
    expect(normalizeYaml(nbsp(text))).toBe(nbsp(text));
  });

  test('survives deep nesting', () => {
    for (const open of ['[', '- ']) expect(normalizeYaml(nbsp(`${open.repeat(20_000)}·a`))).toMatch(/a$/);
  });
});
