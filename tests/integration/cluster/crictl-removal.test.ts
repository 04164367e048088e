import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test.each([
  'crictl rm -f $(crictl ps -q --name web)',
  'crictl stopp $(crictl pods -q --name web)',
  'crictl rmp -f $(crictl pods -q --name web)',
])('the kubelet restarts a Pod after %s', (line) => {
  const { type } = terminal('nodes-1');
  type('kubectl run web --image=nginx', 20);
  type(`ssh node-1 '${line}'`, 15);
  expect(type('kubectl get pod web')).toMatch(/1\/1 +Running +1 /);
  expect(type('kubectl exec web -- echo alive')).toBe('alive');
});
