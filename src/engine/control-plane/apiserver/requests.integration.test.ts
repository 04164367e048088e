import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

describe('requests in a running cluster', () => {
  let cluster: ReturnType<typeof terminal>;
  beforeAll(() => {
    cluster = terminal();
  });

  test('a terminating CustomResourceDefinition rejects only the creation of objects', () => {
    const { apply, type } = cluster;
    const backup = (name: string) =>
      `{apiVersion: example.com/v1, kind: Backup, metadata: {name: ${name}, finalizers: [example.com/upload]}}`;
    apply(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backups.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: backups, kind: Backup}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`);
    apply(backup('nightly'));
    type('kubectl delete crd backups.example.com --wait=false', 3);
    const forbidden = 'create not allowed while custom resource definition is terminating';
    expect(apply(backup('weekly'))).toContain(forbidden);
    expect(type('kubectl apply --server-side -f b.yaml', 1, { 'b.yaml': backup('weekly') })).toContain(
      forbidden,
    );
    expect(type('kubectl get backup nightly -o yaml | kubectl replace -f -')).toContain('replaced');
    const patch = `kubectl patch backup nightly --type=merge -p '{"metadata":{"finalizers":null}}'`;
    expect(type(patch, 3)).toContain('patched');
    expect(type('kubectl get crd -o name')).toBe('');
  });

  test('a claim for the StorageClass of kind and minikube gets a hint until that class exists', () => {
    const claim = (name: string) =>
      `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
    expect(cluster.apply(claim('first'))).toMatch(
      /^Warning: Kube Orrery: this cluster has no StorageClass "standard".*"local-path"/,
    );
    cluster.apply(
      '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard}, provisioner: rancher.io/local-path}',
    );
    expect(cluster.apply(claim('second'))).toBe('persistentvolumeclaim/second created');
  });

  test('the default StorageClass gets a hint if it keeps a claim from a volume without a class', () => {
    const { apply } = terminal();
    const volume = (name: string, storage: string) =>
      `{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: ${storage}}, hostPath: {path: /data}}}`;
    const claim = (name: string, storage: string, more = '') =>
      `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {${more} accessModes: [ReadWriteOnce], resources: {requests: {storage: ${storage}}}}}`;
    expect(apply(`${volume('small', '1Gi')}\n---\n${claim('logs', '1Gi')}`)).toMatch(
      /Warning: Kube Orrery: claim "logs" has .* "local-path", so it will not bind to PersistentVolume "small"/,
    );
    expect(apply(claim('static', '1Gi', 'storageClassName: "",'))).not.toContain('Warning');
    expect(apply(claim('backups', '5Gi'))).not.toContain('Warning');
    expect(apply(volume('large', '5Gi'))).toMatch(/^Warning: Kube Orrery: claim .* PersistentVolume "large"/);
  });

  test('the log of a container that has not started gives the reason in its status', () => {
    const { apply, type } = cluster;
    apply(`{apiVersion: v1, kind: Pod, metadata: {name: waiting}, spec: {containers: [{name: app, image: nginx}],
      initContainers: [{name: setup, image: "busybox:1.36", command: [sleep, "999"]}]}}`);
    expect(type('kubectl logs waiting -c app')).toMatch(/is waiting to start: PodInitializing$/);
    type('kubectl run mistyped --image=ngnix', 4);
    expect(type('kubectl logs mistyped')).toMatch(/is waiting to start: image can't be pulled$/);
  });

  test('a log request needs a container name only if the Pod has several regular containers', () => {
    const { apply, type, wait } = cluster;
    const container = (name: string) => `{name: ${name}, image: "busybox:1.36", command: [echo, ${name}]}`;
    const pod = (name: string, names: readonly string[]) =>
      `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, initContainers: [${container('setup')}], containers: [${names.map(container).join()}]}}`;
    apply(`${pod('single', ['app'])}\n---\n${pod('double', ['app', 'proxy'])}`);
    wait(12);
    expect(type('kubectl get --raw /api/v1/namespaces/default/pods/single/log')).toBe('app');
    expect(type('kubectl get --raw /api/v1/namespaces/default/pods/double/log')).toContain(
      'a container name must be specified for pod double, choose one of: [setup app proxy]',
    );
  });
});

test('watches resume on another API server without a new list', () => {
  const { timeline, act, wait } = terminal('ha');
  wait(126);
  const { trace } = timeline.simulator;
  const from = trace.size;
  for (const machine of ['cp-1', 'cp-2']) {
    act({ kind: 'fault', fault: { kind: 'crash', part: `kube-apiserver/${machine}` } });
    wait(8);
  }
  const verbs = trace
    .events(from)
    .flatMap((e) => (e.kind === 'hop' && e.from === 'kube-apiserver/cp-3' ? e.verb : []));
  expect(verbs).toContain('200');
  expect(verbs).not.toContain('ERROR');
});
