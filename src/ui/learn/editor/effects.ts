import * as v from 'valibot';
import { type HasConditions, isReady, readyCondition } from '../../../kube/api/ready-condition.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { PROVISIONED_BY } from '../../../kube/pods/volumes.ts';
import { eventMeetsCondition } from '../../../lessons/format/condition.ts';
import { conditionSchema } from '../../../lessons/format/condition-schema.ts';
import { countBefore, type LessonTrace } from '../../../lessons/format/lesson-trace.ts';
import type { Text } from '../../../protocol/text.ts';
import { podKeyPattern, nameOfKey } from './pod-key-pattern.ts';

/** Something that came about in the run and that a step can wait for. */
export interface RunEffect {
  /** As it stands behind `until` in the file. */
  readonly until: Readonly<Record<string, unknown>>;
  readonly text: Text;
}

/** What is written all the time, or follows from everything. */
const UNTOLD =
  /^(?:[\w-]+:)?(?:events|leases|endpoints|endpointslices|ipaddresses|volumeattachments|replicasets|secrets|configmaps)(?:\.|\/)/;
const PRINTED_MAX = 60;
const EFFECTS_MAX = 12;

interface PodNow {
  readonly metadata?: { readonly deletionTimestamp?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly reason?: string }[];
    readonly containerStatuses?: readonly {
      readonly state?: { readonly waiting?: { readonly reason?: string } };
    }[];
  };
}

const STARTING_REASONS: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing']);

function isInTransition({ metadata, status = {} }: PodNow): boolean {
  if (metadata?.deletionTimestamp !== undefined) return true;
  const { phase = 'Pending', conditions = [], containerStatuses = [] } = status;
  return (
    phase === 'Pending' &&
    !conditions.some(({ reason }) => reason === 'Unschedulable') &&
    containerStatuses.every(
      ({ state }) => state?.waiting === undefined || STARTING_REASONS.has(state.waiting.reason ?? ''),
    )
  );
}

/** Whether a Pod is terminating, or is starting with no sign of a problem. */
export const hasPodsInTransition = (trace: LessonTrace, us: number): boolean =>
  trace.objectsAt(us, 'pods/').some(({ object }) => isInTransition(object as PodNow));

/** The first instant after `fromUs` at which a step that waits for this effect would go on. */
export function firstMetUs(trace: LessonTrace, { until }: RunEffect, fromUs: number): number {
  const condition = v.parse(conditionSchema, until);
  const events = trace.events.slice(countBefore(trace.events, fromUs + 1));
  return events.find((event) => eventMeetsCondition(trace, event, condition) !== null)?.atUs ?? fromUs;
}

/** Written all the time, whatever the user does. */
const ROUTINE = /^(?:[\w-]+:)?(?:events|leases)[./]/;

/** The last instant after `fromUs`, up to `toUs`, at which an object changed or a terminal printed. */
export function lastActivityUs(trace: LessonTrace, fromUs: number, toUs: number): number | undefined {
  const { events } = trace;
  return events
    .slice(countBefore(events, fromUs + 1), countBefore(events, toUs + 1))
    .findLast((event) =>
      event.kind === 'object' ? !ROUTINE.test(event.key) : event.kind === 'log' && isTerminal(event.source),
    )?.atUs;
}

const isTerminal = (source: string): boolean => /^t\d$/.test(source);

