/** Models core validation of volumes and of the sources that PersistentVolumes share with them. */
import { lookupTable } from '../../../base/lookup.ts';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  type FieldError,
} from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import type { Volume } from '../../types/pod.ts';
import { isObject, type JsonObject } from '../../json/value.ts';
import { validateFieldRef, validateResourceFieldRef } from './field-ref.ts';
import { validateName, validateOneOf } from './primitives.ts';

const HOST_PATH_TYPES = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];
const FILE_MODE = 'must be a number between 0 and 0777 (octal), both inclusive';
const TEN_MINUTES_IN_SECONDS = 600;

function validateMode(mode: unknown, field: string, out: FieldError[]): void {
  if (typeof mode === 'number' && (mode < 0 || mode > 0o777)) out.push(invalidValue(field, mode, FILE_MODE));
}

export function validateNoBacksteps(path: string, field: string, out: FieldError[]): void {
  if (path.split('/').includes('..')) out.push(invalidValue(field, path, "must not contain '..'"));
}

/** A path below some folder. */
export function validateRelativePath(path: string, field: string, out: FieldError[]): void {
  if (path.startsWith('/')) out.push(invalidValue(field, path, 'must be a relative path'));
  validateNoBacksteps(path, field, out);
}

/** The name of a file in a volume whose `..data` is the kubelet's own. */
function validateFileName(path: unknown, field: string, out: FieldError[]): void {
  if (!path) return void out.push(requiredValue(field));
  const text = String(path);
  validateRelativePath(text, field, out);
  if (text.startsWith('..') && !text.startsWith('../'))
    out.push(invalidValue(field, text, "must not start with '..'"));
}

const itemsOf = (source: JsonObject, key = 'items'): readonly JsonObject[] =>
  Array.isArray(source[key]) ? source[key].filter(isObject) : [];

function validateItems(source: JsonObject, field: string, out: FieldError[]): void {
  itemsOf(source).forEach((item, i) => {
    if (!item['key']) out.push(requiredValue(`${field}.items[${i}].key`));
    validateFileName(item['path'], `${field}.items[${i}].path`, out);
    validateMode(item['mode'], `${field}.items[${i}].mode`, out);
  });
}

const VOLUME_FIELDS = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];

/** Files of the downward API; their complaints name the volume, not the file. */
function validateDownward(source: JsonObject, field: string, out: FieldError[]): void {
  for (const file of itemsOf(source)) {
    validateFileName(file['path'], `${field}.path`, out);
    if (isObject(file['fieldRef'])) {
      validateFieldRef(file['fieldRef'], VOLUME_FIELDS, `${field}.fieldRef`, out);
      if (file['resourceFieldRef'])
        out.push(
          invalidValue(
            field,
            'resource',
            'fieldRef and resourceFieldRef can not be specified simultaneously',
          ),
        );
    } else if (isObject(file['resourceFieldRef']))
      validateResourceFieldRef(file['resourceFieldRef'], true, `${field}.resourceFieldRef`, out);
    else out.push(requiredValue(field, 'one of fieldRef and resourceFieldRef is required'));
    validateMode(file['mode'], `${field}.mode`, out);
  }
}

/** `field` is the source's, `volume` that of the whole volume, which a token's path is reported at. */
function validateToken(token: JsonObject, field: string, volume: string, out: FieldError[]): void {
  const seconds = Number(token['expirationSeconds'] ?? TEN_MINUTES_IN_SECONDS);
  const at = `${field}.expirationSeconds`;
  if (seconds < TEN_MINUTES_IN_SECONDS)
    out.push(invalidValue(at, seconds, 'may not specify a duration less than 10 minutes'));
  if (seconds > 2 ** 32)
    out.push(invalidValue(at, seconds, 'may not specify a duration larger than 2^32 seconds'));
  validateFileName(token['path'], `${volume}.path`, out);
}

function validateProjected(source: JsonObject, field: string, out: FieldError[]): void {
  const paths = new Set<unknown>();
  itemsOf(source, 'sources').forEach((item, i) => {
    const at = `${field}.sources[${i}]`;
    const kinds = Object.keys(item).filter((key) => isObject(item[key]));
    for (const kind of kinds) {
      const value = item[kind] as JsonObject;
      if (kind === 'serviceAccountToken') validateToken(value, `${at}.${kind}`, field, out);
      else if (kind === 'downwardAPI') validateDownward(value, `${at}.${kind}`, out);
      else if (kind === 'secret' || kind === 'configMap') {
        if (!value['name']) out.push(requiredValue(`${at}.${kind}.name`));
        validateItems(value, `${at}.${kind}`, out);
      }
      for (const { path } of itemsOf(value)) {
        if (path && paths.has(path))
          out.push(invalidValue(field, value['name'] ?? path, 'conflicting duplicate paths'));
        paths.add(path);
      }
    }
    if (kinds.length > 1) out.push(forbiddenValue(at, 'may not specify more than 1 volume type per source'));
  });
}

