import { createContext } from 'react';

/** Success notes to show beside commands, by the instant at which each was entered. */
export const CommandMarks = createContext<ReadonlyMap<number, string>>(new Map());
