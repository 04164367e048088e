/**
 * Connections to backends that stay open for the next request: 320 idle ones at most, each for a minute; none for more than an hour or 10,000 requests. Models the directive
 * `keepalive` of ngx_http_upstream_keepalive_module with the controller's numbers.
 */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { type Endpoint, endpointText } from '../../../../wires/packet.ts';

const IDLE_MAX = 320;
const IDLE_IN_US = 60_000_000;
const AGE_MAX_IN_US = 3_600_000_000;
const REQUESTS_MAX = 10_000;
/** Beyond every instant: what is counted back from it comes first when it is last. */
const END_OF_TIME = 10 ** 15;

export interface PooledConnection {
  readonly socket: string;
  readonly to: Endpoint;
  readonly isTls: boolean;
  readonly openedAtUs: number;
  /** Requests that it was used for. */
  readonly requests: number;
}

export interface Pool {
  /** By place, the one that was used last first. */
  readonly idle: SortedMap<PooledConnection>;
  /** Keys of `idle` by the instant since which they are, and by socket. */
  readonly byAge: SortedMap<string>;
  readonly bySocket: SortedMap<string>;
}

export const NO_CONNECTIONS: Pool = {
  idle: SortedMap.empty(),
  byAge: SortedMap.empty(),
  bySocket: SortedMap.empty(),
};

const digits = (atUs: number) => String(atUs).padStart(16, '0');
const poolKeyPrefix = (to: Endpoint, isTls: boolean) => `${isTls ? 'https' : 'http'} ${endpointText(to)} `;
const ageKey = (sinceUs: number, socket: string) => `${digits(sinceUs)} ${socket}`;
const sinceOf = (key: string) => END_OF_TIME - Number(key.split(' ')[2]);

function without(pool: Pool, key: string, { socket }: PooledConnection): Pool {
  return {
    idle: pool.idle.without(key),
    byAge: pool.byAge.without(ageKey(sinceOf(key), socket)),
    bySocket: pool.bySocket.without(socket),
  };
}

/** The idle connection to a place that was used last, if there is one. */
export function takeIdle(
  pool: Pool,
  to: Endpoint,
  isTls: boolean,
): { readonly pool: Pool; readonly connection: PooledConnection } | undefined {
  const place = poolKeyPrefix(to, isTls);
  const [first] = pool.idle.range(place, `${place}~`, 1);
  return first && { pool: without(pool, first[0], first[1]), connection: first[1] };
}

/** Keeps a connection, or says which one is to be closed instead: itself when it has served its time, else the one that is idle for longest. */
export function keepIdle(
  pool: Pool,
  connection: PooledConnection,
  nowUs: number,
): { readonly pool: Pool; readonly closes: string } {
  const { socket, to, isTls, openedAtUs, requests } = connection;
  if (requests >= REQUESTS_MAX || nowUs - openedAtUs >= AGE_MAX_IN_US) return { pool, closes: socket };
  const oldest = pool.idle.size < IDLE_MAX ? undefined : pool.byAge.values().next().value;
  const evicted = oldest === undefined ? undefined : pool.idle.get(oldest);
  const room = oldest === undefined || evicted === undefined ? pool : without(pool, oldest, evicted);
  const key = `${poolKeyPrefix(to, isTls)}${digits(END_OF_TIME - nowUs)} ${socket}`;
  return {
    pool: {
      idle: room.idle.with(key, connection),
      byAge: room.byAge.with(ageKey(nowUs, socket), key),
      bySocket: room.bySocket.with(socket, key),
    },
    closes: evicted?.socket ?? '',
  };
}

/** The other end has closed it. */
export function forgetIdle(pool: Pool, socket: string): Pool {
  const key = pool.bySocket.get(socket);
  const connection = key === undefined ? undefined : pool.idle.get(key);
  return key === undefined || connection === undefined ? pool : without(pool, key, connection);
}

/** When the next idle connection has to be closed; undefined when there is none. */
export function nextExpiryUs({ byAge }: Pool): number | undefined {
  const first = byAge.keys().next();
  return first.done === true ? undefined : Number(first.value.slice(0, 16)) + IDLE_IN_US;
}

/** Gives up what was idle for too long. */
export function expireIdle(
  pool: Pool,
  nowUs: number,
): { readonly pool: Pool; readonly closed: readonly string[] } {
  const due = pool.byAge.range('', digits(nowUs - IDLE_IN_US + 1));
  let now = pool;
  const closed: string[] = [];
  for (const [, key] of due) {
    const connection = now.idle.get(key);
    if (connection === undefined) continue;
    now = without(now, key, connection);
    closed.push(connection.socket);
  }
  return { pool: now, closed };
}
