import { expect, test } from 'vitest';
import type { Decision } from '../../../protocol/view-state.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { checksOf } from '../../narration/decision/checks.ts';
import type { SchedulingCycle } from '../../narration/decision/cycles.ts';
import { decisionSoFar, guessFeedback, filterRejectionAt, checkProgressOf } from './story-model.ts';

const node = (name: string, total: number): Decision['nodes'][number] => ({
  name,
  filters: [
    { plugin: 'NodeName', fits: true, reasons: [] },
    { plugin: 'NodeResourcesFit', fits: total > 0, reasons: total > 0 ? [] : ['Insufficient cpu'] },
  ],
  scores: total > 0 ? [{ plugin: 'NodeResourcesFit', raw: total, normalized: total, weight: 1 }] : [],
  total,
  capacity: { milliCpu: 4000, memoryInBytes: 8 * 1024 ** 3 },
  freeMilliCpu: total > 0 ? 4000 : 500,
  freeMemoryInBytes: 8 * 1024 ** 3,
});

const decision: Decision = {
  pod: 'default/web',
  attempt: 1,
  startedAtUs: 0,
  asks: { milliCpu: 1000, memoryInBytes: 0 },
  nodesInAll: 4,
  nodes: [node('node-1', 50), node('node-2', 0), node('node-3', 70), node('node-4', 70)],
  skippedFilters: [],
  skippedScores: [],
  chosen: 'node-3',
  tied: ['node-3', 'node-4'],
  message: '',
  preemption: null,
};

const points = ['PreFilter', 'Filter', 'PreScore', 'Score', 'NormalizeScore', 'Reserve', 'Bind', 'PostBind'];
const marks = points.map((point, i) => ({
  point,
  atUs: i * 50,
  untilUs: i * 50 + 50,
  event: i + 1,
}));
const cycle: SchedulingCycle = {
  scheduler: 'kube-scheduler/cp-1',
  decision,
  filters: ['NodeName', 'NodeResourcesFit'],
  marks,
  checks: checksOf(decision, marks),
};

test('each step shows one thing more, and nothing that was not reached', () => {
  const counts = cycle.checks.map((_, at) => {
    const { nodes } = decisionSoFar({ cycle, at });
    return nodes.flatMap(({ filters, scores }) => [...filters, ...scores]).length;
  });
  cycle.checks.forEach(({ kind }, at) => {
    const adds = kind === 'filter' || kind === 'score' ? 1 : 0;
    expect((counts[at] ?? 0) - (counts[at - 1] ?? 0)).toBe(adds);
    const { chosen, tied } = decisionSoFar({ cycle, at });
    expect(chosen !== '').toBe(checkProgressOf({ cycle, at }, 'winner', '', 'node-3') !== 'later');
    expect(tied.length > 0).toBe(checkProgressOf({ cycle, at }, 'sum') !== 'later');
  });
  expect(decisionSoFar({ cycle, at: cycle.checks.length - 1 })).toEqual(decision);
});

test('a refusal is known from its own check on', () => {
  const refused = cycle.checks.findIndex(
    ({ plugin, node: name }) => plugin === 'NodeResourcesFit' && name === 'node-2',
  );
  const [, second] = decision.nodes;
  const at = (place: number) => second && filterRejectionAt({ cycle, at: place }, second)?.plugin;
  expect([at(refused - 1), at(refused)]).toEqual([undefined, 'NodeResourcesFit']);
});

test.each([
  ['node-3', 'Your guess was right.'],
  ['node-4', 'node-4 tied. node-3 was picked at random.'],
  ['node-2', 'node-2 was a fair guess, but NodeResourcesFit rejected it.'],
  ['node-1', 'node-1 also fits, but scores 20 points less than node-3.'],
])('a guess of %s is answered kindly and with the reason', (guess, said) => {
  const text = guessFeedback(decision, guess);
  expect(text && translatorFor('en').say(text)).toBe(said);
});
