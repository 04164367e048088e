/** What the reads of an exchange asked for, and what they returned and left out. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { countOf, type Fact, type Variables } from '../../../protocol/cited-text.ts';
import { type Calls, citeRequests, citeResponses, requestFact } from '../command/call-evidence.ts';
import { absent, allOf, type Cited, type Evidence, stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';

/** It has evidence of its own unless it is a stored version. */
export type ReadRecord = KeyedObject & Partial<Cited>;

export const citeRecord = ({ key, object, evidence }: ReadRecord): Cited => ({
  evidence: evidence ?? stored(key, object),
});

/** The reads of one resource. */
export interface Source {
  readonly resource: string;
  readonly kind: string;
  readonly calls: Calls;
  /** Empty for all namespaces, and for a kind that has none. */
  readonly namespace: string;
  readonly returned: readonly ReadRecord[];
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

/** The last response that has a record. */
export function citeResponseWith(key: string, { calls }: Pick<Source, 'calls'>): Evidence {
  const call = calls.findLast((one) => keysOf(one).includes(key));
  return citeResponses(call ? [call] : calls);
}

/** The 404 for one of the missing names, and the key that had no object then. */
export function citeMissing(name: string, { calls, resource, namespace }: Source): Evidence {
  const call = calls.findLast(({ code, attributes }) => code === 404 && attributes.name === name) ?? calls[0];
  const key = [resource, namespace, name].filter(Boolean).join('/');
  // A 404 for a subresource does not mean that its object is missing.
  const absence = call.attributes.subresource === '' ? [absent(key, call.response?.atUs)] : [];
  return allOf(citeResponses([call]), ...absence);
}

/** Beside reads by name, a list only served to find the names. Its other objects are not part of the answer. */
function returnedKeysOf(calls: readonly Call[]): ReadonlySet<string> {
  const named = calls.filter(({ attributes }) => attributes.verb === 'get');
  return new Set((named.length > 0 ? named : calls).flatMap(keysOf));
}

export function sourcesOf(calls: readonly Call[], cluster: Snapshot): Sources {
  const sources = [...groupBy(calls, resourceKeyOf)].map(([resource, own]): Source => {
    const [first] = own as [Call];
    const keys = returnedKeysOf(own);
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
      returned: [...keys].map((key): ReadRecord => {
        const object = cluster.get(key);
        if (object) return { key, object };
        const metadata = { name: key.split('/').at(-1) ?? '' };
        const evidence = citeResponseWith(key, { calls: own as [Call] });
        return { key, object: { apiVersion: '', kind, metadata }, evidence };
      }),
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

export const callsOf = ([first, ...rest]: Sources): Calls => [
  ...first.calls,
  ...rest.flatMap(({ calls }) => calls),
];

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

/** A record has to match both the label and the field selector. */
export const selectorsOf = ({ selector, calls: [{ query }] }: Source): string =>
  [selector, query.get('fieldSelector')].filter(Boolean).join(',');

/** The caption variables that a source's first request has. */
export function askedVariablesOf(source: Source): Variables {
  const [call] = source.calls;
  return {
    kind: requestFact(source.kind, call),
    resource: requestFact(kindsOf(source), call),
    namespace: requestFact(source.namespace, call),
    selector: requestFact(selectorsOf(source), call),
  };
}

export const countOfKinds = (sources: readonly Source[]): Fact<number> =>
  countOf(sources.map(({ calls }) => citeRequests(calls)));
