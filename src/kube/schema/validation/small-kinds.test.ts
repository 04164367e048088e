import { expect, test } from 'vitest';
import { applyDefaults } from '../defaults/defaults.ts';
import { fieldErrorText } from '../../api/field-error.ts';
import { prepareForCreate } from '../strategy/strategy.ts';
import type { KubeObject } from '../../json/value.ts';
import { validateCreate, validateUpdate } from './validation.ts';

type Fields = Readonly<Record<string, unknown>>;

const made = (type: string, fields: Fields, metadata: object = {}): KubeObject => {
  const slash = type.lastIndexOf('/');
  const [apiVersion, kind] = [type.slice(0, slash), type.slice(slash + 1)];
  return prepareForCreate(
    applyDefaults({ apiVersion, kind, metadata: { name: 'a', ...metadata }, ...fields }),
  );
};

const HOME = { namespace: 'default' };
const POD = { kind: 'Pod', namespace: 'default', name: 'p' };
const NEW_EVENT = {
  eventTime: '2026-01-01T00:00:00.000000Z',
  reportingComponent: 'example.com/c',
  reportingInstance: 'i',
  action: 'A',
  reason: 'R',
  involvedObject: POD,
};

test.each<[string, Fields, object, readonly string[]]>([
  [
    'v1/Event',
    { involvedObject: { ...POD, namespace: 'other' } },
    HOME,
    ['involvedObject.namespace: Invalid value: "other": does not match event.namespace'],
  ],
  [
    'v1/Event',
    { involvedObject: POD, eventTime: '2026-01-01T00:00:00Z', action: 'a'.repeat(129) },
    HOME,
    [
      'reportingComponent: Required value',
      'reportingComponent: Invalid value: "": name part must be non-empty',
      "reportingComponent: Invalid value: \"\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')",
      'reportingInstance: Required value',
      'action: Invalid value: "": can have at most 128 characters',
      'reason: Required value',
    ],
  ],
  [
    'v1/Endpoints',
    { subsets: [{ ports: [{ port: 0 }] }, { addresses: [{ ip: '127.0.0.1' }] }] },
    HOME,
    [
      'subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`',
      'subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive',
      'subsets[1].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
    ],
  ],
  [
    'storage.k8s.io/v1/CSIDriver',
    {
      spec: {
        fsGroupPolicy: 'x',
        tokenRequests: [{ audience: 'a', expirationSeconds: 5 }, { audience: 'a' }],
      },
    },
    {},
    [
      'spec.fsGroupPolicy: Unsupported value: "x": supported values: "File", "None", "ReadWriteOnceWithFSType"',
      'spec.tokenRequests[0].expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes',
      'spec.tokenRequests[1].audience: Duplicate value: "a"',
    ],
  ],
  [
    'storage.k8s.io/v1/CSINode',
    { spec: { drivers: [{ name: 'd', nodeID: 'n', topologyKeys: ['k', 'k'] }, { name: 'd' }] } },
    {},
    [
      'spec.drivers[0]: Duplicate value: "k"',
      'spec.drivers[1].nodeID: Required value',
      'spec.drivers[1].name: Duplicate value: "d"',
    ],
  ],
  [
    'storage.k8s.io/v1/VolumeAttachment',
    { spec: { nodeName: 'n', source: {} } },
    {},
    [
      'spec.attacher: Required value',
      'spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName',
    ],
  ],
  [
    'storage.k8s.io/v1/VolumeAttributesClass',
    { driverName: 'd' },
    {},
    ['parameters: Required value: must contain at least one key/value pair'],
  ],
  [
    'node.k8s.io/v1/RuntimeClass',
    {
      scheduling: {
        tolerations: [
          { key: 'a', operator: 'Exists' },
          { key: 'a', operator: 'Exists' },
        ],
      },
    },
    {},
    [
      'handler: Required value',
      'scheduling.tolerations[1]: Duplicate value: {"key":"a","operator":"Exists"}',
    ],
  ],
  [
    'apiregistration.k8s.io/v1/APIService',
    { spec: { group: 'g', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1001, service: {} } },
    { name: 'v1.g' },
    [
      'spec.versionPriority: Invalid value: 1001: must be positive and less than 1000',
      'spec.service.namespace: Required value',
      'spec.service.name: Required value',
    ],
  ],
  [
    'networking.k8s.io/v1/IPAddress',
    { spec: { parentRef: { resource: 'services' } } },
    { name: 'FE80::1' },
    [
      'metadata.name: Invalid value: "FE80::1": must be in canonical form ("fe80::1")',
      'spec.parentRef.name: Required value',
    ],
  ],
  [
    'networking.k8s.io/v1/ServiceCIDR',
    { spec: { cidrs: ['10.0.0.0/16', '10.1.0.0/16'] } },
    {},
    [
      'spec.cidrs: Invalid value: ["10.0.0.0/16","10.1.0.0/16"]: may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
    ],
  ],
])('a new %s with %j', (type, fields, metadata, errors) => {
  expect(validateCreate(made(type, fields, metadata)).map(fieldErrorText)).toEqual(errors);
});

