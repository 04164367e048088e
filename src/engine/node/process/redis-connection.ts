/** One connection to Redis: its commands, and whether it has given the password. */
import { ownValue } from '../../../base/lookup.ts';
import type { Site } from '../../wires/program.ts';
import { answerRedis, list } from './redis.ts';
import { sizeAfter } from './redis-memory.ts';
import type { RedisSnapshot, ServerState } from './types.ts';

type Redis = Extract<Site, { kind: 'redis' }>;

const CONNECTIONS_MAX = 100;
const NO_PASSWORD =
  '-ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?\r\n';
const WRONG_PASSWORD = '-WRONGPASS invalid username-password pair or user is disabled.\r\n';
const DEFAULT_SETTINGS = { maxmemory: '0', 'maxmemory-policy': 'noeviction', appendonly: 'no' };

/** Redis commands: as words from the simulated redis-cli, and as RESP arrays or inline commands from others. */
function commandsOf(body: unknown): readonly (readonly string[])[] {
  if (Array.isArray(body)) return Array.isArray(body[0]) ? (body as string[][]) : [body as string[]];
  const lines = typeof body === 'string' ? body.split(/\r?\n/) : [];
  if (lines[0]?.startsWith('*')) {
    const commands: string[][] = [];
    for (let at = 0; lines[at]?.startsWith('*');) {
      const end = at + 1 + 2 * Math.max(0, Number(lines[at]?.slice(1)) || 0);
      commands.push(lines.slice(at + 1, end).filter((_, i) => i % 2 === 1));
      at = end;
    }
    return commands;
  }
  return lines.flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));
}

function answerConfig({ settings }: Redis, [verb = '', name = '']: readonly string[]): string {
  const value = ownValue({ ...DEFAULT_SETTINGS, ...settings }, name);
  if (verb.toUpperCase() === 'GET' && value !== undefined) return list([name, value]);
  return `-ERR Kube Orrery simulates only CONFIG GET of ${Object.keys(DEFAULT_SETTINGS).join(', ')}\r\n`;
}

export function runRedisCommands(
  site: Redis,
  state: ServerState,
  socket: string,
  body: unknown,
): { readonly next: ServerState; readonly text: string } {
  const { authenticated = [] } = state;
  const wasAllowed = site.password === undefined || authenticated.includes(socket);
  let { store, storeInBytes, snapshot } = state;
  let [isAllowed, text] = [wasAllowed, ''];
  for (const command of commandsOf(body)) {
    const name = command[0]?.toUpperCase();
    if (name === 'AUTH') {
      const isRight = command.at(-1) === site.password;
      isAllowed ||= isRight;
      text += isRight ? '+OK\r\n' : site.password === undefined ? NO_PASSWORD : WRONG_PASSWORD;
    } else if (!isAllowed) text += '-NOAUTH Authentication required.\r\n';
    else if (name === 'CONFIG') text += answerConfig(site, command.slice(1));
    else {
      const reply = answerRedis(store, command);
      storeInBytes = sizeAfter(storeInBytes, store, reply.store, command);
      store = reply.store;
      text += reply.text;
      if (name === 'SAVE') snapshot = { store, storeInBytes };
    }
  }
  // The simulated redis-cli opens a connection for each command, so there is nothing to remember for it.
  const isNew = isAllowed && !wasAllowed && typeof body === 'string';
  const remembered = isNew && { authenticated: [...authenticated, socket].slice(-CONNECTIONS_MAX) };
  return { next: { ...state, store, storeInBytes, ...(snapshot && { snapshot }), ...remembered }, text };
}

/** The keys that outlive the process: all with an append-only file or after a clean shutdown, else those of the last SAVE. */
export function savedKeysOf({
  listeners,
  store,
  storeInBytes,
  snapshot,
  isEnding,
}: ServerState): RedisSnapshot | undefined {
  const site = listeners[0]?.site;
  if (site?.kind !== 'redis') return undefined;
  const isCurrent = site.settings?.['appendonly'] === 'yes' || (isEnding && !site.lacksSnapshots);
  if (!isCurrent) return snapshot;
  return store.size === 0 ? undefined : { store, storeInBytes };
}
