import { expect, test } from 'vitest';
import { ingressRulesOf } from './ingress-backends.ts';

test("a canary shares its primary's rule, and without a primary it has none", () => {
  const ingress = (name: string, annotations: object = {}) => ({
    key: `ingresses.networking.k8s.io/default/${name}`,
    object: {
      metadata: { annotations },
      spec: {
        rules: [{ host: 'shop.example', http: { paths: [{ path: '/', backend: { service: { name } } }] } }],
      },
    },
  });
  const canary = ingress('new', {
    'nginx.ingress.kubernetes.io/canary': 'true',
    'nginx.ingress.kubernetes.io/canary-weight': '10',
  });
  expect(ingressRulesOf([canary, ingress('old')], '')).toMatchObject([
    {
      host: 'shop.example',
      path: '/',
      backends: [
        { name: 'old', weight: 90 },
        { name: 'new', weight: 10 },
      ],
    },
  ]);
  expect(ingressRulesOf([canary], '')).toEqual([]);
});