/** What came about behind one instant, up to another: what a person would name first comes first. What was so before is no effect. */
export function effectsBetween(trace: LessonTrace, fromUs: number, toUs: number): readonly RunEffect[] {
  const changed = new Map<string, 'ADDED' | 'MODIFIED' | 'DELETED'>();
  const printed: RunEffect[] = [];
  for (let i = countBefore(trace.events, fromUs + 1); i < trace.events.length; i += 1) {
    const event = trace.events[i];
    if (event === undefined || event.atUs > toUs) break;
    if (event.kind === 'object' && !UNTOLD.test(event.key))
      changed.set(event.key, changed.get(event.key) === 'ADDED' ? 'ADDED' : event.verb);
    if (event.kind === 'log' && event.stream === 'stderr' && isTerminal(event.source))
      printed.push(printedEffect(event.source, event.text));
  }
  const isPod = (key: string) => /(?:^|:)pods\//.test(key);
  const keys = [...changed.keys()];
  return [
    ...podEffects(trace, fromUs, toUs, keys.filter(isPod)),
    ...keys
      .filter((key) => /(?:^|:)nodes\//.test(key))
      .flatMap((key) => nodeEffect(trace, fromUs, toUs, key)),
    ...keys.flatMap((key) => (isPod(key) ? [] : objectEffect(trace, fromUs, toUs, key))),
    ...printed,
  ].slice(0, EFFECTS_MAX);
}

function printedEffect(session: string, text: string): RunEffect {
  const start = text.slice(0, PRINTED_MAX);
  return {
    until: { prints: start, ...(session === 't1' ? {} : { session }) },
    text: { code: 'maker.when.prints', params: { text: start } },
  };
}

/** Pods of one maker count together. */
function podEffects(
  trace: LessonTrace,
  fromUs: number,
  us: number,
  keys: readonly string[],
): readonly RunEffect[] {
  const families = new Set<string>();
  const gone = keys.filter((key) => {
    const stored = trace.objectAt(key, us);
    if (stored !== undefined) families.add(podKeyPattern(key, stored.object));
    return stored === undefined && trace.objectAt(key, fromUs) !== undefined;
  });
  const there = [...families].flatMap((key) => {
    const before = JSON.stringify(podPhaseEffects(trace, fromUs, key).map(({ until }) => until));
    return podPhaseEffects(trace, us, key).filter(({ until }) => !before.includes(JSON.stringify(until)));
  });
  return [
    ...there,
    ...gone.map((key) => ({
      until: { gone: key },
      text: { code: 'maker.when.gone', params: { name: nameOfKey(key) } },
    })),
  ];
}

/** How many Pods of a family are in which phase. */
export function podPhaseEffects(trace: LessonTrace, us: number, family: string): readonly RunEffect[] {
  const counts = new Map<string, number>();
  for (const { key, object } of trace.objectsAt(us, family.replace(/\*$/, ''))) {
    const phase = (object as PodNow).status?.phase ?? 'Pending';
    if (podKeyPattern(key, object) === family) counts.set(phase, (counts.get(phase) ?? 0) + 1);
  }
  return [...counts]
    .sort(([one], [other]) => Number(other === 'Running') - Number(one === 'Running'))
    .map(([phase, count]) => ({
      until: {
        object: family,
        has: { 'status.phase': phase },
        ...(family.endsWith('*') ? { count } : {}),
      },
      text: {
        code: family.endsWith('*') ? 'maker.when.phases' : 'maker.when.phase',
        params: { name: nameOfKey(family), phase, count },
      },
    }));
}

function nodeEffect(trace: LessonTrace, fromUs: number, toUs: number, key: string): readonly RunEffect[] {
  const [before, now] = [fromUs, toUs].map(
    (us) => trace.objectAt(key, us)?.object as HasConditions | undefined,
  );
  const ready = readyCondition(now);
  if (ready === undefined || (readyCondition(before) && isReady(before) === isReady(now))) return [];
  const at = now?.status?.conditions?.indexOf(ready) ?? -1;
  const { status } = ready;
  return [
    {
      until: { object: key, has: { [`status.conditions.${at}.status`]: status } },
      text: {
        code: isReady(now) ? 'maker.when.ready' : 'maker.when.notReady',
        params: { name: nameOfKey(key) },
      },
    },
  ];
}

/** The cluster names these after a hash, a UID or the time, so another run has other names. */
function hasGeneratedName(object: unknown): boolean {
  const { generateName, ownerReferences, annotations } = (object as KubeObject | undefined)?.metadata ?? {};
  return [generateName, ownerReferences, annotations?.[PROVISIONED_BY]].some((field) => field !== undefined);
}

function objectEffect(trace: LessonTrace, fromUs: number, toUs: number, key: string): readonly RunEffect[] {
  const [was, is] = [trace.objectAt(key, fromUs), trace.objectAt(key, toUs)];
  if (hasGeneratedName((is ?? was)?.object)) return [];
  const name = key.replace(/^([^/]*)\/.*\//, '$1/');
  if (was === undefined && is !== undefined)
    return [{ until: { object: key }, text: { code: 'maker.when.there', params: { name } } }];
  return was !== undefined && is === undefined
    ? [{ until: { gone: key }, text: { code: 'maker.when.gone', params: { name } } }]
    : [];
}
