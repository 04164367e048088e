import { expect, test } from 'vitest';
import { isKnownWorld, withAddOnOf } from './worlds.ts';

test.each([
  ['ha', true],
  ['ha+dns+metrics', true],
  ['add-ons', true],
  ['kubeadm-2', true],
  ['nodes-999+dns', true],
  ['nodes-1000', false],
  ['nodes-0', false],
  ['ha+istio', false],
  ['{"nodes":[{"name":"a"}]}', false],
])('a kept session of "%s" is one that the page offers: %s', (preset, is) =>
  expect(isKnownWorld(preset, 'standard')).toBe(is),
);

test.each([
  ['ha', 'cloud', 'ha+cloud'],
  ['nodes-10+metrics', 'ingress', 'nodes-10+ingress+metrics'],
  ['standard', 'add-ons', 'add-ons'],
  ['cloud', 'ingress', 'standard+dns+ingress+cloud'],
  ['', 'cloud', 'cloud'],
])('what "%s" lacks of "%s" is added to it: %s', (open, named, world) =>
  expect(withAddOnOf(open, named)).toBe(world),
);
