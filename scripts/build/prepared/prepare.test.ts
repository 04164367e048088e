import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isPrepared } from './prepare.ts';

test('a build that prepared only some lessons does not pass for a complete one', () => {
  const folder = mkdtempSync(join(tmpdir(), 'prepared-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(isPrepared(folder, '')).toBe(false);
  writeFileSync(join(folder, '_complete.txt'), 'canary');
  expect(isPrepared(folder, 'canary')).toBe(true);
  expect(isPrepared(folder, '')).toBe(false);
  writeFileSync(join(folder, '_complete.txt'), '');
  expect(isPrepared(folder, 'canary')).toBe(true);
  expect(isPrepared(folder, '')).toBe(true);
});
