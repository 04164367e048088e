import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../base/hashing/random-stream.ts';
import { ADD_ONS, type AddOnName, presetName, readPreset, withAddOn } from './presets.ts';

test.each([
  ['standard', 'nodes', 3, []],
  ['ha+dns+ingress+metrics', 'ha', 3, ['dns', 'ingress', 'metrics']],
  ['nodes-10+dns', 'nodes', 10, ['dns']],
  ['standard+nftables+cloud', 'nodes', 3, ['cloud', 'nftables']],
  ['kubeadm', 'kubeadm', 3, []],
  ['kubeadm-2+metrics', 'kubeadm', 2, ['metrics']],
  ['nodes-5000', 'nodes', 5000, []],
  ['federation+dns', 'federation', 2, ['dns']],
  ['federation-3', 'federation', 3, []],
  // Names from before there were add-ons.
  ['add-ons', 'nodes', 3, ['dns']],
  ['ingress', 'nodes', 3, ['dns', 'ingress']],
  ['cloud', 'nodes', 3, ['dns', 'cloud']],
  ['ipvs', 'nodes', 3, ['dns', 'ipvs']],
  ['nftables', 'nodes', 3, ['dns', 'nftables']],
])('"%s" is a base with add-ons', (name, kind, nodeCount, addOns) =>
  expect(readPreset(name)).toMatchObject({ kind, nodeCount, addOns }),
);

test.each([
  ['minikube', 'there is no preset "minikube"; use "standard", "ha", "kubeadm"'],
  ['', 'there is no preset ""'],
  ['nodes-0', 'there is no preset "nodes-0"'],
  ['nodes-5001', '"nodes-N" or "kubeadm-N" with N from 1 to 5000'],
  ['toString', 'there is no preset "toString"'],
  ['ha+istio', 'there is no add-on "istio", which the preset "ha+istio" has; use "standard"'],
  ['standard+ha', 'there is no add-on "ha"'],
  ['ha+', 'there is no add-on ""'],
  ['dns+dns', 'the preset "dns+dns" has "dns" twice; use "standard"'],
  ['ipvs+nftables', 'has both "ipvs" and "nftables", and kube-proxy works in one mode; use "standard"'],
  ['ha+nftables+dns+ipvs', 'has both "ipvs" and "nftables"'],
  ['dns+metrics', 'begins with an add-on; write "standard+dns+metrics"'],
  ['ingress+metrics', 'write "standard+dns+ingress+metrics"'],
  ['add-ons+cloud', 'write "standard+dns+cloud"'],
])('"%s" is refused in a sentence', (name, why) => expect(() => readPreset(name)).toThrow(why));

test('another mode of kube-proxy takes the place of the one there was', () => {
  expect(withAddOn(['dns', 'ipvs'], 'nftables')).toEqual(['dns', 'nftables']);
  expect(withAddOn(['dns', 'ipvs'], 'dns')).toEqual(['ipvs', 'dns']);
});

test('whatever is added in whatever order, the name reads back as it was meant', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'names')), 0);
  for (let i = 0; i < 500; i += 1) {
    const base = random.pick(['standard', 'ha', 'kubeadm', 'federation', `nodes-${random.between(1, 5000)}`]);
    let addOns: readonly AddOnName[] = [];
    for (let left = random.between(0, 8); left > 0; left -= 1)
      addOns = withAddOn(addOns, random.pick(ADD_ONS));
    const name = presetName(base, addOns);
    const read = readPreset(name);
    expect({ base: read.base, addOns: new Set(read.addOns) }).toEqual({
      base,
      addOns: new Set([...addOns, ...(addOns.includes('logs') ? ['dns'] : [])]),
    });
    // One world has one name, by which its session is kept.
    expect(presetName(read.base, read.addOns)).toBe(name);
  }
});

test('servers that find each other by name bring those who know names', () => {
  expect(readPreset('ha+logs').addOns).toEqual(['dns', 'logs']);
  expect(presetName('ha', ['logs'])).toBe('ha+dns+logs');
});
