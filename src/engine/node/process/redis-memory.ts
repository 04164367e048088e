/** What Redis' keys take in memory, followed command by command: nobody has to go over all of them. */
import type { RedisStore, RedisValue } from './redis.ts';

/** Of an entry besides its texts: the key's and the value's objects, and its place in the table. */
const ENTRY_IN_BYTES = 72;
const ITEM_IN_BYTES = 11;

function sizeOf(key: string, value: RedisValue | undefined): number {
  if (value === undefined) return 0;
  if (typeof value === 'string') return ENTRY_IN_BYTES + key.length + value.length;
  return value.reduce((sum, item) => sum + item.length + ITEM_IN_BYTES, ENTRY_IN_BYTES + key.length);
}

/** The size of the store after a command, by what it was before: only keys that the command names can have changed, unless it emptied all. */
export function sizeAfter(
  sizeInBytes: number,
  before: RedisStore,
  after: RedisStore,
  command: readonly string[],
): number {
  if (before === after) return sizeInBytes;
  if (after.size === 0) return 0;
  let size = sizeInBytes;
  for (const key of new Set(command.slice(1)))
    size += sizeOf(key, after.get(key)) - sizeOf(key, before.get(key));
  return size;
}
