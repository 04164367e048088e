import { memoizeRecent } from '../../base/collections/memo.ts';
import { createWorld } from '../../engine/world/world.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Update } from '../../protocol/update.ts';
import { advance, forkRecorded, startRecorded, TRACE_LIMITS } from '../worker/branch-window.ts';
import { Branches } from '../worker/branches.ts';
import { SessionHost } from '../worker/session-host.ts';

const CACHED_MAX = 24;

const bootOnce = memoizeRecent(CACHED_MAX, (key: string) => {
  const world = createWorld(...(JSON.parse(key) as [preset: string, seed: number]));
  const main = startRecorded(world, TRACE_LIMITS);
  advance(main, BOOT_UNTIL_US);
  return { world, main };
});

function booted(preset: string, seed: number): Branches {
  const { world, main } = bootOnce(JSON.stringify([preset, seed]));
  return new Branches(world, TRACE_LIMITS, forkRecorded(main, BOOT_UNTIL_US));
}

/** A host whose sessions start from a cluster that boots once in each process. */
export const cachedHost = (post: (update: Update) => void): SessionHost =>
  new SessionHost(post, TRACE_LIMITS, { booted });
