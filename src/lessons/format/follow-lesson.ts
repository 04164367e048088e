import { fact } from '../../protocol/cited-text.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import { isAlreadyHealed, isMutatingAction, isEventOfAction, interpolateAction } from './lesson-action.ts';
import {
  holdsInState,
  type ConditionMatch,
  eventMeetsCondition,
  interpolateCondition,
  matchingObjectKeys,
  requestsBefore,
} from './condition.ts';
import { hasBlanks } from './has-blanks.ts';
import type { Condition, Lesson, LessonAction, LessonStep } from './lesson.ts';
import { countBefore, type LessonTrace } from './lesson-trace.ts';
import { citeObject, evaluateMeasure } from './measure.ts';
import { fieldAtPath, type LessonVariables, interpolateVariables, shortNameOf } from './pattern.ts';
import type { LessonMoment } from './lesson-moment.ts';

/** How far a lesson has come, and what the next step needs: one of these acts, only time, or nothing, since the lesson is over. */
export interface LessonProgress {
  readonly moments: readonly LessonMoment[];
  /** Where the latest step or setup step holds, and so where the next action runs. */
  readonly heldUs: number;
  readonly next: readonly LessonAction[] | 'time' | 'over';
  /** When the reader last did something else that may lead to what the next step waits for, and has not yet; 0 = nothing. */
  readonly triedAtUs: number;
  /** Set while the next step's action has run, and its conditions do not hold. */
  readonly awaited?: AwaitedStep;
}

interface AwaitedStep {
  readonly step: LessonStep;
  readonly sinceUs: number;
  readonly until: readonly Condition[];
  /** Empty except for the last step. */
  readonly goal: readonly Condition[];
}

/** Place of the search in the trace. */
interface Search {
  /** Events before this one are done with. */
  at: number;
  /** Instant of what was found last. */
  sinceUs: number;
  cause: TraceEvent | null;
  /** Set once the step's condition has held, while its wait runs. */
  met: ConditionMatch | null;
  hasActed: boolean;
  actedAtUs: number;
  actsTaken: number;
  /** Since when the reader goes a way of their own to what the step waits for, and their last act on it; 0 = they do not. */
  ownSinceUs: number;
  triedAtUs: number;
  /** Whether it was looked if the condition holds already. */
  hasLooked: boolean;
  /** The run has skipped an added action, so it was saved by an earlier release. */
  isOlder?: boolean;
  /** Where the search for the current step's condition began. */
  began?: Pick<Search, 'at' | 'sinceUs' | 'cause'>;
}

/**
 * Finds a lesson's steps in a run. What it answers follows from the trace alone, so it does not matter how fast the run was played, in what order
 * it was looked at, or whether the page was opened again in between. It goes on where it stopped as long as nothing was taken back.
 */
export function followLesson(lesson: Lesson, fromUs: number): (trace: LessonTrace) => LessonProgress {
  const current = followWith(lesson, fromUs, initialNames(lesson, 'now'));
  if (Object.keys(lesson.renamed).length === 0) return current;
  const former = followWith(lesson, fromUs, initialNames(lesson, 'was'));
  return (trace) => {
    const [now, was] = [current(trace), former(trace)];
    const hasProgressed = was.heldUs > now.heldUs;
    const hasActed = was.heldUs === now.heldUs && was.next === 'time' && now.next !== 'time';
    return hasProgressed || hasActed ? was : now;
  };
}

/** The variables that a lesson starts with: the current or the former names of its objects. */
export const initialNames = ({ renamed }: Lesson, which: 'now' | 'was' = 'now'): LessonVariables =>
  Object.fromEntries(Object.entries(renamed).map(([variable, names]) => [variable, names[which]]));

