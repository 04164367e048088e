/** Bundles the page once, and runs it in a window. Each run has its own module state, as a page load does. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import type { DOMWindow } from 'jsdom';
import { NODE_FLAGS } from '../../../scripts/check/node-flags.ts';

const ROOT = join(import.meta.dirname, '../../..');
const CACHE = join(ROOT, 'node_modules/.cache/page-script');
const TEST_CODE = /\.test\.tsx?$|[\\/]testing[\\/]/;
const KEEP_IN_MS = 3_600_000;
/** Libraries take these as a sign that they run in Node. */
const NODE_GLOBALS = ['process', 'global', 'Buffer'];

function sourceStamp(): string {
  const paths = ['src', 'scripts/build']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((path) => !TEST_CODE.test(path));
  const hash = createHash('sha1');
  for (const path of [...paths.sort(), 'package-lock.json']) {
    const stat = statSync(join(ROOT, path));
    if (stat.isFile()) hash.update(`${path} ${stat.size} ${stat.mtimeMs}\n`);
  }
  return hash.digest('hex').slice(0, 12);
}

function buildIfStale(): string {
  const path = join(CACHE, `${sourceStamp()}.js`);
  if (existsSync(path)) return path;
  mkdirSync(CACHE, { recursive: true });
  for (const old of readdirSync(CACHE).map((name) => join(CACHE, name)))
    if (statSync(old).mtimeMs < Date.now() - KEEP_IN_MS) rmSync(old, { force: true });
  // Vite reads NODE_ENV, which vitest has set to "test" in this process.
  execFileSync(process.execPath, [...NODE_FLAGS, join(import.meta.dirname, 'write-script.ts'), path], {
    env: { ...process.env, NODE_ENV: 'production' },
  });
  return path;
}

/** A class of its own for each load would make every access to a React fiber polymorphic, and slow. */
const withSharedFiberClass = (script: string): string =>
  script.replace('new FiberNode(', 'new (sharedClasses.FiberNode ??= FiberNode)(');

/** What the bundler leaves of `import()`. */
const INLINED_IMPORT =
  /Promise\.resolve\(\)(?=\.then\(\(\) => (?:\([\w$]+\(\), )?(\w+_exports(?:\$\d+)?)\))/g;

function withChunks(script: string): string {
  const changed = script.replaceAll(INLINED_IMPORT, 'loadChunk("$1")');
  if (changed === script) throw new Error('The bundle has no dynamic imports in the expected form.');
  return changed;
}

type RunScript = (window: DOMWindow, loadChunk: (variable: string) => Promise<void>) => void;

/** The window's globals become parameters: that is faster than a VM context, and shares `Array` with the test. */
function compile(window: DOMWindow): RunScript {
  const filename = buildIfStale();
  // Descriptors, because reading Node's own `localStorage` prints a warning.
  const nodeGlobals = Object.getOwnPropertyDescriptors(globalThis);
  const own = Object.getOwnPropertyNames(window).filter(
    (name) => /^[a-z]\w*$/i.test(name) && window[name] !== nodeGlobals[name]?.value,
  );
  const names = [...new Set([...own, ...NODE_GLOBALS, 'addEventListener', 'removeEventListener'])];
  const script = withChunks(withSharedFiberClass(readFileSync(filename, 'utf8')));
  const run = compileFunction(script, ['sharedClasses', 'loadChunk', ...names], { filename });
  const sharedClasses = {};
  return (target, loadChunk) =>
    void run.call(target, sharedClasses, loadChunk, ...names.map((name) => target[name]));
}

let compiled: RunScript | undefined;

export const runPageScript: RunScript = (window, loadChunk) => {
  compiled ??= compile(window);
  compiled(window, loadChunk);
};