test('events.k8s.io asks for whole Events and lets none be changed', () => {
  const event = made('v1/Event', { ...NEW_EVENT, type: 'Normal' }, { ...HOME, resourceVersion: '1' });
  expect(validateCreate(event, 'events.k8s.io/v1')).toEqual([]);
  const loud = { ...event, type: 'Loud', count: 1, series: { count: 1, lastObservedTime: 't' } };
  expect(validateCreate(loud, 'events.k8s.io/v1').map(fieldErrorText)).toEqual([
    'series.count: Invalid value: "": should be at least 2',
    'type: Invalid value: "": has invalid value: Loud',
    'count: Invalid value: "": needs to be unset',
  ]);
  const changed = { ...event, message: 'changed' };
  expect(validateUpdate(changed, event)).toEqual([]);
  expect(validateUpdate(changed, event, 'events.k8s.io/v1').map(fieldErrorText)).toEqual([
    'message: Invalid value: "changed": field is immutable',
  ]);
});

test('what may not change is shown as the server holds it', () => {
  const source = { persistentVolumeName: 'v' };
  const attachment = (nodeName: string) =>
    made(
      'storage.k8s.io/v1/VolumeAttachment',
      { spec: { attacher: 'd', nodeName, source } },
      { resourceVersion: '1' },
    );
  expect(validateUpdate(attachment('m'), attachment('n')).map(fieldErrorText)).toEqual([
    'spec: Invalid value: {"Attacher":"d","Source":{"PersistentVolumeName":"v","InlineVolumeSpec":null},"NodeName":"m"}: field is immutable',
  ]);
});

test('small kinds are shaped as their strategies say', () => {
  const clock = { nowUs: 5_000_000, epochSeconds: 0 };
  const volume = made('v1/PersistentVolume', { spec: {} });
  expect(prepareForCreate(volume, clock)['status']).toEqual({
    phase: 'Pending',
    lastPhaseTransitionTime: '1970-01-01T00:00:05Z',
  });
  const lease = { spec: { holderIdentity: 'me', preferredHolder: 'you' } };
  expect(made('coordination.k8s.io/v1/Lease', lease)['spec']).toEqual({ holderIdentity: 'me' });
  expect(made('storage.k8s.io/v1/CSIDriver', {})).toMatchObject({
    metadata: { name: 'a' },
    spec: { attachRequired: true, volumeLifecycleModes: ['Persistent'] },
  });
  const node = made('storage.k8s.io/v1/CSINode', { spec: { drivers: [{ name: 'd', nodeID: 'n' }] } });
  expect(node['spec']).toEqual({ drivers: [{ name: 'd', nodeID: 'n', topologyKeys: null }] });
  const local = made('apiregistration.k8s.io/v1/APIService', { spec: { version: 'v1' } });
  expect(local['status']).toMatchObject({ conditions: [{ type: 'Available', reason: 'Local' }] });
});
