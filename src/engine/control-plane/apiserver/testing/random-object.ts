/** Bodies that a kind's schema allows and nobody would write. */
import type { RandomStream } from '../../../../base/hashing/random-stream.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { schemaOf, schemaOfKind, type Schema, type SchemaType } from '../../../../kube/kinds/schema.ts';
import { apiVersionOf, type JsonObject } from '../../../../kube/json/value.ts';

/** Words that mean something somewhere, and some that do nowhere. */
const WORDS = [
  ['', 'a', 'A_b', 'x'.repeat(70), '*', '*.a.b', 'a.b/c', '/', '{{', '5', '100%'],
  ['10.0.0.1', '::1', '10.0.0.0/8', 'None', 'IPv4', 'IPv6', 'FQDN', 'TCP', 'UDP'],
  ['NodePort', 'LoadBalancer', 'ExternalName', 'ClientIP', 'Local', 'Prefix', 'In', 'Exists', 'Always'],
].flat();
const NUMBERS = [0, 1, -1, 5, 80, 443, 30_000, 99_999];

/** Below this depth hardly anything is filled in, so that bodies end. */
const DEPTH_MAX = 8;

const SCALARS: Readonly<Partial<Record<SchemaType['is'], readonly unknown[]>>> = {
  string: WORDS,
  int32: NUMBERS,
  int64: NUMBERS,
  number: [0, 1.5, -1],
  boolean: [true, false],
  time: ['2026-01-01T00:00:00Z'],
  microTime: ['2026-01-01T00:00:00.000000Z'],
  quantity: ['1', '100m', '1Gi', '0', '-1', 5],
  intOrString: [0, 80, -1, 'http', '50%', ''],
  bytes: ['', 'YQ=='],
  any: [{}, [], 1, 'a', null],
};

function randomValue(type: SchemaType, depth: number, random: RandomStream): unknown {
  if (random.next() < 0.05) return null;
  const some = <T>(make: () => T) =>
    Array.from({ length: depth > DEPTH_MAX ? 0 : random.between(0, 2) }, make);
  if (type.is === 'ref') return randomFields(schemaOf(type.name), depth + 1, random);
  if (type.is === 'list') return some(() => randomValue(type.of, depth + 1, random));
  if (type.is === 'map')
    return Object.fromEntries(some(() => [random.pick(WORDS), randomValue(type.of, depth + 1, random)]));
  return random.pick(SCALARS[type.is] ?? [null]);
}

function randomFields(schema: Schema | undefined, depth: number, random: RandomStream): JsonObject {
  const chanceOf = (name: string) => {
    if (depth > DEPTH_MAX) return 0.05;
    if (schema?.fields.get(name)?.isRequired) return 0.9;
    return depth < 2 ? 0.8 : 0.25;
  };
  return Object.fromEntries(
    [...(schema?.fields ?? [])].flatMap(([name, { type }]) =>
      random.next() < chanceOf(name) ? [[name, randomValue(type, depth, random)]] : [],
    ),
  );
}

/** An object of the resource's kind with this name, or without its own metadata a change to one. */
export function randomObject(resource: Resource, name: string, random: RandomStream): JsonObject {
  const apiVersion = apiVersionOf(resource.group, resource.version);
  const { metadata: _, ...fields } = randomFields(schemaOfKind(apiVersion, resource.kind), 0, random);
  return { ...fields, apiVersion, kind: resource.kind, ...(name === '' ? {} : { metadata: { name } }) };
}
