/** Says what a condition expected, and what the run had instead. */
import { editDistance } from '../../base/edit-distance.ts';
import type { Text } from '../../protocol/text.ts';
import type { HopEvent, TraceEvent } from '../../protocol/trace.ts';
import {
  answersBefore,
  eventMeetsCondition,
  hasFields,
  holdsInState,
  matchesMessage,
  objectsMatching,
  requestsBefore,
} from './condition.ts';
import type { Condition, MessageCondition } from './lesson.ts';
import { countBefore, type LessonTrace } from './lesson-trace.ts';
import { fieldAtPath, matchesWildcard } from './pattern.ts';

type ConditionOf<Kind> = Extract<Condition, { readonly kind: Kind }>;

/** The part of a run in which a step has waited. */
interface Wait {
  readonly trace: LessonTrace;
  readonly sinceUs: number;
  readonly endUs: number;
  readonly events: readonly TraceEvent[];
}

const LISTED_MAX = 4;
const QUOTED_MAX = 160;

const say = (code: string, params: Text['params'] = {}): Text => ({ code: `stall.${code}`, params });

const shortened = (text: string): string =>
  text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text;

function listOf(items: readonly string[]): string {
  const all = [...new Set(items)];
  return [...all.slice(0, LISTED_MAX), ...(all.length > LISTED_MAX ? ['…'] : [])].join(', ');
}

/** As a lesson file writes them. */
const mappingOf = (fields: object): string =>
  `{ ${Object.entries(fields)
    .flatMap(([name, value]) => (value === '' ? [] : `${name}: ${String(value)}`))
    .join(', ')} }`;

function nearestKey({ trace, endUs }: Wait, pattern: string): Text {
  const [start = ''] = pattern.split('*');
  const distanceTo = (key: string) =>
    editDistance(start, start === pattern ? key : key.slice(0, start.length));
  const [nearest] = trace
    .objectsAt(endUs, '')
    .filter(({ key }) => !key.startsWith('events'))
    .map(({ key }) => ({ key, distance: distanceTo(key) }))
    .toSorted((a, b) => a.distance - b.distance);
  return nearest && nearest.distance < start.length / 2
    ? say('found.nearestKey', { key: nearest.key })
    : say('found.noKey');
}

function wrongFields(key: string, object: unknown, { has }: ConditionOf<'object'>): readonly Text[] {
  return Object.entries(has).flatMap(([path, wanted]) => {
    if (hasFields(object, { [path]: wanted })) return [];
    const actual = fieldAtPath(object, path) ?? '';
    if (actual === '') return say('found.unset', { key, path });
    const values = { actual: shortened(JSON.stringify(actual)), wanted: JSON.stringify(wanted) };
    return say('found.field', { key, path, ...values });
  });
}

function explainObjects(wait: Wait, condition: ConditionOf<'object'>): readonly Text[] {
  const { key, has, count } = condition;
  if (holdsInState(wait.trace, wait.endUs, condition)) return [];
  const what = Object.keys(has).length > 0 ? `${key} ${mappingOf(has)}` : key;
  const expected =
    count === null ? say('expected.object', { what }) : say('expected.count', { what, n: count });
  const named = objectsMatching(wait.trace, wait.endUs, key);
  if (named.length === 0) return [expected, nearestKey(wait, key)];
  const keys = named.filter(({ object }) => hasFields(object, has)).map((one) => one.key);
  const other = keys.length < (count ?? 1) && named.find((one) => !keys.includes(one.key));
  return [
    expected,
    ...(keys.length > 0 ? [say('found.objects', { n: keys.length, keys: listOf(keys) })] : []),
    ...(other ? wrongFields(other.key, other.object, condition) : []),
  ];
}

const ANY_MESSAGE: MessageCondition = { kind: 'message', verb: '*', from: '', to: '', about: '' };
/** A message about the right object says more than one with the right verb. */
const WEIGHTS = [
  ['about', 3],
  ['verb', 2],
  ['from', 2],
  ['to', 1],
] as const;

