/** What Redis keeps and says, for the commands that examples use. Models src/t_string.c, t_list.c, db.c; answers are in its protocol, RESP. */
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import { isRedisCommand } from './redis-commands.ts';

export type RedisValue = string | readonly string[];
export type RedisStore = SortedMap<RedisValue>;

interface Reply {
  readonly store: RedisStore;
  readonly text: string;
}

const OK = '+OK\r\n';
const WRONG_TYPE = '-WRONGTYPE Operation against a key holding the wrong kind of value\r\n';
const NOT_A_NUMBER = '-ERR value is not an integer or out of range\r\n';
const VALUE_MAX = 100_000;

const bulk = (text: string | undefined) =>
  text === undefined ? '$-1\r\n' : `$${text.length}\r\n${text}\r\n`;
const integer = (n: number) => `:${n}\r\n`;
export const list = (items: readonly string[]): string => `*${items.length}\r\n${items.map(bulk).join('')}`;

type Command = (store: RedisStore, args: readonly string[]) => Reply | string;

function add(store: RedisStore, key: string, by: number): Reply | string {
  const value = store.get(key) ?? '0';
  if (typeof value !== 'string') return WRONG_TYPE;
  if (!/^-?\d{1,15}$/.test(value) || !Number.isSafeInteger(by)) return NOT_A_NUMBER;
  const sum = Number(value) + by;
  return { store: store.with(key, String(sum)), text: integer(sum) };
}

function push(store: RedisStore, [key = '', ...items]: readonly string[], isLeft: boolean): Reply | string {
  const before = store.get(key) ?? [];
  if (typeof before === 'string') return WRONG_TYPE;
  const now = isLeft ? [...items.toReversed(), ...before] : [...before, ...items];
  return { store: store.with(key, now), text: integer(now.length) };
}

function pop(store: RedisStore, key: string, isLeft: boolean): Reply | string {
  const before = store.get(key);
  if (before === undefined) return bulk(undefined);
  if (typeof before === 'string') return WRONG_TYPE;
  const rest = isLeft ? before.slice(1) : before.slice(0, -1);
  const now = rest.length === 0 ? store.without(key) : store.with(key, rest);
  return { store: now, text: bulk(isLeft ? before[0] : before.at(-1)) };
}

/** By name, with how many words each needs at least. */
const COMMANDS = new Map<string, readonly [number, Command]>([
  ['PING', [0, (_, [text]) => (text === undefined ? '+PONG\r\n' : bulk(text))]],
  ['ECHO', [1, (_, [text]) => bulk(text)]],
  ['SELECT', [1, () => OK]],
  ['SAVE', [0, () => OK]],
  [
    'SET',
    [2, (store, [key = '', value = '']) => ({ store: store.with(key, value.slice(0, VALUE_MAX)), text: OK })],
  ],
  [
    'GET',
    [
      1,
      (store, [key = '']) => {
        const value = store.get(key);
        return value === undefined || typeof value === 'string' ? bulk(value) : WRONG_TYPE;
      },
    ],
  ],
  ['INCR', [1, (store, [key = '']) => add(store, key, 1)]],
  ['DECR', [1, (store, [key = '']) => add(store, key, -1)]],
  ['INCRBY', [2, (store, [key = '', by]) => add(store, key, Number(by))]],
  ['LPUSH', [2, (store, args) => push(store, args, true)]],
  ['RPUSH', [2, (store, args) => push(store, args, false)]],
  ['LPOP', [1, (store, [key = '']) => pop(store, key, true)]],
  ['RPOP', [1, (store, [key = '']) => pop(store, key, false)]],
  [
    'LRANGE',
    [
      3,
      (store, [key = '', from, to]) => {
        const value = store.get(key) ?? [];
        if (typeof value === 'string') return WRONG_TYPE;
        const end = Number(to) < 0 ? value.length + Number(to) + 1 : Number(to) + 1;
        return list(value.slice(Number(from), Math.max(0, end)));
      },
    ],
  ],
  [
    'LLEN',
    [
      1,
      (store, [key = '']) => {
        const value = store.get(key) ?? [];
        return typeof value === 'string' ? WRONG_TYPE : integer(value.length);
      },
    ],
  ],
  ['EXISTS', [1, (store, keys) => integer(keys.filter((key) => store.has(key)).length)]],
  [
    'DEL',
    [
      1,
      (store, keys) => {
        const known = [...new Set(keys)].filter((key) => store.has(key));
        return { store: known.reduce((now, key) => now.without(key), store), text: integer(known.length) };
      },
    ],
  ],
  [
    'KEYS',
    [
      1,
      (store, [pattern]) =>
        list(pattern === '*' ? [...store.keys()] : [...store.keys()].filter((key) => key === pattern)),
    ],
  ],
  ['DBSIZE', [0, (store) => integer(store.size)]],
  [
    'FLUSHALL',
    [0, (store) => ({ store: [...store.keys()].reduce((now, key) => now.without(key), store), text: OK })],
  ],
]);

/** What a real Redis would do with this command, and this one would get wrong. */
function gapIn(name: string, args: readonly string[]): string | undefined {
  if (!COMMANDS.has(name)) return isRedisCommand(name) ? name : undefined;
  if (name === 'SET' && args.length > 2) return `SET with ${args[2]}`;
  if (name === 'SELECT' && Number(args[0]) > 0) return 'a second database';
  if (name === 'KEYS' && /.[*]|[*].|[?[]/.test(args[0] ?? '')) return 'KEYS with a pattern other than *';
  return name.endsWith('POP') && args.length > 1 ? `${name} with a count` : undefined;
}

export function answerRedis(store: RedisStore, [name = '', ...args]: readonly string[]): Reply {
  const gap = gapIn(name.toUpperCase(), args);
  if (gap !== undefined) return { store, text: `-ERR Kube Orrery: ${gap} is not simulated\r\n` };
  const found = COMMANDS.get(name.toUpperCase());
  if (found === undefined) {
    const told = args.map((word) => `'${word.slice(0, 120)}' `).join('');
    return {
      store,
      text: `-ERR unknown command '${name.slice(0, 120)}', with args beginning with: ${told}\r\n`,
    };
  }
  const [least, run] = found;
  if (args.length < least)
    return { store, text: `-ERR wrong number of arguments for '${name.toLowerCase()}' command\r\n` };
  const reply = run(store, args);
  return typeof reply === 'string' ? { store, text: reply } : reply;
}
