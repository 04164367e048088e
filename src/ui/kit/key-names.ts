import { createContext, useContext } from 'react';

/** What is printed on the keys that a reader chose, by what is printed on the given ones. */
export const KeyNames = createContext<ReadonlyMap<string, string>>(new Map());

/** Whoever shows a key names the given one, and gets the one in force. */
export function useKeyName(): (given: string) => string {
  const names = useContext(KeyNames);
  return (given) => names.get(given) ?? given;
}
