import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { restoreSnapshot, snapshotOf } from './snapshot.ts';
import {
  type Change,
  compareAndDelete,
  compareAndSwap,
  create,
  EMPTY_STORE,
  expire,
  type Failure,
  isFailure,
  oldestEvent,
  removeAll,
  set,
  type Store,
  watch,
} from './store.ts';

const SECOND = 1_000_000;
const pods = { id: 1, key: '/registry/pods', isRecursive: true };

function done(result: Change | Failure): Change {
  if (isFailure(result)) throw new Error(`${result.message} (${result.cause})`);
  return result;
}
const storeOf = (result: Change | Failure): Store => done(result).store;
const refusal = (result: object) =>
  isFailure(result) ? [result.errorCode, result.message, result.cause] : 'none';

/** Writes one key again and again. */
function busy(store: Store, times: number): Store {
  let next = store;
  for (let i = 0; i < times; i += 1) next = storeOf(set(next, '/registry/leases/node-1', String(i)));
  return next;
}

describe('keys', () => {
  test('directories come with the first key below them and have no index of their own', () => {
    const store = storeOf(create(EMPTY_STORE, '/registry/pods/default/web', 'a'));
    expect(store.index).toBe(1);
    expect([...store.nodes.keys()]).toEqual([
      '/registry',
      '/registry/pods',
      '/registry/pods/default',
      '/registry/pods/default/web',
    ]);
    expect(refusal(create(store, '/registry/pods/default/web', 'b'))).toEqual([
      105,
      'Key already exists',
      '/registry/pods/default/web',
    ]);
    expect(refusal(create(store, '/registry/pods/default/web/log', 'b'))[0]).toBe(104);
    expect(refusal(set(store, '/registry/pods', 'b'))[0]).toBe(102);
  });

  test('a change names the index that it is made against', () => {
    const one = storeOf(create(EMPTY_STORE, '/a', '1'));
    const two = storeOf(compareAndSwap(one, '/a', 1, '2'));
    expect(two.nodes.get('/a')).toMatchObject({ value: '2', createdIndex: 1, modifiedIndex: 2 });
    expect(refusal(compareAndSwap(two, '/a', 1, '3'))).toEqual([101, 'Compare failed', '[1 != 2]']);
    expect(refusal(compareAndDelete(two, '/b', 1))[0]).toBe(100);
    expect(storeOf(compareAndDelete(two, '/a', 2)).nodes.size).toBe(0);
  });

  test('a directory goes with everything in it only when that is asked for', () => {
    const store = storeOf(create(storeOf(create(EMPTY_STORE, '/a/b', '1')), '/ab', '2'));
    expect(refusal(removeAll(store, '/a', false))).toEqual([108, 'Directory not empty', '/a']);
    expect(refusal(removeAll(store, '/', true))[0]).toBe(107);
    expect([...storeOf(removeAll(store, '/a', true)).nodes.keys()]).toEqual(['/ab']);
  });

  test('a key with a time to live goes when that is over, with an event and an index', () => {
    const store = storeOf(
      create(storeOf(create(EMPTY_STORE, '/e/1', 'x', 5 * SECOND)), '/e/2', 'y', 9 * SECOND),
    );
    expect(expire(store, 5 * SECOND - 1)).toBe(store);
    const after = expire(store, 5 * SECOND);
    expect(after.index).toBe(3);
    expect(after.events.last()).toMatchObject({ action: 'expire', node: { key: '/e/1' } });
    // Written again without a time, it stays.
    expect(expire(storeOf(set(after, '/e/2', 'z')), 60 * SECOND).nodes.has('/e/2')).toBe(true);
  });
});

describe('a watch', () => {
  test('is one request that one event answers', () => {
    const opened = watch(EMPTY_STORE, pods, 0);
    if (isFailure(opened)) throw new Error(opened.message);
    const other = storeOf(set(opened.store, '/registry/podtemplates/x', '1'));
    expect(other.watchers).toHaveLength(1);
    const { store, answered, event } = done(create(other, '/registry/pods/default/web', '1'));
    expect([event.node.key, answered, store.watchers]).toEqual(['/registry/pods/default/web', [pods], []]);
  });

  test('gets what happened since an index, one event a request, until that is one of the last thousand no more', () => {
    const first = storeOf(create(EMPTY_STORE, '/registry/pods/default/web', '1'));
    const store = busy(storeOf(create(first, '/registry/pods/default/shop', '1')), 998);
    expect(watch(store, pods, 1)).toMatchObject({ answer: { node: { key: '/registry/pods/default/web' } } });
    expect(watch(store, pods, 2)).toMatchObject({ answer: { node: { key: '/registry/pods/default/shop' } } });
    expect(watch(store, pods, 3)).toMatchObject({ answer: null });
    // No Pod has changed, but another key has: the event of `web` is gone.
    const later = busy(store, 1);
    expect(oldestEvent(later)).toBe(2);
    expect(watch(later, pods, 1)).toEqual({
      errorCode: 401,
      message: 'The event in requested index is outdated and cleared',
      cause: 'the requested history has been cleared [2/1]',
      index: 1001,
    });
  });

  test('below a directory hears that it went, and nothing of hidden keys', () => {
    const store = storeOf(create(EMPTY_STORE, '/a/b/c', '1'));
    const opened = watch(store, { id: 2, key: '/a/b/c', isRecursive: false }, 0);
    if (isFailure(opened)) throw new Error(opened.message);
    expect(done(removeAll(opened.store, '/a', true)).answered).toHaveLength(1);
    const above = watch(store, { id: 3, key: '/a', isRecursive: true }, 0);
    if (isFailure(above)) throw new Error(above.message);
    expect(done(create(above.store, '/a/_secret/x', '1')).answered).toEqual([]);
  });
});

test('a snapshot is the whole store as one text, and reads back as it was', () => {
  const random = new WordStream(Int32Array.from(streamSeed(5, 'v2')), 0);
  let store = EMPTY_STORE;
  for (let i = 0; i < 1500; i += 1) {
    const key = `/r/${random.between(0, 9)}/${random.between(0, 9)}`;
    const known = store.nodes.get(key);
    const result =
      known !== undefined && random.between(0, 3) === 0
        ? compareAndDelete(store, key, known.modifiedIndex)
        : set(store, key, `{"i":${i}}`, random.between(0, 4) === 0 ? (i + 50) * SECOND : 0);
    store = expire(storeOf(result), i * SECOND);
  }
  const again = restoreSnapshot(snapshotOf(store, 1_767_603_600), 1_767_603_600);
  expect([...again.nodes]).toEqual([...store.nodes]);
  expect([...again.expiring]).toEqual([...store.expiring]);
  expect([again.index, again.sizeInBytes, oldestEvent(again)]).toEqual([
    store.index,
    store.sizeInBytes,
    oldestEvent(store),
  ]);
  expect(again.events.slice(oldestEvent(store))).toEqual(store.events.slice(oldestEvent(store)));
  // Whoever watched one key finds the same event in both.
  const since = oldestEvent(store) + 5;
  expect(watch(again, { id: 1, key: '/r/3', isRecursive: true }, since)).toMatchObject({
    answer: (watch(store, { id: 1, key: '/r/3', isRecursive: true }, since) as { answer: unknown }).answer,
  });
});
