import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from './testing/temporary-folder.ts';
import { currentBytes, writeFiles } from './write-files.ts';

/** A folder with the file `a`, which holds "old". */
function setUp() {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);
  writeFileSync(at('a'), 'old');
  return {
    folder,
    at,
    read: (name: string) => readFileSync(at(name), 'utf8'),
    list: () => readdirSync(folder).toSorted(),
  };
}

function open(path: string, flags: string | number): number {
  const descriptor = openSync(path, flags);
  onTestFinished(() => closeSync(descriptor));
  return descriptor;
}

/** Runs `code` in a process of its own, after the shell has run `limit`. Returns the message of its error. */
function errorOf(code: string, limit = ':'): string {
  const script = `import { writeFiles } from ${JSON.stringify(new URL('write-files.ts', import.meta.url).href)};
    try { ${code} } catch (error) { console.log(error.message); }`;
  const node = [process.execPath, '--import', 'tsx', '--input-type=module', '--eval', script];
  const env = { ...process.env, TSX_DISABLE_CACHE: '1' };
  return spawnSync('sh', ['-c', `${limit}; exec "$@"`, 'sh', ...node], {
    encoding: 'utf8',
    env,
  }).stdout.trim();
}

test('a file is replaced as a whole, and keeps its mode', () => {
  const { at, read, list } = setUp();
  chmodSync(at('a'), 0o766);
  const reader = open(at('a'), 'r');
  writeFiles([
    { path: at('a'), content: 'new', mode: 0o600 },
    { path: at('b'), content: Uint8Array.of(98), mode: 0o600 },
  ]);
  expect([readFileSync(reader, 'utf8'), read('a'), read('b'), list()]).toEqual([
    'old',
    'new',
    'b',
    ['a', 'b'],
  ]);
  expect(list().map((name) => statSync(at(name)).mode & 0o777)).toEqual([0o766, 0o600]);
});

test('symbolic links stay, also dangling ones and those in a linked folder', () => {
  const { at, read } = setUp();
  mkdirSync(at('deep/real'), { recursive: true });
  const links = {
    one: 'a',
    two: at('one'),
    folder: 'deep/real',
    'folder/up': '../b',
    through: 'folder/../c',
  };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, at(name));
  writeFiles(['two', 'folder/up', 'through'].map((name) => ({ path: at(name), content: name })));
  expect(['a', 'deep/b', 'deep/c'].map(read)).toEqual(['two', 'folder/up', 'through']);
  expect(Object.keys(links).filter((name) => !lstatSync(at(name)).isSymbolicLink())).toEqual([]);
});

test('a pipe and a redirected descriptor are written to, not replaced', () => {
  const { at, read } = setUp();
  spawnSync('mkfifo', [at('pipe')]);
  const pipe = open(at('pipe'), constants.O_RDONLY | constants.O_NONBLOCK);
  const redirected = open(at('a'), 'w');
  writeFiles([
    { path: at('pipe'), content: 'piped', expected: currentBytes(at('pipe')) },
    { path: `/dev/fd/${redirected}`, content: 'new' },
  ]);
  expect([readFileSync(pipe, 'utf8'), read('a'), fstatSync(redirected).nlink]).toEqual(['piped', 'new', 1]);
});

test.each([
  ['loop', 'too many symbolic links'],
  ['missing/b', 'no such file or directory'],
  ['.', 'it is a folder'],
])('nothing is written if one path is %j', (name, reason) => {
  const { at, read, list } = setUp();
  symlinkSync('loop', at('loop'));
  expect(() => writeFiles(['a', name].map((one) => ({ path: at(one), content: 'new' })))).toThrow(
    `cannot write ${at(name)}: ${reason}`,
  );
  expect([read('a'), list()]).toEqual(['old', ['a', 'loop']]);
});

test.each(['a', 'b'])('an edit of %s since it was read is kept, and nothing is written', (name) => {
  const { at, read, list } = setUp();
  const expected = currentBytes(at(name));
  writeFileSync(at(name), 'edited');
  const before = list();
  const write = (content: string) =>
    writeFiles([
      { path: at('c'), content },
      { path: at(name), content, expected },
    ]);
  expect(() => write('new')).toThrow('changed while the command ran');
  expect([read(name), list()]).toEqual(['edited', before]);
  write('edited');
  expect(read('c')).toBe('edited');
});

test('a full disk leaves the file as it was', () => {
  const { at, read, list } = setUp();
  const code = `writeFiles([{ path: ${JSON.stringify(at('a'))}, content: 'x'.repeat(60000) }]);`;
  expect(errorOf(code, "trap '' XFSZ; ulimit -f 16")).toBe(`cannot write ${at('a')}: file too large`);
  expect([read('a'), list()]).toEqual(['old', ['a']]);
});

test('a read-only file is refused, although its folder would allow a rename', () => {
  const { folder, at, read } = setUp();
  chmodSync(folder, 0o777);
  chmodSync(at('a'), 0o444);
  // Root may write any file.
  const code = `if (process.getuid() === 0) process.setuid(65534);
    writeFiles([{ path: ${JSON.stringify(at('a'))}, content: 'new' }]);`;
  expect([errorOf(code), read('a')]).toEqual([`cannot write ${at('a')}: permission denied`, 'old']);
});
