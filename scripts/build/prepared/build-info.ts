/** What the page and the generator must agree on: where the prepared files are, and which clusters they cover. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { BuildInfo } from '../../../src/app/prepared/build-info.ts';
import { DEFAULT_WORLD, FULL_PRESET } from '../../../src/protocol/default-world.ts';
import { lessonFolders, readLessonFolder } from '../lesson-files.ts';

const ROOT = join(import.meta.dirname, '../../..');
const SOURCES = ['src', 'scripts/build/prepared'];
const TEST = /\.test\.tsx?$/;

function sourceHash(): string {
  const paths = SOURCES.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true }),
  )
    .filter((entry) => entry.isFile() && !TEST.test(entry.name) && !entry.name.startsWith('.'))
    .map(({ parentPath, name }) => relative(ROOT, join(parentPath, name)).replaceAll(sep, '/'));
  const hash = createHash('sha256');
  for (const path of ['package-lock.json', ...paths.toSorted()])
    hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
  return hash.digest('hex').slice(0, 10);
}

export const preparedFolder = (): string => `assets/prepared-${sourceHash()}/`;

export function buildInfo(): BuildInfo {
  const presets = lessonFolders().map((folder) => readLessonFolder(folder).lesson.world);
  return { folder: preparedFolder(), presets: [...new Set([DEFAULT_WORLD.preset, FULL_PRESET, ...presets])] };
}
