import type { Choice, Measure, MessageCondition } from './lesson.ts';
import {
  matchesMessage,
  interpolateMessage,
  interpolateObjects,
  matchingObjectKeys,
  requestsBefore,
} from './condition.ts';
import { clusterOf, nameFor, nameIn } from '../../protocol/cluster-id.ts';
import type { ViewStateDetail } from '../../protocol/view-state.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import { countBefore, type LessonTrace } from './lesson-trace.ts';
import { fieldAtPath, matchesWildcard, type LessonVariables, interpolateVariables } from './pattern.ts';
import type { LessonMoment } from './lesson-moment.ts';

const UNIT_IN_US = { minutes: 60_000_000, seconds: 1_000_000 } as const;

/** What the run says to a question at an instant: a node's name, a number, a part; empty while there is no answer. */
export function evaluateMeasure(
  trace: LessonTrace,
  moments: readonly LessonMoment[],
  us: number,
  { measure, names }: { readonly measure: Measure; readonly names: LessonVariables },
): string {
  switch (measure.kind) {
    case 'field':
      return String(
        fieldAtPath(trace.objectAt(interpolateVariables(measure.of, names), us)?.object, measure.path) ?? '',
      );
    case 'count':
      return String(matchingObjectKeys(trace, us, interpolateObjects(measure, names)).length);
    case 'running':
      return String(containersOf(trace, us, interpolateVariables(measure.pods, names)));
    case 'minutes':
    case 'seconds': {
      const since = moments.find(({ step }) => step.text === measure.since);
      return since === undefined ? '' : String(Math.round((us - since.atUs) / UNIT_IN_US[measure.kind]));
    }
    case 'requests':
      return String(requestsBefore(trace, us, measure.answer));
    case 'leader':
      return leaderOf(trace, us, measure);
    case 'sender':
    case 'messages':
    case 'receivers':
      return measureHops(
        measure.kind,
        messagesLike(trace, sinceOf(measure, moments), us, measure.message, names),
      );
  }
}

/** Counted on the machines, from what each container runtime says of itself. */
function containersOf(trace: LessonTrace, us: number, pods: string): number {
  let count = 0;
  const cluster = clusterOf(pods);
  const nodes = nameIn(cluster, 'nodes/');
  const wanted = nameFor(cluster, pods);
  for (const { key } of trace.objectsAt(us, nodes)) {
    for (const runtime of ['containerd', 'dockerd', 'cri-o']) {
      const detail = trace.viewStateAt(nameIn(cluster, `${runtime}/${key.slice(nodes.length)}`), us)?.detail;
      if (detail?.kind !== 'runtime') continue;
      count += detail.containers.filter(
        ({ pod, state }) => state === 'Running' && matchesWildcard(pod, wanted),
      ).length;
    }
  }
  return count;
}

/** As many machines as a control plane may have. */
const MACHINES_MAX = 7;

/** Who leads by their own account, or the `nth` of those who run and do not. A former leader that was cut off may think so still: the later term is right. */
function leaderOf(
  trace: LessonTrace,
  us: number,
  { of, nth }: Extract<Measure, { readonly kind: 'leader' }>,
): string {
  let leader = { id: '', term: -1 };
  const running: string[] = [];
  for (let i = 1; i <= MACHINES_MAX; i += 1) {
    const id = of === 'etcd' ? `etcd-${i}` : `${of}/cp-${i}`;
    const viewState = trace.viewStateAt(id, us);
    if (viewState === undefined || viewState.status === 'stopped') continue;
    running.push(id);
    const { detail } = viewState;
    const term =
      detail.kind === 'etcd' ? (detail.role === 'Leader' ? detail.term : -1) : isLeading(detail) ? 0 : -1;
    if (term > leader.term) leader = { id, term };
  }
  return nth === 0 ? leader.id : (running.filter((id) => id !== leader.id)[nth - 1] ?? '');
}

const isLeading = (detail: ViewStateDetail): boolean => 'leader' in detail && detail.leader === true;

/** Where counting begins: at an earlier step, else with the lesson. */
function sinceOf(
  measure: Extract<Measure, { readonly message: MessageCondition }>,
  moments: readonly LessonMoment[],
): number {
  const since = 'since' in measure ? moments.find(({ step }) => step.text === measure.since) : undefined;
  return (since ?? moments[0])?.atUs ?? 0;
}

