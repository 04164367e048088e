import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runChanged, type Workspace } from './run-changed.ts';

// Assembled from pieces, because the import check also reads this file.
const importCall = (argument: string): string => `${'import'}(${argument})`;

const FILES: Readonly<Record<string, string>> = {
  '.gitignore': 'node_modules\ngenerated.json',
  'package-lock.json': '{}',
  'node_modules/.package-lock.json': '{}',
  'vitest.config.ts': "import './scripts/build/plugin.ts';",
  'scripts/build/plugin.ts': '',
  'scripts/build/text-weights.ts': '',
  'docs/example.yaml': '',
  'docs/guide.md': '',
  'src/engine/direct.ts': `export * from './transitive.ts'; ${importCall("'./lazy.ts'")};`,
  'src/engine/transitive.ts': "import data from './generated.json'; testSize('SOME_SEEDS', 1);",
  'src/engine/generated.json': '',
  'src/engine/lazy.ts': '',
  'src/engine/types.ts': '',
  'src/engine/engine.test.ts': "import './direct.ts'; import type { A } from './types.ts';",
  'src/lessons/catalog.ts': "import.meta.glob<Lesson>('./content/*/lesson.yaml');",
  'src/lessons/content/pods/lesson.yaml': '',
  'src/lessons/content/pods/en.md': '',
  'src/lessons/glob.test.ts': "import './catalog.ts';",
  'src/protocol/release.ts': '',
  'src/ui/view.tsx': '',
  'src/ui/search/text-weights.ts': '',
  'src/ui/release.test.ts': "import '../protocol/release.ts';",
  'src/ui/search.test.ts': "import './search/text-weights.ts';",
  'src/ui/story/snapshot.test.ts': 'expect(text).toMatchFileSnapshot(name);',
  'src/ui/story/transcripts/first.txt': '',
  'tests/read.ts': "import { readFileSync } from 'node:fs';",
  'tests/data/first.txt': '',
  'tests/reader.test.ts':
    "import './read.ts'; read('../docs/example.yaml'); list(`src/ui/examples/${kind}`);",
  'tests/process.test.ts': "import { spawn } from 'node:child_process';",
  'tests/build.test.ts': "import { build } from 'vite';",
  'tests/computed.test.ts': importCall('name'),
  'tests/page/driver/page.ts': '',
  'tests/page/page.test.ts': "import './driver/page.ts';",
};

const UNITS = Object.keys(FILES).flatMap((path) => {
  const name = /(\w+)\.test\.ts$/.exec(path)?.[1];
  return name === undefined ? [] : [{ name, entries: [path] }];
});
const ALL = UNITS.map(({ name }) => name);
const DEPEND_ON_EVERYTHING = ['process', 'build', 'computed', 'page'];

let folder: string;
let workspace: Workspace;

function append(path: string, text = '\n'): void {
  mkdirSync(dirname(join(workspace.root, path)), { recursive: true });
  appendFileSync(join(workspace.root, path), text);
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'run-changed-'));
  workspace = { root: join(folder, 'checkout'), cache: join(folder, 'cache'), env: {} };
  for (const [path, text] of Object.entries(FILES)) append(path, text);
  execFileSync('git', ['init', '--quiet'], { cwd: workspace.root });
});

afterEach(() => {
  rmSync(folder, { recursive: true });
  vi.restoreAllMocks();
});

/** Pretends to run the units, which have two tests each. */
async function run({ failing = '', meanwhile = () => {} } = {}) {
  let ran: readonly string[] = [];
  const tally = await runChanged(workspace, UNITS, (names) => {
    ran = names;
    meanwhile();
    const passing = names.filter((name) => name !== failing);
    return Promise.resolve({
      tally: { passed: 2 * passing.length, failed: names.length - passing.length },
      passes: Object.fromEntries(passing.map((name) => [name, 2])),
    });
  });
  return { ran, tally };
}

