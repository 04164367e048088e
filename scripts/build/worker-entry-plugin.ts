/**
 * Bundler plugin that keeps shared code out of the worker's entry. WebKit evaluates the entry a second time if a
 * chunk imports it, so lazy modules would arrive in a copy of the engine that nobody uses.
 */
import { join } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const ENTRY = normalizePath(join(import.meta.dirname, '../../src/host/worker/worker.ts'));

/** Everything that the worker needs to start, apart from its entry. */
export const WORKER_CORE: Rolldown.CodeSplittingGroup = {
  name: 'core',
  tags: ['$initial'],
  test: (id) => normalizePath(id) !== ENTRY,
};

/** Fails the build if a chunk imports the entry. */
export const workerEntryPlugin: Plugin = {
  name: 'worker-entry',
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    for (const entry of chunks.filter(({ isEntry }) => isEntry)) {
      const importer = chunks.find(({ imports, dynamicImports }) =>
        [...imports, ...dynamicImports].includes(entry.fileName),
      );
      if (importer !== undefined)
        this.error(
          `${importer.fileName} imports the worker's entry, ${entry.fileName}. Safari would run the entry twice, and the cluster would never start.`,
        );
    }
  },
};
