/** A session that drops its old trace must show the same as one that keeps everything. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import type { TraceLimits } from '../../../src/host/worker/branch-window.ts';
import type { Action } from '../../../src/protocol/action.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { watchersOf } from '../../../src/ui/forms/api/watches/watchers.ts';
import type { NewCommand } from '../../../src/ui/session/engine-connection.ts';
import { loadTrace } from '../../../src/ui/session/load-trace.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { type Journal, memoryJournal } from '../../../src/ui/storage/journal.ts';
import { runFingerprint } from '../../../src/ui/storage/link/run-fingerprint.ts';

const SECOND = 1_000_000;
const SMALL: TraceLimits = { storedMax: 6_000, windowMax: 6_000 };
const UNLIMITED: TraceLimits = { storedMax: Infinity, windowMax: Infinity };
const SEEDS = process.env['TEST_FULL'] === undefined ? [1] : [1, 2, 3, 4, 5, 6];

const kubectl = (line: string): Action => ({ kind: 'kubectl', session: 't1', line });
type Plan = readonly (readonly [second: number, action: Action])[];
const LECTURE: Plan = [
  [15, kubectl('kubectl create deployment web --image=nginx:1.27 --replicas=2')],
  [25, kubectl('kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- echo tick')],
  [35, { kind: 'fault', fault: { kind: 'crash', part: 'kubelet/node-3' } }],
  [80, kubectl('kubectl scale deployment web --replicas=3')],
];

async function seek(session: Session, us: number): Promise<void> {
  session.playhead.seek(us);
  await engineIdle(session);
}

/** Moves the playhead forward in strides, as playback does. */
async function playTo(session: Session, untilUs: number, strideInUs = 10 * SECOND): Promise<void> {
  while (session.playhead.us < untilUs) {
    const us = Math.min(untilUs, session.playhead.us + strideInUs);
    await session.waitForFrontier(us);
    await seek(session, us);
  }
}

async function play(limits: TraceLimits, plan: Plan, seconds: number, journal?: Journal): Promise<Session> {
  const session = await openSession(journal, null, limits);
  await engineIdle(session);
  for (const [second, action] of plan) {
    await playTo(session, second * SECOND);
    await session.act(action);
    await engineIdle(session);
  }
  await playTo(session, seconds * SECOND);
  return session;
}

function answerTo<Kind extends Update['kind']>(session: Session, command: NewCommand, kind: Kind) {
  return new Promise<Omit<Extract<Update, { kind: Kind }>, 'id'>>((resolve) => {
    session.ask(command, (update) => {
      if (update.kind === kind) resolve({ ...(update as Extract<Update, { kind: Kind }>), id: 0 });
      return update.kind === kind;
    });
  });
}

/** What the page draws at the playhead, and what the engine says of that instant. */
async function pictureOf(session: Session) {
  const { trace, playhead, state } = session;
  const { us } = playhead;
  await session.waitForFrontier(us + 1);
  const dynamic = trace.dynamicComponents.presentAt(us).map(({ id }) => id);
  const parts = [...state.roster.map(({ id }) => id), ...dynamic];
  return {
    us,
    parts,
    statuses: parts.map((part) => trace.viewStateAt(part, us)?.status),
    objects: trace.objectsAt(us),
    watchers: watchersOf({ trace, us, key: 'pods/' } as Parameters<typeof watchersOf>[0])
      .filter(({ state }) => state === 'open')
      .map(({ request }) => request.id),
    faults: trace.faultsAt(us),
    inFlight: trace.hopsInFlight(us),
    terminal: trace.logsOf('t1', us),
    fingerprint: runFingerprint(trace, us),
    hashes: await answerTo(session, { kind: 'state-hash', atUs: us }, 'state-hash'),
  };
}

async function expectSame(short: Session, whole: Session): Promise<void> {
  await Promise.all([engineIdle(short), engineIdle(whole)]);
  expect(await pictureOf(short)).toEqual(await pictureOf(whole));
}

