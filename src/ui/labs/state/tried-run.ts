/** The key of the run that Make a lab has started as a try-out, so that its exit leads back there. */
import { createStore } from 'zustand/vanilla';

export const triedRunKey = createStore<string | null>(() => null);
