import { expect, test } from 'vitest';
import { withDefaultNamespace } from './default-namespace.ts';

test.each([
  ['kubectl delete pod web', 'kubectl delete pod web -n default'],
  ['kubectl exec web -- tail -n 1 log', 'kubectl exec web -n default -- tail -n 1 log'],
  ['kubectl logs a && kubectl logs b -n shop', 'kubectl logs a -n default && kubectl logs b -n shop'],
  ['kubectl get pods -A', 'kubectl get pods -A'],
  ['kubectl apply -k app', 'kubectl apply -k app'],
  ['ssh node-1', 'ssh node-1'],
])('in another context, %s becomes %s', (line, expected) => {
  expect(withDefaultNamespace(line, 'dev')).toBe(expected);
  expect(withDefaultNamespace(line, undefined)).toBe(line);
});
