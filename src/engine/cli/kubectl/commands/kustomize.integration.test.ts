import { expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

const files = {
  'app/kustomization.yaml': 'resources: [web.yaml]\nimages: [{ name: nginx, newTag: 1.28 }]',
  'app/web.yaml':
    '{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx }] } }',
};

test('a tag that YAML reads as a number is refused', () => {
  expect(terminal().type('kubectl apply -k app', 1, files)).toBe(
    'error: invalid Kustomization: json: cannot unmarshal number into Go struct field Image.images.newTag of type string',
  );
});

test('a run that 0.4.0 recorded still applies such a tag', () => {
  const { act, wait, type } = terminal();
  act({ kind: 'kubectl', session: 't1', line: 'kubectl apply -k app', files, release: '0.4.0' });
  wait(1);
  expect(type('kubectl get pod web -o jsonpath={.spec.containers[0].image}')).toBe('nginx:1.28');
});
