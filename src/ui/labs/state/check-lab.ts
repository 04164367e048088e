/** Asks the engine to evaluate checks. */
import { createContext, useContext } from 'react';
import type { CheckRequest, CheckResult } from '../../../protocol/lab.ts';
import type { Update } from '../../../protocol/update.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import type { Session } from '../../session/session.ts';

/** Starts a worker. */
export type ConnectEngine = () => DisposableEngine;

export const ConnectEngineContext = createContext<ConnectEngine | null>(null);

export function useConnectEngine(): ConnectEngine {
  const connect = useContext(ConnectEngineContext);
  if (connect === null) throw new Error('useConnectEngine works only in Labs mode');
  return connect;
}

/** Undefined if the update says nothing about the command. */
function outcomeOf(update: Update, id: number): readonly CheckResult[] | Error | undefined {
  if (update.kind === 'lab-checked' && update.id === id) return update.results;
  if (update.kind === 'broken' || (update.kind === 'refused' && update.id === id))
    return new Error(update.message);
  return update.kind === 'started' && update.id > id ? new Error('the engine was restarted') : undefined;
}

/** Checks the session's current branch at any computed instant. Rejects if the engine fails. */
export function checkLab(session: Session, request: CheckRequest): Promise<readonly CheckResult[]> {
  return new Promise((resolve, reject) => {
    const id = session.ask({ kind: 'check-lab', ...request }, (update) => {
      const outcome = outcomeOf(update, id);
      if (outcome instanceof Error) reject(outcome);
      else if (outcome !== undefined) resolve(outcome);
      return outcome !== undefined;
    });
  });
}

/** Checks a request that has a `record`, in a worker of its own. */
export function checkByReplay(
  connect: ConnectEngine,
  request: CheckRequest,
): Promise<readonly CheckResult[]> {
  const engine = connect();
  return new Promise<readonly CheckResult[]>((resolve, reject) => {
    engine.onUpdate((update) => {
      const outcome = outcomeOf(update, 1);
      if (outcome instanceof Error) reject(outcome);
      else if (outcome !== undefined) resolve(outcome);
    });
    engine.post({ kind: 'check-lab', id: 1, ...request });
  }).finally(() => engine.end());
}
