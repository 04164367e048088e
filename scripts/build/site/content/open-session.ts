/** A session that computes only what is waited for. */
import { localEngine } from '../../../../src/ui/learn/player/testing/run-lesson.ts';
import type { EnginePort } from '../../../../src/ui/session/engine-port.ts';
import { Session } from '../../../../src/ui/session/session.ts';
import { startSession } from '../../start-session.ts';

/** A playhead has the engine compute up to two minutes ahead, which the lesson's next action would discard. */
export function openSession(preset: string): Promise<Session> {
  let wantedUs = Number.POSITIVE_INFINITY;
  class WaitingSession extends Session {
    override waitForFrontier(us: number): Promise<void> {
      wantedUs = us;
      return super.waitForFrontier(us);
    }
  }
  const engine = localEngine();
  const port: EnginePort = {
    ...engine,
    post: (command) => {
      if (command.kind !== 'run' || command.untilUs <= wantedUs) engine.post(command);
    },
  };
  return startSession(preset, port, WaitingSession);
}
