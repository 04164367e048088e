import { describe, expect, test } from 'vitest';
import { joinLines } from './state.ts';
import { runCase } from './testing/run-case.ts';
import recordings from './testing/vim-cases.jsonl?raw';

interface Recorded {
  readonly commands: readonly string[];
  readonly text: string;
  readonly result: string;
  readonly line: number;
  readonly error?: string;
}

/** Written by `npm run vim-cases`, with Vim 9.0. */
const RECORDED = recordings
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Recorded);

describe('ex commands', () => {
  test.each(RECORDED)('give the text, cursor line and error of Vim: $commands', (recorded) => {
    const { commands, text } = recorded;
    const [state, outcome] = runCase(text, commands);
    const error = outcome.kind === 'done' ? undefined : (/^E\d+/.exec(outcome.text)?.[0] ?? outcome);
    expect({ commands, text, result: joinLines(state), line: state.line, error }).toEqual(recorded);
  });

  test.each([
    ['%!sort', ':!sort'],
    ['r other.yaml', ':r other.yaml'],
    ['r !date', ':r !date'],
    ['w !sudo tee %', ':write !sudo tee %'],
    ['w >> log', ':write >> log'],
    ['1w part.yaml', ':1,1write'],
    ['e other.yaml', ':edit other.yaml'],
    ['w copy | d', ':d'],
    ['s/a/\\=1+1/', '\\='],
    ['s/a/\\n/', '\\n'],
    ['s/\\%Va/b/', '\\%'],
    ['s/\\ba/b/', '\\b'],
    ['sort /:/', ':sort /:/'],
    ['set ts=4 wrap', ':set wrap'],
    ['normal Ax\ty', ':normal Ax\ty'],
    ['%normal 0@q', ':normal @q'],
    ['g/a/g/b/d', ':g/b/d'],
  ])('refuse :%s', (command, text) => {
    expect(runCase('a\nb', [command])[1]).toEqual({ kind: 'unsupported', text });
  });

  test.each([
    ['ynyn', 'b a\nb a'],
    ['na', 'a b\nb b'],
    ['yq', 'b a\na a'],
    ['nl', 'a b\na a'],
  ])('follow the answers %s to :s///gc', (answers, result) => {
    const [state, outcome] = runCase('a a\na a', ['%s/a/b/gc'], answers);
    expect([joinLines(state), outcome.kind]).toEqual([result, 'done']);
  });

  test('show the replacements so far at the next question', () => {
    const [state, outcome] = runCase('a a\na a', ['%s/a/bbb/gc'], 'y');
    expect([joinLines(state), state.line, state.column]).toEqual(['bbb a\na a', 1, 4]);
    expect(outcome).toEqual({ kind: 'question', text: 'bbb' });
  });

  test.each([
    ['w', [{ kind: 'write', isForced: false }]],
    ['w %.bak', [{ kind: 'write', isForced: false, path: '/root/pod.yaml.bak' }]],
    ['wq! ~/b.yaml', [{ kind: 'wq', isForced: true, path: '~/b.yaml' }]],
    ['x', [{ kind: 'xit', isForced: false }]],
    ['e!', [{ kind: 'edit', isForced: true }]],
    ['w|q', ['write', 'quit'].map((kind) => ({ kind, isForced: false }))],
    ['s/missing/b/|wq', []],
    ['noh', [{ kind: 'keymap', command: 'nohlsearch' }]],
  ])('pass :%s to the editor', (command, effects) => {
    expect(runCase('a\nb', [command])[0].effects).toEqual(effects);
  });
});

test('a pattern with nested repeats ends instead of hanging the page', () => {
  const [, outcome] = runCase(`${'a'.repeat(200)}\n`, [String.raw`s/\(a*\)*b/x/`]);
  expect(outcome).toMatchObject({ kind: 'error', text: expect.stringMatching(/^E486/) });
});

test('a dot takes a whole emoji', () => {
  const [state] = runCase('😀b\n', ['s/./x/']);
  expect(joinLines(state).trim()).toBe('xb');
});
