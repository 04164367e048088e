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

export function startTraffic(session: Session, { url, host, rate, connections }: TrafficOptions): void {
  const keptConnections = connections === 'kept' ? KEPT : 0;
  const headers = host === '' ? [] : [['Host', host] as const];
  const traffic = { url, perSecond: Number(rate), keptConnections, headers };
  void session.act({ kind: 'traffic', traffic });
}

export function stopTraffic(session: Session): void {
  const now = clientsAt(session.trace, session.playhead.us);
  if (now === null) return;
  const { url, keptConnections } = now;
  void session.act({ kind: 'traffic', traffic: { url, perSecond: 0, keptConnections, headers: [] } });
}
