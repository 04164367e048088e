import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { conformance, readKnownDifferences, workingKubectl } from './conformance.ts';
import { conformanceProblems, fileOf, type Row } from './known-differences.ts';

const SET = 'tests/conformance';
const filesIn = (folder: string): readonly string[] => readdirSync(join(SET, folder)).sort();

test('every story and HTTP file has a recording', () => {
  expect(filesIn('recordings')).toEqual(filesIn('stories'));
  expect(filesIn('http-recordings')).toEqual(filesIn('http'));
});

test('the recordings hold no credentials, local paths or upstream documentation', () => {
  const forbidden = /-----BEGIN|eyJ[\w-]+\.eyJ|\/(home|Users|tmp)\/|More info: http|DESCRIPTION:/;
  const files = ['recordings', 'http-recordings'].flatMap((folder) =>
    filesIn(folder).map((name) => join(SET, folder, name)),
  );
  expect(files.filter((file) => forbidden.test(readFileSync(file, 'utf8')))).toEqual([]);
});

test('conformance fails with a clear message when kubectl does not start', () => {
  expect(() => workingKubectl(() => join(SET, 'no-such-kubectl'))).toThrow(
    /did NOT run: real kubectl.*Set KUBECTL/,
  );
});

test('conformance rejects a missing set and an unknown story', async () => {
  await expect(conformance([], false, join(SET, 'missing'))).rejects.toThrow(
    'There is no conformance set in',
  );
  await expect(conformance(['pod-rnu'], false)).rejects.toThrow('no story or HTTP file named pod-rnu');
});

const step = (name: string, equal: boolean): Row => ({
  story: 'web',
  what: 'step',
  name,
  equal,
  ours: '',
  theirs: '',
});
const KNOWN = {
  differences: { 'stories/web: step 1': 'not modelled', 'stories/other: step 1': 'not modelled' },
  racy: { 'stories/web: step 2': 'races with a controller' },
};

test.each([true, false])('known differences pass, when a racy step matches: %s', (equal) => {
  expect(
    conformanceProblems([step('step 1', false), step('step 2', equal), step('step 3', true)], KNOWN),
  ).toEqual([]);
});

test('a fix does not cancel a regression', () => {
  expect(conformanceProblems([step('step 1', true), step('step 3', false)], KNOWN)).toEqual([
    'stories/web: step 3 differs from the recording',
    expect.stringContaining('stories/web: step 1 no longer differs'),
  ]);
});

test('every known difference names a file and gives a reason', () => {
  const { differences, racy } = readKnownDifferences();
  for (const [key, reason] of Object.entries({ ...differences, ...racy })) {
    expect(existsSync(join(SET, `${fileOf(key)}.json`)), key).toBe(true);
    expect(reason, key).toMatch(/\w+ \w+/);
  }
});
