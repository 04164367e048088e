import { expect, test } from 'vitest';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Plan } from '../../../client-go/controller.ts';
import { requestLinesOf, type Stores, viewOf } from '../testing/view.ts';
import { persistentVolumeBinder as controller } from './persistentvolume-binder.ts';

const SECOND = 1_000_000;

interface Wishes {
  readonly size?: string;
  readonly modes?: readonly string[];
  readonly annotations?: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly spec?: object;
  readonly phase?: string;
}

function volume(name: string, wishes: Wishes = {}): PersistentVolume {
  const { size = '1Gi', modes = ['ReadWriteOnce'], annotations, labels, spec, phase = 'Available' } = wishes;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, uid: name, ...(annotations ? { annotations } : {}), ...(labels ? { labels } : {}) },
    spec: {
      capacity: { storage: size },
      accessModes: modes,
      persistentVolumeReclaimPolicy: 'Retain',
      ...spec,
    },
    status: { phase },
  };
}

function claim(wishes: Wishes = {}): PersistentVolumeClaim {
  const { size = '1Gi', modes = ['ReadWriteOnce'], annotations, spec, phase = 'Pending' } = wishes;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default', uid: 'u1', ...(annotations ? { annotations } : {}) },
    spec: { accessModes: modes, resources: { requests: { storage: size } }, ...spec },
    status: { phase },
  };
}

const kept = (uid?: string) => ({
  claimRef: { namespace: 'default', name: 'data', ...(uid ? { uid } : {}) },
});

function plan(key: string, stores: Stores): Plan {
  return controller.reconcile(
    key,
    viewOf(controller, {
      pods: [],
      storageclasses: [],
      persistentvolumeclaims: [],
      persistentvolumes: [],
      ...stores,
    }),
  );
}

/** Name of the volume that the claim gets, or the reason of the Event that says why none. */
function choice(one: PersistentVolumeClaim, persistentvolumes: readonly KubeObject[]): string {
  const { batches, events } = plan('default/data', { persistentvolumeclaims: [one], persistentvolumes });
  const put = batches.flatMap(({ actions }) => actions).find(({ subject }) => subject.includes('claims/'));
  return (put?.body as PersistentVolumeClaim | undefined)?.spec.volumeName ?? events?.[0]?.reason ?? '';
}

test('a claim and a volume are bound by four writes, the volume first', () => {
  const { batches } = plan('default/data', {
    persistentvolumeclaims: [claim()],
    persistentvolumes: [volume('a')],
  });
  expect(requestLinesOf({ batches, saw: [] })).toEqual([
    'PUT persistentvolumes/a',
    'PUT persistentvolumes/a',
    'PUT persistentvolumeclaims/default/data',
    'PUT persistentvolumeclaims/default/data',
  ]);
  const bodies = batches.map(({ actions }) => actions[0]?.body as KubeObject);
  expect(bodies[1]).toMatchObject({
    metadata: { annotations: { 'pv.kubernetes.io/bound-by-controller': 'yes' } },
    spec: { claimRef: { kind: 'PersistentVolumeClaim', name: 'data', uid: 'u1' } },
    status: { phase: 'Bound' },
  });
  expect(bodies[3]).toMatchObject({
    metadata: { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
    spec: { volumeName: 'a' },
    status: { phase: 'Bound', accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } },
  });
  // What is written already is not written again.
  expect(
    plan('default/data', {
      persistentvolumeclaims: [bodies[3] as KubeObject],
      persistentvolumes: [bodies[1] as KubeObject],
    }).batches,
  ).toEqual([]);
});

test('the smallest volume that will do is chosen; one kept for the claim goes first', () => {
  const sizes = [volume('s', { size: '512Mi' }), volume('l', { size: '5Gi' }), volume('m', { size: '2Gi' })];
  expect(choice(claim(), sizes)).toBe('m');
  expect(choice(claim(), [...sizes, volume('k', { size: '9Gi', spec: kept() })])).toBe('k');
  expect(choice(claim(), [volume('k', { spec: kept('other') })])).toBe('FailedBinding');
});

