/** The shell's language, compared with the real bash, BusyBox ash and dash. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import { differences } from './differential.ts';
import { randomScript } from './random-scripts.ts';

/** One script per line, followed by longer scripts that each start with a line `---`. */
function scriptsIn(name: string): readonly string[] {
  const [lines = '', ...longer] = readFileSync(new URL(name, import.meta.url), 'utf8').split('\n---\n');
  return [...lines.trim().split('\n'), ...longer.map((script) => script.trimEnd())];
}

describe.each(['bash', 'ash', 'dash'] as const)('%s', (dialect) => {
  test('runs the collected scripts as the real shell does', () => {
    expect(differences(dialect, scriptsIn('posix-scripts.txt'))).toEqual([]);
  });

  test('runs random scripts as the real shell does', () => {
    const random = new WordStream(Int32Array.from(streamSeed(1, dialect)), 0);
    const scripts = Array.from({ length: IS_FULL_RUN ? 3000 : 150 }, () => randomScript(random, dialect));
    expect(differences(dialect, scripts)).toEqual([]);
  });
});

test("bash's extensions work as in the real bash", () => {
  expect(differences('bash', scriptsIn('bash-scripts.txt'))).toEqual([]);
});
