import { describe, expect, it, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { type FieldError, fieldErrorText } from '../../api/field-error.ts';
import { applyDefaults } from '../defaults/defaults.ts';
import { prepareForCreate } from '../strategy/strategy.ts';
import type { JsonObject } from '../../json/value.ts';
import { validateDefinition } from './definition-validation.ts';
import type { Definition, JsonSchema } from './definition.ts';
import { nextStatus } from './names-controller.ts';
import { resourcesOfDefinition } from './custom-resources.ts';
import { validateRules } from './rules.ts';
import { validateBySchema } from './schema-validation.ts';
import { defaultedObject, prunedObject } from './schema-values.ts';

const NOON = '2026-01-05T12:00:00Z';

function definitionOf(plural: string, kind: string, schema: JsonSchema = { type: 'object' }): Definition {
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema } };
  return applyDefaults({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.e.com` },
    spec: { group: 'e.com', scope: 'Namespaced', names: { plural, kind }, versions: [version] },
  }) as Definition;
}

test('what was pruned and filled once is whole: doing it again changes nothing, and no field is unknown', () => {
  const words = new Int32Array(4);
  words.set(streamSeed(11, 'schemas'));
  const random = new WordStream(words, 0);
  const names = ['a', 'b', 'c'];
  const anySchema = (depth: number): JsonSchema => {
    const kind = depth === 0 ? 'string' : random.pick(['string', 'object', 'object', 'array', 'open', 'map']);
    if (kind === 'string') return random.next() < 0.5 ? { type: 'string' } : { type: 'string', default: 'd' };
    if (kind === 'array') return { type: 'array', items: anySchema(depth - 1) };
    if (kind === 'map') return { type: 'object', additionalProperties: anySchema(depth - 1) };
    const known = names.filter(() => random.next() < 0.7);
    const properties = Object.fromEntries(known.map((name) => [name, anySchema(depth - 1)]));
    return {
      type: 'object',
      properties,
      ...(kind === 'open' ? { 'x-kubernetes-preserve-unknown-fields': true } : {}),
      ...(random.next() < 0.3 ? { default: {} } : {}),
    };
  };
  const anyValue = (depth: number): unknown => {
    const kind = depth === 0 ? 'text' : random.pick(['text', 'object', 'object', 'list', 'null']);
    if (kind === 'text') return random.pick(['x', 'y']);
    if (kind === 'null') return null;
    if (kind === 'list') return [anyValue(depth - 1), anyValue(depth - 1)];
    return Object.fromEntries(names.map((name) => [name, anyValue(depth - 1)]));
  };
  let dropped = 0;
  for (let round = 0; round < 500; round += 1) {
    const properties = Object.fromEntries(names.slice(1).map((name) => [name, anySchema(2)]));
    const schema: JsonSchema = { type: 'object', properties };
    const value = { a: anyValue(2), b: anyValue(2), c: anyValue(3) } as JsonObject;
    const { object, unknown } = prunedObject(value, schema);
    const whole = defaultedObject(object, schema);
    dropped += unknown.length;
    const again = prunedObject(whole, schema);
    expect(again.unknown).toEqual([]);
    expect(defaultedObject(again.object, schema)).toEqual(whole);
  }
  expect(dropped).toBeGreaterThan(500);
});

describe('a value is refused with its place', () => {
  const spec: JsonSchema = {
    type: 'object',
    required: ['size'],
    properties: {
      size: { type: 'integer', minimum: 1 },
      color: { type: 'string', enum: ['red', 'blue'] },
      name: { type: 'string', maxLength: 3, pattern: '^[a-z]+$' },
      parts: { type: 'array', items: { type: 'string' }, maxItems: 1 },
    },
  };
  const schema: JsonSchema = { type: 'object', properties: { spec } };
  test.each([
    [{ size: 1 }, []],
    [{}, ['spec.size: Required value']],
    [{ size: 0 }, ['spec.size: Invalid value: 0: spec.size in body should be greater than or equal to 1']],
    [
      { size: 1, color: 'green' },
      ['spec.color: Unsupported value: "green": supported values: "red", "blue"'],
    ],
    [{ size: 1, name: 'abcd' }, ['spec.name: Too long: may not be more than 3 bytes']],
    [{ size: 1, parts: ['a', 'b'] }, ['spec.parts: Too many: 2: must have at most 1 items']],
  ])('%j: %j', (value, said) => {
    const errors = validateBySchema({ spec: value }, schema, undefined);
    expect(errors.map(fieldErrorText)).toEqual(said);
  });

  it('unless it was so before and did not change', () => {
    const object = { spec: { size: 0 } };
    expect(validateBySchema(object, schema, object)).toEqual([]);
  });
});

it("reads a pattern with Go's syntax", () => {
  const schema: JsonSchema = { type: 'object', properties: { name: { type: 'string', pattern: '^\\pL+$' } } };
  const errors = (name: string) => validateBySchema({ name }, schema, undefined).map(fieldErrorText);
  expect(errors('abc')).toEqual([]);
  expect(errors('ab1')).toEqual(['name: Invalid value: "ab1": name in body should match \'^\\pL+$\'']);
});

it('asks the rules of a schema, those about changes only after one', () => {
  const rules = [
    { rule: 'self.min <= self.max', messageExpression: "'max is below ' + string(self.min)" },
    { rule: 'self.max >= oldSelf.max', message: 'max may not shrink' },
  ];
  const number: JsonSchema = { type: 'integer' };
  const schema: JsonSchema = {
    type: 'object',
    properties: {
      spec: { type: 'object', properties: { min: number, max: number }, 'x-kubernetes-validations': rules },
    },
  };
  const ask = (spec: JsonObject, old?: JsonObject) => {
    const errors: FieldError[] = [];
    validateRules({ spec }, schema, old && { spec: old }, errors);
    return errors.map(({ message }) => message.replace(/^Invalid value: (.*: )?/, ''));
  };
  expect(ask({ min: 1, max: 2 })).toEqual([]);
  expect(ask({ min: 3, max: 2 })).toEqual(['max is below 3']);
  expect(ask({ min: 1, max: 2 }, { min: 1, max: 5 })).toEqual(['max may not shrink']);
});

it('gives a name to the first that wants it, and serves only who has all names', () => {
  const first = definitionOf('cats', 'Cat');
  const second = definitionOf('dogs', 'Cat');
  const settle = (definition: Definition, others: readonly Definition[]): Definition => {
    const status = nextStatus(definition, [...others, definition], NOON);
    return status === undefined ? definition : settle({ ...definition, status }, others);
  };
  const cat = settle(first, []);
  expect(resourcesOfDefinition(cat).map(({ kind, etcdPrefix }) => [kind, etcdPrefix])).toEqual([
    ['Cat', 'e.com/cats'],
  ]);
  const dog = settle(second, [cat]);
  expect(dog.status?.conditions?.map(({ type, status, reason }) => `${type} ${status} ${reason}`)).toEqual([
    'NamesAccepted False ListKindConflict',
    'Established False NotAccepted',
  ]);
  expect(resourcesOfDefinition(dog)).toEqual([]);
});

it('takes structural schemas only, with rules that can be understood', () => {
  const errorsOf = (schema: JsonSchema) => {
    const errors: FieldError[] = [];
    validateDefinition(prepareForCreate(definitionOf('cats', 'Cat', schema)), errors);
    return errors.map(({ field, message }) => `${field} ${message}`);
  };
  expect(errorsOf({ type: 'object', properties: { spec: { type: 'object' } } })).toEqual([]);
  expect(errorsOf({ type: 'object', properties: { spec: {} } })).toEqual([
    'spec.validation.openAPIV3Schema.properties[spec].type Required value: must not be empty for specified object fields',
  ]);
  const rules = [{ rule: 'self.nosuch == 1' }];
  expect(errorsOf({ type: 'object', 'x-kubernetes-validations': rules })[0]).toContain(
    "undefined field 'nosuch'",
  );
});
