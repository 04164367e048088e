/** The texts that give an object its structure. An export that replaced one would build another cluster. */

/** Anything can be written in these, credentials too. The server fills in the others. */
const FREE_TEXT = new Set([
  'annotations',
  'args',
  'binaryData',
  'command',
  'data',
  'managedFields',
  'message',
  'resourceVersion',
  'stringData',
  'uid',
  'value',
]);

export function addTermsOf(value: unknown, terms: Set<string>): void {
  if (Array.isArray(value)) for (const item of value) addTermsOf(item, terms);
  else if (typeof value === 'string' || typeof value === 'number') terms.add(String(value));
  else if (typeof value === 'object' && value !== null)
    for (const [field, inner] of Object.entries(value)) {
      terms.add(field);
      if (!FREE_TEXT.has(field)) addTermsOf(inner, terms);
    }
}
