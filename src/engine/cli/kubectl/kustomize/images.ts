/** Images under other names, tags and digests. Models kustomize api/filters/imagetag. */
import { isObject, type JsonObject } from '../../../../kube/json/value.ts';
import { kindOfResource, type Resource } from './resource.ts';

export interface ImageChange {
  readonly name: string;
  readonly newName?: string;
  readonly newTag?: string | number;
  readonly tagSuffix?: string;
  readonly digest?: string;
}

const TAIL = /^(?::([a-zA-Z0-9_.{}-]*))?(?:@(sha256:[a-zA-Z0-9_.{}-]*))?$/;

function changedImage(image: string, change: ImageChange): string {
  if (!image.startsWith(change.name)) return image;
  const match = TAIL.exec(image.slice(change.name.length));
  if (match === null) return image;
  const { newName, newTag, tagSuffix, digest } = change;
  const isNew = newTag !== undefined || digest !== undefined;
  const tag = isNew ? String(newTag ?? '') : `${match[1] ?? ''}${tagSuffix ?? ''}`;
  const hash = isNew ? (digest ?? '') : tagSuffix ? '' : (match[2] ?? '');
  return `${newName ?? change.name}${tag === '' ? '' : `:${tag}`}${hash === '' ? '' : `@${hash}`}`;
}

/** Containers stand in many places of many kinds, also in those that nobody knows: they are found by the name of their list. */
function below(value: unknown, changes: readonly ImageChange[], isContainer = false): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => below(item, changes, isContainer));
  if (!isObject(value)) return value;
  const out: Record<string, unknown> = {};
  for (const [key, inner] of Object.entries(value))
    out[key] =
      isContainer && key === 'image' && typeof inner === 'string'
        ? changes.reduce(changedImage, inner)
        : below(inner, changes, key === 'containers' || key === 'initContainers');
  return out;
}

export function withImages(resource: Resource, changes: readonly ImageChange[]): Resource {
  return kindOfResource(resource) === 'CustomResourceDefinition'
    ? resource
    : { ...resource, object: below(resource.object, changes) as JsonObject };
}
