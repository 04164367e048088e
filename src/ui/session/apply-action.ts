import type { Action } from '../../protocol/action.ts';
import type { Session } from './session.ts';

/** Resolves when the engine has answered every command sent so far. */
export function answered(session: Session): Promise<void> {
  return new Promise((done) => {
    session.ask({ kind: 'get-object', key: '', atUs: 0 }, (update) => {
      if (update.kind === 'object') done();
      return update.kind === 'object';
    });
  });
}

/** Runs an action at the playhead and stays paused there. */
export async function applyActionHere(session: Session, action: Action): Promise<void> {
  await session.act(action);
  session.playhead.pause();
  await answered(session);
}
