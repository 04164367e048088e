import { expect, test } from 'vitest';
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
