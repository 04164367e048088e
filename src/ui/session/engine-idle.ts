import type { PlayerHost } from './player-host.ts';

/** Resolves when the engine has responded to everything that was sent before. */
export function whenEngineIdle(session: PlayerHost): Promise<void> {
  return new Promise((done) => {
    session.ask({ kind: 'get-object', key: '', atUs: 0 }, (update) => {
      if (update.kind === 'object') done();
      return update.kind === 'object';
    });
  });
}
