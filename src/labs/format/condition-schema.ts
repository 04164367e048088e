/** The conditions of a check. */
import * as v from 'valibot';
import { complaint, type Schema, sentence } from '../../base/schema/issue.ts';
import { byKey, dictionary, mapping } from '../../base/schema/mappings.ts';
import {
  boolean,
  convert,
  integer,
  oneOf,
  oneOrMany,
  type Report,
  scalar,
  text,
} from '../../base/schema/values.ts';
import { relaxedJsonPath } from '../../kube/notation/json-path.ts';
import { quantityError } from '../../kube/notation/quantity.ts';
import { SEEDS_PER_FAULT, TESTED_FAULTS } from '../../protocol/addons/fault-test.ts';
import {
  comparisonIn,
  type LabCondition,
  type ObjectCondition,
  type ValuePattern,
} from '../../protocol/lab.ts';

const pattern: Schema<ValuePattern> = oneOrMany(
  convert(scalar, (value, report) => {
    const bound = comparisonIn(String(value))?.bound;
    if (bound === undefined || quantityError(bound) === undefined) return String(value);
    return report(complaint(`compares with "${bound}", which is not a number or a quantity`));
  }),
);

function checkedPath(path: string, report: Report, ...keys: readonly string[]): string {
  const parsed = relaxedJsonPath(path);
  return typeof parsed === 'string'
    ? report(sentence(`"${path}" is not a valid JSONPath: ${parsed}`), ...keys)
    : path;
}

const fieldPatterns = v.optional(
  convert(dictionary(pattern), (patterns, report) => {
    for (const path of Object.keys(patterns)) checkedPath(path, report, path);
    return patterns;
  }),
  {},
);

const objectKey = convert(text, (key, report) =>
  /^[^/\s]+(\/[^/\s]+){1,2}$/.test(key)
    ? key
    : report(sentence(`"${key}" is not an object key such as pods/default/web or nodes/node-1`)),
);

const flag = v.optional(boolean, false);
const texts = v.optional(oneOrMany(text), []);

export const objectConditionSchema: Schema<ObjectCondition> = convert(
  mapping({
    object: objectKey,
    labels: v.optional(dictionary(text), {}),
    where: fieldPatterns,
    terminating: flag,
    count: v.optional(pattern, '>= 1'),
    has: fieldPatterns,
    lacks: fieldPatterns,
    unchanged: v.optional(oneOrMany(convert(text, checkedPath)), []),
    ready: flag,
    endpoints: v.optional(pattern, []),
    when: v.optional(oneOf(['now', 'always', 'once']), 'now'),
    while: v.optional(v.lazy(() => objectConditionSchema)),
  }),
  ({ object, terminating, ready, ...fields }, report) => {
    if (fields.while !== undefined && fields.when === 'now')
      report(complaint('needs "when: always" or "when: once"'), 'while');
    return { kind: 'objects', key: object, includesTerminatingPods: terminating, isReady: ready, ...fields };
  },
);

const namesLike = (form: RegExp, example: string): Schema<readonly string[]> =>
  oneOrMany(
    convert(text, (name, report) =>
      name === '*' || form.test(name) ? name : report(sentence(`"${name}" is not ${example}`)),
    ),
  );

const subjects = namesLike(
  /^((User|Group)\/.+|ServiceAccount\/(\*|[^/\s]+\/[^/\s]+))$/,
  'a subject such as User/jane, Group/developers or ServiceAccount/shop/web',
);
const pods = namesLike(/^[^/\s]+\/[^/\s]+$/, 'a namespace and a workload or Pod, such as shop/web');

const permissionExceptions = v.optional(
  oneOrMany(
    mapping({
      subjects,
      namespace: v.optional(text, ''),
      verbs: oneOrMany(text),
      resources: oneOrMany(text),
    }),
  ),
  [],
);
const connectionExceptions = v.optional(
  oneOrMany(
    mapping({ from: v.optional(pods, '*'), to: v.optional(pods, '*'), port: v.optional(pattern, '*') }),
  ),
  [],
);

/** A command has no files yet: see `named-files.ts`. */
export const conditionSchema: Schema<LabCondition> = byKey<LabCondition>({
  object: objectConditionSchema,
  run: convert(
    mapping({
      run: text,
      exit: v.optional(pattern, 0),
      prints: texts,
      omits: texts,
      shows: v.optional(text),
    }),
    ({ run, ...fields }) => ({
      kind: 'command',
      line: run.trimEnd(),
      files: {},
      ...fields,
    }),
  ),
  responses: convert(
    mapping({ responses: pattern, percent: v.optional(pattern, 100) }),
    ({ responses, percent }) => ({
      kind: 'responses',
      status: responses,
      percent,
    }),
  ),
  'no-changes': convert(
    mapping({ 'no-changes': oneOrMany(objectKey), except: v.optional(oneOrMany(objectKey), []) }),
    (fields) => ({ kind: 'no-changes', keys: fields['no-changes'], except: fields.except }),
  ),
  'no-new-permissions': convert(
    mapping({ 'no-new-permissions': subjects, except: permissionExceptions }),
    (fields) => ({
      kind: 'no-new-permissions',
      subjects: fields['no-new-permissions'],
      except: fields.except,
    }),
  ),
  'no-new-connections': convert(
    mapping({ 'no-new-connections': pods, except: connectionExceptions }),
    (fields) => ({ kind: 'no-new-connections', pods: fields['no-new-connections'], except: fields.except }),
  ),
  'no-lost-connections': convert(
    mapping({ 'no-lost-connections': pods, except: connectionExceptions }),
    (fields) => ({ kind: 'no-lost-connections', pods: fields['no-lost-connections'], except: fields.except }),
  ),
  survives: convert(
    mapping({
      survives: oneOrMany(oneOf(TESTED_FAULTS)),
      controller: text,
      seeds: v.optional(integer(1, SEEDS_PER_FAULT), 12),
    }),
    ({ survives, ...fields }) => ({ kind: 'survives', faults: survives, ...fields }),
  ),
  any: convert(mapping({ any: v.lazy(() => conditionsSchema) }), ({ any }) => ({
    kind: 'any',
    conditions: any,
  })),
});

export const conditionsSchema: Schema<readonly LabCondition[]> = convert(
  oneOrMany(conditionSchema),
  (conditions, report) =>
    conditions.length > 0 ? conditions : report(complaint('needs at least one condition')),
);
