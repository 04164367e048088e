import type { Action, Traffic } from '../../../protocol/action.ts';
import type { DashboardClick, DashboardDeed } from '../../../protocol/dashboard.ts';
import { type Fault, type FaultKind, type MessageAim, SKEW_MAX_IN_SECONDS } from '../../../protocol/fault.ts';
import type { OutsideRequest } from '../../../protocol/outside.ts';
import { decimal, field, type Fields, fields, list, text, whole, word } from './fields.ts';

const HOUR_IN_US = 3_600_000_000;
const HEADERS_MAX = 200;
const FAULTS_MAX = 1000;

type Reader = (value: unknown, place: string) => unknown;
/** A reader for every field of `T` but its kind: what is new there and missing here does not compile. */
type Readers<T> = Readonly<Record<Exclude<keyof T, 'kind'>, Reader>>;
type Having<T, K> = T extends { readonly kind: infer Own } ? (K extends Own ? T : never) : never;

const id: Reader = (value, place) => whole(value, place, 0, Number.MAX_SAFE_INTEGER);
const delay: Reader = (value, place) => whole(value, place, 0, HOUR_IN_US);
const aim: Reader = (value, place) => (value === undefined ? undefined : read(AIM, value, place));

const AIM: Readers<MessageAim> = { from: text, to: text, verb: text, subject: text, nth: id };

const FAULTS: { readonly [K in FaultKind]: Readers<Having<Fault, K>> } = {
  stop: { part: text },
  crash: { part: text },
  restart: { part: text },
  pause: { part: text },
  slow: { part: text, factor: (value, place) => decimal(value, place, 0.01, 10_000) },
  cut: {},
  isolate: { part: text },
  delay: { delayInUs: delay },
  loss: { share: (value, place) => decimal(value, place, 0, 1) },
  'power-off': { machine: text },
  'disk-full': { machine: text },
  'clock-skew': {
    machine: text,
    offsetInSeconds: (value, place) => whole(value, place, -SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS),
  },
  'drop-message': { hop: id, aim },
  'duplicate-message': { hop: id, aim },
  'delay-message': { hop: id, delayInUs: delay, aim },
};

const ON_LINKS: ReadonlySet<unknown> = new Set<FaultKind>(['cut', 'delay', 'loss']);
const BOTH_WAYS = { a: text, b: text };
const ONE_WAY = { from: text, to: text };

/** A fault on a link names two parts, or a direction. */
const fault: Reader = (value, place) => {
  const known = withKind(FAULTS, value, place);
  const of = fields(value, place);
  if (!ON_LINKS.has(field(of, 'kind'))) return known;
  return { ...known, ...read(field(of, 'from') === undefined ? BOTH_WAYS : ONE_WAY, value, place) };
};

const PER_SECOND_MAX = 1000;
const CONNECTIONS_MAX = 1000;

const TRAFFIC: Readers<Traffic> = {
  url: text,
  perSecond: (value, place) => whole(value, place, 0, PER_SECOND_MAX),
  keptConnections: (value, place) => whole(value, place, 0, CONNECTIONS_MAX),
  headers,
};

const HTTP: Readers<OutsideRequest> = { id, method: text, uri: text, headers, body: text };

const DEEDS: Readonly<Record<DashboardDeed, true>> = {
  'sign-in': true,
  'sign-out': true,
  list: true,
  open: true,
  scale: true,
  edit: true,
  delete: true,
  logs: true,
  exec: true,
};

const CLICK: Readers<DashboardClick> = {
  do: (value, place) => word(value, place, DEEDS),
  on: text,
  value: text,
};

const ACTIONS: { readonly [K in Action['kind']]: Readers<Having<Action, K>> } = {
  kubectl: { session: text, line: text, files },
  interrupt: { session: text },
  http: { request: (value, place) => read(HTTP, value, place) },
  'http-cancel': { request: id },
  traffic: { traffic: (value, place) => read(TRAFFIC, value, place) },
  dashboard: { click: (value, place) => read(CLICK, value, place) },
  fault: { fault },
  heal: { fault: id },
  'heal-all': {},
  'add-machine': { machine: text },
  'remove-machine': { machine: text },
  faults: {
    begin: (value, place) => list(value, place, FAULTS_MAX).map((one, i) => fault(one, `${place}[${i}]`)),
    heal: (value, place) => list(value, place, FAULTS_MAX).map((one, i) => id(one, `${place}[${i}]`)),
  },
};

/** An act from plain data, each field looked at. */
export function actionOf(value: unknown, place: string): Action {
  return withKind(ACTIONS, value, place) as Action;
}

function withKind(kinds: Readonly<Record<string, object>>, value: unknown, place: string): object {
  const kind = word(field(fields(value, place), 'kind'), `${place}.kind`, kinds);
  return { kind, ...read(kinds[kind] as Readonly<Record<string, Reader>>, value, place) };
}

function read(readers: Readonly<Record<string, Reader>>, value: unknown, place: string): Fields {
  const of = fields(value, place);
  const found = Object.entries(readers).map(
    ([name, reader]) => [name, reader(field(of, name), `${place}.${name}`)] as const,
  );
  return Object.fromEntries(found.filter(([, known]) => known !== undefined));
}

/** Header lines as pairs of name and value. */
function headers(value: unknown, place: string): readonly (readonly string[])[] {
  return list(value, place, HEADERS_MAX).map((pair, i) => {
    const words = list(pair, `${place}[${i}]`, 2);
    return [text(words[0], `${place}[${i}][0]`), text(words[1], `${place}[${i}][1]`)];
  });
}

/** Manifests by the names that `-f` calls them. */
function files(value: unknown, place: string): Fields | undefined {
  if (value === undefined) return undefined;
  return Object.fromEntries(
    Object.entries(fields(value, place)).map(([name, manifest]) => [
      name,
      text(manifest, `${place}.${name}`),
    ]),
  );
}
