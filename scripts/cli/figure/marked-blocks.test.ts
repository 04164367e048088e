import { expect, test } from 'vitest';
import { hasFigure, readMarkup, withFigures } from './marked-blocks.ts';

const markedBlocksIn = (text: string) => readMarkup(text).blocks;

const IMAGE = '[![alt](a.svg)](https://example.org/#run=ls)';
const DIAGRAM = '```mermaid\nsequenceDiagram\n  P1->>P2: list\n```\n\n[Play](https://example.org/#run=ls)';

const updated = (text: string, markdown = IMAGE): string =>
  withFigures(text, new Map(markedBlocksIn(text).map((block) => [block, markdown])));

const figureLines = (prefix: string): readonly string[] =>
  ['', '<!-- kube-orrery figure -->', '', IMAGE, '', '<!-- end figure -->'].map((line) =>
    (prefix + line).trimEnd(),
  );

/** The lines up to the closing fence, and the prefix of the new ones. */
const STYLES: readonly (readonly [string, readonly string[], string])[] = [
  ['backticks', ['```sh orrery step=2', 'ls', '```'], ''],
  ['tildes', ['~~~~ bash  orrery step=2', 'ls', '~~~~~  '], ''],
  ['an indented fence', ['  ```sh orrery step=2', '  ls', ' ```'], '  '],
  ['a list item', ['1. Run:', '   - this:', '', '     ```sh orrery step=2', '     ls', '     ```'], '     '],
  ['a list marker', ['- ```sh orrery step=2', '  ls', '  ```'], '  '],
  ['a tab', ['- Run:', '', '\t```sh orrery step=2', '\tls', '\t```'], '\t'],
  ['a quote', ['> ```sh orrery step=2', '> ls', '> ```'], '> '],
  ['an admonition', ['!!! note', '', '    ```sh orrery step=2', '    ls', '    ```'], '    '],
];

test.each(STYLES)(
  'adds only the figure below %s, whatever ends the lines and the file',
  (_, lines, prefix) => {
    for (const ending of ['\n', '\r\n', '\r'])
      for (const start of ['', '\ufeff', `# Title  ${ending}\n`])
        for (const end of ['', ending, `${ending}Text \u2028 \r\n\n`]) {
          const text = start + lines.join(ending) + end;
          expect(markedBlocksIn(text)).toMatchObject([
            { options: 'step=2', code: ['ls'], figure: undefined },
          ]);
          const once = updated(text);
          expect(once).toBe(start + [...lines, ...figureLines(prefix)].join(ending) + end);
          expect(updated(updated(once, DIAGRAM))).toBe(once);
        }
  },
);

test.each([
  ['an unmarked block', '```sh\nls\n```\n```orrery\nls\n```\n```sh orrery-like\nls\n```'],
  ['an example', '````md\n```sh orrery\nls\n```\n````'],
  ['an example in tildes', '~~~\n```sh orrery\nls\n```\n~~~'],
  ['indented code', 'Text\n\n    ```sh orrery\n    ls\n    ```'],
  ['a comment', '<!--\n```sh orrery\nls\n```\n-->'],
  ['inline code', '```sh orrery``` marks a block.'],
])('finds nothing in %s, and goes on after it', (_, text) => {
  expect(markedBlocksIn(`${text}\n\n\`\`\`sh orrery\npwd\n\`\`\``).map(({ code }) => code)).toEqual([
    ['pwd'],
  ]);
});

test('keeps the indentation of a here-document', () => {
  const [block] = markedBlocksIn('- a\n  ```sh orrery\n  cat <<EOF\n  a:\n\n    b: c\n  EOF\n  ```');
  expect(block).toMatchObject({ line: 2, code: ['cat <<EOF', 'a:', '', '  b: c', 'EOF'] });
});

test('a figure is up to date whatever its blank lines', () => {
  const text = updated('```sh orrery\nls\n```\n', DIAGRAM).replaceAll('\n\n', '\n');
  expect(markedBlocksIn(text).map((block) => [hasFigure(block, DIAGRAM), hasFigure(block, IMAGE)])).toEqual([
    [true, false],
  ]);
});

test("never takes the author's text for a figure", () => {
  const text = updated('```sh orrery\nls\n```\n\nMy text\n\n```sh orrery\npwd\n```\n');
  expect(() => markedBlocksIn(text.replace('<!-- end figure -->', ''))).toThrow('both are needed');
  expect(() => markedBlocksIn(text.replace(IMAGE, `${IMAGE}\nMy note`))).toThrow('Only the figure');
  expect(() => markedBlocksIn('> ```sh orrery\n> ls\n\n```')).toThrow('no closing fence');
});

test.each([
  ['```orrery', true],
  ['```sh title="x" orrery', true],
  ['```sh Orrery', true],
  ['``` {.sh .orrery}', true],
  ['```sh,orrery', true],
  ['```yaml title="my orrery file"', false],
  ['```yaml file=orrery.yaml', false],
  ['    ```sh orrery', false],
])('warns of the fence %s', (fence, isMissedBlock) => {
  expect(readMarkup(`Text\n\n${fence}\nls\n\`\`\``)).toMatchObject({
    blocks: [],
    warnings: [{ line: 3, isMissedBlock }],
  });
});

test('warns of a marked block that an open block swallows', () => {
  expect(readMarkup('```yaml\na: b\n\n```sh orrery\nls\n```').warnings).toMatchObject([
    { line: 4, message: expect.stringContaining('line 1 is still open') },
  ]);
});

test('warns of a figure only if it has lost its block', () => {
  const text = updated('```sh orrery\nls\n```\n', DIAGRAM);
  for (const quiet of [text, `\`\`\`\`md\n${text}\`\`\`\``, '<!--\n```orrery\n```\n-->'])
    expect(readMarkup(quiet).warnings).toEqual([]);
  expect(readMarkup(text.replace('```\n', '```\nA sentence.\n')).warnings).toMatchObject([
    { line: 6, message: expect.stringContaining('no marked block is directly above it') },
  ]);
});
