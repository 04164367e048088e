/** Plays recorded cases of the EndpointSlice reconciler: one look at a Service, and maybe another with other Pods. */
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import { jsonEqual, keyOf } from '../../../../../kube/json/value.ts';
import { SmallCluster } from '../../testing/small-cluster.ts';
import { endpointSliceControllerWith } from '../endpointslice.ts';

interface In {
  readonly maxEndpointsPerSlice: number;
  readonly nodes: readonly Node[] | null;
  readonly pods: readonly Pod[] | null;
  readonly podsLater?: readonly Pod[] | null;
  readonly service: Service;
}

/** Slices of one kind: as many as there are sizes, with all their endpoints. */
interface SliceGroup {
  readonly metadata: unknown;
  readonly sizes: readonly number[];
  readonly endpoints: readonly { readonly addresses: readonly string[] }[];
}

interface Round {
  readonly error: string | null;
  readonly slices: readonly SliceGroup[];
}

interface Out extends Round {
  readonly events: readonly string[];
  readonly later?: Round & { readonly writes: Readonly<Record<string, number>> };
}

const VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', DELETE: 'delete' };

/** How many writes of each kind there were. */
function counted(writes: readonly string[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const write of writes) {
    const verb = VERBS[write.split(' ')[0] as string] as string;
    counts[verb] = (counts[verb] ?? 0) + 1;
  }
  return counts;
}

const byText = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

/** Slices of the same type, ports and labels as one group. */
function groupsOf(slices: Iterable<EndpointSlice>): readonly SliceGroup[] {
  const groups = new Map<string, EndpointSlice[]>();
  for (const slice of slices) {
    const { addressType, ports, metadata } = slice;
    const key = JSON.stringify([addressType, ports, metadata.labels]);
    groups.set(key, [...(groups.get(key) ?? []), slice]);
  }
  return [...groups.values()].map((group) => {
    const { addressType, ports, metadata } = group[0] as EndpointSlice;
    const { namespace, labels, ownerReferences } = metadata;
    return {
      addressType,
      // The recordings have them by name.
      ports: ports?.toSorted((a, b) => byText(a.name ?? '', b.name ?? '')),
      metadata: { namespace, labels, ownerReferences },
      sizes: group.map(({ endpoints }) => endpoints?.length ?? 0).sort((a, b) => b - a),
      endpoints: group
        .flatMap(({ endpoints }) => endpoints ?? [])
        .sort((a, b) => byText(a.addresses[0] ?? '', b.addresses[0] ?? '')),
    };
  });
}

const sorted = (groups: readonly SliceGroup[]) =>
  groups
    .map((group) => ({
      ...group,
      endpoints: group.endpoints.toSorted((a, b) => byText(String(a.addresses[0]), String(b.addresses[0]))),
    }))
    .toSorted((a, b) => byText(orderOf(a), orderOf(b)));

const orderOf = (group: SliceGroup) => {
  const { addressType, ports } = group as unknown as Pick<EndpointSlice, 'addressType' | 'ports'>;
  return `${addressType} ${(ports ?? []).map(({ name, port }) => `${name} ${port}`).join()}`;
};

export function endpointslice(input: In, out: Out): unknown {
  const world = new SmallCluster(endpointSliceControllerWith(input.maxEndpointsPerSlice));
  const key = keyOf(input.service);
  const look = (): Required<Out>['later'] => {
    const { error, writes } = world.look(key);
    return { error, writes: counted(writes), slices: groupsOf(world.all<EndpointSlice>('endpointslices')) };
  };
  world.show('nodes', input.nodes ?? []);
  world.show('services', [input.service]);
  world.show('pods', input.pods ?? []);
  const { error, slices } = look();
  if (out.later !== undefined) world.show('pods', input.podsLater ?? []);
  const later = out.later === undefined ? undefined : look();
  // The recordings are of the reconciler, which leaves this Event to the controller around it.
  const events = world.events.filter((event) => !event.includes(' FailedToUpdateEndpointSlices '));
  const mine: Out = { error, slices, events: events.toSorted(byText), ...(later ? { later } : {}) };
  const comparable = (result: Out) => ({
    ...result,
    slices: sorted(result.slices),
    later: result.later && { ...result.later, slices: sorted(result.later.slices) },
  });
  return jsonEqual(comparable(mine), comparable(out)) ? undefined : mine;
}
