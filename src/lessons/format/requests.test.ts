import { expect, test } from 'vitest';
import type { TraceEvent } from '../../protocol/trace.ts';
import { toEngineAction } from './lesson-action.ts';
import { followLesson } from './follow-lesson.ts';
import type { LessonTrace } from './lesson-trace.ts';
import { verdictOf } from './measure.ts';
import { readLesson } from './read-lesson.ts';

const YAML = `minutes: 1
goal: [{ object: nodes/node-1 }]
steps:
  - question: q
  - say: people
    do: { traffic: "http://192.0.2.10:30080/", per-second: 20, kept-connections: 1, headers: { canary: always } }
    until: { requests: "200", count: 2 }
  - predict: p
    choose: [{ value: 0, text: none }, { value: 1+, text: some }]
    answer: { requests: "E*", at: lost }
  - break: b
    offer: [{ text: off, stop: kube-proxy/node-1 }]
  - say: lost
    until: { requests: "E*", count: 2 }
    names: { lost: { requests: "E*" }, pods: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: q } }
  - check: c
    choose: [1, 2]
    answer: { messages: { message: GET, to: "process/*" }, since: lost }
  - end: e
`;

const { lesson } = readLesson({ id: 'x', yaml: YAML, en: '', chinese: '' });
const URL = 'http://192.0.2.10:30080/';

const note = (atUs: number, part: string, code: string, params = {}): TraceEvent =>
  ({ kind: 'note', id: atUs, atUs, cause: 0, background: false, part, code, params, of: 0 }) as TraceEvent;
const get = (atUs: number, pod: string): TraceEvent =>
  ({
    kind: 'hop',
    id: atUs,
    atUs,
    dueAtUs: atUs + 1,
    from: 'kernel/node-1',
    to: `process/node-1/default/${pod}/shop`,
    verb: 'GET',
    label: '/',
    subject: '',
  }) as TraceEvent;

/** Clients whose counts begin anew at 10, and a request in every step of ten from there on. */
const trace: LessonTrace = {
  cuts: 0,
  frontierUs: 100,
  events: [
    note(10, 'clients', 'root.action', { line: `20/s ${URL}` }),
    get(15, 'shop-a'),
    note(20, 'clients', 'root.timer'),
    get(25, 'shop-b'),
    note(30, 'clients', 'root.timer'),
    note(40, 'kube-proxy/node-1', 'root.fault', { fault: 'stop', part: 'kube-proxy/node-1' }),
    get(45, 'other'),
    note(50, 'clients', 'root.timer'),
    note(60, 'clients', 'root.timer'),
    note(70, 'clients', 'root.timer'),
  ],
  objectAt: (key) => (key === 'nodes/node-1' ? { key, object: {} } : undefined),
  objectsAt: () => [],
  faultsAt: () => [],
  viewStateAt: (part, us) => {
    if (part !== 'clients') return undefined;
    const answers =
      us < 10
        ? [{ code: '200', count: 99 }]
        : [
            { code: '200', count: us < 30 ? Math.floor((us - 5) / 10) : 2 },
            { code: 'ETIMEDOUT', count: us < 45 ? 0 : us < 55 ? 1 : 3 },
          ];
    return { detail: { kind: 'clients', answers } } as unknown as ReturnType<LessonTrace['viewStateAt']>;
  },
};

test('people outside send what the lesson says', () => {
  const [act] = lesson.steps[1]?.acts ?? [];
  expect(act && toEngineAction(act, [])).toEqual({
    kind: 'traffic',
    traffic: { url: URL, perSecond: 20, keptConnections: 1, headers: [['canary', 'always']] },
  });
});

test('requests are counted from the act on, and have a name', () => {
  const { moments, next } = followLesson(lesson, 0)(trace);
  expect(next).toBe('over');
  const at = (text: string) => moments.find(({ step }) => step.text === text);
  expect(at('people')?.atUs).toBe(30);
  expect(at('lost')?.atUs).toBe(60);
  expect(at('lost')?.names).toMatchObject({ lost: '3', pods: '2' });
});

test('a choice such as 1+ takes in every number from there on', () => {
  const { moments } = followLesson(lesson, 0)(trace);
  const answers = moments
    .filter(({ step }) => step.ask !== null)
    .map((moment) => verdictOf(trace, moments, moment)?.answer);
  expect(answers).toEqual(['1+', '0']);
});

test('a step that holds in the middle of a message is still found when an action cuts the trace there', () => {
  const yaml = `minutes: 1
goal: [{ object: nodes/node-1 }]
steps:
  - question: q
  - { say: sent, until: { message: GET } }
  - { say: next, do: { kubectl: get pods } }
  - end: e
`;
  const { lesson: waiting } = readLesson({ id: 'x', yaml, en: '', chinese: '' });
  const events = [{ ...get(10, 'shop-a'), dueAtUs: 30 }];
  const holdAt = (frontierUs: number) =>
    followLesson(waiting, 0)({ ...trace, events, frontierUs }).moments[1]?.standUs;
  expect([19, 20, 100].map(holdAt)).toEqual([undefined, 20, 20]);
});
