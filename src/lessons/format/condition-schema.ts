/** What a step waits for, and how a question's answer is measured. */
import * as v from 'valibot';
import type { Schema } from '../../base/schema/issue.ts';
import { byKey, dictionary, type Fields, mapping } from '../../base/schema/mappings.ts';
import { convert, integer, oneOf, scalar, text } from '../../base/schema/values.ts';
import type { Condition, Measure, MessageCondition } from './lesson.ts';

const CHARTS = [
  'scheduling-cycle',
  'binding-cycle',
  'pod-worker',
  'container',
  'sandbox',
  'image',
  'reconcile',
  'raft-role',
  'lease-election',
] as const;

const optionalText = v.optional(text, '');
const has = v.optional(dictionary(scalar), {});

const messageCondition = convert(
  mapping({ message: text, from: optionalText, to: optionalText, about: optionalText }),
  ({ message, ...fields }): MessageCondition => ({ kind: 'message', verb: message, ...fields }),
);

export const conditionSchema: Schema<Condition> = byKey<Condition>({
  message: messageCondition,
  object: convert(mapping({ object: text, has, count: v.optional(integer(0, 1000)) }), (fields) => ({
    kind: 'object',
    key: fields.object,
    has: fields.has,
    count: fields.count ?? null,
  })),
  gone: convert(mapping({ gone: text }), ({ gone }) => ({ kind: 'object', key: gone, has: {}, count: 0 })),
  state: convert(
    mapping({ state: text, chart: oneOf(CHARTS), about: optionalText }),
    ({ state, ...fields }) => ({
      kind: 'state',
      to: state,
      ...fields,
    }),
  ),
  prints: convert(mapping({ prints: text, session: v.optional(text, 't1') }), ({ prints, session }) => ({
    kind: 'prints',
    text: prints,
    session,
  })),
  requests: convert(
    mapping({ requests: text, count: v.optional(integer(1, 1000), 1) }),
    ({ requests, count }) => ({
      kind: 'requests',
      answer: requests,
      count,
    }),
  ),
});

/** A measure may have any of these, and uses only its own. */
const MEASURE_KEYS = [
  ...'field count running minutes-since seconds-since sender messages receivers requests leader'.split(' '),
  ...'of has since at nth'.split(' '),
];

interface TimedMeasure {
  readonly measure: Measure;
  readonly at: string;
}

/** `timing` is the field that names the step at which an answer is measured. */
function measureWith(timing: { readonly at?: Schema<string> }): Schema<TimedMeasure> {
  const measure = <Entries extends v.ObjectEntries>(
    entries: Entries,
    make: (fields: Fields<Entries>) => Measure,
  ): Schema<TimedMeasure> =>
    convert(
      mapping({ ...entries, ...timing }, { ignored: MEASURE_KEYS }) as Schema<
        Fields<Entries> & { readonly at?: string }
      >,
      (fields) => ({ measure: make(fields), at: fields.at ?? '' }),
    );
  return byKey(
    {
      field: measure({ field: text, of: text }, ({ field, of }) => ({ kind: 'field', of, path: field })),
      count: measure({ count: text, has }, (fields) => ({
        kind: 'count',
        key: fields.count,
        has: fields.has,
      })),
      running: measure({ running: text }, ({ running }) => ({ kind: 'running', pods: running })),
      'minutes-since': measure({ 'minutes-since': text }, (fields) => ({
        kind: 'minutes',
        since: fields['minutes-since'],
      })),
      'seconds-since': measure({ 'seconds-since': text }, (fields) => ({
        kind: 'seconds',
        since: fields['seconds-since'],
      })),
      sender: measure({ sender: messageCondition }, ({ sender }) => ({ kind: 'sender', message: sender })),
      messages: measure({ messages: messageCondition, since: optionalText }, ({ messages, since }) => ({
        kind: 'messages',
        message: messages,
        since,
      })),
      receivers: measure({ receivers: messageCondition, since: optionalText }, ({ receivers, since }) => ({
        kind: 'receivers',
        message: receivers,
        since,
      })),
      requests: measure({ requests: text }, ({ requests }) => ({ kind: 'requests', answer: requests })),
      leader: measure({ leader: text, nth: v.optional(integer(1, 9)) }, ({ leader, nth = 0 }) => ({
        kind: 'leader',
        of: leader,
        nth,
      })),
    },
    'first wins',
  );
}

export const measureSchema: Schema<Measure> = convert(measureWith({}), ({ measure }) => measure);
export const answerSchema: Schema<TimedMeasure> = measureWith({ at: optionalText });
