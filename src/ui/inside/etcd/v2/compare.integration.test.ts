import { expect, test } from 'vitest';
import { kubectl, MEMBERS, etcdTraceOf } from '../testing/etcd-trace.ts';
import { compareStores } from './compare.ts';
import { Replay } from './replay.ts';
import { treeLines } from './tree-lines.ts';

const SECOND = 1_000_000;

test('both stores tell the same run: the old one forgets by number of changes, the new one by time', () => {
  const trace = etcdTraceOf(
    'nodes-100',
    [
      [10, kubectl('kubectl run web --image=nginx:1.27')],
      [20, kubectl('kubectl label pod web tier=front')],
      [23, kubectl('kubectl delete pod web --grace-period=0 --force')],
      [110, kubectl('kubectl run shop --image=nginx:1.27')],
    ],
    [5 * SECOND, 22 * SECOND, 125 * SECOND],
  );
  const replay = new Replay(trace);
  const at = (second: number, away: number) => {
    const found = compareStores(replay, trace, MEMBERS, second * SECOND, away * SECOND);
    if (found === null) throw new Error('etcd was looked at by then');
    return found;
  };

  const early = at(22, 17);
  expect(early.rows[0]).toMatchObject({ key: '/registry/pods/default/web' });
  expect(early.rows[0]?.versions).toHaveLength(4);
  expect(early.v2.caught).toEqual({ changes: expect.any(Number) });
  expect(early.v2.caught).toEqual(early.v3.caught);

  const late = at(125, 120);
  // Every change has an index of its own in both.
  expect(late.v3.revision - late.v2.index).toBe(1);
  expect(late.rows.slice(0, 2).map(({ key, index }) => [key, index > 0])).toEqual([
    ['/registry/pods/default/shop', true],
    ['/registry/pods/default/web', false],
  ]);
  expect(late.rows[1]?.versions.at(-1)?.isDeleted).toBe(true);
  expect(treeLines(late.rows).map(({ name }) => name)).not.toContain('web');
  expect(late.v2.caught).toEqual({
    refusal: expect.stringMatching(
      /^401 The event in requested index is outdated and cleared \(.*\[\d+\/\d+\]\)$/,
    ),
  });
  expect(late.v3.caught).toEqual({ changes: expect.any(Number) });
  expect(late.v2.sinceUs / SECOND).toBeGreaterThan(5);

  // Going back gives what was there then.
  expect(at(22, 17)).toEqual(early);
}, 120_000);
