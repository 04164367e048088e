/** Starts the longest test files first, so that no worker is left alone with a long one at the end. */
import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { cacheFolder, recordedDurations } from './test-cache.ts';

/** Tests that play many lessons or seeds, or build the page. */
const LONG_RUNNING = /lesson|testSize\(|child_process|\/driver\//;

/** A rough guess for a file that has not run on this machine. */
function estimatedSeconds(path: string): number {
  // These files are short, but each plays dozens of lessons or replays.
  if (/tests\/pins\/.*\.integration\./.test(path)) return 100;
  const source = readFileSync(path, 'utf8');
  const perKilobyte = /integration|tests\/page\//.test(path) ? (LONG_RUNNING.test(source) ? 10 : 1) : 0.01;
  return (perKilobyte * source.length) / 1000;
}

/** Vitest's own durations are in node_modules, so a fresh clone has none. */
export class LongestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = recordedDurations(cacheFolder());
    const timed = files.map((file) => ({
      file,
      seconds:
        durations.get(relative(this.ctx.config.root, file.moduleId).replaceAll(sep, '/')) ??
        estimatedSeconds(file.moduleId),
    }));
    // A worker is restarted when the project changes.
    timed.sort((a, b) => a.file.project.name.localeCompare(b.file.project.name) || b.seconds - a.seconds);
    return Promise.resolve(timed.map(({ file }) => file));
  }
}
