import { ANYONE, type Fault, type FaultKind, SKEW_MAX_IN_SECONDS } from '../../../protocol/fault.ts';
import {
  durationOf,
  expectKnownKey,
  type Field,
  fieldOf,
  keysOf,
  numberOf,
  parseDurationInUs,
  reject,
  suggestion,
  textOf,
} from './scenario-value.ts';

const OFFSET = 'whole seconds up to one day, such as 5m or -90s';
const isOffset = (seconds: number) => Number.isInteger(seconds) && Math.abs(seconds) <= SKEW_MAX_IN_SECONDS;

function offsetOf(field: Field): number {
  const text = textOf(field, OFFSET);
  const seconds =
    ((text.startsWith('-') ? -1 : 1) * parseDurationInUs(text.replace(/^[+-]/, ''))) / 1_000_000;
  return isOffset(seconds) ? seconds : reject(field, OFFSET);
}

const linkEnd = (field: Field) => textOf(field, 'a part name: a link has the ends a and b, or from and to');

const READERS = {
  part: (field) => textOf(field, 'a part name such as etcd-1'),
  machine: (field) => textOf(field, 'a machine name such as node-1'),
  factor: (field) => numberOf(field, 'a number above 0, such as 8', (factor) => factor > 0),
  share: (field) => numberOf(field, 'a number from 0 to 1', (share) => share >= 0 && share <= 1),
  hop: (field) => numberOf(field, 'the ID of a message', (id) => Number.isInteger(id) && id >= 0),
  delay: durationOf,
  delayInUs: (field) => numberOf(field, 'a number of microseconds', (us) => us >= 0),
  offset: offsetOf,
  offsetInSeconds: (field) => numberOf(field, `whole seconds up to ${SKEW_MAX_IN_SECONDS}`, isOffset),
  a: linkEnd,
  b: linkEnd,
  from: linkEnd,
  to: linkEnd,
} satisfies Record<string, (field: Field) => string | number>;

type Key = keyof typeof READERS;

const KEYS: Readonly<Record<FaultKind, readonly Key[]>> = {
  stop: ['part'],
  crash: ['part'],
  restart: ['part'],
  pause: ['part'],
  slow: ['part', 'factor'],
  isolate: ['part'],
  'power-off': ['machine'],
  'disk-full': ['machine'],
  'clock-skew': ['machine', 'offset'],
  cut: ['a', 'b'],
  delay: ['a', 'b', 'delay'],
  loss: ['a', 'b', 'share'],
  'drop-message': ['hop'],
  'duplicate-message': ['hop'],
  'delay-message': ['hop', 'delay'],
};

/** The fault's own names for the keys that take a duration. A file may use either. */
const WITH_UNIT: Partial<Record<Key, Key>> = { delay: 'delayInUs', offset: 'offsetInSeconds' };
const ONE_WAY: Partial<Record<Key, Key>> = { a: 'from', b: 'to' };

function kindOf(field: Field): FaultKind {
  const kinds = Object.keys(KEYS) as readonly FaultKind[];
  const expected = `one of ${kinds.join(', ')}`;
  const text = textOf(field, expected);
  return kinds.find((kind) => kind === text) ?? reject(field, expected, suggestion(text, kinds));
}

export function readFault(field: Field): Fault {
  const given = keysOf(field, 'a mapping such as { kind: crash, part: etcd-1 }');
  const kind = kindOf(fieldOf(field, 'kind'));
  const isOneWay = given.includes('from') || given.includes('to');
  const keys = KEYS[kind].map((key) => {
    const withUnit = WITH_UNIT[key];
    if (withUnit !== undefined && given.includes(withUnit)) return withUnit;
    return (isOneWay ? ONE_WAY[key] : undefined) ?? key;
  });
  for (const key of given) expectKnownKey(field, key, ['kind', ...keys]);
  const entries = keys.map((key) => [WITH_UNIT[key] ?? key, READERS[key](fieldOf(field, key))] as const);
  if (entries.filter(([, value]) => value === ANYONE).length > 1)
    reject(
      fieldOf(field, isOneWay ? 'to' : 'b'),
      `a part name, because only one end of a link may be "${ANYONE}"`,
    );
  return { kind, ...Object.fromEntries(entries) } as unknown as Fault;
}
