import { kindOf } from '../../../../kube/kinds/kinds.ts';
import { isObject, type JsonObject, parseApiVersion } from '../../../../kube/json/value.ts';

/** An object on its way through the layers of a kustomization. */
export interface Resource {
  readonly object: JsonObject;
  /** What it was called below, oldest first: by these names patches and other objects know it. */
  readonly oldNames: readonly string[];
  /** Whether its name ends in a hash of what it holds. */
  readonly isHashed: boolean;
}

/** What is wrong, in kustomize's words. */
export class KustomizeError extends Error {}

export const metadataOf = ({ object }: Resource): JsonObject =>
  isObject(object['metadata']) ? object['metadata'] : {};
export const kindOfResource = ({ object }: Resource): string => String(object['kind'] ?? '');
export const nameOf = (resource: Resource): string => String(metadataOf(resource)['name'] ?? '');
export const namespaceOf = (resource: Resource): string => String(metadataOf(resource)['namespace'] ?? '');

export function groupOf({ object }: Resource): string {
  return parseApiVersion(String(object['apiVersion'] ?? '')).group;
}

/** `Deployment.v1.apps`, as in kyaml's resid.Gvk. */
function kindText(object: JsonObject): string {
  const { group, version } = parseApiVersion(String(object['apiVersion'] ?? ''));
  return `${String(object['kind'] ?? '')}.${version || '[noVer]'}.${group || '[noGrp]'}`;
}

/** `Deployment.v1.apps/web.[noNs]`, as in kyaml's resid.ResId. */
export function idText(resource: Resource, name = nameOf(resource)): string {
  return `${kindText(resource.object)}/${name || '[noName]'}.${namespaceOf(resource) || '[noNs]'}`;
}

/** Whether it is called so, or was once. */
export function hasOrHadName(resource: Resource, name: string): boolean {
  return nameOf(resource) === name || resource.oldNames.includes(name);
}

export function withMetadata(resource: Resource, more: JsonObject): Resource {
  return { ...resource, object: { ...resource.object, metadata: { ...metadataOf(resource), ...more } } };
}

export function renamed(resource: Resource, name: string): Resource {
  const before = nameOf(resource);
  if (name === before) return resource;
  return { ...withMetadata(resource, { name }), oldNames: [...resource.oldNames, before] };
}

/** Kinds that nobody knows are taken to live in namespaces. */
export function isNamespaced({ object }: Resource): boolean {
  return kindOf(String(object['apiVersion']), String(object['kind']))?.namespaced !== false;
}

type Change = (value: unknown) => unknown;

/**
 * The value with what stands at a path changed; a list on the way stands for all its items. With `creates`, maps that are missing on the way are made. What a change leaves
 * undefined stays away.
 */
export function changedAt(
  value: unknown,
  path: readonly string[],
  creates: boolean,
  change: Change,
): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => changedAt(item, path, creates, change));
    return items.every((item, i) => item === value[i]) ? value : items;
  }
  const [step, ...rest] = path;
  if (step === undefined) return change(value);
  if (!isObject(value)) return value;
  const below = value[step];
  if (below === undefined && !creates) return value;
  const after = changedAt(below ?? (rest.length === 0 ? undefined : {}), rest, creates, change);
  return after === below || after === undefined ? value : { ...value, [step]: after };
}
