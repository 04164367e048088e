import type { Update } from '../../protocol/update.ts';
import type { FrameSource } from '../../ui/playback/frames.ts';
import { type Journal, memoryJournal } from '../../ui/storage/journal.ts';
import type { EnginePort } from '../../ui/session/engine-port.ts';
import { Session } from '../../ui/session/session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import type { TraceLimits } from '../worker/branch-window.ts';
import { SessionHost } from '../worker/session-host.ts';
import { cachedHost } from './cached-host.ts';

const stillFrames: FrameSource = { nowInMs: () => 0, request: () => () => undefined };

/** The page's session over the engine, in one thread. */
export async function openSession(
  journal: Journal = memoryJournal(),
  shared: SharedMoment | null = null,
  limits?: TraceLimits,
): Promise<Session> {
  let listen: (update: Update) => void = () => undefined;
  const post = (update: Update): void => listen(structuredClone(update));
  const host = limits === undefined ? cachedHost(post) : new SessionHost(post, limits);
  const port: EnginePort = {
    // As a worker would: later, but in order.
    post: (command) => queueMicrotask(() => host.handle(command)),
    onUpdate: (fn) => {
      listen = fn;
    },
    respawn: () => undefined,
  };
  const session = new Session({
    port,
    frames: stillFrames,
    journal,
    seed: 3,
    preset: 'standard',
    settings: { reducedMotion: true },
  });
  await session.start(shared);
  return session;
}

export async function afterFirstPod(journal?: Journal): Promise<Session> {
  const session = await openSession(journal);
  await session.runFirstPod();
  await session.waitForFrontier(20_000_000);
  return session;
}

export function hashAt(session: Session, atUs: number): Promise<string> {
  return new Promise((done) => {
    session.ask({ kind: 'state-hash', atUs }, (update) => {
      if (update.kind === 'state-hash') done(update.stateHash);
      return update.kind === 'state-hash';
    });
  });
}

/** Everything that was asked is done and answered: steps are written first, so there are a few turns to wait for. */
export async function engineIdle(session: Session): Promise<void> {
  for (let i = 0; i < 20; i += 1) await Promise.resolve();
  await new Promise<void>((done) => {
    session.ask({ kind: 'record' }, (update) => {
      if (update.kind === 'record') done();
      return update.kind === 'record';
    });
  });
}
