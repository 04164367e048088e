/** Adapters of what the API server does to objects: defaults, validation, printers. */
import { applyDefaults } from '../schema/defaults/defaults.ts';
import type { FieldError } from '../api/field-error.ts';
import { tableOf } from '../printers/printers.ts';
import { invalid } from '../api/status.ts';
import { prepareForCreate, prepareForUpdate } from '../schema/strategy/strategy.ts';
import { parseTimeUs } from '../notation/time.ts';
import { decodeReport } from '../schema/validation/decode.ts';
import { validateCreate, validateUpdate } from '../schema/validation/validation.ts';
import { warningsOf } from '../../engine/control-plane/apiserver/warnings/warnings.ts';
import { isObject, jsonEqual, parseApiVersion, type KubeObject } from '../json/value.ts';

interface ObjectCase {
  readonly object: KubeObject;
}

export function defaults({ object }: ObjectCase, out: ObjectCase): unknown {
  const mine = applyDefaults(object);
  // A spec that was filled is remembered as whole: filling a copy of it must change nothing either.
  const again = applyDefaults(structuredClone(mine));
  if (!jsonEqual(again, mine)) return { again: differences(again, mine) };
  return jsonEqual(mine, out.object) ? undefined : differences(mine, out.object);
}

/** Each path at which two values differ. */
function differences(mine: unknown, want: unknown, path = ''): readonly string[] {
  if (jsonEqual(mine, want)) return [];
  if (!isObject(mine) || !isObject(want))
    return [`${path}: ${JSON.stringify(mine)} not ${JSON.stringify(want)}`];
  const keys = new Set([...Object.keys(mine), ...Object.keys(want)]);
  return [...keys].flatMap((key) => differences(mine[key], want[key], `${path}.${key}`));
}

interface Validated {
  readonly op: 'create' | 'update';
  readonly object?: KubeObject;
  readonly old?: KubeObject;
  readonly new?: KubeObject;
}

interface Verdict {
  readonly valid?: boolean;
  readonly warnings?: readonly string[];
  readonly message?: string;
  readonly errors?: readonly FieldError[];
  readonly decodeError?: string;
}

/** What the server does between defaults and validation: a name is drawn, an identity given. */
function named(object: KubeObject): KubeObject {
  const { generateName, name } = object.metadata;
  const drawn = generateName && !name ? { name: `${generateName}x7k2p` } : {};
  return { ...object, metadata: { ...object.metadata, ...drawn, uid: 'U' } };
}

function verdictOn(input: Validated): Verdict {
  const object = (input.object ?? input.new) as KubeObject;
  const { error } = decodeReport(object, object.apiVersion, object.kind);
  if (error !== undefined) return { decodeError: error };
  const old = input.old === undefined ? undefined : applyDefaults(input.old);
  const next =
    old === undefined
      ? prepareForCreate(applyDefaults(named(object)))
      : prepareForUpdate(applyDefaults(object), old);
  const errors = old === undefined ? validateCreate(next) : validateUpdate(next, old);
  if (errors.length === 0) {
    const warnings = warningsOf(next, old);
    return warnings.length === 0 ? { valid: true } : { valid: true, warnings };
  }
  const { group } = parseApiVersion(object.apiVersion);
  return { errors, message: invalid({ group, kind: object.kind }, next.metadata.name ?? '', errors).message };
}

/** Some messages hold Go's own structs, or a diff of two: of these only what stands before and behind is compared. */
function comparable(message: string): string {
  const text = message.split('\n@@')[0] as string;
  return text.startsWith('Invalid value: {"labels":') || text.startsWith('Invalid value: {"metadata":')
    ? text.slice(text.lastIndexOf('}: '))
    : text;
}

const textOf = ({ errors = [] }: Verdict) =>
  errors.map((e) => `${e.reason} ${e.field}: ${comparable(e.message)}`).join('\n');

export function validation(input: Validated, out: Verdict): unknown {
  const mine = verdictOn(input);
  const same =
    mine.valid === out.valid &&
    mine.decodeError === out.decodeError &&
    jsonEqual(mine.warnings, out.warnings) &&
    textOf(mine) === textOf(out);
  return same ? undefined : { ...mine, errors: mine.errors?.map((e) => `${e.field}: ${e.message}`) };
}

interface Printed {
  readonly columns?: readonly object[];
  readonly rows?: readonly object[];
  readonly error?: string;
}

export function printers(input: ObjectCase & { readonly now: string }, out: Printed): unknown {
  const { apiVersion, kind } = input.object;
  const nowUs = parseTimeUs(input.now) as number;
  const table = tableOf(parseApiVersion(apiVersion).group, kind, [applyDefaults(input.object)], nowUs);
  // The API server adds the objects to the rows that its printers make.
  const rows = table.rows.map((row) => {
    const { object: _, ...made } = row;
    return made;
  });
  const columns = table.columnDefinitions.map(({ name, type, format, priority }) => ({
    name,
    priority,
    type,
    ...(format === '' ? {} : { format }),
  }));
  // A kind without columns of its own is an error to the printers; the API server shows these instead.
  const names = columns.map(({ name }) => name).join();
  const same = out.error === undefined ? jsonEqual({ columns, rows }, out) : names === 'Name,Created At';
  return same ? undefined : { columns, rows };
}
