/** Restoring a prepared run and simulating it must give the same run, and the same saved session. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { TRACE_LIMITS } from '../../../src/host/worker/branch-window.ts';
import { Inbox } from '../../../src/host/worker/inbox.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import { DEFAULT_WORLD } from '../../../src/protocol/default-world.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { Frames } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { startLesson } from '../../../src/ui/lesson-state/lesson-lifecycle.ts';
import type { NewCommand } from '../../../src/ui/session/engine-connection.ts';
import type { EnginePort } from '../../../src/ui/session/engine-port.ts';
import type { PreparedRun } from '../../../src/ui/session/prepared.ts';
import { runActionAt } from '../../../src/ui/session/run-action-at.ts';
import { whenEngineIdle } from '../../../src/ui/session/engine-idle.ts';
import { Session } from '../../../src/ui/session/session.ts';
import { whenReady } from '../../../src/ui/session/when-ready.ts';
import { type Journal, memoryJournal } from '../../../src/ui/storage/journal.ts';
import { WANTS_EVERY_LESSON } from '../../check/stages.ts';
import { builtInEntrances } from './entrances.ts';
import { runFileFor, worldFileFor } from './run-files.ts';

const SECOND = 1_000_000;
const entrances = builtInEntrances();
const lessonIds = entrances.map(({ name }) => name).filter((name) => !name.startsWith('_'));

/** A build of these lessons' first steps. The files are named by preset and by run. */
async function buildOf(...ids: readonly string[]) {
  const files = new Map<string, Uint8Array | undefined>();
  const runs = new Map<string, PreparedRun>();
  for (const { name, preset, compute } of entrances.filter((one) => ids.includes(one.name))) {
    // oxlint-disable-next-line no-await-in-loop -- one simulation at a time
    const { run, untilUs } = must((await compute([1]))[0], 'a lesson has a first step');
    files.set(preset, worldFileFor(preset)).set(run.name, runFileFor(run, untilUs));
    runs.set(name, run);
  }
  return { files, runs };
}

type Build = Awaited<ReturnType<typeof buildOf>>;

async function open(build: Build | undefined, journal: Journal = memoryJournal()) {
  const kinds: string[] = [];
  let listen: (update: Update) => void = () => undefined;
  const host = new SessionHost(
    (update) => {
      kinds.push(update.kind);
      listen(structuredClone(update));
    },
    TRACE_LIMITS,
    {
      fetchFile: (url) => Promise.resolve(build?.files.get(url)),
    },
  );
  const restores = vi.spyOn(host.prepared, 'runOf');
  const inbox = new Inbox(
    (command) => host.handle(command),
    () => undefined,
  );
  const prefetches: Promise<void>[] = [];
  const port: EnginePort = {
    post: (command) => queueMicrotask(() => inbox.take(structuredClone(command))),
    prefetch: (request) => void prefetches.push(host.prefetch(request)),
    onUpdate: (listener) => void (listen = listener),
    respawn: () => undefined,
  };
  const session = new Session({
    ...DEFAULT_WORLD,
    preset: 'standard',
    port,
    journal,
    frames: new Frames(),
    prepared: build && {
      filesOf: ({ preset }, run) => ({ world: preset, run }),
      runOf: (name) => Promise.resolve(build.runs.get(name)),
    },
  });
  await Promise.all([whenReady(session.store), session.start()]);
  const prefetch = (id: string) => session.prefetch(id).then(() => Promise.all(prefetches));
  return {
    session,
    kinds,
    prefetch,
    restoreCount: () => restores.mock.results.filter(({ value }) => value !== undefined).length,
  };
}

const ask = (session: Session, command: NewCommand): Promise<unknown> =>
  new Promise((resolve) => {
    const id: number = session.ask(command, (update) => {
      const isAnswer = 'id' in update && update.id === id;
      if (isAnswer) resolve({ ...update, id: 0 });
      return isAnswer;
    });
  });