function explainMessage({ events }: Wait, condition: MessageCondition): readonly Text[] {
  const { verb, from, to, about } = condition;
  const scoreOf = (hop: HopEvent) =>
    WEIGHTS.filter(
      ([field]) =>
        condition[field] !== '' && matchesMessage(hop, { ...ANY_MESSAGE, [field]: condition[field] }),
    ).reduce((sum, [, weight]) => sum + weight, 0);
  const hops = events.filter((event) => event.kind === 'hop');
  const scores = hops.map(scoreOf);
  const best = hops[scores.indexOf(scores.reduce((a, b) => Math.max(a, b), 1))];
  const what =
    best &&
    mappingOf({ message: best.verb, from: best.from, to: best.to, about: best.subject || best.label });
  return [
    say('expected.message', { what: mappingOf({ message: verb, from, to, about }) }),
    what ? say('found.message', { what }) : say('found.noMessage'),
  ];
}

function explainState({ events }: Wait, { chart, to, about }: ConditionOf<'state'>): readonly Text[] {
  const expected = say('expected.state', { what: mappingOf({ state: to, chart, about }) });
  const changes = events.filter((event) => event.kind === 'phase').filter((one) => one.chart === chart);
  const own = changes.filter(({ subject }) => about === '' || matchesWildcard(subject, about));
  if (own.length > 0)
    return [expected, say('found.states', { states: [...new Set(own.map((one) => one.to))].join(', ') })];
  const subjects = listOf(changes.map(({ subject, part }) => subject || part));
  return [expected, subjects === '' ? say('found.noState') : say('found.otherSubjects', { subjects })];
}

function lastLineOf({ events }: Wait, session: RegExp | string, stream: RegExp): string | undefined {
  const output = events
    .filter((event) => event.kind === 'log')
    .filter(({ source }) => (typeof session === 'string' ? source === session : session.test(source)))
    .findLast((log) => stream.test(log.stream) && log.text.trim() !== '');
  return output && shortened(output.text.trim().split('\n').at(-1)?.replaceAll(/\s+/g, ' ') ?? '');
}

function explainOutput(wait: Wait, { text, session }: ConditionOf<'prints'>): readonly Text[] {
  const line = lastLineOf(wait, session, /^std/);
  return [
    say('expected.prints', { text, session }),
    line === undefined ? say('found.noOutput') : say('found.output', { line }),
  ];
}

function explainRequests(
  { trace, sinceUs, endUs }: Wait,
  { answer, count }: ConditionOf<'requests'>,
): readonly Text[] {
  const earlier = (code: string) => requestsBefore(trace, sinceUs + 1, code);
  const results = answersBefore(trace, endUs).flatMap(({ code, count: total }) =>
    total > earlier(code) ? `${total - earlier(code)} × ${code}` : [],
  );
  return [
    say('expected.requests', { answer, n: count - earlier(answer) }),
    results.length > 0 ? say('found.requests', { results: listOf(results) }) : say('found.noRequests'),
  ];
}

function explain(wait: Wait, condition: Condition): readonly Text[] {
  switch (condition.kind) {
    case 'object':
      return explainObjects(wait, condition);
    case 'message':
      return explainMessage(wait, condition);
    case 'state':
      return explainState(wait, condition);
    case 'prints':
      return explainOutput(wait, condition);
    case 'requests':
      return explainRequests(wait, condition);
  }
}

/** Empty if the conditions hold at the end of the trace. */
export function explainUnmet(
  trace: LessonTrace,
  sinceUs: number,
  conditions: readonly Condition[],
): readonly Text[] {
  const start = countBefore(trace.events, sinceUs);
  const wait = { trace, sinceUs, endUs: trace.frontierUs - 1, events: trace.events.slice(start) };
  const sentences = conditions.flatMap((condition) => {
    const wasMissed =
      condition.kind !== 'object' &&
      trace.events.some((event) => event.atUs <= sinceUs && eventMeetsCondition(trace, event, condition));
    return [...explain(wait, condition), ...(wasMissed ? [say('found.earlier')] : [])];
  });
  const line = lastLineOf(wait, /^t\d$/, /^stderr$/);
  const isQuoted = sentences.some(({ params }) => params?.['line'] === line);
  return sentences.length === 0 || line === undefined || isQuoted
    ? sentences
    : [...sentences, say('found.error', { line })];
}
