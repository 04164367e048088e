/** Whether a text is like a pattern in which `*` stands for anything. */
export function matchesWildcard(text: string, pattern: string): boolean {
  const pieces = pattern.split('*');
  const [first = ''] = pieces;
  if (pieces.length === 1) return text === pattern;
  const last = pieces.at(-1) ?? '';
  if (!text.startsWith(first) || text.length < first.length + last.length || !text.endsWith(last))
    return false;
  let at = first.length;
  const endsAt = text.length - last.length;
  for (const piece of pieces.slice(1, -1)) {
    const found = text.indexOf(piece, at);
    if (found < 0 || found + piece.length > endsAt) return false;
    at = found + piece.length;
  }
  return true;
}

/** Values that lessons call by name: `{pod}`. */
export type LessonVariables = Readonly<Record<string, string>>;

/** Puts in what has a name; every other brace stays as it is. */
export function interpolateVariables(text: string, names: LessonVariables): string {
  return text.replaceAll(/\{(\w+)\}/g, (whole, name: string) => names[name] ?? whole);
}

/** A field by its dotted path; list items by number: `spec.containers.0.image`. */
export function fieldAtPath(object: unknown, path: string): unknown {
  let value = object;
  for (const name of path.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[name];
  }
  return value;
}
