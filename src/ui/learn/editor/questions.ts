import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import type { LessonTrace } from '../../../lessons/format/lesson-trace.ts';
import type { Text } from '../../../protocol/text.ts';
import { podPhaseEffects } from './effects.ts';
import { podKeyPattern, nameOfKey } from './pod-key-pattern.ts';

/** Something that the run has an answer to, and that a learner can be asked. */
export interface QuestionCandidate {
  readonly id: string;
  /** What of the step says how it is answered: `click` or `choose`, and `answer`. */
  readonly fields: DraftStep;
  /** What the run of the session answers, where there is something to choose from. */
  readonly now?: string;
  /** The question, and what is said to its answer, as a beginning for whoever writes the lesson. */
  readonly ask: Text;
  readonly after: Text;
}

const PODS_MAX = 6;

/** What the run can be asked at an instant. There is always something. Pods that were there at `startUs` come last. */
export function questionCandidatesAt(
  trace: LessonTrace,
  us: number,
  startUs: number,
): readonly QuestionCandidate[] {
  const familiesAt = (atUs: number) =>
    new Set(trace.objectsAt(atUs, 'pods/default/').map(({ key, object }) => podKeyPattern(key, object)));
  const earlier = familiesAt(startUs);
  const of = [...familiesAt(us)]
    .sort((a, b) => Number(earlier.has(a)) - Number(earlier.has(b)))
    .slice(0, PODS_MAX);
  return [
    ...of.filter((key) => !key.endsWith('*')).map((key) => nodeOf(key)),
    ...of.filter((key) => key.endsWith('*')).map((key) => countOf(trace, us, key)),
    ...(of.length === 0 ? [] : [creator]),
    ...of.filter((key) => !key.endsWith('*')).map((key) => phaseOf(trace, us, key)),
    nodeCount(trace, us),
  ];
}

const text = (code: string, name = ''): Text => ({
  code: `maker.ask.${code}`,
  params: { name, answer: '{answer}' },
});

function nodeOf(key: string): QuestionCandidate {
  const name = nameOfKey(key);
  return {
    id: `node ${key}`,
    fields: { click: 'node', answer: { field: 'spec.nodeName', of: key } },
    ask: text('node', name),
    after: text('node.after', name),
  };
}

function phaseOf(trace: LessonTrace, us: number, key: string): QuestionCandidate {
  const name = nameOfKey(key);
  const now = String(podPhaseEffects(trace, us, key)[0]?.text.params?.['phase'] ?? 'Running');
  return {
    id: `phase ${key}`,
    fields: {
      choose: [...new Set(['Pending', 'Running', now])],
      answer: { field: 'status.phase', of: key },
    },
    now,
    ask: text('phase', name),
    after: text('phase.after', name),
  };
}

function countOf(trace: LessonTrace, us: number, key: string): QuestionCandidate {
  const name = nameOfKey(key);
  const running = podPhaseEffects(trace, us, key).find(
    ({ text: said }) => said.params?.['phase'] === 'Running',
  );
  const count = Number(running?.text.params?.['count'] ?? 0);
  return {
    id: `count ${key}`,
    fields: {
      choose: around(count),
      answer: { count: key, has: { 'status.phase': 'Running' } },
    },
    now: String(count),
    ask: text('count', name),
    after: text('count.after', name),
  };
}

/** `sender` takes the first matching message, so the question has to be about the first Pod. */
const creator: QuestionCandidate = {
  id: 'creator',
  fields: { click: 'part', answer: { sender: { message: 'POST', about: '*/namespaces/default/pods*' } } },
  ask: text('creator'),
  after: text('creator.after'),
};

function nodeCount(trace: LessonTrace, us: number): QuestionCandidate {
  const count = trace.objectsAt(us, 'nodes/').length;
  return {
    id: 'nodes',
    fields: { choose: around(count), answer: { count: 'nodes/*' } },
    now: String(count),
    ask: text('nodes'),
    after: text('nodes.after'),
  };
}

/** The answer, and what somebody may believe. */
const around = (count: number): readonly number[] =>
  count === 0 ? [0, 1, 2] : [count - 1, count, count + 1];
