/** Models `kubectl describe` of PersistentVolumes, PersistentVolumeClaims, StorageClasses, VolumeAttributesClasses and CSINodes. */
import { lookupTable } from '../../../../base/lookup.ts';
import { ageOf } from '../../../../kube/notation/duration.ts';
import { goText } from '../../../../kube/json/go-json.ts';
import { formatLabels, type Labels } from '../../../../kube/notation/labels.ts';
import { classOf, modesText } from '../../../../kube/printers/core.ts';
import type { NodeSelectorTerm, Pod } from '../../../../kube/types/pod.ts';
import type { Condition, KubeObject } from '../../../../kube/json/value.ts';
import { listAt, nameRows, row, rowAt, textAt, timeAt, valueAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const metaLines = ({ metadata }: KubeObject) =>
  labelLines('Labels', metadata.labels) + annotationLines('Annotations', metadata.annotations);

function statusRow(object: KubeObject, nowUs: number): string {
  const deleted = object.metadata.deletionTimestamp;
  return row(
    'Status',
    deleted ? `Terminating (lasts ${ageOf(deleted, nowUs)})` : textAt(object, 'status.phase'),
  );
}

const finalizersRow = ({ metadata }: KubeObject) => row('Finalizers', goText(metadata.finalizers ?? []));

function affinityLines(object: KubeObject): string {
  const required = valueAt(object, 'spec.nodeAffinity.required');
  if (required === undefined) return 'Node Affinity:\t<none>\n';
  const terms = listAt<NodeSelectorTerm>(required, 'nodeSelectorTerms').map(
    ({ matchExpressions = [] }, i) => {
      const rows = matchExpressions.map(({ key, operator, values = [] }, j) => {
        const list = values.length === 0 ? '' : ` [${values.join(', ')}]`;
        return `${j === 0 ? '' : '    \t'}${key} ${operator.toLowerCase()}${list}\n`;
      });
      return `    Term ${i}:\t${rows.join('') || '<none>\n'}`;
    },
  );
  return `Node Affinity:\t\n  Required Terms:\t${terms.length === 0 ? '<none>\n' : `\n${terms.join('')}`}`;
}

interface Source {
  /** What stands behind `Type:`. */
  readonly type: string;
  /** Titles and their fields. */
  readonly fields: Readonly<Record<string, string>>;
}

const SOURCES: Readonly<Record<string, Source>> = lookupTable({
  hostPath: {
    type: 'HostPath (bare host directory volume)',
    fields: { Path: 'path', HostPathType: 'type' },
  },
  nfs: {
    type: 'NFS (an NFS mount that lasts the lifetime of a pod)',
    fields: { Server: 'server', Path: 'path', ReadOnly: 'readOnly' },
  },
  local: {
    type: 'LocalVolume (a persistent volume backed by local storage on a node)',
    fields: { Path: 'path' },
  },
  csi: {
    type: 'CSI (a Container Storage Interface (CSI) volume source)',
    fields: { Driver: 'driver', FSType: 'fsType', VolumeHandle: 'volumeHandle', ReadOnly: 'readOnly' },
  },
});

function attributeLines(attributes: Labels | undefined): string {
  const keys = Object.keys(attributes ?? {}).sort();
  const rows = keys.map((key, i) => `${i === 0 ? '' : '        \t'}    ${key}=${attributes?.[key]}\n`);
  return `    VolumeAttributes:\t${rows.join('') || '<none>\n'}`;
}

function sourceLines(object: KubeObject): string {
  const kind = Object.keys(SOURCES).find((name) => valueAt(object, `spec.${name}`) !== undefined);
  if (kind === undefined) return 'Source:\n  <unknown>\n';
  const { type, fields } = SOURCES[kind] as Source;
  const source = valueAt(object, `spec.${kind}`);
  const rows = Object.entries(fields).map(([title, field]) =>
    row(
      title,
      textAt(source, field, field === 'readOnly' ? 'false' : field === 'type' ? '<none>' : ''),
      '    ',
    ),
  );
  const more =
    kind === 'csi' ? attributeLines(valueAt(source, 'volumeAttributes') as Labels | undefined) : '';
  return `Source:\n${row('Type', type, '    ')}${rows.join('')}${more}`;
}

export function volumeBody(object: KubeObject, nowUs: number): string {
  const claim = valueAt(object, 'spec.claimRef');
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    finalizersRow(object),
    row('StorageClass', classOf(object)),
    statusRow(object, nowUs),
    row('Claim', claim ? `${textAt(claim, 'namespace')}/${textAt(claim, 'name')}` : ''),
    row('Reclaim Policy', textAt(object, 'spec.persistentVolumeReclaimPolicy')),
    row('Access Modes', modesText(valueAt(object, 'spec.accessModes'))),
    rowAt('VolumeMode', object, 'spec.volumeMode'),
    row('Capacity', textAt(object, 'spec.capacity.storage', '0')),
    affinityLines(object),
    row('Message', textAt(object, 'status.message')),
    sourceLines(object),
  ].join('');
}

