/** An action as links, moment files and hand-ins store it. */
import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import { message, type Schema } from '../../../base/schema/issue.ts';
import { byKind, dictionary, hasKey, openMapping } from '../../../base/schema/mappings.ts';
import {
  convert,
  either,
  integer,
  listUpTo,
  number,
  oneOf,
  string,
  tuple,
} from '../../../base/schema/values.ts';
import type { Action, ReplayNotes } from '../../../protocol/action.ts';
import { PROGRAM_NAME } from '../../../protocol/external-program.ts';
import { DASHBOARD_OPERATIONS } from '../../../protocol/addons/dashboard.ts';
import { DOWNLOAD_FAILURES } from '../../../protocol/download.ts';
import { type Fault, type FaultKind, SKEW_MAX_IN_SECONDS } from '../../../protocol/fault.ts';
import { readRecord } from './read-record.ts';

const HOUR_IN_US = 3_600_000_000;
const HEADERS_MAX = 200;
const FAULTS_MAX = 1000;
const NAMES_MAX = 1000;
const CONNECTIONS_MAX = 1000;

/** A name that this release does not know may come from a later one. */
export const UNKNOWN_NAME = message('share.bad.word');

/** Anything but `true` counts as false. */
export const flag: Schema<boolean> = convert(v.unknown(), (value) => value === true);

const id = integer(0, Number.MAX_SAFE_INTEGER);
const delayInUs = integer(0, HOUR_IN_US);
const headers = listUpTo(HEADERS_MAX, tuple(string, string));
const aim = v.optional(openMapping({ from: string, to: string, verb: string, subject: string, nth: id }));

type OfKind<T, Kind> = T extends { readonly kind: infer Own } ? (Kind extends Own ? T : never) : never;
/** Every field needs a schema, even an optional one, so that a link never drops a new field. */
type EntriesFor<T, Kind> = v.ObjectEntries &
  Record<Exclude<keyof OfKind<T, Kind>, 'kind' | keyof ReplayNotes>, Schema<unknown>>;

const faultOf = <Kind extends FaultKind, Entries extends EntriesFor<Fault, Kind>>(
  kind: Kind,
  entries: Entries,
) => openMapping({ kind: v.literal(kind), ...entries });

/** A fault on a link names a direction, or two parts. */
const linkFaultOf = <Kind extends FaultKind, Entries extends EntriesFor<Fault, Kind>>(
  kind: Kind,
  entries: Entries,
) =>
  either(
    hasKey('from'),
    faultOf(kind, { ...entries, from: string, to: string }),
    faultOf(kind, { ...entries, a: string, b: string }),
  );

const FAULTS: Readonly<Record<FaultKind, Schema<Fault>>> = {
  stop: faultOf('stop', { part: string }),
  crash: faultOf('crash', { part: string }),
  restart: faultOf('restart', { part: string }),
  pause: faultOf('pause', { part: string }),
  slow: faultOf('slow', { part: string, factor: number(0.01, 10_000) }),
  cut: linkFaultOf('cut', {}),
  isolate: faultOf('isolate', { part: string }),
  delay: linkFaultOf('delay', { delayInUs }),
  loss: linkFaultOf('loss', { share: number(0, 1) }),
  'power-off': faultOf('power-off', { machine: string }),
  'disk-full': faultOf('disk-full', { machine: string }),
  'clock-skew': faultOf('clock-skew', {
    machine: string,
    offsetInSeconds: integer(-SKEW_MAX_IN_SECONDS, SKEW_MAX_IN_SECONDS),
  }),
  'drop-message': faultOf('drop-message', { hop: id, aim }),
  'duplicate-message': faultOf('duplicate-message', { hop: id, aim }),
  'delay-message': faultOf('delay-message', { hop: id, delayInUs, aim }),
};

const fault = byKind(FAULTS, { unknownKind: UNKNOWN_NAME });

const NOTES = {
  missing: v.optional(listUpTo(NAMES_MAX, string)),
  targets: v.optional(listUpTo(NAMES_MAX, openMapping({ key: string, nth: id, of: id, createdAtUs: id }))),
  release: v.optional(string),
};

const actionOf = <Kind extends Action['kind'], Entries extends EntriesFor<Action, Kind>>(
  kind: Kind,
  entries: Entries,
) => openMapping({ kind: v.literal(kind), ...entries, ...NOTES });

const program = v.optional(v.pipe(string, v.regex(PROGRAM_NAME, UNKNOWN_NAME)));

const ACTIONS: Readonly<Record<Action['kind'], Schema<Action>>> = {
  kubectl: convert(
    actionOf('kubectl', {
      session: string,
      line: string,
      files: v.optional(dictionary(string)),
      overwrites: flag,
      omitted: v.optional(dictionary(id)),
      executables: v.optional(listUpTo(LIMITS.filesPerFileSystem, string)),
      isTyped: flag,
      hasEditor: flag,
      downloadKey: v.optional(id),
    }),
    ({ overwrites, isTyped, hasEditor, downloadKey, missing, targets, release, ...action }) => ({
      ...action,
      ...(overwrites && { overwrites }),
      ...(isTyped && { isTyped }),
      ...(hasEditor && { hasEditor }),
      ...(downloadKey !== undefined && { downloadKey }),
      ...(missing && { missing }),
      ...(targets && { targets }),
      ...(release !== undefined && { release }),
    }),
  ),
  editor: actionOf('editor', {
    session: string,
    save: v.optional(openMapping({ path: string, text: string })),
    closes: flag,
  }),
  download: actionOf('download', {
    session: string,
    url: string,
    result: either(
      hasKey('failure'),
      openMapping({ failure: oneOf(DOWNLOAD_FAILURES, UNKNOWN_NAME) }),
      openMapping({ status: integer(0, 999), text: string }),
    ),
  }),
  interrupt: actionOf('interrupt', { session: string }),
  http: actionOf('http', {
    request: openMapping({ id, method: string, uri: string, headers, body: string }),
    program,
  }),
  'http-cancel': actionOf('http-cancel', { request: id, program }),
  traffic: actionOf('traffic', {
    traffic: openMapping({
      url: string,
      perSecond: integer(0, LIMITS.externalRequestsPerSecond),
      keptConnections: integer(0, CONNECTIONS_MAX),
      headers,
    }),
  }),
  dashboard: actionOf('dashboard', {
    click: openMapping({ do: oneOf(DASHBOARD_OPERATIONS, UNKNOWN_NAME), on: string, value: string }),
  }),
  fault: actionOf('fault', { fault }),
  heal: actionOf('heal', { fault: id }),
  'heal-all': actionOf('heal-all', {}),
  'add-machine': actionOf('add-machine', { machine: string }),
  'remove-machine': actionOf('remove-machine', { machine: string }),
  faults: actionOf('faults', { begin: listUpTo(FAULTS_MAX, fault), heal: listUpTo(FAULTS_MAX, id) }),
};

const action = byKind(ACTIONS, { unknownKind: UNKNOWN_NAME });

/** An action, or just the command line of the most common one. */
export const actionOrLine = (actionOfLine: (line: string) => Action): Schema<Action> =>
  either((value) => typeof value === 'string', convert(string, actionOfLine), action);

/** Whether a command line alone would lose what a later replay needs. */
export const hasReplayNotes = ({ missing, targets, release }: Action): boolean =>
  missing !== undefined || targets !== undefined || release !== undefined;

export const parseAction = (value: unknown, name: string): Action => readRecord(action, value, { name });
