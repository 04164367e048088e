/** Moves the saved kubeadm sessions of earlier releases to the legacy cluster. */
import type { PendingWrite, SavedSession, SessionPosition, StoredSessions } from './journal.ts';
import { legacyPresetOf, replayPresetOf } from './worlds.ts';

/** A session's name contains its preset, so the name changes too, wherever it is used. */
export function migrateLegacySessions(
  stored: StoredSessions,
  nameOf: (place: SessionPosition) => string,
): StoredSessions {
  const byName = new Map(stored.aside);
  if (stored.current !== null) byName.set(nameOf(stored.current.place), stored.current);
  const isOld = ({ preset, made }: SessionPosition) => replayPresetOf(preset, made) !== preset;
  const onLegacy = (place: SessionPosition) => ({ ...place, preset: legacyPresetOf(place.preset) });

  const newNames = new Map<string, string>();
  for (const [name, { steps, place }] of byName) {
    const newName = name.replace(nameOf(place), nameOf(onLegacy(place)));
    // A tab of the old release may have started another session since the migration. Neither may replace the other.
    const isTaken = newName !== name && byName.has(newName);
    if (steps.length > 0 && isOld(place) && !isTaken) newNames.set(name, newName);
  }

  function migrated<T extends SavedSession>(session: T, moves: boolean): T {
    const left = newNames.get(session.place.left ?? '');
    if (!moves && left === undefined) return session;
    const place = moves ? onLegacy(session.place) : session.place;
    return { ...session, place: left === undefined ? place : { ...place, left } };
  }
  const migratedEntry = ([name, session]: readonly [string, SavedSession]) =>
    [newNames.get(name) ?? name, migrated(session, newNames.has(name))] as const;

  function migratedWrite(write: PendingWrite): PendingWrite {
    const { behind, steps, place, aside } = write;
    // A write that continues a stored session must follow it, whichever release made the write.
    const moves = behind > 0 ? newNames.has(nameOf(place)) : steps.length > 0 && isOld(place);
    return {
      ...migrated(write, moves),
      aside: aside.map((entry) => (isOld(entry[1].place) ? migratedEntry(entry) : entry)),
    };
  }

  const { current, aside, notes } = stored;
  return {
    ...stored,
    current: current && migrated(current, newNames.has(nameOf(current.place))),
    aside: new Map([...aside].map(migratedEntry)),
    notes: notes.map(migratedWrite),
  };
}
