import { LEGACY_SUFFIX, presetName, readPreset, withAddOn } from '../../protocol/presets.ts';
import type { RunProvenance } from './provenance.ts';

/** Larger worlds are for `npm run serve`. */
const NODES_MAX = 999;

/** Whether there is a preset of this name with no more nodes. */
export function isPreset(name: string, nodesMax: number): boolean {
  try {
    return readPreset(name).nodeCount <= nodesMax;
  } catch {
    return false;
  }
}

/** The world that is open, with the add-on after which another one is named; the other one where what is open has no preset's name. */
export function withAddOnOf(open: string, named: string): string {
  const added = readPreset(named).addOns.at(-1);
  if (added === undefined || !isPreset(open, Number.POSITIVE_INFINITY)) return named;
  const { base, addOns } = readPreset(open);
  return presetName(base, withAddOn(addOns, added));
}

/** A kept session of a world that this page offers. */
export const isKnownWorld = (preset: string, own: string): boolean =>
  preset === own || isPreset(preset, NODES_MAX);

/**
 * Whether a lesson's run was made when `kubeadm` had a single API server. This lesson stops that server and expects
 * an outage, so such a run works only on the legacy cluster.
 */
export const needsLegacyCluster = (lesson: string | undefined, world: string): boolean =>
  lesson === 'static-pods' && world === 'kubeadm';

/** Commits aae64b41 and 43624241, whose kubeadm cluster is now the legacy one. 02c540e0 is also version 0.2.0. */
const LEGACY_RELEASES: ReadonlySet<string | undefined> = new Set(['0.1.0', '0.2.0+98018d6b']);

export const isLegacyPreset = (preset: string): boolean => preset.endsWith(LEGACY_SUFFIX);
export const currentPresetOf = (preset: string): string => preset.replace(LEGACY_SUFFIX, '');
export const legacyPresetOf = (preset: string): string => currentPresetOf(preset) + LEGACY_SUFFIX;

/** The preset on which a stored run has the outcome that its author saw. */
export const replayPresetOf = (preset: string, made: RunProvenance | undefined): string =>
  preset.startsWith('kubeadm') && LEGACY_RELEASES.has(made?.release) ? legacyPresetOf(preset) : preset;
