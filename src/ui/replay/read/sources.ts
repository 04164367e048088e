/** What the reads of an exchange asked for, and what they returned and left out. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';

/** The reads of one resource. */
export interface Source {
  readonly resource: string;
  readonly kind: string;
  readonly calls: readonly [Call, ...Call[]];
  /** Empty for all namespaces, and for a kind that has none. */
  readonly namespace: string;
  readonly returned: readonly KeyedObject[];
  /** In the same namespace, but not selected. */
  readonly others: readonly KeyedObject[];
  readonly elsewhere: readonly KeyedObject[];
  /** Listed, but of no use to the report. */
  readonly unused?: readonly KeyedObject[];
  /** The names that were not found. */
  readonly missing: readonly string[];
  /** The label selector, or empty. */
  readonly selector: string;
  readonly isNamespaced: boolean;
  /** In a report, replaces the colour of its records, which an earlier source already has. */
  readonly colour?: string;
}

function keysOf(call: Call): readonly string[] {
  const { namespace, name, resource } = call.attributes;
  const own = [resource !== 'namespaces' && namespace, name].filter(Boolean).join('/');
  const items = call.response?.items ?? (call.code < 400 ? [own] : []);
  return items.map((item) => `${resourceKeyOf(call)}/${item}`);
}

/** Beside reads by name, a list only served to find the names. Its other objects are not part of the answer. */
function returnedKeysOf(calls: readonly Call[], words: ReadonlySet<string>): ReadonlySet<string> {
  const hasNames = calls.some(({ attributes }) => attributes.verb === 'get');
  return new Set(
    calls.flatMap((call) =>
      keysOf(call).filter(
        (key) => !hasNames || call.attributes.verb === 'get' || words.has(key.split('/').at(-1) ?? ''),
      ),
    ),
  );
}

/** `words` are those of the output. */
export function sourcesOf(calls: readonly Call[], cluster: Snapshot, words: ReadonlySet<string>): Sources {
  const sources = [...groupBy(calls, resourceKeyOf)].map(([resource, own]): Source => {
    const [first] = own as [Call];
    const keys = returnedKeysOf(own, words);
    const namespace = resource === 'namespaces' ? '' : first.attributes.namespace;
    const rest = cluster.index.list(resource).filter(({ key }) => !keys.has(key));
    const isHere = ({ object }: KeyedObject) => namespace === '' || object.metadata.namespace === namespace;
    const kind = first.facts?.kind ?? resource;
    return {
      resource,
      kind,
      namespace,
      calls: own as [Call],
      // Some kinds are computed for each request, and are not stored.
      returned: [...keys].map((key) => ({
        key,
        object: cluster.get(key) ?? { apiVersion: '', kind, metadata: { name: key.split('/').at(-1) ?? '' } },
      })),
      others: rest.filter(isHere),
      elsewhere: rest.filter((one) => !isHere(one)),
      missing: [
        ...new Set(own.filter(({ code }) => code === 404).map(({ attributes }) => attributes.name)),
      ].filter(
        // The name was a prefix, or the object appeared later.
        (name) =>
          ![...keys].some((key) => key.split('/').at(-1)?.startsWith(name) && own.length > keys.size + 1),
      ),
      selector: first.query.get('labelSelector') ?? '',
      isNamespaced:
        findResource(resource)?.namespaced ??
        (namespace !== '' || cluster.index.list(resource).some(({ object }) => object.metadata.namespace)),
    };
  });
  // After a 404, kubectl checks whether the namespace exists.
  return sources.filter(
    ({ resource }, i) => i === 0 || resource !== 'namespaces' || sources[0]?.missing.length === 0,
  ) as [Source];
}

export type Sources = readonly [Source, ...Source[]];

/** By default, kube-apiserver keeps no watch cache for Events. */
export const isCached = ({ kind }: Source): boolean => kind !== 'Event';

export const nameIn = ({ object }: KeyedObject): string => object.metadata.name ?? '';

/** The resource as the request names it, such as `deployments`. */
export const pluralOf = ({ calls: [{ attributes }] }: Source): string => attributes.resource ?? '';

/** The plural with its kind's capitals, such as `NetworkPolicies`. */
export function kindsOf(source: Source): string {
  const [stem, plural] = [source.kind.slice(0, -1), pluralOf(source)];
  return plural.startsWith(stem.toLowerCase()) ? stem + plural.slice(stem.length) : plural;
}

/** They differ in their namespace, or in having one. */
export const hasScopes = (sources: readonly Source[]): boolean =>
  new Set(sources.map(({ namespace, isNamespaced }) => isNamespaced && namespace)).size > 1;
