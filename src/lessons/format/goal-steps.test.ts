import { expect, test } from 'vitest';
import type { TraceEvent } from '../../protocol/trace.ts';
import { toEngineAction, interpolateAction } from './lesson-action.ts';
import { followLesson } from './follow-lesson.ts';
import type { LessonTrace } from './lesson-trace.ts';
import { choicesAt, feedbackOf, verdictOf } from './measure.ts';
import { readLesson } from './read-lesson.ts';

const YAML = `minutes: 1
goal: [{ object: pods/default/web }]
steps:
  - question: q
    names: { leader: { leader: etcd }, other: { leader: etcd, nth: 1 } }
  - try: t
    hints: 2
    solution: { kubectl: "label pod web tier=front" }
  - say: labelled
    until: { object: pods/default/web, has: { metadata.labels.tier: "*" } }
  - check: who
    choose: ["{leader}", "{other}"]
    answer: { leader: etcd }
    wrong: { "{other}": it-follows }
  - check: when
    choose: [0, 15, 60]
    answer: { seconds-since: q, at: e }
  - say: slow
    stage: { delay: "{leader} ~ {other}", by-ms: 500 }
  - end: e
    do: { heal: links }
`;
const { lesson } = readLesson({ id: 'x', yaml: YAML, en: '', chinese: '' });
const SECOND = 1_000_000;

const did = (atUs: number, line: string): TraceEvent =>
  ({ kind: 'note', id: atUs, atUs, code: 'root.action', part: 'kubectl', params: { line } }) as never;
const faulted = (atUs: number, params: object): TraceEvent =>
  ({ kind: 'note', id: atUs, atUs, code: 'root.fault', part: '', params }) as never;
const changed = (atUs: number): TraceEvent =>
  ({ kind: 'object', id: atUs, atUs, key: 'pods/default/web' }) as never;

/** A Pod that has its label from an instant on; etcd-2 leads, and etcd-1 was the leader of an earlier term. */
const traceOf = (events: readonly TraceEvent[], labelledAtUs = Number.POSITIVE_INFINITY): LessonTrace => {
  const objectAt = (key: string, us: number) =>
    key === 'pods/default/web'
      ? { key, object: { metadata: { labels: us >= labelledAtUs ? { tier: 'x' } : {} } } }
      : undefined;
  const terms: Readonly<Record<string, number>> = { 'etcd-1': 3, 'etcd-2': 4 };
  return {
    cuts: 0,
    frontierUs: 100 * SECOND,
    events,
    objectAt,
    objectsAt: () => [],
    faultsAt: () => [],
    viewStateAt: (part) =>
      terms[part] === undefined
        ? undefined
        : ({ status: 'ready', detail: { kind: 'etcd', role: 'Leader', term: terms[part] } } as never),
  };
};
const told = (trace: LessonTrace) => {
  const { moments, next, triedAtUs } = followLesson(lesson, 0)(trace);
  return { steps: moments.map(({ step }) => step.text), next, triedAtUs };
};

test('a goal is reached by the line of the lesson, and by any other that leads there', () => {
  const lines = ['kubectl label pod web tier=front', 'kubectl edit pod web', 'kubectl apply -f web.yaml'];
  for (const line of lines) {
    const trace = traceOf([did(10, line), changed(20)], 20);
    expect(told(trace).steps.slice(0, 3)).toEqual(['q', 't', 'labelled']);
  }
});

test('the acts on the way to a goal are counted, and looking is not', () => {
  const taken = (...lines: readonly string[]) =>
    followLesson(lesson, 0)(traceOf([...lines.map((line, i) => did(10 + i, line)), changed(20)], 20))
      .moments[2]?.actsTaken;
  expect(taken('kubectl get pods', 'kubectl label pod web tier=front')).toBe(1);
  expect(taken('kubectl label pod wbe tier=front', 'kubectl get pods', 'kubectl edit pod web')).toBe(2);
});

test('who only looks has not tried, and who has tried in vain is offered the same again', () => {
  const waiting = { steps: ['q', 't'], next: [expect.objectContaining({ kind: 'kubectl' })] };
  expect(told(traceOf([did(10, 'kubectl get pods'), changed(20)]))).toEqual({ ...waiting, triedAtUs: 0 });
  expect(told(traceOf([did(10, 'kubectl label pod web x=y'), changed(20)]))).toEqual({
    ...waiting,
    triedAtUs: 10,
  });
});

test('what came true without anybody doing anything is no goal that was reached', () => {
  expect(told(traceOf([changed(20)], 20)).steps).toEqual(['q', 't']);
  expect(told(traceOf([did(30, 'kubectl delete pod other'), changed(40)], 20)).steps).toEqual(['q', 't']);
});

test('answers may be named by the run, and of seconds the nearest is right', () => {
  const events = [
    did(10, 'kubectl label pod web tier=front'),
    changed(20),
    faulted(16 * SECOND, { fault: 'delay', a: 'etcd-2', b: 'etcd-1' }),
  ];
  const trace = traceOf(events, 20);
  const { moments } = followLesson(lesson, 0)(trace);
  const [who, when] = moments.filter(({ step }) => step.ask !== null);
  if (who === undefined || when === undefined) throw new Error('both questions are asked');
  expect(choicesAt(who).map(({ value }) => value)).toEqual(['etcd-2', 'etcd-1']);
  expect(verdictOf(trace, moments, who)?.answer).toBe('etcd-2');
  expect(feedbackOf(who, 'etcd-1', 'etcd-2')).toBe('who.it-follows');
  expect(moments.at(-1)?.step.text).toBe('e');
  expect(verdictOf(trace, moments, when)?.answer).toBe('15');
});

test('a stage direction is a real fault, and can be healed by itself', () => {
  const [stage] = lesson.steps[5]?.acts ?? [];
  const [heal] = lesson.steps[6]?.acts ?? [];
  if (stage === undefined || heal === undefined) throw new Error('both are done');
  const fault = { kind: 'delay', a: 'etcd-2', b: 'etcd-1', delayInUs: 500_000 } as const;
  expect(toEngineAction(interpolateAction(stage, { leader: 'etcd-2', other: 'etcd-1' }), [])).toEqual({
    kind: 'fault',
    fault,
  });
  const on = [
    { id: 1, fault: { kind: 'crash', part: 'etcd-3' }, sinceUs: 0, lost: 0 },
    { id: 2, fault, sinceUs: 0, lost: 0 },
  ] as const;
  expect(toEngineAction(heal, on)).toEqual({ kind: 'faults', begin: [], heal: [2] });
});

const PREPARED = `minutes: 1
goal: [{ object: pods/default/web }]
setup:
  - do: { kubectl: "label pod web tier=front" }
    until: { object: pods/default/web, has: { metadata.labels.tier: "*" } }
    wait: 5s
steps:
  - question: q
  - end: e
`;

test.each([
  ['after its wait', [], 5 * SECOND + 20],
  ['at an action that ends the wait', [did(2 * SECOND, 'kubectl delete pod other')], 2 * SECOND],
])('the opening question follows the setup, %s', (_, more, fromUs) => {
  const prepared = readLesson({ id: 'x', yaml: PREPARED, en: '', chinese: '' }).lesson;
  const trace = traceOf([did(10, 'kubectl label pod web tier=front'), changed(20), ...more], 20);
  const [first] = followLesson(prepared, 0)(trace).moments;
  expect(first?.step.text).toBe('q');
  expect(first?.standUs).toBeCloseTo(fromUs, -2);
});
