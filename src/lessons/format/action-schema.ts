/** An action in a lesson or a lab. */
import * as v from 'valibot';
import { parseDurationUs } from '../../base/go/duration.ts';
import { LIMITS } from '../../base/limits.ts';
import { complaint, expected, type Schema } from '../../base/schema/issue.ts';
import {
  type Alternatives,
  byKey,
  dictionary,
  type Fields,
  mapping,
  orderedDictionary,
} from '../../base/schema/mappings.ts';
import { boolean, convert, integer, oneOrMany, text } from '../../base/schema/values.ts';
import { readClick } from '../../protocol/addons/dashboard.ts';
import { type Fault, type FaultLink, SKEW_MAX_IN_SECONDS } from '../../protocol/fault.ts';
import { withCourseApp } from '../course-app.ts';
import type { LessonAction, UnlabeledAction } from './lesson.ts';

/** An action other than a command may have any of these, and uses only its own. */
const ACTION_KEYS = [
  ...'session files omitted written traffic per-second kept-connections headers dashboard heal'.split(' '),
  ...'stop crash restart isolate power-off disk-full clock-skew by-s slow factor delay by-ms cut'.split(' '),
];

const LINK = expected('two parts, such as "kube-apiserver/cp-1 ~ etcd-1", or one direction with " > "');
const CLICK = expected('a dashboard action such as "list pods" or "delete pods/default/web"');

const DURATION_MAX_IN_US = 3_600_000_000;

export const durationInUs: Schema<number> = convert(text, (duration, report) => {
  const us = parseDurationUs(duration) ?? -1;
  return us >= 0 && us <= DURATION_MAX_IN_US
    ? us
    : report(expected('a duration of at most 1h, such as 30s or 10m'));
});

const link = convert(text, (ends, report): FaultLink => {
  const [from = '', to = ''] = ends.split(' > ');
  if (to !== '') return { from, to };
  const [a = '', b = ''] = ends.split(' ~ ');
  return b === '' ? report(LINK) : { a, b };
});

const atLeastOne = <T>(item: Schema<T>): Schema<readonly T[]> =>
  convert(oneOrMany(item), (items, report) =>
    items.length > 0 ? items : report(complaint('needs at least one target')),
  );

const names = atLeastOne(text);
const amount = integer(1, 100_000);
const COMMAND = {
  session: v.optional(text, 't1'),
  files: v.optional(dictionary(convert(text, withCourseApp)), {}),
  omitted: v.optional(dictionary(integer(0, Number.MAX_SAFE_INTEGER))),
  written: v.optional(boolean),
};

const command = (
  line: string,
  { session, files, omitted, written }: Fields<typeof COMMAND>,
): UnlabeledAction => ({
  kind: 'kubectl',
  line,
  session,
  files: { ...files, ...Object.fromEntries(Object.keys(omitted ?? {}).map((name) => [name, ''])) },
  ...(omitted && { omitted }),
  ...(written && { isTyped: true }),
});

const faults = (list: readonly Fault[]): UnlabeledAction => ({ kind: 'faults', faults: list });

/** `label` is the field with the text of a button, for an action that is offered to the reader. */
function alternativesWith(label: { readonly text?: Schema<string> }): Alternatives<LessonAction> {
  const action = <Entries extends v.ObjectEntries>(
    entries: Entries,
    make: (fields: Fields<Entries>) => UnlabeledAction,
    ignored = ACTION_KEYS,
  ): Schema<LessonAction> =>
    convert(
      mapping({ ...entries, ...label }, { ignored }) as Schema<Fields<Entries> & { readonly text?: string }>,
      (fields) => ({
        text: fields.text ?? '',
        ...make(fields),
      }),
    );
  const onParts = (kind: 'stop' | 'crash' | 'restart' | 'isolate') =>
    action({ [kind]: names }, (fields) => faults((fields[kind] ?? []).map((part) => ({ kind, part }))));
  const onMachines = (kind: 'power-off' | 'disk-full') =>
    action({ [kind]: names }, (fields) => faults((fields[kind] ?? []).map((machine) => ({ kind, machine }))));
  return {
    kubectl: action({ kubectl: text, ...COMMAND }, (fields) => command(`kubectl ${fields.kubectl}`, fields), [
      'terminal',
    ]),
    terminal: action({ terminal: text, ...COMMAND }, (fields) => command(fields.terminal, fields), []),
    traffic: action(
      {
        traffic: text,
        'per-second': v.optional(integer(0, LIMITS.externalRequestsPerSecond), 10),
        'kept-connections': v.optional(integer(0, 1000), 0),
        headers: v.optional(orderedDictionary(text), {}),
      },
      ({ traffic: url, 'per-second': perSecond, 'kept-connections': keptConnections, headers }) => ({
        kind: 'traffic',
        traffic: { url, perSecond, keptConnections, headers: [...headers] },
      }),
    ),
    dashboard: action(
      { dashboard: convert(text, (click, report) => readClick(click) ?? report(CLICK)) },
      ({ dashboard }) => ({ kind: 'dashboard', click: dashboard }),
    ),
    heal: action({ heal: oneOrMany(text) }, ({ heal }) => ({
      kind: 'heal',
      parts: heal.length === 1 && heal[0] === 'all' ? null : heal,
    })),
    stop: onParts('stop'),
    crash: onParts('crash'),
    restart: onParts('restart'),
    isolate: onParts('isolate'),
    'power-off': onMachines('power-off'),
    'disk-full': onMachines('disk-full'),
    'clock-skew': action(
      { 'clock-skew': names, 'by-s': integer(-SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS) },
      ({ 'clock-skew': machines, 'by-s': offsetInSeconds }) =>
        faults(machines.map((machine) => ({ kind: 'clock-skew', machine, offsetInSeconds }))),
    ),
    slow: action({ slow: names, factor: amount }, ({ slow, factor }) =>
      faults(slow.map((part) => ({ kind: 'slow', part, factor }))),
    ),
    delay: action({ delay: atLeastOne(link), 'by-ms': amount }, ({ delay, 'by-ms': delayInMs }) =>
      faults(delay.map((ends) => ({ kind: 'delay', ...ends, delayInUs: delayInMs * 1000 }))),
    ),
    cut: action({ cut: link }, ({ cut }) => faults([{ kind: 'cut', ...cut }])),
  };
}

/** By the key that names the action. */
export const ACTIONS: Alternatives<LessonAction> = alternativesWith({});

export const actionSchema: Schema<LessonAction> = byKey(ACTIONS, 'first wins');
export const offeredActionSchema: Schema<LessonAction> = byKey(alternativesWith({ text }), 'first wins');
