/** Holds the figures that were reached against the recorded cases, and the command that plays them. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import { hasOracle, playCases } from '../../src/kube/testing/vectors.ts';
import { defaultVectors, playFile } from './vector-files.ts';
import reached from './vectors-reached.json' with { type: 'json' };

describe('recorded cases of the real programs', () => {
  const files = new Map(defaultVectors().map((file) => [file.path, file]));

  for (const [path, figure] of Object.entries(reached))
    test.runIf(!path.startsWith('raft/') || hasOracle('raft'))(`${path}: ${figure} pass, or more`, () => {
      const file = files.get(path);
      const score = file === undefined ? undefined : playFile(file);
      expect((score?.total ?? 0) - (score?.misses.length ?? 0)).toBeGreaterThanOrEqual(figure);
    });
});

describe('npm run vectors', () => {
  const directory = mkdtempSync(join(tmpdir(), 'vectors-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const run = (...words: string[]) => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['--import', './scripts/check/strip-types.mjs', 'scripts/check/vectors.ts', ...words],
      { encoding: 'utf8' },
    );
    return { status, stdout, stderr };
  };
  const parse = (id: string, string: string) =>
    JSON.stringify({
      id,
      in: { op: 'pair', a: '1', b: '1' },
      out: { add: string, cmp: 0, equal: true, negA: '-1', sub: '0' },
    });

  test('plays a directory that holds the files itself, and shows what differs', () => {
    writeFileSync(join(directory, 'quantity.jsonl'), `${parse('right', '2')}\n${parse('wrong', '3')}\n`);
    writeFileSync(join(directory, 'nobody.jsonl'), `${parse('x', '')}\n`);
    mkdirSync(join(directory, 'raft/quorum'), { recursive: true });
    writeFileSync(join(directory, 'raft/quorum/votes.txt'), 'vote cfg=(1) votes=(y)\n----\nVoteWon\n');
    const { status, stdout } = run('--dir', directory, '--diff');
    expect(stdout.replaceAll(/^ .*\n/gm, '')).toBe(
      'nobody.jsonl no adapter\nquantity.jsonl 1/2\nraft/quorum/votes.txt 1/1\n2 passed, 1 failed\n',
    );
    expect(stdout).toMatch(/wrong\n.*wanted.*"add":"3".*\n.*got.*"add":"2"/);
    expect(status).toBe(0);
    expect(run('--dir', join(directory, 'raft'), '--only', 'votes').stdout).toContain('quorum/votes.txt 1/1');
  });

  test('says in a sentence what is wrong with its arguments', () => {
    const missing = run('--dir', join(directory, 'missing'));
    expect([missing.status, missing.stdout]).toEqual([2, '']);
    expect(missing.stderr).toContain('There is no directory');
  });

  // Each run loads every adapter, which takes seconds.
  test.runIf(IS_FULL_RUN)('refuses an unknown flag, and a name that no file has', () => {
    expect(run('--dri', directory).status).toBe(2);
    expect(run('--dir', directory, '--only', 'nothing').stderr).toContain('holds no cases named "nothing"');
  });

  test('counts what is no case, or what throws, as missed', () => {
    const { total, misses } = playCases('{"id":"a","in":{}}\n{"id":\n', () => {
      throw new Error('no');
    });
    expect([total, misses.map(({ id }) => id)]).toEqual([2, ['a', 'line 2']]);
  });
});
