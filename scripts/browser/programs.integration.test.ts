import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isProgram, onPath, toolScript } from './programs.ts';
import { runStep } from '../check/steps.ts';

test('the PATH is read by the rules of the platform', () => {
  expect(onPath(['kubectl'], 'darwin', '/usr/bin::/opt/my tools')).toEqual([
    '/usr/bin/kubectl',
    '/opt/my tools/kubectl',
  ]);
  expect(onPath(['kubectl'], 'win32', String.raw`C:\bin;;"D:\My Tools"`)).toEqual([
    String.raw`C:\bin\kubectl.exe`,
    String.raw`D:\My Tools\kubectl.exe`,
  ]);
});

test('a directory is not a program', () => {
  expect([isProgram(process.execPath), isProgram(import.meta.dirname)]).toEqual([true, false]);
});

test.each(['tsc', 'biome', 'oxlint', 'knip', 'vitest', 'vite', 'playwright', 'tsx'])(
  '%s resolves to a Node script',
  (tool) => {
    expect(readFileSync(toolScript(tool), 'utf8')).toMatch(/^#!\/usr\/bin\/env node/);
  },
);

test('a step runs its tool, and fails with a message if the tool is missing', async () => {
  expect(await runStep({ name: 'types', command: ['tsc', '--version'] })).toMatchObject({
    passed: true,
    output: expect.stringContaining('Version'),
  });
  expect(await runStep({ name: 'missing', command: ['no-such-tool'] })).toMatchObject({
    passed: false,
    output: expect.stringContaining('No installed package provides "no-such-tool"'),
  });
});
