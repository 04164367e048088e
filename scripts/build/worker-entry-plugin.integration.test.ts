import { build, type Plugin, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { workerEntryPlugin } from './worker-entry-plugin.ts';

const SOURCES: Readonly<Record<string, string>> = {
  entry: `import { state } from 'shared'; state.push(1); import('lazy');`,
  lazy: `import { state } from 'shared'; state.push(2);`,
  shared: `export const state = (globalThis.state = []);`,
};

const inMemory: Plugin = { name: 'in-memory', resolveId: (id) => id, load: (id) => SOURCES[id] };

const buildWith = (groups: Rolldown.CodeSplittingGroup[]): Promise<unknown> =>
  build({
    configFile: false,
    logLevel: 'silent',
    publicDir: false,
    plugins: [inMemory, workerEntryPlugin],
    build: {
      write: false,
      modulePreload: false,
      rolldownOptions: { input: 'entry', output: { codeSplitting: { groups } } },
    },
  });

test('the build fails if a lazy chunk gets shared code from the entry', async () => {
  await expect(buildWith([])).rejects.toThrow(/lazy-.* imports the worker's entry/);
});

test('shared code in a chunk of its own is accepted', async () => {
  await expect(
    buildWith([{ name: 'core', test: (id) => id !== 'entry' && id !== 'lazy' }]),
  ).resolves.toBeDefined();
});
