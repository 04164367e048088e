/** Like the real one, its items are its enumerable properties. */
export function emptyLocalStorage(): Storage {
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Reflect.set(items, key, value),
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
  }) as Record<string, string>;
  return items as unknown as Storage;
}
