/** Both ends of a database login. The databases hold no tables. */
import {
  type DatabaseLogin,
  type DatabaseReply,
  isDatabaseReply,
  loginPayload,
} from '../../wires/database.ts';
import type { ProgramEnvironment, Site } from '../../wires/program.ts';
import { addressOfName } from '../../os/clients/lookup.ts';
import type { Script } from '../../os/clients/script.ts';

type Database = Extract<Site, { kind: 'database' }>;

function outcomeOf(
  { engine, accounts, databases, isOpen }: Database,
  login: DatabaseLogin,
): DatabaseReply['outcome'] {
  const account = accounts.find(([user]) => user === login.user);
  // The postgres image trusts local connections, and MongoDB lets anyone connect without logging in.
  const isTrusted = engine === 'postgres' && (isOpen === true || login.isLocal);
  const isAnonymous = engine === 'mongo' && login.user === '';
  if (isTrusted && account === undefined) return 'no such user';
  if (!isTrusted && !isAnonymous && account?.[1] !== login.password) return 'denied';
  return login.database === '' || databases.includes(login.database) ? 'ok' : 'no such database';
}

export function answerLogin(site: Database, login: DatabaseLogin, client: string): DatabaseReply {
  const outcome = outcomeOf(site, login);
  return { engine: site.engine, outcome, client, databases: outcome === 'ok' ? site.databases : [] };
}

/** PostgreSQL's message for a failed login, which both ends print. */
export function postgresError(
  { outcome }: DatabaseReply,
  { user, database }: Omit<DatabaseLogin, 'isLocal'>,
): string {
  if (outcome === 'denied') return `FATAL:  password authentication failed for user "${user}"`;
  return outcome === 'no such user'
    ? `FATAL:  role "${user}" does not exist`
    : `FATAL:  database "${database}" does not exist`;
}

export type ConnectError = 'unknown host' | 'refused' | 'timeout' | 'closed';

const CONNECT_TIMEOUT_IN_US = 30_000_000;

export interface Connection {
  readonly address: string;
  readonly reply: DatabaseReply | ConnectError;
}

/** An empty host stands for the Unix socket. */
export function* logIn(
  place: ProgramEnvironment,
  engine: Database['engine'],
  host: string,
  port: number,
  login: Omit<DatabaseLogin, 'isLocal'>,
  connectInUs = CONNECT_TIMEOUT_IN_US,
): Script<Connection> {
  const { address } = yield* addressOfName(place, host || '127.0.0.1');
  if (address === '') return { address, reply: 'unknown host' };
  const payload = loginPayload({ ...login, isLocal: address.startsWith('127.') });
  const [heard] = yield [{ do: 'talk', protocol: 'tcp', to: { address, port }, payload, connectInUs }];
  if (heard?.heard === 'failed')
    return { address, reply: heard.why === 'ECONNREFUSED' ? 'refused' : 'timeout' };
  const body = heard?.heard === 'answer' ? heard.payload.body : undefined;
  return { address, reply: isDatabaseReply(body) && body.engine === engine ? body : 'closed' };
}