function messagesLike(
  trace: LessonTrace,
  fromUs: number,
  us: number,
  message: MessageCondition,
  names: LessonVariables,
): readonly HopEvent[] {
  const wanted = interpolateMessage(message, names);
  const found: HopEvent[] = [];
  for (let i = countBefore(trace.events, fromUs); i < trace.events.length; i += 1) {
    const event = trace.events[i];
    if (event === undefined || event.atUs > us) break;
    if (event.kind === 'hop' && matchesMessage(event, wanted)) found.push(event);
  }
  return found;
}

function measureHops(kind: 'sender' | 'messages' | 'receivers', hops: readonly HopEvent[]): string {
  if (kind === 'messages') return String(hops.length);
  if (kind === 'receivers') return String(new Set(hops.map(({ to }) => to)).size);
  return hops[0] === undefined ? '' : kindOfPart(hops[0].from);
}

/** `kube-scheduler/cp-1` → `kube-scheduler`, `etcd-2` → `etcd`. */
export function kindOfPart(part: string): string {
  const kind = part.split('/')[0] ?? part;
  return kind.startsWith('etcd-') ? 'etcd' : kind;
}

/** The run's answer to a question, and the moment that gave it. */
export interface Verdict {
  readonly answer: string;
  readonly moment: LessonMoment;
}

const originalOf = (moment: LessonMoment): LessonMoment => moment.postponedFrom ?? moment;

/** The run's answer to a question; null until the run has come that far. */
export function verdictOf(
  trace: LessonTrace,
  moments: readonly LessonMoment[],
  question: LessonMoment,
): Verdict | null {
  const { ask, kind } = question.step;
  if (ask === null) return null;
  const at = moments.findIndex(({ step }) => step === question.step);
  const later = moments.slice(at + (kind === 'check' && ask.at === '' ? 0 : 1));
  for (const moment of ask.at === '' ? later : later.filter(({ step }) => step.text === ask.at)) {
    const answer = evaluateMeasure(trace, moments.map(originalOf), originalOf(moment).standUs, {
      measure: ask.answer,
      names: moment.names,
    });
    if (answer !== '') return { answer: choiceFor(question, answer), moment };
  }
  return null;
}

/** What there is to choose from, with everything that has a name by now; nothing where one clicks on the map. */
export function choicesAt({ step: { ask }, names }: LessonMoment): readonly Choice[] {
  if (ask === null || typeof ask.places === 'string') return [];
  return ask.places.map(({ value, text }) => ({ value: interpolateVariables(value, names), text }));
}

/** Whether a value that can be given says what the run says: `1+` does for 37. */
export const isCorrectAnswer = (value: string, answer: string): boolean =>
  value === answer || (value.endsWith('+') && Number(answer) >= Number.parseInt(value, 10));

/** The choice that an answer of the run belongs to: 37 to `1+`. What nobody could choose stays as it is. */
function choiceFor(question: LessonMoment, answer: string): string {
  const choices = choicesAt(question);
  if (question.step.ask?.answer.kind === 'seconds') {
    const offBy = ({ value }: Choice) => Math.abs(Number(value) - Number(answer));
    return choices.toSorted((a, b) => offBy(a) - offBy(b))[0]?.value ?? answer;
  }
  const open = choices.filter(({ value }) => isCorrectAnswer(value, answer));
  return choices.some(({ value }) => value === answer) ? answer : (open.at(-1)?.value ?? answer);
}

/** The misconception that an answer betrays, if any. */
export function misconceptionOf(
  { step: { ask }, names }: LessonMoment,
  said: string,
  answer: string,
): string | undefined {
  if (said === answer) return undefined;
  return Object.entries(ask?.wrong ?? {}).find(([value]) => interpolateVariables(value, names) === said)?.[1];
}

/** Text id of what is said to an answer: to a misconception if it betrays one, else what the run did. */
export const feedbackOf = (question: LessonMoment, said: string, answer: string): string =>
  `${question.step.text}.${misconceptionOf(question, said, answer) ?? 'after'}`;
