/** Names and number formats for a scheduling decision. */
import type { FilterVerdict } from '../../../protocol/view-state.ts';

/** `default/web` → `web`: the namespace only where it says something. */
export function podDisplayName(pod: string): string {
  return pod.startsWith('default/') ? pod.slice('default/'.length) : pod;
}

/** Thousandths of a CPU as people count them: 1500 → 1.5. */
export const milliCpuToCores = (milli: number): number => milli / 1000;

const UNITS = ['KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Bytes as people say them: `24 GiB`, `1.5 GiB`, `0 GiB`. */
export function formatMemory(bytes: number): string {
  if (bytes === 0) return '0 GiB';
  let unit = 0;
  let value = bytes / 1024;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${Math.round(value * 10) / 10} ${UNITS[unit]}`;
}

/** Plugins with words of their own; one that comes later speaks in general ones until it has some. */
const FILTERS: ReadonlySet<string> = new Set([
  'NodeUnschedulable',
  'NodeName',
  'TaintToleration',
  'NodeAffinity',
  'NodePorts',
  'NodeResourcesFit',
  'VolumeRestrictions',
  'NodeVolumeLimits',
  'VolumeBinding',
  'VolumeZone',
  'PodTopologySpread',
  'InterPodAffinity',
  'NodeDeclaredFeatures',
]);

/** Refusals that say more than which plugin spoke, by Kubernetes' own words. */
const REASONS: ReadonlyMap<string, string> = new Map([
  ["node(s) didn't match pod affinity rules", 'InterPodAffinity.together'],
  ["node(s) didn't match pod anti-affinity rules", 'InterPodAffinity.apart'],
  ["node(s) didn't satisfy existing pods anti-affinity rules", 'InterPodAffinity.existing'],
  ["node(s) didn't match pod topology spread constraints", 'PodTopologySpread.skew'],
  [
    "node(s) didn't match pod topology spread constraints (missing required label)",
    'PodTopologySpread.label',
  ],
  ["node(s) didn't match PersistentVolume's node affinity", 'VolumeBinding.away'],
  ["node(s) didn't find available persistent volumes to bind", 'VolumeBinding.none'],
]);

/** Plugins that refuse for several reasons: one that has no words of its own is told in Kubernetes'. */
const IN_GENERAL: ReadonlySet<string> = new Set([
  'NodeResourcesFit',
  'TaintToleration',
  'VolumeRestrictions',
  'VolumeBinding',
  'PodTopologySpread',
  'InterPodAffinity',
]);

const filterWord = (plugin: string): string => (FILTERS.has(plugin) ? plugin : 'other');

/** Names a rejection for the translation files. It is `other` if only Kubernetes' message describes it. */
export const filterReasonOf = ({ plugin, reasons }: FilterVerdict): string =>
  REASONS.get(reasons[0] ?? '') ?? (IN_GENERAL.has(plugin) ? 'other' : filterWord(plugin));
