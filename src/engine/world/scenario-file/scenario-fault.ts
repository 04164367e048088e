import { type Fault, type FaultKind, SKEW_MAX_IN_SECONDS } from '../../../protocol/fault.ts';

type Field = 'part' | 'machine' | 'factor' | 'delayInUs' | 'offsetInSeconds' | 'share' | 'hop';

/** What each fault needs beside its kind. Those on links name two ends besides. */
const FIELDS: Readonly<Record<FaultKind, readonly Field[]>> = {
  stop: ['part'],
  crash: ['part'],
  restart: ['part'],
  pause: ['part'],
  slow: ['part', 'factor'],
  isolate: ['part'],
  'power-off': ['machine'],
  'disk-full': ['machine'],
  'clock-skew': ['machine', 'offsetInSeconds'],
  cut: [],
  delay: ['delayInUs'],
  loss: ['share'],
  'drop-message': ['hop'],
  'duplicate-message': ['hop'],
  'delay-message': ['hop', 'delayInUs'],
};
const TEXTS: ReadonlySet<string> = new Set(['part', 'machine', 'a', 'b', 'from', 'to']);
const ON_LINKS: ReadonlySet<string> = new Set<FaultKind>(['cut', 'delay', 'loss']);

type Fields = Readonly<Record<string, unknown>>;

/** `delay: 200ms` is the short form of `delayInUs: 200000`. */
function withDelay(fields: Fields, place: string, durationInUs: (text: string) => number): Fields {
  const { delay, ...others } = fields;
  if (delay === undefined) return fields;
  const delayInUs = durationInUs(String(delay));
  if (!(delayInUs >= 0)) throw new Error(`${place}.delay is "${String(delay)}"; write a time such as 200ms`);
  return { ...others, delayInUs };
}

/** `offset: -5m` is the short form of `offsetInSeconds: -300`. */
function withOffset(fields: Fields, place: string, durationInUs: (text: string) => number): Fields {
  const { offset, ...others } = fields;
  const text = String(offset);
  const sign = text.startsWith('-') ? -1 : 1;
  const offsetInSeconds =
    offset === undefined
      ? fields['offsetInSeconds']
      : (sign * durationInUs(text.replace(/^[+-]/, ''))) / 1_000_000;
  if (offsetInSeconds === undefined) return fields;
  if (!Number.isInteger(offsetInSeconds) || Math.abs(offsetInSeconds as number) > SKEW_MAX_IN_SECONDS)
    throw new Error(`${place}.offset must be whole seconds and a day at most, such as 5m or -90s`);
  return { ...others, offsetInSeconds };
}

/** Reads a fault of a scenario file; throws an Error whose sentence names the place. */
export function parseScenarioFault(
  value: unknown,
  place: string,
  durationInUs: (text: string) => number,
): Fault {
  if (typeof value !== 'object' || value === null)
    throw new Error(`${place} must be a list of fields such as { kind: crash, part: etcd-1 }`);
  const fields = withOffset(withDelay(value as Fields, place, durationInUs), place, durationInUs);
  const kind = String(fields['kind']);
  if (!Object.hasOwn(FIELDS, kind))
    throw new Error(`${place}.kind is "${kind}"; use one of ${Object.keys(FIELDS).join(', ')}`);
  const ends = 'from' in fields || 'to' in fields ? ['from', 'to'] : ['a', 'b'];
  const needed = [...FIELDS[kind as FaultKind], ...(ON_LINKS.has(kind) ? ends : [])];
  for (const name of needed) {
    const known = fields[name];
    const isFit = TEXTS.has(name) ? typeof known === 'string' && known !== '' : Number.isFinite(known);
    if (isFit) continue;
    const why =
      ON_LINKS.has(kind) && TEXTS.has(name)
        ? ': a link has the ends a and b, or a direction from and to'
        : '';
    throw new Error(`${place} needs ${TEXTS.has(name) ? 'a name' : 'a number'} as "${name}"${why}`);
  }
  const other = Object.keys(fields).find((name) => name !== 'kind' && !needed.includes(name));
  if (other !== undefined)
    throw new Error(`${place} has "${other}", which a fault of the kind ${kind} does not know`);
  return fields as unknown as Fault;
}
