import { expect, test } from 'vitest';
import type { Event } from '../../../kube/types/event.ts';
import { cluster, podManifest, podWithVolume } from './testing/cluster.ts';

const LABELS = { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] };

test('a new label or annotation refreshes every kind of volume at once', () => {
  const { create, type, wait } = cluster();
  type('kubectl create configmap theme --from-literal=colour=blue');
  type('kubectl create configmap retired --from-literal=size=small');
  type('kubectl create secret generic login --from-literal=word=pear');
  const volumes = [
    { name: 'info', downwardAPI: LABELS },
    { name: 'theme', configMap: { name: 'theme' } },
    { name: 'retired', configMap: { name: 'retired' } },
    { name: 'both', projected: { sources: [{ secret: { name: 'login' } }, { downwardAPI: LABELS }] } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  create(podManifest('box', { volumes }, { volumeMounts }, { labels: { stage: 'alpha' } }));
  wait(8);
  const read = (paths: string) => type(`kubectl exec box -- grep -h . ${paths}`).split('\n');
  type('kubectl delete configmap retired; kubectl label pod box stage=beta --overwrite');
  expect(read('/info/labels /both/labels /retired/size')).toEqual(['stage="beta"', 'stage="beta"', 'small']);
  type(`kubectl patch configmap theme -p '{"data":{"colour":"green"}}'`, 0.2);
  type(`kubectl patch secret login -p '{"stringData":{"word":"plum"}}'`, 0.2);
  expect(read('/theme/colour /both/word')).toEqual(['blue', 'pear']);
  type('kubectl annotate pod box refresh=1', 0.2);
  expect(read('/theme/colour /both/word')).toEqual(['green', 'plum']);
});

test('a resize refreshes the resources in a downwardAPI volume', () => {
  const { create, type, wait } = cluster();
  const resourceFieldRef = { containerName: 'app', resource: 'limits.cpu', divisor: '1m' };
  const source = { downwardAPI: { items: [{ path: 'cpu', resourceFieldRef }] } };
  create(podWithVolume('box', source, { resources: { limits: { cpu: '100m' } } }));
  wait(8);
  const patch = { spec: { containers: [{ name: 'app', resources: { limits: { cpu: '200m' } } }] } };
  type(`kubectl patch pod box --subresource=resize -p '${JSON.stringify(patch)}'`, 3);
  expect(type('kubectl exec box -- cat /data/cpu')).toBe('200');
});

const failedMounts = ({ list }: ReturnType<typeof cluster>) =>
  list<Event>('events').filter(({ reason }) => reason === 'FailedMount');

test('a volume whose source is gone reports FailedMount and keeps its files, unless it is optional', () => {
  const world = cluster();
  const { create, type, wait, statuses } = world;
  type('kubectl create configmap theme --from-literal=word=blue');
  type('kubectl create secret generic login --from-literal=word=pear');
  type('kubectl create configmap sizes --from-literal=word=small --from-literal=unit=cm');
  const sealed = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'sealed' }, immutable: true };
  const items = [{ key: 'word', path: 'word' }];
  const sources = [
    { configMap: { name: 'theme' } },
    { secret: { name: 'login', items: [{ key: 'word', path: 'other' }] } },
  ];
  create(
    { ...sealed, data: { word: 'wax' } },
    podWithVolume('config', { configMap: { name: 'theme' } }),
    podWithVolume('immutable', { configMap: { name: 'sealed' } }),
    podWithVolume('key', { configMap: { name: 'sizes', items } }),
    podWithVolume('optional', { configMap: { name: 'theme', optional: true } }),
    podWithVolume('optional-key', { configMap: { name: 'sizes', items, optional: true } }),
    podWithVolume('projected', { projected: { sources } }),
    podWithVolume('secret', { secret: { secretName: 'login' } }),
    podManifest('variable', {}, { envFrom: [{ configMapRef: { name: 'theme' } }] }),
  );
  wait(10);
  type('kubectl delete configmap/theme configmap/sealed secret/login', 0.1);
  type(`kubectl patch configmap sizes -p '{"data":{"word":null}}'`, 80);
  const prefix = 'MountVolume.SetUp failed for volume "data" : ';
  expect(
    Object.fromEntries(failedMounts(world).map((event) => [event.involvedObject.name, event.message])),
  ).toEqual({
    config: `${prefix}configmap "theme" not found`,
    key: `${prefix}configmap references non-existent config key: word`,
    projected: `${prefix}[configmap "theme" not found, secret "login" not found]`,
    secret: `${prefix}secret "login" not found`,
  });
  expect(new Set(Object.values(statuses()))).toEqual(new Set(['Running']));
  const read = (pod: string) => type(`kubectl exec ${pod} -- sh -c 'cat /data/word 2>/dev/null; true'`);
  expect(['config', 'immutable', 'key', 'projected', 'secret'].map(read)).toEqual([
    'blue',
    'wax',
    'small',
    'blue',
    'pear',
  ]);
  expect(['optional', 'optional-key'].map(read)).toEqual(['', '']);
});

test('a failed remount is retried with backoff until its source is back', () => {
  const world = cluster();
  const { create, type, wait } = world;
  type('kubectl create configmap theme --from-literal=colour=blue');
  create(podWithVolume('box', { configMap: { name: 'theme' } }));
  wait(8);
  const count = () => failedMounts(world)[0]?.count;
  // The label starts a sync, so the attempts are 0, 0.5, 1.5, 3.5, 7.5, 15.5 and 31.5 s after it.
  type('kubectl delete configmap theme; kubectl label pod box sync=1', 9);
  expect(count()).toBe(5);
  type('kubectl label pod box sync=2 --overwrite');
  expect(count()).toBe(5);
  wait(5);
  expect(count()).toBe(6);
  type('kubectl create configmap theme --from-literal=colour=green', 76);
  expect(type('kubectl exec box -- cat /data/colour')).toBe('green');
  expect(count()).toBe(6);
  // The backoff starts again after a success, and ends with the Pod.
  type('kubectl delete configmap theme; kubectl label pod box sync=3 --overwrite', 4);
  expect(count()).toBe(10);
  type('kubectl delete pod box', 60);
  expect(count()).toBeLessThanOrEqual(11);
});
