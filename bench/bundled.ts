import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

export const ROOT = join(import.meta.dirname, '..');
export const OUT = join(ROOT, 'node_modules/.cache/bench');
/** Ten thousand Pods with all that ever happened to them. */
export const HEAP_FLAG = '--max-old-space-size=8192';

/**
 * Builds a file of the engine's benchmarks as the product is built, and gives the path of the result. Run from the sources through tsx it would be slower: the
 * loader keeps the names of functions by a call for each closure, which no built product does.
 */
export async function bundle(entry: string, name: string): Promise<string> {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: entry,
      outDir: join(OUT, name),
      emptyOutDir: true,
      copyPublicDir: false,
      target: 'node26',
      minify: true,
      rolldownOptions: { output: { entryFileNames: 'bench.mjs', chunkFileNames: '[name]-[hash].mjs' } },
    },
    ssr: { noExternal: true },
  });
  return join(OUT, name, 'bench.mjs');
}

/** Builds a benchmark and runs it in a Node of its own. */
export async function runBundled(name: string): Promise<void> {
  const built = await bundle(join(ROOT, 'bench', `${name}.ts`), name);
  const call = `import(${JSON.stringify(pathToFileURL(built).href)}).then((bench) => bench.run())`;
  const { status } = spawnSync(process.execPath, [HEAP_FLAG, '--input-type=module', '-e', call], {
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error(`the benchmark ${name} ended with status ${status}`);
}
