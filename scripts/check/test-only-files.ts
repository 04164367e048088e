/** Finds product files that only tests import. Knip counts those as used, unless it runs a second time. */
import type { ImportGraph } from './import-graph.ts';

/** Where the page, its workers and the command-line tools start, and the build steps that compile content. */
const ENTRY_POINTS: readonly string[] = [
  'src/app/main.tsx',
  'src/app/offline/engine-worker.ts',
  'src/app/offline/service-worker.ts',
  'src/app/startup/early-script.ts',
  'src/host/worker/worker.ts',
  'src/host/worker/request-descriptions.ts',
  'src/host/node/diagnose.ts',
  'src/host/node/serve-main.ts',
  'src/host/node/sim.ts',
  'scripts/cli/command.ts',
  'scripts/build/lab-files.ts',
  'scripts/build/lesson-files.ts',
];

export const isTestCode = (path: string): boolean => /^(tests|e2e)\/|\/testing\/|\.test\.tsx?$/.test(path);

export function testOnlyFiles(graph: ImportGraph, entryPoints = ENTRY_POINTS): readonly string[] {
  const reached = new Set(entryPoints);
  for (const path of reached) for (const imported of graph.get(path) ?? []) reached.add(imported);
  return [...graph.keys()].filter(
    (path) => path.startsWith('src/') && !isTestCode(path) && !reached.has(path),
  );
}
