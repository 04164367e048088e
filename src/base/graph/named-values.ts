/** Values that an encoded graph refers to by name, because a copy would not do. */

const valuesByName = new Map<string, object | symbol>();
const namesByValue = new Map<object | symbol, string>();

/**
 * Registers a module-level value that state may hold, and returns it. Needed for functions, symbols,
 * constants that code compares by identity, and the prototypes of classes whose fields are plain data.
 */
export function named<T extends object | symbol>(name: string, value: T): T {
  if (valuesByName.has(name)) throw new Error(`two values are named "${name}"`);
  valuesByName.set(name, value);
  namesByValue.set(value, name);
  return value;
}

export const nameOfValue = (value: object | symbol): string | undefined => namesByValue.get(value);

/** Undefined if the module that registers the name is not loaded. */
export const valueOfName = (name: string): object | symbol | undefined => valuesByName.get(name);

named('Object', Object.prototype);
named('Symbol.iterator', Symbol.iterator);
