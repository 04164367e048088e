import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/fault.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { etcdMembersViewAt } from './etcd-members.ts';

const IDS = ['etcd-1', 'etcd-2', 'etcd-3'];

const ALL = IDS.map((id) => ({ id, part: id, isLearner: false }));

interface Member {
  readonly role: 'Follower' | 'PreCandidate' | 'Candidate' | 'Leader';
  readonly leader: string;
  readonly clusterId?: string;
  readonly members?: typeof ALL;
}

function traceOf(members: readonly Member[], faults: readonly Fault[] = []): TraceWindow {
  const viewStateAt = (id: string) => ({
    place: `cp-${id.slice(-1)}`,
    detail: { kind: 'etcd', clusterId: 'first', memberId: id, members: ALL, ...members[IDS.indexOf(id)] },
  });
  return {
    viewStateAt,
    faultsAt: () => faults.map((fault, id) => ({ id, fault })),
  } as unknown as TraceWindow;
}

const calm = IDS.map((id): Member => ({ role: id === 'etcd-1' ? 'Leader' : 'Follower', leader: 'etcd-1' }));
const statesOf = (trace: TraceWindow) => etcdMembersViewAt(trace, 0, IDS).states.map(([, state]) => state);

test('one card stands for members that follow one leader', () => {
  expect(etcdMembersViewAt(traceOf(calm), 0, IDS)).toMatchObject({ agree: true, working: 3, canWrite: true });
});

test('a crashed one shows all three, and two of them still write', () => {
  const trace = traceOf(calm, [{ kind: 'crash', part: 'etcd-3' }]);
  expect(etcdMembersViewAt(trace, 0, IDS)).toMatchObject({ agree: false, working: 2, canWrite: true });
  expect(statesOf(trace)).toEqual(['leads', 'follows', 'crash']);
});

test('one alone writes nothing', () => {
  const alone = calm.map((): Member => ({ role: 'Follower', leader: '' }));
  const trace = traceOf(alone, [
    { kind: 'crash', part: 'etcd-1' },
    { kind: 'pause', part: 'etcd-2' },
  ]);
  expect(etcdMembersViewAt(trace, 0, IDS)).toMatchObject({
    agree: false,
    working: 1,
    canWrite: false,
    isElecting: false,
  });
  expect(statesOf(trace)).toEqual(['crash', 'pause', 'waits']);
});

test('one whose links are all cut is cut off, one with a link left is not', () => {
  const both: readonly Fault[] = [
    { kind: 'cut', a: 'etcd-1', b: 'etcd-3' },
    { kind: 'cut', a: 'etcd-3', b: 'etcd-2' },
  ];
  expect(statesOf(traceOf(calm, both))).toEqual(['leads', 'follows', 'cut']);
  expect(statesOf(traceOf(calm, both.slice(0, 1)))).toEqual(['leads', 'follows', 'follows']);
});

test('an election shows who asks for votes', () => {
  const election = calm.map(
    (_, index): Member => ({ role: index === 1 ? 'Candidate' : 'Follower', leader: '' }),
  );
  expect(statesOf(traceOf(election))).toEqual(['waits', 'votes', 'waits']);
  expect(etcdMembersViewAt(traceOf(election), 0, IDS)).toMatchObject({
    agree: false,
    working: 3,
    canWrite: false,
    isElecting: true,
  });
});

test('a member that was restored alone is split off from the others', () => {
  const restored: Member = { role: 'Leader', leader: 'etcd-3', clusterId: 'new', members: ALL.slice(2) };
  expect(statesOf(traceOf(calm.with(2, restored)))).toEqual(['leads', 'follows', 'outside']);
});

test('a cluster of one writes without its former members', () => {
  const alone = calm.with(0, { role: 'Leader', leader: 'etcd-1', members: ALL.slice(0, 1) });
  const trace = traceOf(alone, [
    { kind: 'stop', part: 'etcd-2' },
    { kind: 'stop', part: 'etcd-3' },
  ]);
  expect(etcdMembersViewAt(trace, 0, IDS)).toMatchObject({ working: 1, voters: 1, canWrite: true });
});
