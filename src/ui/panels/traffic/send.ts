import type { Session } from '../../session/session.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';

export const REQUEST_RATES = ['1', '10', '100', '1000'] as const;
export type RequestRate = (typeof REQUEST_RATES)[number];
export type ConnectionMode = 'new' | 'kept';

/** So many connections stay open where they are kept: enough for a thousand requests a second. */
const KEPT = 32;

export interface TrafficOptions {
  readonly url: string;
  /** What is asked for by name, at whatever address; empty where the address is the name. */
  readonly host: string;
  readonly rate: RequestRate;
  readonly connections: ConnectionMode;
}

/** People outside begin. One request a second can be followed at human pace; more of them are a stream, and that takes true time. */
export function startTraffic(session: Session, { url, host, rate, connections }: TrafficOptions): void {
  session.playhead.setPace(rate === '1' ? { mode: 'human' } : { mode: 'ratio', speed: 1 });
  const keptConnections = connections === 'kept' ? KEPT : 0;
  const headers = host === '' ? [] : [['Host', host] as const];
  const traffic = { url, perSecond: Number(rate), keptConnections, headers };
  void session.act({ kind: 'traffic', traffic });
}

export function stopTraffic(session: Session): void {
  const now = clientsAt(session.trace, session.playhead.us);
  if (now === null) return;
  const { url, keptConnections } = now;
  session.playhead.setPace({ mode: 'human' });
  void session.act({ kind: 'traffic', traffic: { url, perSecond: 0, keptConnections, headers: [] } });
}
