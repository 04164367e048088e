import { describe, expect, test } from 'vitest';
import type { Action } from '../../../../protocol/action.ts';
import type { Fault } from '../../../../protocol/fault.ts';
import { parseSubjects } from '../../../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { historyAt } from './history.ts';
import { connectedOf, leaderOf, memberAt } from './members.ts';
import { type Motion, motionOf, poseAt } from './motion.ts';
import { type RaftStep, raftStepOf } from './raft-step.ts';

const IDS = ['etcd-1', 'etcd-2', 'etcd-3'];
const SECOND = 1_000_000;
const POD = 'pods/default/web';
const RUN_POD: Action = { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' };

const inject = (fault: Fault): Action => ({ kind: 'fault', fault });
const posesOf = (motion: Motion) => Array.from({ length: 201 }, (_, i) => poseAt(motion, i / 200));

function stepOf(named: readonly string[]): RaftStep {
  const { form, subjects } = parseSubjects(named);
  return raftStepOf({ keys: form?.keys ?? [], subjects });
}

function openCluster(preset = 'standard') {
  const { trace, act, runTo } = openStoryHarness(1, preset);
  const leader = leaderOf(IDS.map((id) => memberAt(trace, id, trace.frontierUs - 1)))?.id ?? '';
  return {
    trace,
    leader,
    followers: IDS.filter((id) => id !== leader),
    /** Returns the instant of the action. */
    play: (action: Action, seconds: number) => {
      const us = trace.frontierUs;
      act(action);
      runTo(us + seconds * SECOND);
      return us;
    },
    motion: (fromUs: number, standUs: number, ...subjects: readonly string[]) =>
      motionOf(trace, IDS, { atUs: fromUs + 0.25, standUs }, stepOf(subjects)),
  };
}

test('the subjects choose the form', () => {
  const formOf = (...subjects: readonly string[]) => stepOf(subjects).form;
  expect([
    formOf('raft:log:etcd-1'),
    formOf('raft:wal', POD),
    formOf('raft:v2'),
    formOf('raft:votes'),
  ]).toEqual(['logs', 'layers', 'history', 'election']);
});

test('a write skips a member that is cut off, and is answered only after its commit', () => {
  const { trace, leader, followers, play, motion } = openCluster();
  const [near = '', far = ''] = followers;
  play(inject({ kind: 'cut', a: leader, b: far }), 0.01);
  const fromUs = play(RUN_POD, 1);
  const step = motion(fromUs, trace.objectHistory(POD)[0]?.atUs ?? 0, 'raft:commit', POD);
  const { index = 0, appends, fsyncs, response } = step.write ?? {};
  expect(appends?.map(({ to }) => to)).toEqual([near]);
  expect(fsyncs?.map(({ member }) => member)).toEqual(IDS.filter((id) => id !== far));

  const answered = posesOf(step).filter(({ shareOf }) => shareOf(response) > 0);
  expect(answered.length).toBeGreaterThan(10);
  for (const { members } of answered) {
    expect(leaderOf(members)?.committed).toBeGreaterThanOrEqual(index);
    expect(members[IDS.indexOf(far)]?.lastIndex).toBeLessThan(index);
  }
});

test('an isolated member does not count toward the quorum, but one cut link costs nothing', () => {
  const { trace } = openCluster();
  const members = IDS.map((id) => memberAt(trace, id, trace.frontierUs - 1));
  const idsWith = (fault: Fault) => connectedOf(members, [fault]).map(({ id }) => id);
  expect(idsWith({ kind: 'isolate', part: 'etcd-1' })).toEqual(['etcd-2', 'etcd-3']);
  expect(idsWith({ kind: 'cut', a: 'etcd-1', b: 'etcd-2' })).toEqual(IDS);
});

describe('after the leader crashes', () => {
  const { trace, leader, play, motion } = openCluster();
  const crashUs = play(inject({ kind: 'crash', part: leader }), 3);
  const won = trace.events.find(
    (event) => event.kind === 'phase' && event.to === 'Leader' && event.atUs > crashUs,
  );
  const election = motion(crashUs, won?.atUs ?? 0, 'raft:votes');
  const { members } = poseAt(election, 1);
  const row = members.findIndex(({ role }) => role === 'Leader');

  test('the step that holds at the instant of the crash still shows the leader', () => {
    expect(leaderOf(poseAt(motion(crashUs - 1, crashUs, 'raft:members'), 1).members)?.id).toBe(leader);
  });

  test('the crashed member keeps its log', () => {
    const { lastIndex } = memberAt(trace, leader, crashUs - 1);
    expect(members[IDS.indexOf(leader)]).toMatchObject({ down: 'crash', lastIndex });
  });

  test('a timer runs out, and then pre-vote and vote are each visible for a while', () => {
    const poses = posesOf(election);
    const votes = election.rounds.slice(0, 4).flat();
    expect(votes.map(({ verb }) => verb)).toEqual(['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp']);
    for (const hop of votes)
      expect(poses.filter(({ shareOf }) => shareOf(hop) % 1 > 0).length).toBeGreaterThan(15);
    expect([...new Set(poses.map((pose) => pose.members[row]?.role))]).toEqual([
      'Follower',
      'PreCandidate',
      'Candidate',
      'Leader',
    ]);
    expect(Math.min(...election.stops.slice(0, 3).map((stop) => stop.members[row]?.leftInUs ?? 0))).toBe(1);
  });

  test('the next step continues a message that was in flight at the hold', () => {
    const [append] = election.rounds.at(-1) ?? [];
    const next = motion(election.toUs, election.toUs + SECOND / 10, 'raft:logs');
    const held = poseAt(election, 1).shareOf(append);
    expect(held % 1).toBeGreaterThan(0);
    expect([0, 1].map((progress) => poseAt(next, progress).shareOf(append))).toEqual([held, 1]);
  });
});

test('a large Deployment pushes what a watch needs out of the history of v2, but not of v3', () => {
  const { trace, play } = openCluster('ha');
  const isolatedUs = play(inject({ kind: 'isolate', part: 'kube-apiserver/cp-2' }), 0.01);
  play({ ...RUN_POD, line: 'kubectl create deployment web --image=nginx:1.27 --replicas=100' }, 100);
  const healedUs = play({ kind: 'heal-all' }, 0.01);
  expect(historyAt(trace, IDS, isolatedUs).watch).toBeUndefined();
  expect(historyAt(trace, IDS, healedUs).watch?.isBack).toBe(false);
  const { watch, discarded } = historyAt(trace, IDS, healedUs + 1);
  expect(watch).toEqual({
    revision: historyAt(trace, IDS, isolatedUs).revision,
    isBack: true,
    server: 'kube-apiserver/cp-2',
  });
  expect(discarded.v2).toBeGreaterThan(watch?.revision ?? Infinity);
  expect(discarded.v3).toBe(0);
}, 120_000);
