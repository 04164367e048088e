/** What a layer does to all of its objects, in kustomize's order. */
import type { JsonObject } from '../../../../kube/json/value.ts';
import { withAnnotations, withLabels } from './fields.ts';
import { type ImageChange, withImages } from './images.ts';
import { withNamespace } from './references.ts';
import {
  changedAt,
  hasOrHadName,
  kindOfResource,
  KustomizeError,
  nameOf,
  renamed,
  type Resource,
} from './resource.ts';

interface LabelEntry {
  readonly pairs?: Readonly<Record<string, string>>;
  readonly includeSelectors?: boolean;
  readonly includeTemplates?: boolean;
}

/** Fields that say where objects live, and what they are called. */
export interface MetadataTransforms {
  readonly namespace?: string;
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly labels?: readonly LabelEntry[];
  readonly commonLabels?: Readonly<Record<string, string>>;
  readonly commonAnnotations?: Readonly<Record<string, string>>;
}

/** Fields that say what runs, and how often. */
export interface WorkloadTransforms {
  readonly images?: readonly ImageChange[];
  readonly replicas?: readonly { readonly name: string; readonly count: number }[];
}

/** Kinds whose names nobody prefixes. */
const KEEP_THEIR_NAMES = ['Namespace', 'CustomResourceDefinition', 'APIService'];
const SCALED = ['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'];

function affixed(resource: Resource, { namePrefix = '', nameSuffix = '' }: MetadataTransforms): Resource {
  return KEEP_THEIR_NAMES.includes(kindOfResource(resource))
    ? resource
    : renamed(resource, `${namePrefix}${nameOf(resource)}${nameSuffix}`);
}

function scaled(all: readonly Resource[], name: string, count: number): readonly Resource[] {
  const isMeant = (one: Resource) => SCALED.includes(kindOfResource(one)) && hasOrHadName(one, name);
  if (!all.some(isMeant))
    throw new KustomizeError(
      `resource with name ${name} does not match a config with the following GVK [${SCALED.map((kind) => `${kind}.[noVer].[noGrp]`).join(' ')}]`,
    );
  return all.map((one) =>
    isMeant(one)
      ? { ...one, object: changedAt(one.object, ['spec', 'replicas'], true, () => count) as JsonObject }
      : one,
  );
}

export function applyMetadataTransforms(
  from: readonly Resource[],
  dress: MetadataTransforms,
): readonly Resource[] {
  const { namespace, labels = [], commonLabels, commonAnnotations } = dress;
  const moved = namespace ? from.map((resource) => withNamespace(resource, namespace)) : from;
  let all = moved.map((resource) => affixed(resource, dress));
  for (const { pairs = {}, includeSelectors = false, includeTemplates = false } of labels)
    all = all.map((one) =>
      withLabels(one, pairs, { selectors: includeSelectors, templates: includeTemplates }),
    );
  if (commonLabels)
    all = all.map((one) => withLabels(one, commonLabels, { selectors: true, templates: true }));
  return commonAnnotations ? all.map((one) => withAnnotations(one, commonAnnotations)) : all;
}

export function applyWorkloadTransforms(
  from: readonly Resource[],
  { images = [], replicas = [] }: WorkloadTransforms,
): readonly Resource[] {
  const all = replicas.reduce((some, { name, count }) => scaled(some, name, count), from);
  return images.length === 0 ? all : all.map((resource) => withImages(resource, images));
}