/** Fields that must be there, by the type of the source. Types of clouds and vendors have little more. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = lookupTable({
  secret: ['secretName'],
  configMap: ['name'],
  persistentVolumeClaim: ['claimName'],
  hostPath: ['path'],
  local: ['path'],
  nfs: ['server', 'path'],
  csi: ['driver'],
  gitRepo: ['repository'],
  iscsi: ['targetPortal', 'iqn'],
  gcePersistentDisk: ['pdName'],
  awsElasticBlockStore: ['volumeID'],
  glusterfs: ['endpoints', 'path'],
  rbd: ['monitors', 'image'],
  cephfs: ['monitors'],
  cinder: ['volumeID'],
  flexVolume: ['driver'],
  azureFile: ['secretName', 'shareName'],
  azureDisk: ['diskName', 'diskURI'],
  vsphereVolume: ['volumePath'],
  photonPersistentDisk: ['pdID'],
  portworxVolume: ['volumeID'],
  ephemeral: ['volumeClaimTemplate'],
});

const isEmpty = (value: unknown) => !value || (Array.isArray(value) && value.length === 0);

function validateCsi(source: JsonObject, field: string, out: FieldError[]): void {
  if (source['driver'])
    for (const error of dns1123SubdomainErrors(String(source['driver']).toLowerCase()))
      out.push(invalidValue(`${field}.driver`, source['driver'], error));
}

/** One source of a volume, wherever it stands. */
export function validateVolumeSource(
  kind: string,
  source: JsonObject,
  field: string,
  out: FieldError[],
): void {
  const missing = (REQUIRED[kind] ?? []).filter((key) => isEmpty(source[key]));
  for (const key of missing) out.push(requiredValue(`${field}.${key}`));
  validateMode(source['defaultMode'], `${field}.defaultMode`, out);
  const path = String(source['path'] ?? '');
  switch (kind) {
    case 'hostPath':
      if (missing.length > 0) return;
      validateNoBacksteps(path, `${field}.path`, out);
      return validateOneOf(source['type'] as string | undefined, HOST_PATH_TYPES, `${field}.type`, out);
    case 'local':
      return validateNoBacksteps(path, `${field}.path`, out);
    case 'nfs':
      if (!path.startsWith('/')) out.push(invalidValue(`${field}.path`, path, 'must be an absolute path'));
      return;
    case 'secret':
    case 'configMap':
      return validateItems(source, field, out);
    case 'projected':
      return validateProjected(source, field, out);
    case 'downwardAPI':
      return validateDownward(source, field, out);
    case 'csi':
      return validateCsi(source, field, out);
    case 'emptyDir':
      if (String(source['sizeLimit'] ?? '').startsWith('-'))
        out.push(forbiddenValue(`${field}.sizeLimit`, 'SizeLimit field must be a valid resource quantity'));
      return;
    default:
      return;
  }
}

export type Volumes = ReadonlyMap<string, Volume>;

/** Checks the volumes and returns those that containers may mount, by name. */
export function validateVolumes(
  volumes: readonly Volume[] | undefined,
  field: string,
  out: FieldError[],
): Volumes {
  const sound = new Map<string, Volume>();
  const names = new Set<string>();
  volumes?.forEach((volume, i) => {
    const at = `${field}[${i}]`;
    const errors: FieldError[] = [];
    const kinds = Object.keys(volume).filter((key) => key !== 'name' && isObject(volume[key]));
    kinds.forEach((kind, k) => {
      if (k > 0) errors.push(forbiddenValue(`${at}.${kind}`, 'may not specify more than 1 volume type'));
      else validateVolumeSource(kind, volume[kind] as JsonObject, `${at}.${kind}`, errors);
    });
    if (kinds.length === 0) errors.push(requiredValue(at, 'must specify a volume type'));
    if (!volume.name) errors.push(requiredValue(`${at}.name`));
    else validateName(volume.name, `${at}.name`, dns1123LabelErrors, errors);
    if (names.has(volume.name)) errors.push(duplicateValue(`${at}.name`, volume.name));
    out.push(...errors);
    if (errors.length > 0) return;
    names.add(volume.name);
    sound.set(volume.name, volume);
  });
  return sound;
}
