/** Expressions that change objects: what they may make, and what becomes of an object by them. Models apiserver pkg/admission/plugin/policy/mutating/patch and pkg/cel/mutation. */
import { merge, typeErrorsOf } from '../../patch/server-side-apply/typed.ts';
import type { Shape } from '../../patch/server-side-apply/shape.ts';
import { celStringOf } from '../cel/functions/conversions.ts';
import { DYN, STRING, type Type, typeText } from '../cel/types.ts';
import { EvaluationProblem, has, kindOf, type Value } from '../cel/values.ts';
import { jsonPatch, type JsonPatchOperation } from '../../patch/json-patch.ts';
import { PatchError } from '../../patch/patch-meta.ts';
import { isObject, type KubeObject } from '../../json/value.ts';
import { decodeReport } from '../validation/decode.ts';
import { conversionError } from '../validation/from-unstructured.ts';
import { checked, type Compiled } from './expressions.ts';
import type { Mutation } from './types.ts';

const field = (name: string, type: Type) => [name, { name, type }] as const;

/** Types that such expressions may make, by the first word of their names. */
export const CONSTRUCTIBLE_TYPES: ReadonlyMap<string, Type> = new Map<string, Type>([
  ['Object', { is: 'object', name: 'Object', fields: new Map(), made: true }],
  [
    'JSONPatch',
    {
      is: 'object',
      name: 'JSONPatch',
      fields: new Map([
        field('op', STRING),
        field('path', STRING),
        field('from', STRING),
        field('value', DYN),
      ]),
      made: true,
    },
  ],
]);

function isWanted(type: Type, patchType: string): boolean {
  if (patchType === 'ApplyConfiguration') return type.is === 'object' && type.name === 'Object';
  // A list without elements may be of anything.
  return type.is === 'list' && (type.of.is === 'dyn' || typeText(type.of) === 'JSONPatch');
}

/** The text of a mutation's expression. */
export const expressionOf = ({ patchType, applyConfiguration, jsonPatch: patch }: Mutation): string =>
  ((patchType === 'JSONPatch' ? patch : applyConfiguration)?.expression ?? '').trim();

/** The compiled expression of a mutation, or what is wrong with it. */
export function compileMutation(mutation: Mutation, scope: ReadonlyMap<string, Type>): Compiled | string {
  const { patchType = '' } = mutation;
  const compiled = checked(expressionOf(mutation), scope);
  if (typeof compiled === 'string') return `compilation failed: ${compiled}`;
  if (isWanted(compiled.type, patchType)) return compiled;
  const wanted = patchType === 'JSONPatch' ? 'list(JSONPatch)' : 'Object';
  return `must evaluate to ${wanted} but got ${typeText(compiled.type)}`;
}

/** A value as JSON. */
function jsonOf(value: Value): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return (value as readonly Value[]).map(jsonOf);
  if (typeof value !== 'object' || value === null) return value;
  if (kindOf(value) === 'object') return has(value, 'object').raw;
  if (kindOf(value) !== 'map') return celStringOf(value);
  return Object.fromEntries(
    [...has(value, 'map').entries].map(([key, inner]) => [String(key), jsonOf(inner)]),
  );
}

/** Each object has to be of the type that its place has: `Object.spec` below `spec`. */
function checkTypeNames(value: Value, path: string): void {
  if (Array.isArray(value)) for (const item of value as readonly Value[]) checkTypeNames(item, path);
  if (kindOf(value) !== 'map') return;
  const { madeAs, entries } = has(value, 'map');
  if (madeAs !== undefined && madeAs !== path)
    throw new EvaluationProblem(
      `type mismatch: unexpected type name "${madeAs}", expected "${path}", which matches field name path from root Object type`,
    );
  for (const [key, inner] of entries)
    checkTypeNames(inner, madeAs === undefined ? path : `${path}.${String(key)}`);
}

/** Lists and maps that count as one value: to set a part of one would take away the rest. */
function atomicsIn(value: unknown, shape: Shape, path: string): readonly string[] {
  if (Array.isArray(value) && shape.is === 'list')
    return [
      ...(shape.mode === 'atomic' ? [path] : []),
      ...(value as readonly unknown[]).flatMap((item, i) => atomicsIn(item, shape.of(), `${path}[${i}]`)),
    ];
  if (!isObject(value) || shape.is !== 'map') return [];
  const inner = Object.entries(value).flatMap(([name, one]) => {
    const of = shape.names(name) ? shape.fieldOf(name) : undefined;
    return of === undefined ? [] : atomicsIn(one, of, `${path}.${name}`);
  });
  return shape.isAtomic ? [path, ...inner] : inner;
}

function applied(object: KubeObject, value: Value, shape: Shape): KubeObject {
  checkTypeNames(value, 'Object');
  const { apiVersion, kind } = object;
  const patch = { ...(jsonOf(value) as object), apiVersion, kind };
  const [problem] = typeErrorsOf(patch, shape);
  if (problem !== undefined)
    throw new EvaluationProblem(
      `error applying patch: failed to convert patch object to typed object: ${problem.path}: ${problem.message}`,
    );
  const atomics = atomicsIn(patch, shape, '');
  if (atomics.length > 0)
    throw new EvaluationProblem(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    );
  return merge(object, patch, shape) as KubeObject;
}

const TEST_FAILED = /^testing value .* failed: test failed$/s;

/** A test that does not hold keeps the whole patch from being made, and is no error. */
function patched(object: KubeObject, value: Value): KubeObject {
  for (const operation of value as readonly Value[]) {
    const given = has(operation, 'map').entries.get('value');
    if (given !== undefined && kindOf(given) === 'map') {
      const { madeAs } = has(given, 'map');
      if (madeAs !== undefined) checkTypeNames(given, madeAs);
    }
  }
  try {
    return jsonPatch(object, jsonOf(value) as readonly JsonPatchOperation[]) as KubeObject;
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    if (TEST_FAILED.test(error.message)) return object;
    throw new EvaluationProblem(`JSON Patch: ${error.message}`);
  }
}

/** The object as a mutation leaves it; throws an `EvaluationProblem` when it cannot be made. */
export function withMutation(
  object: KubeObject,
  { patchType }: Mutation,
  value: Value,
  shape: Shape,
): KubeObject {
  const isJsonPatch = patchType === 'JSONPatch';
  const result = isJsonPatch ? patched(object, value) : applied(object, value, shape);
  const error = isJsonPatch
    ? decodeReport(result, object.apiVersion, object.kind).error
    : conversionError(result);
  if (error !== undefined) throw new EvaluationProblem(error);
  return result;
}