test.each([
  ['the test', 'src/lessons/glob.test.ts', ['glob']],
  ['an import', 'src/engine/direct.ts', ['engine', 'release']],
  ['a transitive import', 'src/engine/transitive.ts', ['engine', 'release']],
  ['a dynamic import', 'src/engine/lazy.ts', ['engine', 'release']],
  ['a type that only the release fingerprint includes', 'src/engine/types.ts', ['release']],
  ['a fixture', 'tests/data/first.txt', ['snapshot', 'reader']],
  ['a new fixture', 'tests/data/second.txt', ['snapshot', 'reader']],
  ['a page file that a test names', 'docs/example.yaml', ['reader']],
  ['a new page file in a folder that a test names', 'src/ui/examples/new.js', ['reader']],
  ['a file snapshot', 'src/ui/story/transcripts/first.txt', ['snapshot']],
  ["a lesson's text", 'src/lessons/content/pods/en.md', ['glob', 'search', 'snapshot', 'reader']],
  ['a new lesson', 'src/lessons/content/jobs/lesson.yaml', ['glob', 'search', 'snapshot', 'reader']],
  ['an unrelated view', 'src/ui/view.tsx', []],
  ['the docs', 'docs/guide.md', []],
])('an edit to %s reruns the tests that depend on it', async (_, path, dependents) => {
  await run();
  append(path);
  expect((await run()).ran).toEqual([...dependents, ...DEPEND_ON_EVERYTHING]);
});

test.each(['package-lock.json', 'vitest.config.ts', 'scripts/build/plugin.ts'])(
  'an edit to %s reruns every test',
  async (path) => {
    await run();
    append(path);
    expect((await run()).ran).toEqual(ALL);
  },
);

test('a generated file counts, although Git ignores it', async () => {
  await run();
  append('src/engine/generated.json');
  expect((await run()).ran).toEqual(['engine']);
});

test('other installed packages rerun every test', async () => {
  await run();
  writeFileSync(
    join(workspace.root, 'node_modules/.package-lock.json'),
    '{"packages":{"a":{"version":"2"}}}',
  );
  expect((await run()).ran).toEqual(ALL);
});

test('a variable counts only if it can change a test', async () => {
  await run();
  workspace = { ...workspace, env: { PATH: '/elsewhere', EDITOR: 'vi' } };
  expect((await run()).ran).toEqual([]);
  workspace = { ...workspace, env: { SOME_SEEDS: '9' } };
  expect((await run()).ran).toEqual(ALL);
});

test('a copy at another path skips what has passed, and does not count it as passed', async () => {
  await run();
  cpSync(workspace.root, join(folder, 'copy'), { recursive: true });
  workspace = { ...workspace, root: join(folder, 'copy') };
  expect(await run()).toEqual({ ran: [], tally: { passed: 0, failed: 0, unchanged: 2 * ALL.length } });
});

test('a failure is never recorded', async () => {
  await run({ failing: 'engine' });
  expect(await run({ failing: 'engine' })).toMatchObject({ ran: ['engine'], tally: { failed: 1 } });
});

test('a test is not recorded if an input is edited during the run', async () => {
  await run({ meanwhile: () => append('docs/example.yaml') });
  expect((await run()).ran).toEqual(['reader', ...DEPEND_ON_EVERYTHING]);
});

test('a test is not recorded if an edit is made and undone during the run', async () => {
  await run({ meanwhile: () => writeFileSync(join(workspace.root, 'docs/example.yaml'), '') });
  expect((await run()).ran).toEqual(['reader', ...DEPEND_ON_EVERYTHING]);
});

const records = (): readonly string[] =>
  readdirSync(join(workspace.cache, 'passed')).map((name) => join(workspace.cache, 'passed', name));

test('old records are deleted', async () => {
  await run();
  for (const path of records()) utimesSync(path, 0, 0);
  append('package-lock.json');
  await run();
  expect(records()).toHaveLength(ALL.length);
});

test.each(['', '{', 'null', '0'])('the damaged record "%s" is ignored', async (text) => {
  await run();
  for (const path of records()) writeFileSync(path, text);
  expect((await run()).ran).toEqual(ALL);
});

test('every test runs if the cache cannot be written', async () => {
  writeFileSync(workspace.cache, 'not a folder');
  await run();
  expect((await run()).ran).toEqual(ALL);
});

test('every test runs outside a Git repository', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  rmSync(join(workspace.root, '.git'), { recursive: true });
  await run();
  expect((await run()).ran).toEqual(ALL);
  expect(log).toHaveBeenCalledWith(expect.stringContaining('The test cache is not used'));
});
