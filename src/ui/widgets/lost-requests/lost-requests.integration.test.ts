import { beforeAll, expect, test } from 'vitest';
import { continueInPlayground } from '../../session/places/open-cluster.ts';
import type { Session } from '../../session/session.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { rerunWithPreStop, canRerunWithPreStop } from './rerun-with-pre-stop.ts';
import { branchDifferenceOf, specOfPod } from './difference.ts';
import { shopWithoutPreStop } from './testing/shop.ts';
import {
  requestCountAt,
  collapseLanes,
  firstTerminationWithLoss,
  type PodLane,
  podLanesOf,
  terminationMarks,
  raceOutcomeAt,
  analyzeTermination,
} from './request-analysis.ts';

const SECOND = 1_000_000;
let session: Session;

beforeAll(async () => {
  session = await shopWithoutPreStop();
}, 200_000);

/** The first Pod that ended on a branch, and the requests around it. */
function endOn(trace: TraceWindow): {
  readonly analysis: NonNullable<ReturnType<typeof analyzeTermination>>;
  readonly lanes: readonly PodLane[];
} {
  const analysis = analyzeTermination(trace, firstTerminationWithLoss(trace));
  if (analysis === null) throw new Error('no Pod has ended');
  const { askedAtUs } = analysis.chains.ending;
  return { analysis, lanes: podLanesOf(trace, analysis, askedAtUs - SECOND, askedAtUs + 1.5 * SECOND) };
}

test('both chains of a Pod that ends are read from the trace, in their order', () => {
  const { analysis } = endOn(session.trace);
  const { askedAtUs, awayAtUs, termAtUs, exitAtUs, proxies, ...rest } = analysis.chains.ending;
  expect(rest).toMatchObject({ verb: 'DELETE', preStop: '' });
  expect([askedAtUs, termAtUs, exitAtUs]).toEqual([askedAtUs, termAtUs, exitAtUs].toSorted((a, b) => a - b));
  expect(proxies.map(({ node }) => node)).toEqual(['node-1', 'node-2', 'node-3']);
  for (const { writtenAtUs } of proxies) expect(writtenAtUs).toBeGreaterThan(awayAtUs);
  expect(analysis.chains.lastWrittenAtUs).toBe(Math.max(...proxies.map(({ writtenAtUs }) => writtenAtUs)));
  expect(Math.min(...terminationMarks(analysis.chains))).toBeGreaterThan(0);
});

test('requests are lost between the two ends, and only those for Pods that are gone', () => {
  const { analysis, lanes } = endOn(session.trace);
  const { askedAtUs, termAtUs, pod } = analysis.chains.ending;
  expect(raceOutcomeAt(analysis.chains, askedAtUs).kind).toBe('open');
  expect(raceOutcomeAt(analysis.chains, session.trace.frontierUs).kind).toBe('early');
  const lostOf = (lane: PodLane | undefined) => lane?.requests.filter(({ isLost }) => isLost) ?? [];
  const own = lostOf(lanes.find((lane) => lane.pod === pod)).map(({ atUs }) => atUs);
  expect(own.length).toBeGreaterThan(3);
  // Whoever is on the way when the container hears of its end comes too late, too.
  expect(Math.min(...own)).toBeGreaterThan(termAtUs - SECOND / 100);
  expect(Math.max(...own)).toBeLessThan(analysis.chains.lastWrittenAtUs);
  for (const lane of lanes) if (lane.toUs === Infinity) expect(lostOf(lane)).toEqual([]);
  // Nobody knows before it happens.
  expect(requestCountAt(lanes, askedAtUs).lost).toBe(0);
  expect(requestCountAt(lanes, session.trace.frontierUs).lost).toBe(lanes.flatMap(lostOf).length);
});

test('a crowd of Pods is drawn in few lanes, and no request gets lost by that', () => {
  const { lanes } = endOn(session.trace);
  const few = collapseLanes(lanes, 2);
  expect(few.map(({ role, pods }) => [role, pods])).toEqual([
    ['ends', 1],
    ['old', lanes.length - 1],
  ]);
  expect(requestCountAt(few, Infinity)).toEqual(requestCountAt(lanes, Infinity));
});

test('the same again with a pause: another branch on which the slower chain is first, and nobody is lost', async () => {
  expect(canRerunWithPreStop(session)).toBe(true);
  await continueInPlayground(session);
  expect(await rerunWithPreStop(session, 'with a pause')).toBe(true);
  const { branch, compare, branches } = session.state;
  expect([branch, branches.find(({ id }) => id === compare)?.name]).toEqual(['main', 'with a pause']);
  const { beside, trace } = session;
  while (beside.frontierUs < trace.frontierUs) await new Promise((goOn) => setTimeout(goOn, 10));
  const { analysis, lanes } = endOn(beside);
  expect(analysis.chains.ending.preStop).toBe('sleep 5 s');
  expect(raceOutcomeAt(analysis.chains, beside.frontierUs).kind).toBe('spare');
  expect(requestCountAt(lanes, Infinity).lost).toBe(0);
  const [a, b] = [trace, beside].map((side) => ({
    journal: [],
    pod: specOfPod(side, endOn(side).analysis.chains.ending.pod),
  }));
  if (a === undefined || b === undefined) throw new Error('two sides');
  const { kind, rows } = branchDifferenceOf(a, b);
  expect(kind).toBe('manifest');
  expect(rows.filter((row) => row.a !== row.b)).toEqual([
    { depth: 3, a: null, b: 'lifecycle: {preStop: {sleep: {seconds: 5}}}' },
  ]);
}, 200_000);

test('Pods that came by a command get their pause by another one', async () => {
  const typed = await shopWithoutPreStop('command');
  await continueInPlayground(typed);
  expect(await rerunWithPreStop(typed, 'with a pause')).toBe(true);
  const { branches, compare } = typed.state;
  const lines = branches.find(({ id }) => id === compare)?.journal.map(({ action }) => action) ?? [];
  expect(lines).toHaveLength(5);
  expect(lines[1]).toMatchObject({ line: expect.stringMatching(/^kubectl patch deployment shop .*preStop/) });
  while (typed.beside.frontierUs < typed.trace.frontierUs) await new Promise((goOn) => setTimeout(goOn, 10));
  expect(endOn(typed.beside).analysis.chains.ending.preStop).toBe('sleep 5 s');
}, 400_000);