test('class, access modes, selector, volumeMode and phase have to fit', () => {
  const refused: readonly (readonly [Wishes, Wishes])[] = [
    [{ spec: { storageClassName: 'fast' } }, {}],
    [{ modes: ['ReadWriteMany'] }, {}],
    [{ spec: { selector: { matchLabels: { disk: 'ssd' } } } }, { labels: { disk: 'hdd' } }],
    [{ spec: { volumeMode: 'Block' } }, {}],
    [{}, { phase: 'Released' }],
  ];
  for (const [asked, offered] of refused) expect(choice(claim(asked), [volume('a', offered)])).not.toBe('a');
  const spec = { storageClassName: 'fast', selector: { matchLabels: { disk: 'ssd' } } };
  expect(
    choice(claim({ spec }), [volume('a', { spec: { storageClassName: 'fast' }, labels: { disk: 'ssd' } })]),
  ).toBe('a');
});

test('a claim that names its volume gets that or none', () => {
  const named = claim({ spec: { volumeName: 'a' } });
  expect(choice(named, [volume('a'), volume('b')])).toBe('a');
  expect(plan('default/data', { persistentvolumeclaims: [named], persistentvolumes: [volume('b')] })).toEqual(
    {
      batches: [],
      requeueAfterInUs: 15 * SECOND,
      saw: ['no volume yet'],
      wait: expect.objectContaining({ rule: 'unbound', subject: 'persistentvolumeclaims/default/data' }),
    },
  );
  const small = plan('default/data', {
    persistentvolumeclaims: [named],
    persistentvolumes: [volume('a', { size: '1Mi' })],
  });
  expect(small.events?.[0]?.message).toBe('Cannot bind to requested volume "a": requested PV is too small');
});

test('a class that waits for the first consumer is provisioned when the scheduler has chosen a node', () => {
  const storageclasses = [
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'local' },
      provisioner: 'example.com/disks',
      volumeBindingMode: 'WaitForFirstConsumer',
    },
  ];
  const spec = { storageClassName: 'local' };
  const free = [volume('a', { spec })];
  const told = (one: PersistentVolumeClaim, pods: readonly KubeObject[] = []) =>
    plan('default/data', { storageclasses, pods, persistentvolumeclaims: [one], persistentvolumes: free });
  expect(told(claim({ spec })).events?.[0]?.reason).toBe('WaitForFirstConsumer');
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default' },
    spec: { containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  };
  expect(told(claim({ spec }), [pod]).events?.[0]?.message).toBe('waiting for pod web to be scheduled');
  const chosen = told(claim({ spec, annotations: { 'volume.kubernetes.io/selected-node': 'node-1' } }));
  expect(chosen.events?.[0]?.reason).toBe('ExternalProvisioning');
  expect(chosen.batches[0]?.actions[0]?.body).toMatchObject({
    metadata: { annotations: { 'volume.kubernetes.io/storage-provisioner': 'example.com/disks' } },
  });
});

test('a volume without its claim is released, once the server has said that the claim is gone', () => {
  const phasesOf = (one: PersistentVolume) => {
    const view = viewOf(controller, { persistentvolumeclaims: [], persistentvolumes: [one] });
    const ask = controller.reconcile('a', view);
    const [action] = ask.batches[0]?.actions ?? [];
    if (action?.method !== 'GET') throw new Error('it does not ask for the claim');
    const gone = controller.proceed?.('a', view, ask.then, [{ action, code: 404, body: null }]);
    return gone?.batches.map(
      ({ actions }) =>
        (actions[0]?.body as PersistentVolume | undefined)?.status?.phase ?? actions[0]?.method,
    );
  };
  const bound = (persistentVolumeReclaimPolicy: string, more: object = {}) =>
    volume('a', { phase: 'Bound', spec: { ...kept('u1'), persistentVolumeReclaimPolicy, ...more } });
  expect(phasesOf(bound('Retain'))).toEqual(['Released']);
  expect(phasesOf(bound('Delete'))).toEqual(['Released', 'Failed']);
  expect(phasesOf(bound('Delete', { hostPath: { path: '/tmp/x' } }))).toEqual(['Released', 'DELETE']);
  expect(phasesOf(bound('Delete', { hostPath: { path: '/srv/x' } }))).toEqual(['Released', 'Failed']);
  expect(phasesOf(bound('Delete', { csi: { driver: 'd' } }))).toEqual(['Released']);
});

test('a bound claim whose volume is gone is lost', () => {
  const bound = claim({
    phase: 'Bound',
    spec: { volumeName: 'a' },
    annotations: { 'pv.kubernetes.io/bind-completed': 'yes' },
  });
  const { batches } = plan('default/data', { persistentvolumeclaims: [bound] });
  const [action] = batches[0]?.actions ?? [];
  expect(action?.body).toMatchObject({ status: { phase: 'Lost' } });
  expect(action?.onSuccess?.reason).toBe('ClaimLost');
});
