/** Models validation of what a container mounts: volumes as folders, and as block devices. */
import {
  forbiddenValue,
  invalidValue,
  notFoundValue,
  requiredValue,
  unsupportedValue,
  type FieldError,
} from '../../api/field-error.ts';
import type { Container, VolumeMount } from '../../types/pod.ts';
import { validateOneOf } from './primitives.ts';
import { validateRelativePath, type Volumes } from './volume.ts';

interface VolumeDevice {
  readonly name: string;
  readonly devicePath: string;
}

const PROPAGATIONS = ['Bidirectional', 'HostToContainer', 'None'];
const READ_ONLY = ['Disabled', 'Enabled', 'IfPossible'];

/** Complaints about these fields name the list, not the mount. */
function validateMountModes(
  mount: Partial<VolumeMount>,
  container: Container,
  field: string,
  out: FieldError[],
): void {
  const { mountPropagation: propagation, recursiveReadOnly: recursive } = mount;
  validateOneOf(propagation, PROPAGATIONS, `${field}.mountPropagation`, out);
  if (propagation === 'Bidirectional' && container.securityContext?.['privileged'] !== true)
    out.push(
      forbiddenValue(
        `${field}.mountPropagation`,
        'Bidirectional mount propagation is available only to privileged containers',
      ),
    );
  const at = `${field}.recursiveReadOnly`;
  if (recursive === undefined || recursive === 'Disabled') return;
  if (!READ_ONLY.includes(recursive)) return void out.push(unsupportedValue(at, recursive, READ_ONLY));
  if (mount.readOnly !== true) out.push(forbiddenValue(at, 'may only be specified when readOnly is true'));
  if (propagation !== undefined && propagation !== 'None')
    out.push(forbiddenValue(at, 'may only be specified when mountPropagation is None or not specified'));
}

function validateSubPaths(mount: Partial<VolumeMount>, list: string, at: string, out: FieldError[]): void {
  if (mount.subPath) validateRelativePath(mount.subPath, `${list}.subPath`, out);
  if (!mount.subPathExpr) return;
  if (mount.subPath)
    out.push(
      invalidValue(`${at}.subPathExpr`, mount.subPathExpr, 'subPathExpr and subPath are mutually exclusive'),
    );
  validateRelativePath(mount.subPathExpr, `${list}.subPathExpr`, out);
}

export function validateMounts(
  container: Container,
  volumes: Volumes,
  field: string,
  out: FieldError[],
): void {
  const devices = (container['volumeDevices'] ?? []) as readonly VolumeDevice[];
  const list = `${field}.volumeMounts`;
  const paths = new Set<string>();
  container.volumeMounts?.forEach((mount: Partial<VolumeMount>, i) => {
    const at = `${list}[${i}]`;
    const { name = '', mountPath = '' } = mount;
    if (name === '') out.push(requiredValue(`${at}.name`));
    if (!volumes.has(name)) out.push(notFoundValue(`${at}.name`, name));
    if (mountPath === '') out.push(requiredValue(`${at}.mountPath`));
    if (paths.has(mountPath)) out.push(invalidValue(`${at}.mountPath`, mountPath, 'must be unique'));
    paths.add(mountPath);
    if (devices.some((device) => device.name === name))
      out.push(invalidValue(`${at}.name`, name, 'must not already exist in volumeDevices'));
    if (devices.some((device) => device.devicePath === mountPath))
      out.push(
        invalidValue(`${at}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices'),
      );
    validateSubPaths(mount, list, at, out);
    validateMountModes(mount, container, list, out);
  });
  devices.forEach((device, i) => validateDevice(device, i, devices, container, volumes, field, out));
}

function validateDevice(
  { name = '', devicePath = '' }: Partial<VolumeDevice>,
  index: number,
  devices: readonly VolumeDevice[],
  container: Container,
  volumes: Volumes,
  field: string,
  out: FieldError[],
): void {
  const at = `${field}.volumeDevices[${index}]`;
  const before = devices.slice(0, index);
  const volume = volumes.get(name);
  const wrong = (key: 'name' | 'devicePath', why: string) =>
    out.push(invalidValue(`${at}.${key}`, key === 'name' ? name : devicePath, why));
  if (name === '') out.push(requiredValue(`${at}.name`));
  if (name !== '' && before.some((other) => other.name === name)) wrong('name', 'must be unique');
  if (volume === undefined) out.push(notFoundValue(`${at}.name`, name));
  else if (!volume['persistentVolumeClaim'] && !volume['ephemeral'])
    wrong('name', 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode');
  if (devicePath === '') out.push(requiredValue(`${at}.devicePath`));
  if (before.some((other) => other.devicePath === devicePath)) wrong('devicePath', 'must be unique');
  if (devicePath.split('/').includes('..')) wrong('devicePath', "can not contain backsteps ('..')");
  const mounts = container.volumeMounts ?? [];
  if (mounts.some((mount) => mount.name === name)) wrong('name', 'must not already exist in volumeMounts');
  if (mounts.some((mount) => mount.mountPath === devicePath))
    wrong('devicePath', 'must not already exist as a path in volumeMounts');
}
