import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createWorld } from '../../engine/world/world.ts';
import { servedWorld, type WorldFlags } from './served-world.ts';
import { temporaryFolder } from './testing/temporary-folder.ts';

const EPOCH = 1_800_000_000;

/** Nodes of the world that flags mean. */
function nodes(flags: WorldFlags, ofScenario?: string): readonly string[] {
  const text = JSON.stringify({ ...servedWorld(flags, ofScenario), epochSeconds: EPOCH, backing: 'whole' });
  const world = createWorld(text, 1);
  expect(world.epochSeconds).toBe(EPOCH);
  return world.roster.flatMap(({ kind, machine }) => (kind === 'kubelet' ? [machine] : []));
}

test('a preset is served from now on, and comes before what a scenario names', () => {
  expect(nodes({})).toEqual(['node-1', 'node-2', 'node-3']);
  expect(nodes({ nodes: '1' }, 'kubeadm')).toEqual(['node-1']);
  expect(nodes({ preset: 'kubeadm-1' }, 'standard')).toEqual(['cp-1', 'cp-2', 'cp-3', 'node-1']);
  expect(nodes({}, 'nodes-2')).toEqual(['node-1', 'node-2']);
});

test('what cannot be meant is refused in a sentence', () => {
  expect(() => nodes({ preset: 'kubeadm', nodes: '5' })).toThrow('give one of them');
  expect(() => nodes({ preset: 'minikube' })).toThrow('there is no preset "minikube"');
  expect(() => nodes({ nodes: 'many' })).toThrow('give a number from 1 to 5000');
});

test('a nodes file that is nested too deeply is refused with its line', () => {
  const file = join(temporaryFolder(), 'nodes.json');
  writeFileSync(file, `\n${'['.repeat(20_000)}${']'.repeat(20_000)}`);
  expect(() => nodes({ 'nodes-file': file })).toThrow('nodes.json:2: the file is nested too deeply');
});
