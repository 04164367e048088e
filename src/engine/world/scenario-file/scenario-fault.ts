import * as v from 'valibot';
import { complaint, expected, type Schema } from '../../../base/schema/issue.ts';
import { byKind, hasKey, mapping, type PlainObject } from '../../../base/schema/mappings.ts';
import { convert, either, integer, nonBlankText, number } from '../../../base/schema/values.ts';
import { ANYONE, type Fault, type FaultKind, SKEW_MAX_IN_SECONDS } from '../../../protocol/fault.ts';
import { parseDurationInUs, timeInUs } from './scenario-time.ts';

const OFFSET = expected('whole seconds up to one day, such as 5m or -90s');
const FACTOR = expected('a number above 0, such as 8');

const offset = convert(nonBlankText(OFFSET), (text, report) => {
  const seconds =
    ((text.startsWith('-') ? -1 : 1) * parseDurationInUs(text.replace(/^[+-]/, ''))) / 1_000_000;
  return Number.isInteger(seconds) && Math.abs(seconds) <= SKEW_MAX_IN_SECONDS ? seconds : report(OFFSET);
});
const offsetInSeconds = integer(-SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS);
const delayInUs = number(0, Number.MAX_VALUE, expected('a number of microseconds'));
const factor = v.pipe(v.number(FACTOR), v.gtValue(0, FACTOR), v.maxValue(Number.MAX_VALUE, FACTOR));
const part = nonBlankText(expected('a part name such as etcd-1'));
const machine = nonBlankText(expected('a machine name such as node-1'));
const hop = integer(0, Number.MAX_VALUE, expected('the ID of a message'));
const linkEnd = nonBlankText(expected('a part name: a link has the ends a and b, or from and to'));

/** Makes the schema of a fault from its fields besides `kind`. */
type Shape = (entries: v.ObjectEntries) => Schema<PlainObject>;

const plain =
  (kind: FaultKind): Shape =>
  (entries) =>
    mapping({ kind: v.literal(kind), ...entries });

const onLink =
  (kind: FaultKind): Shape =>
  (entries) =>
    either(
      hasKey('from', 'to'),
      plain(kind)({ from: linkEnd, to: linkEnd, ...entries }),
      plain(kind)({ a: linkEnd, b: linkEnd, ...entries }),
    );

/** A file may give a duration as a time, or under the fault's own name with its unit. */
const withDelay = (shape: Shape, entries: v.ObjectEntries = {}): Schema<PlainObject> =>
  either(
    hasKey('delayInUs'),
    shape({ ...entries, delayInUs }),
    convert(shape({ ...entries, delay: timeInUs }), ({ delay, ...fields }) => ({
      ...fields,
      delayInUs: delay,
    })),
  );

const FAULTS: Readonly<Record<FaultKind, Schema<PlainObject>>> = {
  stop: plain('stop')({ part }),
  crash: plain('crash')({ part }),
  restart: plain('restart')({ part }),
  pause: plain('pause')({ part }),
  slow: plain('slow')({ part, factor }),
  isolate: plain('isolate')({ part }),
  'power-off': plain('power-off')({ machine }),
  'disk-full': plain('disk-full')({ machine }),
  'clock-skew': either(
    hasKey('offsetInSeconds'),
    plain('clock-skew')({ machine, offsetInSeconds }),
    convert(plain('clock-skew')({ machine, offset }), ({ offset: seconds, ...fields }) => ({
      ...fields,
      offsetInSeconds: seconds,
    })),
  ),
  cut: onLink('cut')({}),
  delay: withDelay(onLink('delay')),
  loss: onLink('loss')({ share: number(0, 1) }),
  'drop-message': plain('drop-message')({ hop }),
  'duplicate-message': plain('duplicate-message')({ hop }),
  'delay-message': withDelay(plain('delay-message'), { hop }),
};

export const faultSchema: Schema<Fault> = convert(
  byKind(FAULTS, { notMapping: expected('a mapping such as { kind: crash, part: etcd-1 }') }),
  (fault, report) =>
    Object.values(fault).filter((value) => value === ANYONE).length > 1
      ? report(complaint(`is "${ANYONE}", but only one end of a link may be`), 'to' in fault ? 'to' : 'b')
      : (fault as Fault),
);
