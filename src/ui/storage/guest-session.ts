/** Wraps a shared moment as a guest session, which never replaces the user's own. */
import { Hasher, hashToHex } from '../../base/hashing/hash.ts';
import type { SavedSession } from './journal.ts';
import type { SharedMoment } from './shared-moment.ts';
import { currentPresetOf, needsLegacyCluster, replayPresetOf } from './worlds.ts';

/** The session of a shared moment, marked as a guest: it never takes the place of the person's own. */
export function guestSessionOf({ saved, made, view }: SharedMoment): SavedSession {
  const { seed, preset, playheadUs, arrangement } = saved.place;
  // Work in a link is saved under this hash, so it uses the preset on which earlier releases opened the link.
  const recorded = currentPresetOf(preset);
  const isMigrated =
    replayPresetOf(recorded, made) === preset && !needsLegacyCluster(view.lesson ?? undefined, recorded);
  const hasher = new Hasher();
  hasher.text(JSON.stringify([seed, isMigrated ? recorded : preset, playheadUs, saved.steps]));
  if (arrangement !== undefined) hasher.text(JSON.stringify(arrangement.moves));
  const place = { ...saved.place, guest: hashToHex(hasher.value()), ...(made === undefined ? {} : { made }) };
  return { ...saved, place };
}
