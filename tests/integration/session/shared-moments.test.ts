import { describe, expect, test } from 'vitest';
import { testSize } from '../../../src/base/testing/test-size.ts';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import type { SessionRecord } from '../../../src/protocol/action.ts';
import { encodeMomentHash, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import { toMomentRecord } from '../../../src/ui/storage/link/moment-record.ts';
import { localProvenance } from '../../../src/ui/storage/link/run-fingerprint.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import { Monkey } from '../../../src/host/testing/monkey.ts';

recordCoarseViewStates();

/** `MOMENTS=200 npx vitest run shared-moments` shares more of them. */
const MOMENTS = testSize('MOMENTS', 20, 100);
/** One session gives this many moments: each later one has more acts, more branches and more that was undone. */
const EACH = 10;
const STEPS = 3;

/** The current branch at an instant, as the page shares it. */
async function share(monkey: Monkey, atUs: number): Promise<string> {
  const answer = monkey.send({ kind: 'record' }).find((update) => update.kind === 'record');
  const record = answer?.record as SessionRecord & { version: 1 };
  return encodeMomentHash(
    toMomentRecord(record, {
      atUs,
      playedToUs: monkey.playedToUs,
      branch: monkey.current().name,
      marks: [],
      made: localProvenance(monkey.trace, atUs),
      depth: 1,
      locale: 'zh-CN',
      lesson: null,
      inside: null,
    }),
  );
}

/** The state hash of a moment in an engine that knows nothing but its address. */
async function hashThere(address: string): Promise<string> {
  const moment = await decodeMomentHash(`#${address}`);
  if (moment === null) throw new Error('what was shared is no moment');
  const { steps, place } = moment.saved;
  const { seed, preset, playheadUs: atUs } = place;
  let hash = '';
  const host = new SessionHost((update) => {
    if (update.kind === 'state-hash') hash = `${update.stateHash} ${update.traceHash}`;
  });
  host.handle({ kind: 'start', id: 1, record: { version: 2, seed, preset, steps }, untilUs: atUs });
  host.handle({ kind: 'state-hash', id: 2, atUs });
  return hash;
}

test('a link with helm commands opens the same state, with the same generated password', async () => {
  const monkey = new Monkey(1);
  const lines = [
    'helm create web && helm install web ./web --set replicaCount=2',
    'helm install db orrery/redis',
    'helm upgrade web ./web --set image.tag=1.28',
    'helm rollback web 1',
  ];
  for (const line of lines) {
    monkey.act({ kind: 'kubectl', session: 't1', line });
    monkey.wait(3_000_000);
  }
  const atUs = monkey.nowUs;
  expect(monkey.trace.objectsAt(atUs, 'secrets/default/')).toHaveLength(5);
  expect(await hashThere(await share(monkey, atUs))).toBe(monkey.hash(atUs));
});

describe.each(Array.from({ length: Math.ceil(MOMENTS / EACH) }, (_, i) => i + 1))(
  'moments of random session %i',
  (seed) => {
    test('are the same where their address is opened', async () => {
      const monkey = new Monkey(seed);
      for (let i = 0; i < EACH; i += 1) {
        for (let step = 0; step < STEPS; step += 1) monkey.step(monkey.roll.between(0, 100_000));
        // Mostly the present; sometimes an instant that has acts behind it.
        const atUs = i === 0 ? monkey.roll.between(3_000_000, monkey.nowUs) : monkey.nowUs;
        const there = await hashThere(await share(monkey, atUs));
        expect(there, monkey.told.slice(-8).join('\n')).toBe(monkey.hash(atUs));
      }
    }, 60_000);
  },
);
