/** Reads runs as JSON from standard input, and prints their hashes at the given instants. */
import { json } from 'node:stream/consumers';
import type { JournalEntry } from '../../src/protocol/action.ts';
import { DEFAULT_WORLD } from '../../src/protocol/default-world.ts';
import type { Update } from '../../src/protocol/update.ts';
import { SessionHost } from '../../src/host/worker/session-host.ts';
import type { Hashes } from './time.ts';

/** Seed and preset with which the page begins. */
const WORLD = { version: 1, ...DEFAULT_WORLD } as const;

export type Run = readonly [journal: readonly JournalEntry[], instants: readonly number[]];

function hashesOf([journal, instants]: Run): readonly Hashes[] {
  const found: Hashes[] = [];
  const host = new SessionHost((update: Update) => {
    if (update.kind === 'refused') throw new Error(update.message);
    if (update.kind === 'state-hash')
      found.push({ atUs: update.atUs, stateHash: update.stateHash, traceHash: update.traceHash });
  });
  host.handle({ kind: 'start', id: 1, record: { ...WORLD, journal }, untilUs: Math.max(...instants) });
  instants.forEach((atUs, i) => host.handle({ kind: 'state-hash', id: i + 2, atUs }));
  return found;
}

console.log(JSON.stringify(((await json(process.stdin)) as Run[]).map(hashesOf)));
