import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { NODE_FLAGS } from '../../scripts/check/node-flags.ts';
import type { Run } from './print-hashes.ts';
import type { Hashes } from './time.ts';

/**
 * Runs journals without a browser, and returns the hashes of each. It starts a process, because Playwright
 * would otherwise compile the engine, and load it whenever it lists the tests.
 */
export function hashesInNode(...runs: readonly Run[]): readonly (readonly Hashes[])[] {
  const args = [...NODE_FLAGS, join(import.meta.dirname, 'print-hashes.ts')];
  const output = execFileSync(process.execPath, args, { input: JSON.stringify(runs), encoding: 'utf8' });
  return JSON.parse(output) as Hashes[][];
}
