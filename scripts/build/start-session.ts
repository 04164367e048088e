import { DEFAULT_WORLD } from '../../src/protocol/default-world.ts';
import { Frames } from '../../src/ui/learn/player/testing/run-lesson.ts';
import type { EnginePort } from '../../src/ui/session/engine-port.ts';
import { Session } from '../../src/ui/session/session.ts';
import { whenReady } from '../../src/ui/session/when-ready.ts';
import { memoryJournal } from '../../src/ui/storage/journal.ts';

/** Starts a session without a page, on the default seed, and waits for its cluster to boot. */
export async function startSession(
  preset: string,
  port: EnginePort,
  SessionClass: typeof Session = Session,
): Promise<Session> {
  const options = { ...DEFAULT_WORLD, preset, port, frames: new Frames(), journal: memoryJournal() };
  const session = new SessionClass(options);
  await Promise.all([whenReady(session.store), session.start()]);
  return session;
}
