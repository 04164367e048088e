import { describe, expect, test } from 'vitest';
import type { ActiveFault, Fault } from '../../../protocol/fault.ts';
import { faultBetween, memberFaultsOf, largestConnectedGroup, quorumOf } from './quorum.ts';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
const PLACED = MEMBERS.map((id, i) => ({ id, machine: `cp-${i + 1}` }));
const on = (...faults: readonly Fault[]): readonly ActiveFault[] =>
  faults.map((fault, i) => ({ id: i + 1, fault, sinceUs: 0, lost: 0 }));
const hearing = (...faults: readonly Fault[]) => [...largestConnectedGroup(PLACED, on(...faults))].sort();

describe('who hears whom', () => {
  test('all, while nothing is broken or only slow', () => {
    expect(hearing()).toEqual(MEMBERS);
    expect(hearing({ kind: 'slow', part: 'etcd-2', factor: 8 })).toEqual(MEMBERS);
    expect(hearing({ kind: 'loss', a: 'etcd-1', b: 'etcd-2', share: 0.5 })).toEqual(MEMBERS);
  });

  test('all, over the third, when one link of three is cut', () => {
    expect(hearing({ kind: 'cut', a: 'etcd-1', b: 'etcd-2' })).toEqual(MEMBERS);
  });

  test('two, when the third is cut from both, stopped, paused or isolated', () => {
    const two = ['etcd-1', 'etcd-2'];
    expect(
      hearing({ kind: 'cut', a: 'etcd-3', b: 'etcd-2' }, { kind: 'cut', a: 'etcd-1', b: 'etcd-3' }),
    ).toEqual(two);
    for (const kind of ['stop', 'crash', 'pause', 'isolate'] as const)
      expect(hearing({ kind, part: 'etcd-3' })).toEqual(two);
  });

  test('a machine that is switched off takes its member along, and only that one', () => {
    const off = { kind: 'power-off', machine: 'cp-3' } as const;
    expect(hearing(off)).toEqual(['etcd-1', 'etcd-2']);
    expect(hearing(off, { kind: 'power-off', machine: 'cp-1' })).toEqual(['etcd-2']);
    expect(PLACED.map((member) => memberFaultsOf(member, on(off)).length)).toEqual([0, 0, 1]);
  });

  test('nobody but oneself, when two are gone', () => {
    expect(hearing({ kind: 'crash', part: 'etcd-1' }, { kind: 'isolate', part: 'etcd-2' })).toHaveLength(1);
  });

  test('a fault lies on a link whichever way it was named', () => {
    const faults = on({ kind: 'cut', a: 'etcd-2', b: 'etcd-1' });
    expect(faultBetween('etcd-1', 'etcd-2', faults)?.id).toBe(1);
    expect(faultBetween('etcd-1', 'etcd-3', faults)).toBeUndefined();
  });
});

test('the quorum line names a cut link instead of calling all members connected', () => {
  const cut = { kind: 'cut', a: 'etcd-3', b: 'etcd-1' } as const;
  expect(quorumOf(PLACED, on()).text.code).toBe('xray.etcd.quorum');
  for (const faults of [on(cut), on({ ...cut, kind: 'loss', share: 0.5 }, cut)])
    expect(quorumOf(PLACED, faults).text).toMatchObject({
      code: 'xray.etcd.quorumDespiteCut',
      params: { links: 'etcd-1 ↔ etcd-3', majority: 2 },
    });
  expect(quorumOf(PLACED, on({ kind: 'isolate', part: 'etcd-3' })).text).toMatchObject({
    code: 'xray.etcd.quorum',
    params: { hearing: 2 },
  });
  expect(quorumOf(PLACED, on(cut, { kind: 'stop', part: 'etcd-2' })).text.code).toBe('xray.etcd.noQuorum');
});
