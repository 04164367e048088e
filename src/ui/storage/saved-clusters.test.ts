import { expect, test } from 'vitest';
import type { SessionStep } from '../../protocol/action.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { joinSessions } from './joined-sessions.ts';
import type { SavedSession, SessionPosition } from './journal.ts';
import { canBeLatest, savedClustersOf } from './saved-clusters.ts';

const run = (line: string, files?: Record<string, string>): SessionStep => ({
  kind: 'act',
  atUs: 20,
  playedToUs: 20,
  action: { kind: 'kubectl', session: 't1', line, ...(files && { files }) },
});
const WORK = run('kubectl create configmap mine');
const LESSON: readonly SessionStep[] = [
  { kind: 'begin', atUs: 10, name: 'A lesson' },
  run('kubectl run web'),
];
const COPY: SessionStep = { kind: 'fork', atUs: 30, name: 'A lesson, your changes' };

function sessionOf(steps: readonly SessionStep[], place: Partial<SessionPosition> = {}): SavedSession {
  return {
    steps,
    place: { seed: 1, preset: 'standard', playheadUs: 30, playedTo: {}, bookmarks: [], ...place },
  };
}

/** The first session is the current one. */
function listOf(sessions: Readonly<Record<string, SavedSession>>) {
  const clusters = savedClustersOf(new Map(Object.entries(sessions)), Object.keys(sessions)[0] ?? '');
  const labels = clusters.map(({ session, branch, origin }) => `${session} ${branch} ${origin}`);
  return { labels, latest: labels[clusters.findIndex(canBeLatest)] };
}

test('a lesson’s run is none of the user’s clusters', () => {
  expect(listOf({ a: sessionOf([WORK, ...LESSON]) }).labels).toEqual(['a main own']);
});

test('work that an earlier release hid behind a lesson’s copy comes first', () => {
  const { labels, latest } = listOf({
    lesson: sessionOf([...LESSON, COPY, run('kubectl get deploy')], { preset: 'ha', usedAtMs: 2_000 }),
    own: sessionOf([WORK], { usedAtMs: 1_000 }),
  });
  expect(labels).toEqual(['own main own', 'lesson branch-3 copy']);
  expect(latest).toBe('own main own');
});

test('a lesson in a session does not make that session’s cluster the latest', () => {
  const { latest } = listOf({
    a: sessionOf([WORK, ...LESSON], { usedAt: { main: 1_000 }, usedAtMs: 3_000 }),
    b: sessionOf([WORK], { usedAt: { main: 2_000 }, usedAtMs: 2_000 }),
  });
  expect(latest).toBe('b main own');
});

test('branches from the past are one cluster, which opens on the one that was used last', () => {
  const fork: SessionStep = { kind: 'fork', atUs: 20, name: 'Try the fix' };
  expect(listOf({ a: sessionOf([WORK, fork, WORK]) }).labels).toEqual(['a branch-2 own']);
  const usedAt = { main: 2, 'branch-2': 1 };
  expect(listOf({ a: sessionOf([WORK, fork, WORK], { usedAt }) }).labels).toEqual(['a main own']);
});

test('a reset starts another cluster, and work that was undone still counts', () => {
  const steps = [WORK, { kind: 'undo' }, { kind: 'begin', atUs: 10 }] as const;
  const { labels } = listOf({ a: sessionOf(steps, { usedAt: { 'branch-2': 5 } }) });
  expect(labels).toEqual(['a branch-2 own', 'a main own']);
});

test('the sample, a What if copy, an unopened link and a failed session are listed but never the latest', () => {
  const { labels, latest } = listOf({
    sample: sessionOf([run('kubectl apply -f shop.yaml', { 'shop.yaml': '' })], { preset: FULL_PRESET }),
    copy: sessionOf([...LESSON, COPY, WORK], { usedAt: { 'branch-3': 0 } }),
    link: sessionOf([WORK], { guest: 'abc', usedAt: { main: 0 } }),
    'failed a': sessionOf([WORK], { usedAt: { main: 5 } }),
  });
  expect(labels.map((label) => label.split(' ').at(-1) ?? '').sort()).toEqual([
    'copy',
    'failed',
    'link',
    'sample',
  ]);
  expect(latest).toBeUndefined();
});

test('two tabs’ clusters keep their times when their sessions are joined', () => {
  const tab = (atMs: number) => sessionOf([WORK], { usedAt: { main: atMs } });
  expect(listOf({ a: joinSessions(tab(2), tab(1)).saved }).labels).toEqual(['a main own', 'a branch-2 own']);
  expect(listOf({ a: joinSessions(tab(1), tab(2)).saved }).labels).toEqual(['a branch-2 own', 'a main own']);
});
