import { editDistance } from '../../../base/edit-distance.ts';
import {
  type Schema,
  type SchemaField,
  type SchemaType,
  schemaOf,
  schemaOfKind,
} from '../../../kube/kinds/schema.ts';

export type Steps = readonly (string | number)[];

export const pathText = (steps: Steps): string =>
  steps.map((step, i) => (typeof step === 'number' ? `[${step}]` : i === 0 ? step : `.${step}`)).join('');

export const valueAt = (value: unknown, steps: Steps): unknown =>
  steps.reduce<unknown>(
    (outer, step) =>
      typeof outer === 'object' && outer !== null && Object.hasOwn(outer, step)
        ? (outer as Record<string, unknown>)[step]
        : undefined,
    value,
  );

const fieldPlaces = new WeakMap<Schema, ReadonlyMap<string, readonly Steps[]>>();

/** The paths of the objects in a kind that have a field of this name. */
export function placesOf(root: Schema, name: string): readonly Steps[] {
  const known = fieldPlaces.get(root);
  if (known !== undefined) return known.get(name) ?? [];
  const places = new Map<string, Steps[]>();
  const visit = (schema: Schema, steps: Steps, outer: readonly Schema[]) => {
    for (const { name: field, type } of schema.fields.values()) {
      places.set(field, [...(places.get(field) ?? []), steps]);
      const item = type.is === 'list' ? type.of : type;
      const inner = item.is === 'ref' && field !== 'status' ? schemaOf(item.name) : undefined;
      if (inner !== undefined && !outer.includes(inner))
        visit(inner, [...steps, field, ...(type.is === 'list' ? [0] : [])], [...outer, inner]);
    }
  };
  visit(root, [], [root]);
  fieldPlaces.set(root, places);
  return places.get(name) ?? [];
}

/** The schema of the object that stands at a path, if the kind has one there. */
export function schemaAt(apiVersion: string, kind: string, steps: Steps): Schema | undefined {
  const root = schemaOfKind(apiVersion, kind);
  let type: SchemaType | undefined = root === undefined ? undefined : { is: 'ref', name: root.name };
  for (const step of steps) type = type === undefined ? undefined : inside(type, step);
  return type?.is === 'ref' ? schemaOf(type.name) : undefined;
}

function inside(type: SchemaType, step: string | number): SchemaType | undefined {
  if (type.is === 'list') return typeof step === 'number' ? type.of : undefined;
  if (type.is === 'map') return type.of;
  if (type.is !== 'ref') return undefined;
  return schemaOf(type.name)?.fields.get(String(step))?.type;
}

/** What a field holds, in a word: `string`, `list of Container`, `map of string`. */
export function schemaTypeLabel(type: SchemaType): string {
  switch (type.is) {
    case 'list':
      return `[]${schemaTypeLabel(type.of)}`;
    case 'map':
      return `map[string]${schemaTypeLabel(type.of)}`;
    case 'ref':
      return type.name.slice(type.name.lastIndexOf('.') + 1);
    default:
      return type.is;
  }
}

/** What to write behind the name of a field so that its value can follow. */
export function fieldCompletionSuffix(field: SchemaField): string {
  const { is } = field.type;
  return is === 'ref' || is === 'map' || is === 'list' ? ':' : ': ';
}

const DISTANCE_MAX = 3;

/** The field of a schema that a misspelt name most likely means. */
export function nearestField(schema: Schema | undefined, name: string): string | undefined {
  let best: string | undefined;
  let least = DISTANCE_MAX + 1;
  for (const field of schema?.fields.keys() ?? []) {
    if (Math.abs(field.length - name.length) > DISTANCE_MAX) continue;
    const distance = editDistance(field.toLowerCase(), name.toLowerCase());
    if (distance < least) {
      least = distance;
      best = field;
    }
  }
  return best;
}
