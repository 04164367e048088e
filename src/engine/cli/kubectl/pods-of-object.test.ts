import { expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec:
  nodeName: node-1
  containers:
  - {name: main, image: 'busybox:1', command: [sh, -c, 'echo I am ${name}; sleep 1000']}
`;
const SERVICE = `apiVersion: v1
kind: Service
metadata: {name: front}
spec: {selector: {app: two}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {ports: [{port: 80}]}
`;

it('finds the Pods of a Service by its labels, and says what has none', () => {
  const c = cluster();
  c.type('kubectl apply -f all.yaml', { 'all.yaml': [pod('one'), pod('two'), SERVICE].join('---\n') });
  expect(c.type('kubectl logs svc/front')).toMatchObject({ out: 'I am two', code: '0' });
  expect(c.type('kubectl exec svc/front -- hostname')).toMatchObject({ out: 'two', code: '0' });
  expect(c.type('kubectl logs svc/outside').err).toBe(
    "error: cannot get the logs from *v1.Service: invalid service 'outside': Service is defined without a selector",
  );
  expect(c.type('kubectl exec cm/kube-root-ca.crt -- ls').err).toBe(
    'error: cannot attach to *v1.ConfigMap: selector for *v1.ConfigMap not implemented',
  );
});
