import { describe, expect, test } from 'vitest';
import type { Fault } from '../../../protocol/fault.ts';
import { callLogOf } from './call-log.ts';
import { lastCallMidpoint } from './call-midpoint.ts';
import { callSnapshotAt } from './call-snapshot.ts';
import { runtimeChainsOf } from './runtime-chains.ts';
import { runtimeChains, rosterOf, run } from './testing/run.ts';

test('a road has its stations in the order of a call', () => {
  expect(runtimeChains.map(({ kind, stations }) => [kind, ...stations.map(({ name }) => name)])).toEqual([
    ['dockershim', 'kubelet', 'dockershim', 'dockerd', 'containerd', 'shim', 'runc'],
    ['cri-dockerd', 'kubelet', 'cri-dockerd', 'dockerd', 'containerd', 'shim', 'runc'],
    ['containerd', 'kubelet', 'containerd', 'shim', 'runc'],
    ['cri-o', 'kubelet', 'CRI-O', 'conmon', 'crun'],
  ]);
  expect(runtimeChainsOf(rosterOf('standard'))).toEqual([]);
});

describe('one call on four roads', () => {
  const trace = run();

  test('can be jumped to', () => {
    const atUs = lastCallMidpoint(callLogOf(trace).calls, trace, runtimeChains, 'StartContainer') ?? 0;
    const call = callLogOf(trace).calls.findLast(
      ({ from, verb }) => from === 'kubelet/node-1' && verb === 'StartContainer',
    );
    expect(call?.atUs).toBeLessThan(atUs);
    expect(trace.answerOf(call?.exchange ?? 0)?.dueAtUs).toBeGreaterThan(atUs);
  });

  test('ends in the same image', () => {
    const { columns, deed } = callSnapshotAt(trace, runtimeChains, 14_000_000);
    expect(new Set(columns.map(({ container }) => container?.digest)).size).toBe(1);
    expect(deed).toBeNull();
  });
});

test.each([
  ['dockerd', ['dockerd/node-1', 'dockerd/node-2'], ['again', 'again', 'lives', 'lives']],
  ['containerd', ['containerd/node-1', 'containerd/node-3'], ['lives', 'lives', 'lives', 'lives']],
] as const)('says what a restart of %s did', (program, parts, outcomes) => {
  const trace = run(...parts.map((part): Fault => ({ kind: 'restart', part })));
  const { columns, deed } = callSnapshotAt(trace, runtimeChains, 40_000_000);
  expect(deed?.program).toBe(program);
  expect(columns.map(({ outcome }) => outcome)).toEqual(outcomes);
});
