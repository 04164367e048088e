/** Discovery, made from the kinds table. Models apiserver endpoints/discovery and kube-aggregator's answers for groups. */
import { lookupTable } from '../../../base/lookup.ts';
import { base64 } from '../../../base/encoding/base64.ts';
import { sha256 } from '../../../base/hashing/sha256.ts';
import { type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { NO_CUSTOM } from './custom-resources/definitions.ts';

type Groups = ReadonlyMap<string, readonly string[]>;

/** Groups in the order of the resources, each with its versions in order of preference. */
function groupsOf(served: readonly Resource[]): Groups {
  const groups = new Map<string, string[]>();
  for (const { group, version } of served) {
    const versions = groups.get(group) ?? [];
    if (!versions.includes(version)) versions.push(version);
    groups.set(group, versions);
  }
  return groups;
}

const GROUPS = groupsOf(resources);

/** Whether any version of the group is served. */
export function isServedGroup(group: string): boolean {
  return GROUPS.has(group);
}

const pathsOf = (groups: Groups): readonly string[] =>
  [...groups]
    .filter(([group]) => group !== '')
    .flatMap(([group, versions]) => [
      `/apis/${group}`,
      ...versions.map((version) => `/apis/${group}/${version}`),
    ]);

/** All paths of discovery, but for those of custom resources. */
export const DISCOVERY_PATHS: readonly string[] = ['/api', '/api/v1', '/apis', '/apis/', ...pathsOf(GROUPS)];

/** The paths that custom resources add. */
export const customPaths = (custom: readonly Resource[]): readonly string[] => pathsOf(groupsOf(custom));

function subresourceEntry(sub: NonNullable<Resource['subresources']>[number]): object {
  return {
    subresource: sub.name,
    // Empty where they are those of the path: so the real server says it.
    responseKind: { group: sub.group, version: sub.version, kind: sub.kind },
    verbs: sub.verbs,
  };
}

function resourceEntry(resource: Resource): object {
  return {
    resource: resource.plural,
    responseKind: { group: '', version: '', kind: resource.kind },
    scope: resource.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: resource.singular,
    verbs: resource.verbs,
    ...(resource.shortNames ? { shortNames: resource.shortNames } : {}),
    ...(resource.categories ? { categories: resource.categories } : {}),
    ...(resource.subresources ? { subresources: resource.subresources.map(subresourceEntry) } : {}),
  };
}

function aggregated(core: boolean, served: readonly Resource[]): object {
  const items = [...groupsOf(served)]
    .filter(([group]) => (group === '') === core)
    .map(([group, versions]) => ({
      metadata: core ? {} : { name: group },
      versions: versions.map((version) => ({
        version,
        resources: served.filter((r) => r.group === group && r.version === version).map(resourceEntry),
        freshness: 'Current',
      })),
    }));
  return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', metadata: {}, items };
}

function groupEntry(group: string, versions: readonly string[]): object {
  const list = versions.map((version) => ({ groupVersion: apiVersionOf(group, version), version }));
  return { name: group, versions: list, preferredVersion: list[0] };
}

/** Kinds that etcd keeps in another version than the one that is served. */
const STORED_IN: Readonly<Record<string, string>> = lookupTable({
  mutatingadmissionpolicies: 'v1beta1',
  mutatingadmissionpolicybindings: 'v1beta1',
  customresourcedefinitions: 'v1beta1',
});

/** Eight bytes that change with the version in which etcd keeps the objects. Models discovery/storageversionhash.go. */
function storageVersionHash(resource: Resource): string {
  const own = resource.custom?.definition.spec.versions.find(({ storage }) => storage)?.name;
  if (own !== undefined) return hashOf(resource, own);
  // Served twice, kept once: in the version that stands first.
  const stored = resources.find((one) => one.etcdPrefix === resource.etcdPrefix) ?? resource;
  const version = STORED_IN[stored.plural] ?? stored.version;
  return hashOf(stored, version);
}

const hashOf = ({ group, kind }: Resource, version: string): string =>
  base64(sha256(`${group}/${version}/${kind}`).slice(0, 8));

function listEntry(resource: Resource): readonly object[] {
  const { plural, singular, namespaced, kind, verbs, shortNames, categories } = resource;
  const main = {
    name: plural,
    singularName: singular,
    namespaced,
    kind,
    verbs,
    ...(shortNames ? { shortNames } : {}),
    ...(categories ? { categories } : {}),
    ...(verbs.includes('watch') ? { storageVersionHash: storageVersionHash(resource) } : {}),
  };
  const subs = (resource.subresources ?? []).map((sub) => ({
    name: `${plural}/${sub.name}`,
    singularName: '',
    namespaced,
    ...(sub.group ? { group: sub.group } : {}),
    ...(sub.version ? { version: sub.version } : {}),
    kind: sub.kind,
    verbs: sub.verbs,
  }));
  return [main, ...subs];
}

function resourceList(group: string, version: string, served: readonly Resource[]): object {
  const listed = served.filter((r) => r.group === group && r.version === version).flatMap(listEntry);
  return {
    kind: 'APIResourceList',
    ...(group === '' ? {} : { apiVersion: 'v1' }),
    groupVersion: apiVersionOf(group, version),
    resources: listed,
  };
}

function rootDocument(path: string, groups: Groups): object {
  if (path === '/api')
    return {
      kind: 'APIVersions',
      versions: ['v1'],
      serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress: '192.0.2.1:6443' }],
    };
  return {
    kind: 'APIGroupList',
    apiVersion: 'v1',
    groups: [...groups]
      .filter(([group]) => group !== '')
      .map(([group, versions]) => groupEntry(group, versions)),
  };
}

function documentAt(path: string, served: readonly Resource[]): object | undefined {
  const groups = groupsOf(served);
  if (path === '/api' || path === '/apis') return rootDocument(path, groups);
  const [, root, ...rest] = path.split('/');
  if (root !== 'api' && root !== 'apis') return undefined;
  const [group = '', version, ...more] = root === 'api' ? ['', ...rest] : rest;
  const versions = groups.get(group);
  if (versions === undefined || more.length > 0 || (root === 'apis' && group === '')) return undefined;
  if (version === undefined) return { kind: 'APIGroup', apiVersion: 'v1', ...groupEntry(group, versions) };
  return versions.includes(version) ? resourceList(group, version, served) : undefined;
}

type Documents = Map<string, object>;
/** By the custom resources that there are: their list is another one when one of them changes. */
const documentsBy = new WeakMap<readonly Resource[], Documents>();

/**
 * The document at a path of discovery, undefined when there is none. `isAggregated`: everything at once, at /api and /apis only. `custom` are the resources that are
 * served beside the built-in ones.
 */
export function discoveryOf(
  path: string,
  isAggregated: boolean,
  custom: readonly Resource[] = NO_CUSTOM,
): object | undefined {
  let documents = documentsBy.get(custom);
  if (documents === undefined) documentsBy.set(custom, (documents = new Map()));
  const key = `${path} ${isAggregated}`;
  const known = documents.get(key);
  if (known !== undefined) return known;
  const served = custom.length === 0 ? resources : [...resources, ...custom];
  const document = isAggregated ? aggregated(path === '/api', served) : documentAt(path, served);
  if (document !== undefined) documents.set(key, document);
  return document;
}
