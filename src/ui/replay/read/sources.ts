/** What the reads of an exchange asked for, and what they returned and left out. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Call, resourceKeyOf } from '../command/calls.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';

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
  /** The names that were not found. */
  readonly missing: readonly string[];
}

function keysOf(call: Call): readonly string[] {
  const { namespace, name, resource } = call.attributes;
  const own = [resource !== 'namespaces' && namespace, name].filter(Boolean).join('/');
  const items = call.response?.items ?? (call.code < 400 ? [own] : []);
  return items.map((item) => `${resourceKeyOf(call)}/${item}`);
}

export function sourcesOf(calls: readonly Call[], cluster: Snapshot): readonly Source[] {
  const sources = [...groupBy(calls, resourceKeyOf)].map(([resource, own]): Source => {
    const [first] = own as [Call];
    const keys = new Set(own.flatMap(keysOf));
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
      missing: own.filter(({ code }) => code === 404).map(({ attributes }) => attributes.name),
    };
  });
  // After a 404, kubectl checks whether the namespace exists.
  return sources.filter(
    ({ resource }, i) => i === 0 || resource !== 'namespaces' || sources[0]?.missing.length === 0,
  );
}

/** The returned object that a row of a table names. */
export function rowFinder(sources: readonly Source[]): (line: OutputLine) => KeyedObject | undefined {
  const byName = groupBy(
    sources.flatMap(({ returned }) => returned),
    ({ object }) => object.metadata.name,
  );
  return (line) => {
    const cells = line.text.split(/\s+/).slice(0, 2);
    if (line.isError || isHeader(line) || cells[0] === '' || cells[0]?.endsWith(':')) return undefined;
    const found = cells.flatMap((cell) => {
      const [name, prefix] = cell.split('/').toReversed();
      return (byName.get(name) ?? []).filter(
        ({ object }) => !prefix || prefix.split('.')[0] === object.kind.toLowerCase(),
      );
    });
    return found.find(({ object }) => object.metadata.namespace === cells[0]) ?? found[0];
  };
}