/** All that the page and the engine know after one more command. */
async function outcomeOf(session: Session) {
  const { wholeTrace: trace, playhead, state } = session;
  const [standUs, endUs] = [playhead.us, playhead.us + 3 * SECOND];
  await runActionAt(session, standUs, {
    kind: 'kubectl',
    session: 't2',
    line: 'kubectl run later --image=nginx:1.27',
  });
  await session.waitForFrontier(endUs);
  const hop = must(
    trace.hops.findLast(({ atUs, wire }) => atUs < standUs && wire === 'http'),
    'a request',
  );
  return {
    standUs,
    events: JSON.stringify(trace.eventsBetween(-1, endUs)),
    objects: trace.objectsAt(endUs),
    viewStates: [standUs / 2, standUs, endUs].map((us) =>
      trace.parts().map((part) => trace.viewStateAt(part, us)),
    ),
    detail: await ask(session, { kind: 'inspect', event: hop.id }),
    // The first is replayed from a restored checkpoint.
    hashes: await Promise.all([standUs - 1, endUs].map((atUs) => ask(session, { kind: 'state-hash', atUs }))),
    branches: state.branches.map(({ name, journal, canUndo }) => ({ name, journal, canUndo })),
  };
}

async function play(build: Build | undefined, ...ids: readonly string[]) {
  const { session, restoreCount } = await open(build);
  // oxlint-disable-next-line no-await-in-loop -- one lesson after the other
  for (const id of ids) expect(await startLesson(session, id, 1)).toBe(true);
  return { outcome: await outcomeOf(session), restoreCount: restoreCount() };
}

afterEach(() => void vi.restoreAllMocks());

test.each(WANTS_EVERY_LESSON ? lessonIds : ['an-outside-name', 'api-server-dies'])(
  'restoring %s gives the run that simulating it does',
  async (id) => {
    const build = await buildOf(id);
    const [restored, simulated] = [await play(build, id), await play(undefined, id)];
    expect(restored.restoreCount).toBe(Number(build.runs.get(id)?.steps.length !== 0));
    expect(restored.outcome).toEqual(simulated.outcome);
  },
);

describe('with two lessons on one booted cluster', async () => {
  const IDS = ['it-comes-back', 'which-pods-are-mine'] as const;
  const build = await buildOf(...IDS);
  const { outcome } = await play(undefined, ...IDS);
  const withFile = (name: string, file: Uint8Array | undefined) => ({
    ...build,
    files: new Map(build.files).set(name, file),
  });

  test('the second is added to the session of the first', async () => {
    expect(await play(build, ...IDS)).toEqual({ outcome, restoreCount: 2 });
  });

  test('a prefetched lesson gets the trace that was sent ahead, and only once', async () => {
    const { session, kinds, prefetch } = await open(build);
    await startLesson(session, IDS[0], 1);
    await prefetch(IDS[1]);
    await startLesson(session, IDS[1], 1);
    expect(await outcomeOf(session)).toEqual(outcome);
    await startLesson(session, IDS[1], 1);
    expect((await outcomeOf(session)).events).toBe(outcome.events);
    expect(kinds.filter((kind) => kind.startsWith('trace-'))).toEqual(['trace-ahead', 'trace-reached']);
  });

  test.each([
    ['a missing cluster', withFile('standard', undefined), 0],
    ['a missing run', withFile('which-pods-are-mine.1', undefined), 1],
    ['a run with other steps', withFile('which-pods-are-mine.1', build.files.get('it-comes-back.1')), 1],
    ['a cluster of another preset', withFile('standard', worldFileFor('nodes-1')), 0],
    ['a page in place of a run', withFile('which-pods-are-mine.1', Buffer.from('<!doctype html>\n<p>\n')), 1],
  ])('%s is simulated', async (_, stale, restoreCount) => {
    vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    expect(await play(stale, ...IDS)).toEqual({ outcome, restoreCount });
  });

  test("the user's work stays, and a reload without the files returns to the lesson", async () => {
    const journal = memoryJournal();
    const { session } = await open(build, journal);
    await runActionAt(session, session.playhead.us, {
      kind: 'kubectl',
      session: 't1',
      line: 'kubectl create configmap mine',
    });
    await startLesson(session, IDS[0], 1);
    await whenEngineIdle(session);
    await session.saveNow();
    const { session: again } = await open(undefined, journal);
    await expect.poll(() => again.state.engine).toBe('ready');
    const summaryOf = ({ state, playhead }: Session) => [
      state.branch,
      state.branches.map((one) => one.journal),
      playhead.us,
    ];
    expect(summaryOf(again)).toEqual(summaryOf(session));
    expect(again.state.branches.map((one) => one.journal.length > 0)).toEqual([true, true]);
    expect(again.state.banners).toEqual([]);
  });
});