function followWith(
  lesson: Lesson,
  fromUs: number,
  initial: LessonVariables,
): (trace: LessonTrace) => LessonProgress {
  let moments: LessonMoment[] = [];
  let search = beginAt(0, fromUs);
  let known: LessonTrace | null = null;
  let cuts = -1;
  const steps = [...lesson.setup, ...lesson.steps];
  const progressWith = (next: LessonProgress['next'], triedAtUs = 0): LessonProgress => ({
    moments: moments.slice(lesson.setup.length),
    heldUs: moments.at(-1)?.standUs ?? fromUs,
    next,
    triedAtUs,
  });
  return (trace) => {
    if (trace !== known || trace.cuts !== cuts) {
      moments = [];
      search = beginAt(countBefore(trace.events, fromUs), fromUs);
      known = trace;
      cuts = trace.cuts;
    }
    for (;;) {
      const step = steps[moments.length];
      if (step === undefined) return progressWith('over');
      if (trace.frontierUs < fromUs) return progressWith('time');
      const names = moments.at(-1)?.names ?? initial;
      const acts = step.acts.map((act) => interpolateAction(act, names));
      const conditions = () => conditionsOf(trace, search.sinceUs, { lesson, step, names });
      if (skipsAction(trace, search, steps, moments.length, names)) {
        search.isOlder = true;
        moments = withMoment(moments, momentOf(trace, step, NOTHING, { search, names, moments }));
        continue;
      }
      // Only its checks decide a task with blanks: a wrong answer may meet the next step's condition too.
      const ownWay = () => (hasBlanks(steps[moments.length - 1]) ? [] : conditions());
      const reached = isActionDue(acts, search) ? findAction(trace, search, acts, ownWay()) : null;
      if (isActionDue(acts, search) && reached === null) return progressWith(acts, search.triedAtUs);
      const overtaker = overtakerOf(trace, steps, moments.length, names);
      search.met ??= reached ?? findStep(trace, search, conditions(), overtaker);
      if (search.met === null)
        return { ...progressWith('time'), awaited: awaitedStep(step, search, conditions()) };
      if (!hasWaited(trace, search, step)) return progressWith('time');
      moments = withMoment(moments, momentOf(trace, step, search.met, { search, names, moments }));
      search = { ...search, ...FRESH };
    }
  };
}

function awaitedStep(step: LessonStep, { sinceUs }: Search, conditions: readonly Condition[]): AwaitedStep {
  const own = step.until === null ? 0 : 1;
  return { step, sinceUs, until: conditions.slice(0, own), goal: conditions.slice(own) };
}

const isActionDue = (acts: readonly LessonAction[], { hasActed, met }: Search): boolean =>
  acts.length > 0 && !hasActed && met === null;

const FRESH = {
  met: null,
  cause: null,
  hasActed: false,
  actedAtUs: 0,
  actsTaken: 0,
  hasLooked: false,
  ownSinceUs: 0,
  triedAtUs: 0,
} as const;

const beginAt = (at: number, sinceUs: number): Search => ({ ...FRESH, at, sinceUs });

/** The last step waits for everything that the lesson wants to have reached. */
function conditionsOf(
  trace: LessonTrace,
  sinceUs: number,
  {
    lesson,
    step,
    names,
  }: { readonly lesson: Lesson; readonly step: LessonStep; readonly names: LessonVariables },
): readonly Condition[] {
  const own = step.until === null ? [] : [step.until];
  return (step.kind === 'end' ? [...own, ...lesson.goal] : own).map((condition) => {
    if (condition.kind !== 'requests') return interpolateCondition(condition, names);
    // The page counts them from the first; the step waits for so many more.
    return { ...condition, count: condition.count + requestsBefore(trace, sinceUs + 1, condition.answer) };
  });
}

/** The next event that is like this, up to an instant; a message must be halfway, where its step holds and the next action cuts the trace. */
function findEvent<T>(
  trace: LessonTrace,
  search: Search,
  untilUs: number,
  look: (event: TraceEvent) => T | null,
): T | null {
  for (; search.at < trace.events.length; search.at += 1) {
    const event = trace.events[search.at] as TraceEvent;
    if (event.atUs > untilUs) return null;
    const found = look(event);
    if (found === null) continue;
    // The dashboard's page shows a response only once it has arrived.
    const atUs = event.kind === 'hop' && event.to === 'browser' ? event.dueAtUs : event.atUs;
    if (event.kind === 'hop' && Math.floor((atUs + event.dueAtUs) / 2) > trace.frontierUs) return null;
    search.at += 1;
    search.sinceUs = Math.max(search.sinceUs, atUs);
    search.cause = event;
    return found;
  }
  return null;
}

const NOTHING: ConditionMatch = { event: null, about: '' };
const ACTED: ConditionMatch = { event: null, about: 'act' };

/**
 * Looks for one of the acts. Where the step waits for a state of the cluster, whatever else the reader does counts as well if it leads there: then that is
 * what it answers, and the act is not needed. Null: nothing was found, or the act, which `search` tells.
 */
function findAction(
  trace: LessonTrace,
  search: Search,
  acts: readonly LessonAction[],
  conditions: readonly Condition[],
): ConditionMatch | null {
  if (acts.some((act) => isAlreadyHealed(trace, search.sinceUs, act))) {
    search.hasActed = true;
    return null;
  }
  const isAboutState = conditions.length > 0 && conditions.every(({ kind }) => kind === 'object');
  // An act is known as soon as it is done, before time goes on.
  const found = findEvent(trace, search, trace.frontierUs, (event) => {
    if (isMutatingAction(event)) search.actsTaken += 1;
    if (acts.some((act) => isEventOfAction(trace, event, act))) return ACTED;
    if (!isAboutState) return null;
    if (isMutatingAction(event)) {
      if (search.ownSinceUs === 0 && !isAllSo(trace, event.atUs, conditions)) search.ownSinceUs = event.atUs;
      search.triedAtUs = event.atUs;
    }
    return search.ownSinceUs === 0 ? null : meetsLast(trace, event, conditions);
  });
  search.hasActed = found === ACTED;
  search.actedAtUs = search.sinceUs;
  return found === ACTED ? null : found;
}

