import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { EMPTY_CPU_ACCOUNT, usedInUs, withWork } from './cpu-quota.ts';
import { type RedisStore, answerRedis } from './redis.ts';
import { sizeAfter } from './redis-memory.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';

const random = (name: string) => new WordStream(new Int32Array(streamSeed(1, name)), 0);

test('without a limit nothing waits, and all work counts at once', () => {
  const { effort, waitInUs } = withWork(EMPTY_CPU_ACCOUNT, 400_000, 0, 1_000_000);
  expect([waitInUs, usedInUs(effort, 0, 1_000_000)]).toEqual([0, 400_000]);
});

test('a quota lets a burst through, then holds back to the limit', () => {
  const cores = 0.5;
  let effort = EMPTY_CPU_ACCOUNT;
  const waits: number[] = [];
  for (let i = 0; i < 4; i += 1) {
    const step = withWork(effort, 40_000, cores, 0);
    effort = step.effort;
    waits.push(step.waitInUs);
  }
  expect(waits).toEqual([0, 60_000, 140_000, 220_000]);
  expect(usedInUs(effort, cores, 220_000)).toBe(160_000);
});

test('nobody uses more than the quota of the time that has passed and one period, and the sum never falls', () => {
  const dice = random('effort');
  for (let run = 0; run < 20; run += 1) {
    const cores = dice.between(1, 20) / 10;
    let effort = EMPTY_CPU_ACCOUNT;
    let nowUs = 0;
    let before = 0;
    for (let i = 0; i < 60; i += 1) {
      nowUs += dice.between(0, 60_000);
      effort = withWork(effort, dice.between(1, 50_000), cores, nowUs).effort;
      const used = usedInUs(effort, cores, nowUs);
      expect(used).toBeGreaterThanOrEqual(before - 1e-3);
      expect(used).toBeLessThanOrEqual(cores * (nowUs + 100_000) + 1e-3);
      before = used;
    }
  }
});

test('the size of what Redis keeps is that of its keys, whatever commands brought them there', () => {
  const dice = random('redis');
  const keys = ['a', 'b', 'list', 'long-name'];
  const sizeOfAll = (store: RedisStore) =>
    [...store].reduce((sum, [key, value]) => {
      const only = SortedMap.from([[key, value]]);
      return sum + sizeAfter(0, SortedMap.empty(), only, ['SET', key]);
    }, 0);
  let store: RedisStore = SortedMap.empty();
  let size = 0;
  for (let i = 0; i < 400; i += 1) {
    const key = dice.pick(keys);
    const command = dice.pick([
      ['SET', key, 'x'.repeat(dice.between(0, 50))],
      ['DEL', key, dice.pick(keys)],
      ['RPUSH', key, 'one', key],
      ['LPOP', key],
      ['INCR', key],
      ['FLUSHALL'],
    ]);
    const reply = answerRedis(store, command);
    size = sizeAfter(size, store, reply.store, command);
    store = reply.store;
    expect(size).toBe(sizeOfAll(store));
  }
});
