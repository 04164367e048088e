/** Asks the engine to evaluate checks. */
import { createContext, useContext } from 'react';
import type { CheckRequest, CheckResult } from '../../../protocol/lab.ts';
import { askOnce, askSession } from '../../session/ask-engine.ts';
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

/** Checks the session's current branch at any computed instant. Rejects if the engine fails. */
export async function checkLab(session: Session, request: CheckRequest): Promise<readonly CheckResult[]> {
  return (await askSession(session, { kind: 'check-lab', ...request }, 'lab-checked')).results;
}

/** Checks a request that has a `record`, in a worker of its own. */
export async function checkByReplay(
  connect: ConnectEngine,
  request: CheckRequest,
): Promise<readonly CheckResult[]> {
  return (await askOnce(connect(), { kind: 'check-lab', ...request }, 'lab-checked')).results;
}
