/**
 * A plain object inherits `constructor`, `toString` and more, so `object[key]` finds a function when a user
 * supplies such a key. These helpers prevent that.
 */

/** A constant table that inherits nothing. */
/* @__NO_SIDE_EFFECTS__ */
export function lookupTable<T>(entries: Readonly<Record<string, NoInfer<T>>>): Readonly<Record<string, T>> {
  return Object.setPrototypeOf(entries, null) as typeof entries;
}

/** Looks a key up in data such as labels, ignoring inherited properties. */
export function ownValue<T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  const value = record?.[key];
  return value === undefined || Object.hasOwn(record as object, key) ? value : undefined;
}

/** Like `record[key] = value`, which would change the prototype for the key `__proto__`. */
export function setOwnValue<T>(record: Record<string, T>, key: string, value: T): T {
  if (key !== '__proto__') return (record[key] = value);
  Object.defineProperty(record, key, { value, enumerable: true, configurable: true, writable: true });
  return value;
}