const isAllSo = (trace: LessonTrace, us: number, conditions: readonly Condition[]): boolean =>
  conditions.every((condition) => holdsInState(trace, us, condition) !== null);

/** Whether an event makes the last of the conditions true that was not so yet. */
function meetsLast(
  trace: LessonTrace,
  event: TraceEvent,
  conditions: readonly Condition[],
): ConditionMatch | null {
  const [first] = conditions;
  if (first !== undefined && conditions.length === 1) return eventMeetsCondition(trace, event, first);
  const met = conditions
    .map((condition) => eventMeetsCondition(trace, event, condition))
    .find((one) => one !== null);
  return met !== undefined && isAllSo(trace, event.atUs, conditions) ? met : null;
}

/**
 * Recognizes the lesson's next action. If that comes before a step's condition holds, the run was saved when the
 * step did not exist or waited for less. A read-only command proves this only for an inserted step, because
 * learners type those at any time.
 */
function overtakerOf(
  trace: LessonTrace,
  steps: readonly LessonStep[],
  index: number,
  names: LessonVariables,
): Overtaker {
  const next = steps.slice(index + 1).find(({ acts }) => acts.length > 0);
  const acts = next?.acts.map((act) => interpolateAction(act, names)) ?? [];
  const isInserted = steps[index]?.isNumbered === false;
  const isNextAction = (event: TraceEvent) =>
    event.kind === 'note' && acts.some((act) => isEventOfAction(trace, event, act));
  return {
    isNextAction,
    overtakes: (event) => (isInserted || isMutatingAction(event)) && isNextAction(event),
  };
}

interface Overtaker {
  readonly isNextAction: (event: TraceEvent) => boolean;
  readonly overtakes: (event: TraceEvent) => boolean;
}

/** A run that was saved before a step's action was added goes straight on to the next released action. */
function predatesAction(
  trace: LessonTrace,
  search: Search,
  [step, ...later]: readonly LessonStep[],
  names: LessonVariables,
): boolean {
  if (!step?.isAdded || !isActionDue(step.acts, search)) return false;
  const released = later.find(({ acts, isAdded }) => acts.length > 0 && !isAdded);
  const isActionOf = (event: TraceEvent, { acts }: LessonStep) =>
    acts.some((act) => isEventOfAction(trace, event, interpolateAction(act, names)));
  for (let at = search.at; released && at < trace.events.length; at += 1) {
    const event = trace.events[at] as TraceEvent;
    if (event.kind !== 'note') continue;
    if (isActionOf(event, step)) return false;
    if (isActionOf(event, released)) return true;
  }
  return false;
}

/** No released action follows the summary, which opens the last chapter, but an older run must still reach it. */
function skipsAction(
  trace: LessonTrace,
  search: Search,
  steps: readonly LessonStep[],
  index: number,
  names: LessonVariables,
): boolean {
  const step = steps[index];
  const isSummary = index === steps.findIndex(({ chapter }) => chapter === 'end') && step?.kind === 'say';
  if (isSummary && search.isOlder && step.isAdded && isActionDue(step.acts, search)) return true;
  return predatesAction(trace, search, steps.slice(index), names);
}

/** Another release may meet a condition slightly after the instant at which the saved run acted on it. */
const DRIFT_IN_US = 50_000;

function rewindToEarlyAction(trace: LessonTrace, search: Search, { isNextAction }: Overtaker): void {
  for (let at = search.at - 1; at >= (search.began?.at ?? 0); at -= 1) {
    const event = trace.events[at] as TraceEvent;
    if (event.atUs < search.sinceUs - DRIFT_IN_US) return;
    if (isNextAction(event)) search.at = at;
  }
}

function findStep(
  trace: LessonTrace,
  search: Search,
  conditions: readonly Condition[],
  overtaker: Overtaker,
): ConditionMatch | null {
  const [first] = conditions;
  if (first === undefined) return NOTHING;
  if (!search.hasLooked && isAllSo(trace, search.sinceUs, conditions))
    return holdsInState(trace, search.sinceUs, first);
  if (!search.hasLooked) search.began = { at: search.at, sinceUs: search.sinceUs, cause: search.cause };
  search.hasLooked = true;
  const met = findEvent(trace, search, trace.frontierUs - 1, (event) =>
    overtaker.overtakes(event) ? ACTED : meetsLast(trace, event, conditions),
  );
  if (met !== ACTED && met !== null) rewindToEarlyAction(trace, search, overtaker);
  if (met !== ACTED) return met;
  Object.assign(search, search.began);
  return NOTHING;
}

