import { LIMITS } from '../../../base/limits.ts';
import type { Action, NameNotes, Traffic } from '../../../protocol/action.ts';
import type { DashboardClick, DashboardOperation } from '../../../protocol/addons/dashboard.ts';
import {
  type Fault,
  type FaultKind,
  type MessageTarget,
  SKEW_MAX_IN_SECONDS,
} from '../../../protocol/fault.ts';
import type { ExternalRequest } from '../../../protocol/external-client.ts';
import {
  expectNumber,
  ownField,
  type Fields,
  expectObject,
  expectList,
  expectString,
  expectInteger,
  expectEnum,
} from './fields.ts';

const HOUR_IN_US = 3_600_000_000;
const HEADERS_MAX = 200;
const FAULTS_MAX = 1000;
const NAMES_MAX = 1000;

type Reader = (value: unknown, place: string) => unknown;
/** A reader for every field of `T` but its kind: what is new there and missing here does not compile. */
type Readers<T> = Readonly<Record<Exclude<keyof T, 'kind' | keyof NameNotes>, Reader>>;
type Having<T, K> = T extends { readonly kind: infer Own } ? (K extends Own ? T : never) : never;

const id: Reader = (value, place) => expectInteger(value, place, 0, Number.MAX_SAFE_INTEGER);
const delay: Reader = (value, place) => expectInteger(value, place, 0, HOUR_IN_US);
const aim: Reader = (value, place) => (value === undefined ? undefined : read(AIM, value, place));

const AIM: Readers<MessageTarget> = {
  from: expectString,
  to: expectString,
  verb: expectString,
  subject: expectString,
  nth: id,
};

const FAULTS: { readonly [K in FaultKind]: Readers<Having<Fault, K>> } = {
  stop: { part: expectString },
  crash: { part: expectString },
  restart: { part: expectString },
  pause: { part: expectString },
  slow: { part: expectString, factor: (value, place) => expectNumber(value, place, 0.01, 10_000) },
  cut: {},
  isolate: { part: expectString },
  delay: { delayInUs: delay },
  loss: { share: (value, place) => expectNumber(value, place, 0, 1) },
  'power-off': { machine: expectString },
  'disk-full': { machine: expectString },
  'clock-skew': {
    machine: expectString,
    offsetInSeconds: (value, place) => expectInteger(value, place, -SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS),
  },
  'drop-message': { hop: id, aim },
  'duplicate-message': { hop: id, aim },
  'delay-message': { hop: id, delayInUs: delay, aim },
};

const ON_LINKS: ReadonlySet<unknown> = new Set<FaultKind>(['cut', 'delay', 'loss']);
const BOTH_WAYS = { a: expectString, b: expectString };
const ONE_WAY = { from: expectString, to: expectString };

/** A fault on a link names two parts, or a direction. */
const fault: Reader = (value, place) => {
  const known = withKind(FAULTS, value, place);
  const of = expectObject(value, place);
  if (!ON_LINKS.has(ownField(of, 'kind'))) return known;
  return { ...known, ...read(ownField(of, 'from') === undefined ? BOTH_WAYS : ONE_WAY, value, place) };
};

const CONNECTIONS_MAX = 1000;

const TRAFFIC: Readers<Traffic> = {
  url: expectString,
  perSecond: (value, place) => expectInteger(value, place, 0, LIMITS.externalRequestsPerSecond),
  keptConnections: (value, place) => expectInteger(value, place, 0, CONNECTIONS_MAX),
  headers,
};

const HTTP: Readers<ExternalRequest> = {
  id,
  method: expectString,
  uri: expectString,
  headers,
  body: expectString,
};

const DEEDS: Readonly<Record<DashboardOperation, true>> = {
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
  do: (value, place) => expectEnum(value, place, DEEDS),
  on: expectString,
  value: expectString,
};

const SAVED_FILE = { path: expectString, text: expectString };

const ACTIONS: { readonly [K in Action['kind']]: Readers<Having<Action, K>> } = {
  kubectl: {
    session: expectString,
    line: expectString,
    files,
    hasEditor: (value) => (value === true ? true : undefined),
  },
  editor: {
    session: expectString,
    save: (value, place) => (value === undefined ? undefined : read(SAVED_FILE, value, place)),
    closes: (value) => value === true,
  },
  interrupt: { session: expectString },
  http: { request: (value, place) => read(HTTP, value, place) },
  'http-cancel': { request: id },
  traffic: { traffic: (value, place) => read(TRAFFIC, value, place) },
  dashboard: { click: (value, place) => read(CLICK, value, place) },
  fault: { fault },
  heal: { fault: id },
  'heal-all': {},
  'add-machine': { machine: expectString },
  'remove-machine': { machine: expectString },
  faults: {
    begin: (value, place) =>
      expectList(value, place, FAULTS_MAX).map((one, i) => fault(one, `${place}[${i}]`)),
    heal: (value, place) => expectList(value, place, FAULTS_MAX).map((one, i) => id(one, `${place}[${i}]`)),
  },
};

/** An act from plain data, each field looked at. */
export function parseAction(value: unknown, place: string): Action {
  const notes: NameNotes = read({ missing: names }, value, place);
  return { ...(withKind(ACTIONS, value, place) as Action), ...notes };
}

function names(value: unknown, place: string): readonly string[] | undefined {
  if (value === undefined) return undefined;
  return expectList(value, place, NAMES_MAX).map((name, i) => expectString(name, `${place}[${i}]`));
}

function withKind(kinds: Readonly<Record<string, object>>, value: unknown, place: string): object {
  const kind = expectEnum(ownField(expectObject(value, place), 'kind'), `${place}.kind`, kinds);
  return { kind, ...read(kinds[kind] as Readonly<Record<string, Reader>>, value, place) };
}

function read(readers: Readonly<Record<string, Reader>>, value: unknown, place: string): Fields {
  const of = expectObject(value, place);
  const found = Object.entries(readers).map(
    ([name, reader]) => [name, reader(ownField(of, name), `${place}.${name}`)] as const,
  );
  return Object.fromEntries(found.filter(([, known]) => known !== undefined));
}

/** Header lines as pairs of name and value. */
function headers(value: unknown, place: string): readonly (readonly string[])[] {
  return expectList(value, place, HEADERS_MAX).map((pair, i) => {
    const words = expectList(pair, `${place}[${i}]`, 2);
    return [expectString(words[0], `${place}[${i}][0]`), expectString(words[1], `${place}[${i}][1]`)];
  });
}

/** Manifests by the names that `-f` calls them. */
function files(value: unknown, place: string): Fields | undefined {
  if (value === undefined) return undefined;
  return Object.fromEntries(
    Object.entries(expectObject(value, place)).map(([name, manifest]) => [
      name,
      expectString(manifest, `${place}.${name}`),
    ]),
  );
}
