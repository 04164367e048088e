/** A short name for the running cluster, such as "3 nodes + Ingress". */
import { RELEASE_MANIFESTS } from '../../../protocol/addons/release-manifests.ts';
import { type AddOnName, readPreset } from '../../../protocol/presets.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import type { Translate } from '../../kit/i18n.ts';
import { isLegacyPreset } from '../../storage/worlds.ts';
import { presetChoiceOf } from './choices.ts';
import { nodeMachines } from '../../widgets/objects/node-machines.ts';

/** Nearly every cluster has these, so they would only make the name longer. */
const UNNAMED: ReadonlySet<AddOnName> = new Set(['dns', 'metrics', 'fast-metrics']);
const NAMED_MAX = 2;

export interface RunningState {
  readonly roster: readonly RosterEntry[];
  /** Whether the object with this key exists. */
  readonly has: (key: string) => boolean;
}

/** Nodes and add-ons can change at run time. `running` is null while the cluster boots: then the preset counts. */
export function clusterName(t: Translate, world: string, running: RunningState | null): string {
  const { base, addOns: preset } = presetChoiceOf(world);
  const { kind, nodeCount } = readPreset(base);
  if (kind === 'federation') return t('shell.preset.federation');
  const n = running === null ? nodeCount : nodeMachines(running.roster).length;
  const kubeadm = isLegacyPreset(world) ? 'shell.cluster.legacy' : 'shell.preset.kubeadm';
  const size = t(kind === 'kubeadm' ? kubeadm : 'shell.preset.nodes', { n });
  const addOns = (running === null ? preset : installed(preset, running)).filter(
    (name) => !UNNAMED.has(name),
  );
  if (addOns.length > NAMED_MAX) return `${size} + ${t('shell.cluster.addOns', { n: addOns.length })}`;
  const names = addOns.map((name) => (name === 'ingress' ? 'Ingress' : t(`shell.preset.${name}`)));
  return [size, ...names].join(' + ');
}

function installed(preset: readonly AddOnName[], { has }: RunningState): readonly AddOnName[] {
  const fixed = preset.filter((name) => !RELEASE_MANIFESTS.some(({ addOn }) => addOn === name));
  return [...RELEASE_MANIFESTS.filter(({ sign }) => has(sign)).map(({ addOn }) => addOn), ...fixed];
}
