/** The command line writes files only through `writeFiles`, so that a failure or a parallel edit loses nothing. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isTestCode } from '../../scripts/check/test-only-files.ts';

const ROOT = join(import.meta.dirname, '../..');
const WRITER = 'src/host/node/write-files.ts';

/** The commands outside `scripts/cli` that take or rewrite a user's files. */
const OTHER_COMMANDS = [
  'bin/kube-orrery.js',
  'scripts/build/offline.ts',
  'scripts/check/labs.ts',
  'scripts/check/lessons.ts',
  'scripts/generate/docs.ts',
  'scripts/generate/figures.ts',
];

/** None of these changes the content of a file. `writeSync` needs a descriptor, such as that of standard output. */
const ALLOWED =
  /^(?:type \w+|createReadStream|(?:exists|l?stat|mkdir|mkdtemp|readdir|readFile|realpath|write)(?:Sync)?)$/;
/** For a folder that `mkdtempSync` made. */
const REMOVAL = 'rmSync';

/** What a source file takes from `node:fs` that could write. Anything but named imports counts as `*`. */
function writersIn(source: string): readonly string[] {
  const names = [...source.matchAll(/(?:import \{([^}]*)\} from )?['"](?:node:)?fs(?:\/promises)?['"]/g)]
    .flatMap(([, list = '*']) => list.split(','))
    .map((name) => name.replace(/ as \w+/, '').trim());
  const isTemporary = names.includes('mkdtempSync');
  return names.filter((name) => name !== '' && !ALLOWED.test(name) && !(isTemporary && name === REMOVAL));
}

test.each([
  ["import { readFileSync, type Stats } from 'node:fs';", []],
  ["import {\n  statSync,\n  writeFileSync as statSync2,\n} from 'node:fs';", ['writeFileSync']],
  ["import { open, rm } from 'node:fs/promises';", ['open', 'rm']],
  ["import fs from 'fs';", ['*']],
  ["await import('node:fs');", ['*']],
])('%j can write with %j', (source, writers) => expect(writersIn(source)).toEqual(writers));

test(`only ${WRITER} writes files`, () => {
  const sources = ['src', 'scripts/cli']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.tsx?$/.test(path) && !isTestCode(path));
  const writers = [...sources, ...OTHER_COMMANDS].filter(
    (path) => writersIn(readFileSync(join(ROOT, path), 'utf8')).length > 0,
  );
  expect(writers).toEqual([WRITER]);
});
