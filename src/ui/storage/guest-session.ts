/** Wraps a shared moment as a guest session, which never replaces the user's own. */
import { Hasher, hashToHex } from '../../base/hashing/hash.ts';
import type { SavedSession } from './journal.ts';
import type { SharedMoment } from './shared-moment.ts';
import { currentPresetOf, needsLegacyCluster, replayPresetOf } from './worlds.ts';

/** A moment has the same ID whenever it is opened. */
export function guestIdOf({ saved, made, view }: SharedMoment): string {
  const { seed, preset, playheadUs, arrangement } = saved.place;
  // Work in a link is saved under this hash, so it uses the preset and the steps that earlier releases read from it.
  const recorded = currentPresetOf(preset);
  const isMigrated =
    replayPresetOf(recorded, made) === preset && !needsLegacyCluster(view.lesson ?? undefined, recorded);
  const hasher = new Hasher();
  const steps = saved.steps.map((step) =>
    step.kind === 'act' ? { ...step, action: { ...step.action, release: undefined } } : step,
  );
  hasher.text(JSON.stringify([seed, isMigrated ? recorded : preset, playheadUs, steps]));
  if (arrangement !== undefined) hasher.text(JSON.stringify(arrangement.moves));
  return hashToHex(hasher.value());
}

export function guestSessionOf(moment: SharedMoment): SavedSession {
  const { saved, made } = moment;
  const place = {
    ...saved.place,
    guest: guestIdOf(moment),
    hasOwnDrafts: true,
    usedAt: { main: 0 },
    ...(made === undefined ? {} : { made }),
  };
  return { ...saved, place };
}
