/** The choices for a cluster, their texts, and the world that each choice leads to. */
import {
  ADD_ONS,
  type AddOnName,
  presetName,
  PROXY_MODES,
  readPreset,
  RUNTIMES,
  withAddOn,
} from '../../../protocol/presets.ts';
import type { Translate } from '../../kit/i18n.ts';
import { fromAddons } from '../../widgets/addon-registry.ts';

const BUILT_IN_SIZES = ['ha', 'standard', 'nodes-1', 'nodes-10', 'nodes-50', 'nodes-100', 'kubeadm'] as const;

/** Preset names that configure the cluster itself and so belong to no add-on. */
const BUILT_IN_OPTIONS: readonly AddOnName[] = [
  'cloud',
  'short-log',
  'standbys',
  'etcd-4',
  'etcd-5',
  'single-cp',
  ...PROXY_MODES,
  ...RUNTIMES,
];

export const clusterSizes = () => [...BUILT_IN_SIZES, ...fromAddons(({ bases }) => bases)];

/** What can be added to a base, in the order in which a preset name lists it. */
export function offeredAddOns(): readonly AddOnName[] {
  const offered = new Set([...BUILT_IN_OPTIONS, ...fromAddons(({ presets }) => presets)]);
  return ADD_ONS.filter((name) => offered.has(name));
}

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
    return { base: BUILT_IN_SIZES[0], addOns: [] };
  }
}

/** What a base has whether or not its name says so. */
export const builtInAddOnsOf = (base: string): readonly AddOnName[] =>
  readPreset(base).kind === 'kubeadm' ? ['dns', 'standbys'] : [];

export const worldOfChoice = ({ base, addOns }: PresetChoice): string => presetName(base, addOns);

/** `10 nodes`; any base has such a name, also one that is not offered here. */
export function baseLabel(t: Translate, base: string): string {
  const { kind, nodeCount } = readPreset(base);
  return t(`shell.preset.${kind}`, { n: nodeCount });
}

/** What a size is good for; empty for one that is not offered. */
export function baseDescription(t: Translate, base: string): string {
  const size = clusterSizes().find((offered) => offered === base);
  return size === undefined ? '' : t(`shell.preset.${size}.why`);
}

/** A cluster in a few words: `10 nodes · CoreDNS`. */
export const presetLabel = (t: Translate, { base, addOns }: PresetChoice): string =>
  [baseLabel(t, base), ...addOns.map((name) => t(`shell.preset.${name}`))].join(' · ');

/** One step from the cluster that is open to another. */
export interface PresetVariant {
  readonly id: string;
  readonly isAddOn: boolean;
  readonly name: string;
  readonly why: string;
  /** Other words under which it is looked for. */
  readonly also: readonly string[];
  readonly world: string;
}

/** Every other size with the same add-ons, and every add-on that is missing. */
export function presetVariantsOf(t: Translate, world: string): readonly PresetVariant[] {
  const now = presetChoiceOf(world);
  const sizes = clusterSizes()
    .filter((size) => size !== now.base)
    .map((size) => ({
      id: size,
      isAddOn: false,
      name: baseLabel(t, size),
      why: t(`shell.preset.${size}.why`),
      also: t(`shell.preset.${size}.also`).split(' '),
      world: worldOfChoice({ ...now, base: size }),
    }));
  const addOns = offeredAddOns()
    .filter((name) => !now.addOns.includes(name) && !builtInAddOnsOf(now.base).includes(name))
    .map((name) => ({
      id: name,
      isAddOn: true,
      name: t(`shell.preset.${name}`),
      why: t(`shell.preset.${name}.why`),
      also: t(`shell.preset.${name}.also`).split(' '),
      world: worldOfChoice({ ...now, addOns: withAddOn(now.addOns, name) }),
    }));
  return [...addOns, ...sizes];
}
