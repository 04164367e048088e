import type { HopEvent, PhaseEvent, TraceEvent } from '../../protocol/trace.ts';
import type { Condition, Fields, MessageCondition } from './lesson.ts';
import type { LessonTrace } from './lesson-trace.ts';
import { fieldAtPath, matchesWildcard, type LessonVariables, interpolateVariables } from './pattern.ts';

type ObjectCondition = Extract<Condition, { readonly kind: 'object' }>;

/** A condition that came true: by which event (none: it was so already), and which object it is about. */
export interface ConditionMatch {
  readonly event: TraceEvent | null;
  /** Key of the object, or empty. */
  readonly about: string;
}

export const interpolateMessage = (message: MessageCondition, names: LessonVariables): MessageCondition => ({
  ...message,
  from: interpolateVariables(message.from, names),
  to: interpolateVariables(message.to, names),
  about: interpolateVariables(message.about, names),
});

type Objects = Pick<ObjectCondition, 'key' | 'has'>;

export const interpolateObjects = ({ key, has }: Objects, names: LessonVariables): Objects => ({
  key: interpolateVariables(key, names),
  has: Object.fromEntries(
    Object.entries(has).map(([path, value]) => [
      path,
      typeof value === 'string' ? interpolateVariables(value, names) : value,
    ]),
  ),
});

/** The condition with everything put in that has a name by now. */
export function interpolateCondition(condition: Condition, names: LessonVariables): Condition {
  switch (condition.kind) {
    case 'message':
      return interpolateMessage(condition, names);
    case 'state':
      return { ...condition, about: interpolateVariables(condition.about, names) };
    case 'object':
      return { ...condition, ...interpolateObjects(condition, names) };
    case 'prints':
      return { ...condition, text: interpolateVariables(condition.text, names) };
    case 'requests':
      return condition;
  }
}

const isAny = (pattern: string, text: string): boolean => pattern === '' || matchesWildcard(text, pattern);

/** Whether a message is the one that is meant; `about` is the object it concerns, or its address. */
export function matchesMessage(hop: HopEvent, { verb, from, to, about }: MessageCondition): boolean {
  return (
    matchesWildcard(hop.verb, verb) &&
    isAny(from, hop.from) &&
    isAny(to, hop.to) &&
    (isAny(about, hop.subject) || matchesWildcard(hop.label, about))
  );
}

/** The stored objects whose keys match a pattern at an instant. */
export function objectsMatching<T extends { readonly key: string }>(
  trace: { readonly objectsAt: (us: number, prefix: string) => readonly T[] },
  us: number,
  pattern: string,
): readonly T[] {
  return trace.objectsAt(us, pattern.split('*')[0] ?? '').filter(({ key }) => matchesWildcard(key, pattern));
}

/** Keys of the stored objects that match a pattern and have these fields at an instant. */
export function matchingObjectKeys(trace: LessonTrace, us: number, { key, has }: Objects): readonly string[] {
  const near = key.includes('*') ? objectsMatching(trace, us, key) : [trace.objectAt(key, us)];
  return near.flatMap((stored) =>
    stored !== undefined && hasFields(stored.object, has) ? [stored.key] : [],
  );
}

export function hasFields(object: unknown, fields: Fields): boolean {
  return Object.entries(fields).every(([path, wanted]) => {
    const value = fieldAtPath(object, path);
    if (value === undefined || value === null || value === '') return false;
    return typeof wanted === 'string' ? matchesWildcard(String(value), wanted) : value === wanted;
  });
}

/** The part that stands for everybody outside the cluster. */
export const CLIENTS = 'clients';

/** The number of external requests by result. */
export function answersBefore(
  trace: LessonTrace,
  us: number,
): readonly { readonly code: string; readonly count: number }[] {
  const detail = trace.viewStateAt(CLIENTS, us - 1)?.detail;
  return detail?.kind === 'clients' ? detail.answers : [];
}

/** How many requests from outside have come to such an end before an instant: at the instant itself others may begin, and the count with them. */
export function requestsBefore(trace: LessonTrace, us: number, answer: string): number {
  return answersBefore(trace, us).reduce(
    (sum, { code, count }) => sum + (matchesWildcard(code, answer) ? count : 0),
    0,
  );
}

/** Whether the state of the cluster is as the condition says; one about a passing event is never "so already". */
export function holdsInState(trace: LessonTrace, us: number, condition: Condition): ConditionMatch | null {
  if (condition.kind !== 'object') return null;
  const found = matchingObjectKeys(trace, us, condition);
  const enough = condition.count === null ? found.length > 0 : found.length === condition.count;
  return enough ? { event: null, about: found[0] ?? '' } : null;
}

const isState = (
  event: TraceEvent,
  { chart, to, about }: Extract<Condition, { readonly kind: 'state' }>,
): event is PhaseEvent =>
  event.kind === 'phase' && event.chart === chart && event.to === to && isAny(about, event.subject);

/** An answer leaves no event where it arrives: they are counted whenever people outside do something. */
const hasCounted = (
  trace: LessonTrace,
  event: TraceEvent,
  { answer, count }: Extract<Condition, { readonly kind: 'requests' }>,
): boolean =>
  event.kind === 'note' && event.part === CLIENTS && requestsBefore(trace, event.atUs, answer) >= count;

/** Whether an event makes the condition true. */
export function eventMeetsCondition(
  trace: LessonTrace,
  event: TraceEvent,
  condition: Condition,
): ConditionMatch | null {
  switch (condition.kind) {
    case 'message':
      return event.kind === 'hop' && matchesMessage(event, condition)
        ? { event, about: event.subject }
        : null;
    case 'state':
      return isState(event, condition) ? { event, about: event.subject } : null;
    case 'prints':
      return event.kind === 'log' &&
        event.source === condition.session &&
        event.stream !== 'prompt' &&
        event.text.includes(condition.text)
        ? { event, about: '' }
        : null;
    case 'requests':
      return hasCounted(trace, event, condition) ? { event, about: '' } : null;
    case 'object': {
      if (event.kind !== 'object' || !matchesWildcard(event.key, condition.key)) return null;
      const met = holdsInState(trace, event.atUs, condition);
      if (met === null) return null;
      const own = matchingObjectKeys(trace, event.atUs, condition).includes(event.key);
      return { event, about: own ? event.key : met.about };
    }
  }
}
