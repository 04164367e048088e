/** A login to a simulated database. One request and one reply stand for the handshake of each real protocol. */
import type { Payload } from './packet.ts';

export interface DatabaseLogin {
  readonly user: string;
  readonly password: string;
  /** Empty if the client names none. */
  readonly database: string;
  /** Over the Unix socket or the loopback device. */
  readonly isLocal: boolean;
}

export interface DatabaseReply {
  readonly engine: string;
  readonly outcome: 'ok' | 'denied' | 'no such user' | 'no such database';
  /** The client's address, as the server sees it. */
  readonly client: string;
  readonly databases: readonly string[];
}

export const LOGIN = 'LOGIN';

export const loginPayload = (login: DatabaseLogin): Payload => ({
  verb: LOGIN,
  label: login.user,
  body: login,
});

export const isLogin = ({ verb, body }: Payload): boolean =>
  verb === LOGIN && typeof body === 'object' && body !== null && 'user' in body;

export const isDatabaseReply = (body: unknown): body is DatabaseReply =>
  typeof body === 'object' && body !== null && 'outcome' in body;
