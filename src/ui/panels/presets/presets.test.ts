import { expect, test } from 'vitest';
import { ADD_ONS, readPreset } from '../../../protocol/presets.ts';
import { translatorFor } from '../../kit/i18n.ts';
import {
  baseDescription,
  presetChoiceOf,
  clusterSizes,
  offeredAddOns,
  presetVariantsOf,
  presetLabel,
} from './choices.ts';
import { clusterName } from './cluster-name.ts';
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import { sampleRoster } from '../../session/testing/sample-view-states.ts';
import { ADDONS } from '../../addons/addons.ts';
import { registerAddons } from '../../widgets/addon-registry.ts';

registerAddons(ADDONS);

test('every name of the preset grammar is offered, and so is the federation', () => {
  expect(offeredAddOns()).toEqual(ADD_ONS);
  expect(clusterSizes()).toContain('federation');
});

test.each(['ha', 'kubeadm-2+metrics', 'standard+dns+ingress+ipvs'])(
  'every step from "%s" leads to a world that there is, and to another one',
  (world) => {
    const steps = presetVariantsOf(translatorFor('en'), world);
    const worlds = steps.map((step) => step.world);
    expect(new Set([...worlds, world]).size).toBe(steps.length + 1);
    for (const next of worlds) expect(readPreset(next).nodeCount).toBeGreaterThan(0);
  },
);

test('a cluster is told in a few words, also one that is not offered', () => {
  const t = translatorFor('en');
  expect(presetLabel(t, presetChoiceOf('ingress'))).toBe('3 nodes · CoreDNS · ingress-nginx');
  expect(presetLabel(t, presetChoiceOf('nodes-7'))).toBe('7 nodes');
  expect(presetLabel(t, presetChoiceOf(''))).toBe('3 nodes, 3 API servers');
  expect(clusterSizes().filter((size) => baseDescription(t, size) === '')).toEqual([]);
});

test.each([
  [DEFAULT_WORLD.preset, '3 nodes'],
  ['ingress', '3 nodes + Ingress'],
  ['nodes-1', '1 node'],
  ['kubeadm+prometheus', '3 nodes (kubeadm) + Prometheus'],
  ['ha+dns+ingress+logs+dashboard', '3 nodes + 3 add-ons'],
  ['federation', '3 clusters (Karmada)'],
])('the cluster button names "%s" as "%s"', (world, name) => {
  expect(clusterName(translatorFor('en'), world, null)).toBe(name);
});

test('the cluster button follows the nodes and add-ons of the running cluster, not its preset', () => {
  const running = { roster: sampleRoster, has: (key: string) => key.endsWith('/ingress-nginx-controller') };
  expect(clusterName(translatorFor('en'), 'nodes-10+prometheus', running)).toBe('3 nodes + Ingress');
});
