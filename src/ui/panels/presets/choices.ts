/** What can be chosen for a cluster, with its words, and the world that a choice leads to. */
import { ADD_ONS, type AddOnName, presetName, readPreset, withAddOn } from '../../../protocol/presets.ts';
import type { Translate } from '../../kit/i18n.ts';

export const CLUSTER_SIZES = [
  'ha',
  'standard',
  'nodes-1',
  'nodes-10',
  'nodes-50',
  'nodes-100',
  'kubeadm',
  'federation',
] as const;
type Size = (typeof CLUSTER_SIZES)[number];

/** A base, and what is installed. */
export interface PresetChoice {
  readonly base: string;
  readonly addOns: readonly AddOnName[];
}

/** What a world has; of one that has no preset's name, what the first size has. */
export function presetChoiceOf(world: string): PresetChoice {
  try {
    return readPreset(world);
  } catch {
    return { base: CLUSTER_SIZES[0], addOns: [] };
  }
}

export const worldOfChoice = ({ base, addOns }: PresetChoice): string => presetName(base, addOns);

const isSize = (base: string): base is Size => CLUSTER_SIZES.some((size) => size === base);

/** `10 nodes`; any base has such a name, also one that is not offered here. */
export function baseLabel(t: Translate, base: string): string {
  const { kind, nodeCount } = readPreset(base);
  return t(`shell.preset.${kind}`, { n: nodeCount });
}

/** What a size is good for; empty for one that is not offered. */
export const baseDescription = (t: Translate, base: string): string =>
  isSize(base) ? t(`shell.preset.${base}.why`) : '';

/** A cluster in a few words: `10 nodes · CoreDNS`. */
export const presetLabel = (t: Translate, { base, addOns }: PresetChoice): string =>
  [baseLabel(t, base), ...addOns.map((name) => t(`shell.preset.${name}`))].join(' · ');

/** One step from the cluster that is open to another. */
export interface PresetVariant {
  readonly id: string;
  readonly name: string;
  readonly why: string;
  /** Other words under which it is looked for. */
  readonly also: readonly string[];
  readonly world: string;
}

/** Every other size with the same add-ons, and every add-on that is missing. */
export function presetVariantsOf(t: Translate, world: string): readonly PresetVariant[] {
  const now = presetChoiceOf(world);
  const sizes = CLUSTER_SIZES.filter((size) => size !== now.base).map((size) => ({
    id: size,
    name: baseLabel(t, size),
    why: t(`shell.preset.${size}.why`),
    also: t(`shell.preset.${size}.also`).split(' '),
    world: worldOfChoice({ ...now, base: size }),
  }));
  const addOns = ADD_ONS.filter((name) => !now.addOns.includes(name)).map((name) => ({
    id: name,
    name: t(`shell.preset.${name}`),
    why: t(`shell.preset.${name}.why`),
    also: t(`shell.preset.${name}.also`).split(' '),
    world: worldOfChoice({ ...now, addOns: withAddOn(now.addOns, name) }),
  }));
  return [...addOns, ...sizes];
}
