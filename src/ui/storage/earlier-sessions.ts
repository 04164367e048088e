/** Marks the saved actions of earlier releases, before opening a session replaces its recorded release. */
import { markEarlierRelease } from '../../protocol/earlier-release.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { SavedSession, StoredSessions } from './journal.ts';

/** The same session if there is nothing to mark, so that it is not written again. */
function marked<T extends SavedSession>(session: T): T {
  const steps = markEarlierRelease(session.steps, session.place.made?.release, RELEASE);
  return steps.every((step, i) => step === session.steps[i]) ? session : { ...session, steps };
}

const markedEntry = ([name, session]: readonly [string, SavedSession]) => [name, marked(session)] as const;

export function markEarlierSessions(stored: StoredSessions): StoredSessions {
  const { current, aside, notes } = stored;
  return {
    ...stored,
    current: current && marked(current),
    aside: new Map([...aside].map(markedEntry)),
    notes: notes.map((note) => ({ ...marked(note), aside: note.aside.map(markedEntry) })),
  };
}
