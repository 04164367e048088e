/** Writes the worker that keeps the built page for a visit without network, with the list of what it keeps. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import type { Release } from '../../src/app/offline/release-cache.ts';
import { BROWSER_TARGETS } from './browser-targets.ts';

const ENTRY = join(import.meta.dirname, '../../src/app/offline/service-worker.ts');
const NAME = 'service-worker.js';
const PAGE = 'index.html';

/** What lies in a folder of the built page. */
export function releaseOf(folder: string): Release {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll(sep, '/'),
    )
    .filter((name) => name !== PAGE && name !== NAME)
    .toSorted();
  const hash = createHash('sha256');
  for (const name of [PAGE, ...names]) hash.update(`${name}\n`).update(readFileSync(join(folder, name)));
  return {
    id: hash.digest('hex').slice(0, 16),
    files: names,
    page: readFileSync(join(folder, PAGE), 'utf8'),
  };
}

async function workerFor(release: Release): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    define: { KEPT_RELEASE: JSON.stringify(release) },
    build: {
      write: false,
      target: BROWSER_TARGETS,
      rolldownOptions: { input: ENTRY, output: { format: 'iife' } },
    },
  });
  const [file] = (result as Rolldown.RolldownOutput).output;
  return file.code;
}

export const serviceWorker: Plugin = {
  name: 'service-worker',
  apply: 'build',
  async writeBundle({ dir = 'dist' }) {
    writeFileSync(join(dir, NAME), await workerFor(releaseOf(dir)));
  },
};