/** Pods of the namespace that mount the claim. */
function usedByLines(object: KubeObject, pods: readonly Pod[]): string {
  const names = pods
    .filter((pod) =>
      (pod.spec.volumes ?? []).some(
        (volume) => textAt(volume, 'persistentVolumeClaim.claimName') === object.metadata.name,
      ),
    )
    .map((pod) => pod.metadata.name ?? '')
    .sort();
  return names.length === 0
    ? row('Used By', '<none>')
    : names.map((name, i) => `${i === 0 ? 'Used By:' : ''}\t${name}\n`).join('');
}

export function claimBody(object: KubeObject, pods: readonly Pod[], nowUs: number): string {
  const isBound = textAt(object, 'spec.volumeName') !== '';
  const source = valueAt(object, 'spec.dataSource');
  const conditions = listAt<Condition>(object, 'status.conditions').map(
    (c) =>
      `  ${c.type} \t${c.status} \t${timeAt(c, 'lastProbeTime')} \t${timeAt(c, 'lastTransitionTime')} \t${c.reason ?? ''} \t${c.message ?? ''}\n`,
  );
  return [
    nameRows(object),
    row('StorageClass', classOf(object)),
    statusRow(object, nowUs),
    row('Volume', textAt(object, 'spec.volumeName')),
    metaLines(object),
    finalizersRow(object),
    row('Capacity', isBound ? textAt(object, 'status.capacity.storage', '0') : ''),
    row('Access Modes', isBound ? modesText(valueAt(object, 'status.accessModes')) : ''),
    rowAt('VolumeMode', object, 'spec.volumeMode'),
    source
      ? `DataSource:\n${rowAt('APIGroup', source, 'apiGroup', '  ')}${row('Kind', textAt(source, 'kind'), '  ')}${row('Name', textAt(source, 'name'), '  ')}`
      : '',
    usedByLines(object, pods),
    conditions.length === 0
      ? ''
      : `Conditions:\n  Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n  ----\t------\t-----------------\t------------------\t------\t-------\n${conditions.join('')}`,
  ].join('');
}

const DEFAULT_CLASS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export function storageClassBody(object: KubeObject): string {
  const { annotations } = object.metadata;
  const isDefault = DEFAULT_CLASS.some((key) => annotations?.[key] === 'true');
  const expands = valueAt(object, 'allowVolumeExpansion');
  const options = listAt<string>(object, 'mountOptions');
  return [
    row('Name', object.metadata.name ?? ''),
    row('IsDefaultClass', isDefault ? 'Yes' : 'No'),
    row('Annotations', formatLabels(annotations)),
    row('Provisioner', textAt(object, 'provisioner')),
    row('Parameters', formatLabels(valueAt(object, 'parameters') as Labels | undefined)),
    row('AllowVolumeExpansion', expands === undefined ? '<unset>' : expands ? 'True' : 'False'),
    options.length === 0
      ? row('MountOptions', '<none>')
      : `MountOptions:\n${options.map((option) => `  ${option}\n`).join('')}`,
    rowAt('ReclaimPolicy', object, 'reclaimPolicy'),
    rowAt('VolumeBindingMode', object, 'volumeBindingMode'),
  ].join('');
}

export function attributesClassBody(object: KubeObject): string {
  return [
    row('Name', object.metadata.name ?? ''),
    row('Annotations', formatLabels(object.metadata.annotations)),
    row('DriverName', textAt(object, 'driverName')),
    row('Parameters', formatLabels(valueAt(object, 'parameters') as Labels | undefined)),
  ].join('');
}

export function csiNodeBody(object: KubeObject): string {
  const drivers = listAt<object>(object, 'spec.drivers').map((driver) => {
    const count = valueAt(driver, 'allocatable.count');
    const keys = valueAt(driver, 'topologyKeys');
    return [
      `    ${textAt(driver, 'name')}:\n`,
      row('Node ID', textAt(driver, 'nodeID'), '      '),
      count === undefined ? '' : `      Allocatables:\n${row('Count', String(count), '        ')}`,
      keys === undefined ? '' : row('Topology Keys', goText(keys), '      '),
    ].join('');
  });
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    row('CreationTimestamp', timeAt(object, 'metadata.creationTimestamp')),
    'Spec:\n',
    drivers.length === 0 ? '' : `  Drivers:\n${drivers.join('')}`,
  ].join('');
}
