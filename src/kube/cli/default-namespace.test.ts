import { expect, test } from 'vitest';
import { withDefaultNamespace } from './default-namespace.ts';

test.each([
  ['kubectl delete pod web', 'kubectl delete pod web -n default'],
  ['kubectl exec web -- tail -n 1 log', 'kubectl exec web -n default -- tail -n 1 log'],
  ['kubectl logs a && kubectl logs b -n shop', 'kubectl logs a -n default && kubectl logs b -n shop'],
  ['kubectl get pods -A', 'kubectl get pods -A'],
  ['kubectl apply -k app', 'kubectl apply -k app'],
  ['kubectl logs -f web', 'kubectl logs -f web -n default'],
  ['kubectl get pods --namespace=shop', 'kubectl get pods --namespace=shop'],
  ['kubectl get pods | grep -n web', 'kubectl get pods -n default | grep -n web'],
  ['kubectl get cm a -o yaml > a.yaml', 'kubectl get cm a -o yaml -n default > a.yaml'],
  ['kubectl logs a 2>&1; kubectl logs b', 'kubectl logs a -n default 2>&1; kubectl logs b -n default'],
  ['kubectl run a --image=busybox -- sleep 9', 'kubectl run a --image=busybox -n default -- sleep 9'],
  ["kubectl annotate pod a b='x -n y && z'", "kubectl annotate pod a b='x -n y && z' -n default"],
  ['ssh node-1', 'ssh node-1'],
])('in another context, %s becomes %s', (line, expected) => {
  expect(withDefaultNamespace(line, 'dev')).toBe(expected);
  expect(withDefaultNamespace(line, undefined)).toBe(line);
});