test.each(SEEDS)(
  'every instant of a long run looks the same after it was dropped (seed %i)',
  async (seed) => {
    const journal = memoryJournal();
    const [short, whole] = [await play(SMALL, LECTURE, 140, journal), await play(UNLIMITED, LECTURE, 140)];
    const both = async (change: (session: Session) => unknown): Promise<void> => {
      for (const session of [short, whole]) await change(session);
      await expectSame(short, whole);
    };
    expect(short.trace.startUs).toBeGreaterThan(50 * SECOND);
    expect(short.storySteps.filter(({ atUs }) => atUs < short.trace.startUs)).toEqual([]);
    expect(short.trace.events.length).toBeLessThan(whole.trace.events.length * 0.6);
    await expectSame(short, whole);

    const oldRequest =
      whole.trace.hops.find(({ verb, from }) => verb === 'PATCH' && from === 'kubectl')?.id ?? 0;
    const detail = await answerTo(short, { kind: 'inspect', event: oldRequest }, 'detail');
    expect(detail.detail?.sent).toContain('replicas');
    expect(detail).toEqual(await answerTo(whole, { kind: 'inspect', event: oldRequest }, 'detail'));

    await short.saveNow();
    const reloaded = await openSession(journal, null, SMALL);
    await expectSame(reloaded, whole);
    expect(reloaded.state.banners).toEqual([]);
    await loadTrace(reloaded);
    expect(reloaded.trace.startUs).toBe(0);
    await expectSame(reloaded, whole);

    const random = new WordStream(Int32Array.from(streamSeed(seed, 'seeks')), 0);
    for (let i = 0; i < 5; i += 1) {
      const us = random.between(SECOND, 140 * SECOND);
      await both((session) => seek(session, us));
      expect(short.playhead.us).toBe(us);
    }

    // Playing on from the past repeats the recorded actions.
    await both((session) => seek(session, 30 * SECOND));
    await both((session) => playTo(session, 40 * SECOND));
    expect(short.trace.faultsAt(short.playhead.us)).toHaveLength(1);

    // The undone action lies after the window, and then before it.
    await both((session) => session.undo());
    await both((session) => session.redo());
    await both((session) => seek(session, 135 * SECOND));
    await both((session) => session.undo());
    expect(short.playhead.us).toBe(80 * SECOND);

    // An action that is taken before the seek has finished belongs to the seek's destination.
    await both((session) => {
      session.playhead.seek(20 * SECOND);
      return session.act(kubectl('kubectl delete deployment web'));
    });
    expect(short.state.branches.map(({ forkAtUs }) => forkAtUs)).toEqual([0, 20 * SECOND]);
    await both((session) => playTo(session, 40 * SECOND));
    await both((session) => session.switchBranch('main'));
  },
);

test('heavy traffic keeps running, and dropped requests can still be looked at closely', async () => {
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1000, keptConnections: 0, headers: [] };
  const plan: Plan = [[15, { kind: 'traffic', traffic }]];
  const [short, whole] = [await play(SMALL, plan, 15), await play(UNLIMITED, plan, 15)];
  for (const session of [short, whole]) await playTo(session, 19 * SECOND, SECOND);
  await expectSame(short, whole);
  const span = { kind: 'look-closely', fromUs: 16 * SECOND, toUs: 16.05 * SECOND, about: 0 } as const;
  const closeUp = await answerTo(short, span, 'close-up');
  expect(closeUp.closeUp?.events.length).toBeGreaterThan(100);
  expect(closeUp).toEqual(await answerTo(whole, span, 'close-up'));
  expect(short.state.branches[0]?.journal).toHaveLength(1);
});

test('the window stays bounded when half a minute holds more events than it may have', async () => {
  const limits: TraceLimits = { storedMax: 20_000, windowMax: 4_000 };
  const session = await play(
    limits,
    [[15, kubectl('kubectl create deployment web --image=nginx --replicas=100')]],
    15,
  );
  await playTo(session, 25 * SECOND, SECOND / 2);
  expect(session.trace.startUs).toBeGreaterThan(15 * SECOND);
  expect(session.trace.startUs).toBeLessThan(session.playhead.us);
});
