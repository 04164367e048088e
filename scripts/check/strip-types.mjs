/**
 * A module loader for `node --import` that only strips types. Code runs faster than under tsx, which wraps
 * every closure to preserve its name. Results are cached by content in node_modules/.cache/strip-types.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire, register } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

const CACHE = join(import.meta.dirname, '../../node_modules/.cache/strip-types');
const OPTIONS = { tsconfig: false, target: 'node20' };
const COMPILER = JSON.stringify([createRequire(import.meta.url)('vite/package.json').version, OPTIONS]);

// Hooks run in their own thread, which loads this file again.
if (isMainThread) register(import.meta.url);
else mkdirSync(CACHE, { recursive: true });

/** @param {string} path */
async function compile(path) {
  const source = readFileSync(path, 'utf8');
  const cached = join(CACHE, createHash('sha1').update(`${COMPILER}\n${path}\n${source}`).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(source, path, OPTIONS);
  const inline = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString('base64');
  const compiled = `${code}\n//# sourceMappingURL=data:application/json;base64,${inline}`;
  // Renaming is atomic, so another process never reads half a file.
  writeFileSync(`${cached}.${process.pid}`, compiled);
  try {
    renameSync(`${cached}.${process.pid}`, cached);
  } catch (error) {
    // Windows cannot replace a file that another process has just written and is reading. It has the same content.
    if (!existsSync(cached)) throw error;
    rmSync(`${cached}.${process.pid}`);
  }
  return compiled;
}

/**
 * Our imports name their files exactly, so Node need not search the disk for each of them.
 * @type {import('node:module').ResolveHook}
 */
export const resolve = (specifier, context, next) =>
  /^\.\.?\/.*\.ts$/.test(specifier) && context.parentURL?.endsWith('.ts')
    ? { url: new URL(specifier, context.parentURL).href, format: 'module', shortCircuit: true }
    : next(specifier, context);

/** @type {import('node:module').LoadHook} */
export const load = async (url, context, next) => {
  if (url.startsWith('file:') && url.endsWith('.ts'))
    return { format: 'module', shortCircuit: true, source: await compile(fileURLToPath(url)) };
  // UI code imports JSON without `with { type: 'json' }`, which Vite allows and Node does not.
  if (context.format === 'json') return next(url, { ...context, importAttributes: { type: 'json' } });
  return next(url, context);
};
