/** Drives a whole session for the tests of the inside views. */
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import type { Action } from '../../../src/protocol/action.ts';
import type { Session } from '../../../src/ui/session/session.ts';

export interface XrayRun {
  readonly session: Session;
  /** Performs the action and moves the playhead on by so many seconds. */
  act(action: Action, seconds?: number): Promise<void>;
  kubectl(line: string, seconds?: number, manifest?: string): Promise<void>;
}

export async function startRun(preset?: string): Promise<XrayRun> {
  const session = await openSession();
  if (preset !== undefined) await session.changeWorld(preset);
  await engineIdle(session);
  const act = async (action: Action, seconds = 2) => {
    const untilUs = Math.floor(session.playhead.us) + seconds * 1_000_000;
    await session.act(action);
    session.playhead.pause();
    await engineIdle(session);
    await session.waitForFrontier(untilUs + 1000);
    session.playhead.seek(untilUs);
  };
  return {
    session,
    act,
    kubectl: (line, seconds, manifest = '') =>
      act(
        { kind: 'kubectl', session: 't1', line: `kubectl ${line}`, files: { 'app.yaml': manifest } },
        seconds,
      ),
  };
}
