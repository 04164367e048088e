import { expect, test } from 'vitest';
import { ingressClassOf } from './ingress-routes.ts';

test('the older annotation also names the class of an Ingress', () => {
  const metadata = { annotations: { 'kubernetes.io/ingress.class': 'nginx' } };
  expect(ingressClassOf({ metadata, spec: {} })).toBe('nginx');
});
