export { matchesWildcard } from '../../base/wildcard.ts';

/** Values that lessons call by name: `{pod}`. */
export type LessonVariables = Readonly<Record<string, string>>;

/** The variable with the end of a generated name, which is all that the scene shows of it. */
export const shortNameOf = (variable: string): string => `${variable}_short`;

/** Puts in what has a name; every other brace stays as it is. */
export function interpolateVariables(text: string, names: LessonVariables): string {
  return text.replaceAll(/\{(\w+)\}/g, (whole, name: string) => names[name] ?? whole);
}

/** A field by its dotted path; list items by number: `spec.containers.0.image` or `spec.containers[0].image`. */
export function fieldAtPath(object: unknown, path: string): unknown {
  let value = object;
  for (const name of path.replaceAll(/\[(\d+)\]/g, '.$1').split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[name];
  }
  return value;
}
