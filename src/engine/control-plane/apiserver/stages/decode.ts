import { lookupTable } from '../../../../base/lookup.ts';
import { put } from '../../../../kube/schema/defaults/fill.ts';
import { withFields } from '../../../../base/collections/copy.ts';
import { applyDefaults } from '../../../../kube/schema/defaults/defaults.ts';
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  tooLongValue,
  unsupportedValue,
  type FieldError,
} from '../../../../kube/api/field-error.ts';
import { etcdKeyOf, type Resource } from '../../../../kube/kinds/kinds.ts';
import { generateName } from '../../../../kube/notation/names.ts';
import { invalid, type Status } from '../../../../kube/api/status.ts';
import type { KubeObject, ObjectMeta } from '../../../../kube/json/value.ts';
import { type HttpRequest, queryValue } from '../../../wires/http.ts';
import { isApply } from '../field-managers.ts';
import {
  type StageOutput,
  type Call,
  type CurrentObject,
  isRefusal,
  NO_STAGE_OUTPUT,
  type Stage,
  type StageWorld,
} from '../types.ts';
import { decodeApply } from './decode-apply.ts';
import { readBody } from './decode-body.ts';
import { decodePatch } from './decode-patch.ts';
import { inRequestNamespace, nameRefusal, namespaceRefusal } from './object-identity.ts';
import { routingRefusal } from './routing.ts';

/** Key of the request's object in the watch cache. */
export function cacheKeyOf(resource: Resource, namespace: string, name: string): string {
  return resource.namespaced ? `${namespace}/${name}` : name;
}

/** Key of the request's object in etcd. */
export function storeKeyOf(call: Call, name: string = call.info.name): string {
  const resource = call.info.resource as Resource;
  return etcdKeyOf(resource, resource.namespaced ? call.info.namespace : '', name);
}

/** The stored object if the request is about one and the watch cache has it. What the cache lacks must be read: it may only lag. */
export function cachedCurrent(call: Call, world: StageWorld): CurrentObject | undefined {
  if (call.info.resource === null || !needsCurrent(call)) return undefined;
  const { resource } = call.info;
  const object = world.cached(resource.etcdPrefix, cacheKeyOf(resource, call.info.namespace, call.info.name));
  if (object === undefined) return undefined;
  return { object, revision: Number(object.metadata.resourceVersion), fresh: false };
}

/** Whether decoding needs what is stored: everything that names an object, but for what only posts to it. */
function needsCurrent({ info }: Call): boolean {
  const { verb, subresource } = info;
  if (verb === 'update' || verb === 'patch' || verb === 'delete') return true;
  return verb === 'create' && subresource !== '' && subresource !== 'token';
}

/** Makes an object of the body, with all defaults. Models handlers/create.go, update.go and patch.go up to admission. */
export const decodeAndDefault: Stage = (call, world) => {
  const { verb, resource } = call.info;
  if (resource === null) return NO_STAGE_OUTPUT;
  const unrouted = routingRefusal(call, world);
  if (unrouted !== undefined) return unrouted;
  if (verb === 'deletecollection') return NO_STAGE_OUTPUT;
  const refusal =
    verb === 'delete' || (call.request.query.length === 0 && !isApply(call.request))
      ? undefined
      : optionsRefusal(call);
  if (refusal !== undefined) return refusal;
  if (call.current === undefined && needsCurrent(call)) return { plan: { kind: 'current' } };
  return hasOwnBody(call) ? NO_STAGE_OUTPUT : decodeObject(call, world);
};

/** A delete brings options, and subresources of other kinds read their bodies themselves. */
function hasOwnBody({ info }: Call): boolean {
  return (
    info.verb === 'delete' ||
    info.subresource === 'scale' ||
    (info.verb === 'create' && info.subresource !== '')
  );
}

function decodeObject(call: Call, world: StageWorld): StageOutput | Status {
  if (call.info.verb === 'patch') return isApply(call.request) ? decodeApply(call, world) : decodePatch(call);
  return call.info.verb === 'create' ? decodeNew(call, world) : decodeReplacement(call);
}

const MODES = ['', 'Ignore', 'Strict', 'Warn'];
const OPTIONS: Readonly<Record<string, string>> = lookupTable({
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
});
const MANAGER_LENGTH_MAX = 128;

/** Models meta/v1 validation.ValidateCreateOptions and its siblings. */
function optionsRefusal(call: Call): Status | undefined {
  const errors: FieldError[] = [];
  if (call.info.verb === 'patch') errors.push(...applyErrors(call.request));
  const mode = queryValue(call.request, 'fieldValidation');
  const manager = queryValue(call.request, 'fieldManager');
  const unprintable = controlCharacterIn(manager);
  const dryRun = call.request.query.filter(([key]) => key === 'dryRun').map(([, value]) => value);
  if (manager.length > MANAGER_LENGTH_MAX) errors.push(tooLongValue('fieldManager', MANAGER_LENGTH_MAX));
  else if (unprintable >= 0) {
    const code = manager.charCodeAt(unprintable).toString(16).toUpperCase().padStart(4, '0');
    const detail = `invalid character U+${code} (at position ${unprintable})`;
    errors.push(invalidValue('fieldManager', manager, detail));
  }
  for (const value of dryRun) if (value !== 'All') errors.push(unsupportedValue('dryRun', value, ['All']));
  if (!MODES.includes(mode)) errors.push(unsupportedValue('fieldValidation', mode, MODES));
  return errors.length === 0
    ? undefined
    : invalid({ group: 'meta.k8s.io', kind: OPTIONS[call.info.verb] ?? '' }, '', errors);
}

/** Where the first one stands; -1 without any. */
function controlCharacterIn(text: string): number {
  for (let i = 0; i < text.length; i += 1)
    if (text.charCodeAt(i) < 32 || text.charCodeAt(i) === 127) return i;
  return -1;
}

/** Whoever applies has to say who it is, and nobody else may insist. */
function applyErrors(request: HttpRequest): readonly FieldError[] {
  if (!isApply(request))
    return queryValue(request, 'force') === ''
      ? []
      : [forbiddenValue('force', 'may not be specified for non-apply patch')];
  return queryValue(request, 'fieldManager') === ''
    ? [requiredValue('fieldManager', 'is required for apply patch')]
    : [];
}

function decodeNew(call: Call, world: StageWorld): StageOutput | Status {
  const decoded = readBody(call);
  if (isRefusal(decoded)) return decoded;
  const refusal = namespaceRefusal(call.info, decoded.object);
  if (refusal !== undefined) return refusal;
  const object = inRequestNamespace(call.info, decoded.object);
  return defaulted(call, put(object, 'metadata', namedMeta(object.metadata, world)), decoded.warnings);
}

function defaulted(call: Call, object: KubeObject, warnings: readonly string[]): StageOutput {
  const whole = applyDefaults(object);
  return warnings.length === 0
    ? { object: whole, defaulted: whole }
    : { object: whole, defaulted: whole, warnings: [...call.warnings, ...warnings] };
}

/** Models names.go. */
function namedMeta(metadata: ObjectMeta, world: StageWorld): ObjectMeta {
  return !metadata.name && metadata.generateName
    ? withFields(metadata, { name: generateName(metadata.generateName, () => world.next()) })
    : metadata;
}

function decodeReplacement(call: Call): StageOutput | Status {
  const decoded = readBody(call);
  if (isRefusal(decoded)) return decoded;
  const { object, warnings } = decoded;
  return (
    namespaceRefusal(call.info, object) ??
    nameRefusal(call.info, object.metadata.name) ??
    defaulted(call, inRequestNamespace(call.info, object), warnings)
  );
}
