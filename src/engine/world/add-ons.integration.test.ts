import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Service } from '../../kube/types/service.ts';
import { ADD_ONS } from '../../protocol/presets.ts';
import * as descriptors from '../addons/index.ts';
import { PRESET_SETTINGS } from './preset-settings.ts';
import { terminal } from './testing/terminal.ts';

const addOns = Object.values(descriptors);

test('every add-on folder is listed in the index', () => {
  const entries = readdirSync(join(import.meta.dirname, '../addons'), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name.replaceAll('-', ''));
  const listed = Object.keys(descriptors).map((name) => name.toLowerCase());
  expect(listed.sort()).toEqual(folders.sort());
});

test('every preset name is declared once, by an add-on or as a setting', () => {
  const declared = [...addOns.map(({ presets }) => presets), PRESET_SETTINGS].flatMap(Object.keys);
  expect(declared.sort()).toEqual([...ADD_ONS, 'federation'].sort());
});

test('no image, binary or part kind is declared twice', () => {
  const programs = addOns.flatMap((addOn) => addOn.programs ?? []);
  for (const names of [
    addOns.flatMap(({ images = [] }) => images.map(({ repository }) => repository)),
    programs.map(({ binary }) => binary),
    programs.flatMap(({ part }) => part?.kind ?? []),
  ])
    expect(names).toEqual([...new Set(names)]);
});

test('no two add-on Services share a ClusterIP or a node port', () => {
  const objects = addOns.flatMap(({ presets }) =>
    Object.values(presets).flatMap(({ manifests }) => manifests([])),
  );
  const services = objects.flatMap(({ object }) => (object.kind === 'Service' ? [object as Service] : []));
  const owners = new Map<string | number, string>([['10.96.0.1', 'default/kubernetes']]);
  for (const { metadata, spec } of services)
    for (const taken of [spec.clusterIP, ...(spec.ports ?? []).map(({ nodePort }) => nodePort)]) {
      if (taken === undefined || taken === 'None') continue;
      const name = `${metadata.namespace}/${metadata.name}`;
      expect(owners.get(taken) ?? name, String(taken)).toBe(name);
      owners.set(taken, name);
    }
  expect(owners.size).toBeGreaterThan(8);
});

test('the logs add-on installs into a running dashboard cluster', () => {
  const { type, list } = terminal('standard+dns+dashboard');
  expect(type('kubectl apply -f https://kube-orrery.example/logs.yaml', 3)).toContain(
    'service/elasticsearch created',
  );
  const addresses = list<Service>('services -A').flatMap(({ spec: { clusterIP } }) =>
    clusterIP === 'None' ? [] : [clusterIP],
  );
  expect(addresses).toEqual([...new Set(addresses)]);
});
