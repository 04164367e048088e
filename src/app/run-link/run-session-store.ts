import { createStore } from 'zustand/vanilla';
import type { Session } from '../../ui/session/session.ts';

/** The session of a `#run=` link while the page shows its replay. The playback keys go to it. */
export const runSessionStore = createStore<Session | null>(() => null);