/** Any action cuts the wait short: the learner's, or the lesson's next one in a run that was saved without the wait. */
function hasWaited(trace: LessonTrace, search: Search, { waitInUs }: LessonStep): boolean {
  if (waitInUs === 0) return true;
  const untilUs = search.sinceUs + waitInUs;
  for (; (trace.events[search.at]?.atUs ?? untilUs) < untilUs; search.at += 1) {
    const event = trace.events[search.at] as TraceEvent;
    if (event.kind === 'note' && /^root\.(?:action|fault)$/.test(event.code)) {
      search.sinceUs = Math.max(search.sinceUs, event.atUs);
      return true;
    }
  }
  if (trace.frontierUs < untilUs) return false;
  search.sinceUs = untilUs;
  return true;
}

/** A step that only acts holds this much later, so that its motion has time to play. */
const ACTION_IN_US = 20;

function momentOf(
  trace: LessonTrace,
  step: LessonStep,
  met: ConditionMatch,
  {
    search,
    names,
    moments,
  }: { readonly search: Search; readonly names: LessonVariables; readonly moments: readonly LessonMoment[] },
): LessonMoment {
  const event = met.event ?? search.cause;
  const atUs = search.sinceUs + (search.hasActed && search.sinceUs === search.actedAtUs ? ACTION_IN_US : 0);
  const standUs =
    met.event?.kind === 'hop' && step.waitInUs === 0 ? Math.floor((atUs + met.event.dueAtUs) / 2) : atUs;
  const metUs = met.event?.atUs ?? atUs;
  const object = trace.objectAt(met.about, metUs)?.object;
  const called = Object.entries(step.names).flatMap(([name, what]) => {
    const { value, evidence } =
      typeof what === 'string'
        ? fact(String(fieldAtPath(object, what) ?? ''), citeObject(trace, met.about, metUs))
        : evaluateMeasure(trace, moments, atUs, { measure: what, names });
    return [
      { name, value, evidence },
      { name: shortNameOf(name), value: value.slice(value.lastIndexOf('-') + 1), evidence },
    ];
  });
  const all: LessonVariables = {
    ...names,
    ...Object.fromEntries(called.map(({ name, value }) => [name, value])),
  };
  const sources = Object.fromEntries(called.map(({ name, evidence }) => [name, evidence]));
  const named = [...step.subjects, ...step.lights].flatMap((light) =>
    keysLike(trace, atUs, interpolateVariables(light, all)),
  );
  const lights = [
    ...lightsOf(met),
    ...(step.until?.kind === 'requests' ? lastReceiverOf(trace, atUs, named) : []),
    ...named,
  ];
  return {
    step,
    atUs,
    standUs,
    event: event?.id ?? 0,
    lights: [...new Set(lights)],
    names: all,
    sources: { ...moments.at(-1)?.sources, ...sources },
    actsTaken: search.actsTaken,
  };
}

function lightsOf({ event, about }: ConditionMatch): readonly string[] {
  const subject = about === '' ? [] : [about];
  if (event?.kind === 'hop') return [`hop:${event.id}`, event.from, event.to, ...subject];
  return event?.kind === 'phase' ? [event.part, ...subject] : subject;
}

/** The first light is the one that the map marks. After requests, that should be a Pod that got them. */
function lastReceiverOf(trace: LessonTrace, us: number, keys: readonly string[]): readonly string[] {
  if (!keys.some((key) => key.startsWith('pods/'))) return [];
  for (let i = countBefore(trace.events, us) - 1; i >= 0; i -= 1) {
    const event = trace.events[i];
    if (event?.kind !== 'hop' || !event.to.startsWith('process/')) continue;
    const [, , namespace, name] = event.to.split('/');
    const pod = `pods/${namespace}/${name}`;
    if (keys.includes(pod)) return [pod];
  }
  return [];
}

const keysLike = (trace: LessonTrace, us: number, light: string): readonly string[] =>
  light.includes('*') ? matchingObjectKeys(trace, us, { key: light, has: {} }) : [light];

/** Moments never share an instant: each can be stepped to, and each is told. */
function withMoment(moments: readonly LessonMoment[], moment: LessonMoment): LessonMoment[] {
  const before = moments.at(-1);
  if (before === undefined) return [moment];
  // An action runs where the playhead stands, so its step must come later or stepping would not find it.
  const stoodUs = before.standUs <= moment.atUs ? before.standUs : Math.max(before.atUs, moment.atUs - 1);
  const atUs = Math.max(moment.atUs, stoodUs + 1);
  return [
    ...moments.slice(0, -1),
    { ...before, standUs: stoodUs },
    { ...moment, atUs, standUs: Math.max(atUs, moment.standUs) },
  ];
}
