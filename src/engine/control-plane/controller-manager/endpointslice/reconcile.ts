/** Makes the EndpointSlices of one Service what its Pods are. Models Reconcile and reconcileByAddressType of endpointslice/reconciler.go. */
import { controllerReference } from '../../../../kube/api/owner-references.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { portsKey, prefixFor } from '../service-endpoints/endpoints.ts';
import type { PodsToSync } from '../service-endpoints/changed-pods.ts';
import { MANAGED_BY, SERVICE_NAME } from '../service-endpoints/slice-tracker.ts';
import type { SliceChanges } from '../service-endpoints/slice-writes.ts';
import { withTriggerTime } from '../service-endpoints/trigger-time.ts';
import { addressTypesOf, desiredEndpointsOf } from './desired.ts';
import { isPlaceholder, pack, type SliceForm } from './packing.ts';
import { addHints, afterRemoval, type HintResult, withoutHints } from './topology-hints.ts';
import { DISTRIBUTIONS, withPreference } from './traffic-distribution.ts';
import type { AddressType } from '../service-endpoints/pods.ts';
import type { SliceSet } from './types.ts';

export const MANAGER = 'endpointslice-controller.k8s.io';
export const HEADLESS = 'service.kubernetes.io/headless';
const RESERVED = [SERVICE_NAME, MANAGED_BY, HEADLESS];

type Labels = Readonly<Record<string, string>>;
type Given = HintResult['given'];

export interface ReconcileInput {
  readonly sight: PodsToSync;
  readonly nodes: SortedMap<Node>;
  /** The slices that this controller keeps for the Service. */
  readonly slices: readonly EndpointSlice[];
  /** Share of the CPU by zone; undefined while it is not clear. */
  readonly shares: ReadonlyMap<string, number> | undefined;
  readonly given: Given;
  readonly triggerTime: string;
  readonly endpointsMax: number;
}

export interface Outcome {
  readonly changes: SliceChanges;
  readonly events: readonly EventSpec[];
  readonly given: Given;
  /** What could not be done, one sentence each. */
  readonly errors: readonly string[];
}

function unreserved(labels: Labels | undefined): Labels {
  return Object.fromEntries(Object.entries(labels ?? {}).filter(([key]) => !RESERVED.includes(key)));
}

function labelsFor({ metadata, spec }: Service): Labels {
  return {
    ...unreserved(metadata.labels),
    ...(spec.clusterIP && spec.clusterIP !== 'None' ? {} : { [HEADLESS]: '' }),
    [SERVICE_NAME]: metadata.name ?? '',
    [MANAGED_BY]: MANAGER,
  };
}

function emptySlice(service: Service, addressType: AddressType): EndpointSlice {
  const { name = '', namespace } = service.metadata;
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: prefixFor(name),
      namespace,
      labels: labelsFor(service),
      ownerReferences: [controllerReference(service)],
    },
    addressType,
    endpoints: [],
    ports: [],
  };
}

function isOwnedBy({ metadata }: EndpointSlice, service: Service): boolean {
  return (metadata.ownerReferences ?? []).some(
    ({ uid, kind, apiVersion }) => uid === service.metadata.uid && kind === 'Service' && apiVersion === 'v1',
  );
}

/** Whether the Service asks for hints by the older annotation. */
function wantsTopologyHints({ metadata: { annotations = {} } }: Service): boolean {
  const mode =
    annotations['service.kubernetes.io/topology-aware-hints'] ??
    annotations['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

function byPorts(slices: readonly EndpointSlice[]): ReadonlyMap<string, readonly EndpointSlice[]> {
  const groups = new Map<string, EndpointSlice[]>();
  for (const slice of slices) {
    const key = portsKey(slice.ports);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [slice]);
    else group.push(slice);
  }
  return groups;
}

/** The slices of one address type, and the Pods that were left out. */
function sliceSetOf(
  service: Service,
  { sight, nodes, slices, endpointsMax }: ReconcileInput,
  type: AddressType,
): { readonly set: SliceSet; readonly skipped: readonly Pod[] } {
  const existing = slices.filter(({ addressType }) => addressType === type);
  const owned = byPorts(existing.filter((slice) => isOwnedBy(slice, service)));
  const { pods, changed } = sight;
  const { groups, skipped } = desiredEndpointsOf(service, pods, nodes, type);
  const empty = emptySlice(service, type);
  const wantedLabels = unreserved(service.metadata.labels);
  const form: SliceForm = {
    empty,
    endpointsMax,
    changed,
    isRelabelled: ({ metadata }) => !jsonEqual(unreserved(metadata.labels), wantedLabels),
  };
  const packed = [...groups].map(([key, group]) => pack(owned.get(key) ?? [], group, form));
  const remove = [
    ...existing.filter((slice) => !isOwnedBy(slice, service)),
    ...packed.flatMap((set) => set.remove),
  ];
  // Nobody has these ports any more, or only Pods that did not change.
  for (const [key, standing] of owned) {
    if (groups.has(key)) continue;
    const filled = changed === undefined ? [] : standing.filter(({ endpoints }) => endpoints?.length);
    remove.push(...standing.filter((slice) => !filled.includes(slice)));
    const set = pack(filled, { ports: [], endpoints: new Map() }, form);
    packed.push(set);
    remove.push(...set.remove);
  }
  const create = packed.flatMap((set) => set.create);
  const unchanged = packed.flatMap((set) => set.unchanged);
  // A Service without endpoints has one empty slice.
  if (remove.length === existing.length && create.length === 0) {
    const [only] = remove;
    if (remove.length === 1 && only !== undefined && isPlaceholder(only, empty)) {
      remove.pop();
      unchanged.push(only);
    } else create.push(empty);
  }
  return { set: { create, update: packed.flatMap((set) => set.update), remove, unchanged }, skipped };
}

/** The slices with the hints that the Service asks for, or with none. */
function hinted(
  service: Service,
  set: SliceSet,
  around: ReconcileInput,
  given: Given,
  type: AddressType,
): HintResult {
  if (wantsTopologyHints(service)) return addHints(set, around.shares, given, type);
  const events = given?.isTold
    ? [
        {
          reason: 'TopologyAwareHintsDisabled',
          message: `Topology Aware Hints has been disabled, addressType: ${type}`,
        },
      ]
    : [];
  const withNodes = DISTRIBUTIONS.get(service.spec['trafficDistribution']);
  const slices = withNodes === undefined ? withoutHints(set) : withPreference(set, withNodes);
  return { slices, given: afterRemoval(given, type), events };
}

/** Slices that would go are written anew instead, as long as others would come. */
function recycled(service: Service, { create, update, remove }: SliceSet): SliceChanges {
  const left = [...create];
  const reused: EndpointSlice[] = [];
  const gone = remove.filter((slice) => {
    const next = left.at(-1);
    if (next === undefined || slice.addressType !== next.addressType || !isOwnedBy(slice, service))
      return true;
    left.pop();
    reused.push({ ...next, metadata: { ...next.metadata, name: slice.metadata.name } });
    return false;
  });
  // The garbage collector is about to delete what a Service on its way out has.
  const isLeaving = Boolean(service.metadata.deletionTimestamp);
  return { create: isLeaving ? [] : left, update: [...update, ...reused], remove: gone };
}

function timed(slice: EndpointSlice, time: string): EndpointSlice {
  const { metadata } = slice;
  return { ...slice, metadata: { ...metadata, annotations: withTriggerTime(metadata.annotations, time) } };
}

/** What has to be written so that the slices of a Service are what its Pods are. */
export function reconcileSlices(service: Service, around: ReconcileInput): Outcome {
  const types = addressTypesOf(service);
  const create: EndpointSlice[] = [];
  const update: EndpointSlice[] = [];
  const remove: EndpointSlice[] = [];
  const events: EventSpec[] = [];
  const errors = new Set<string>();
  const outdated = around.slices.filter(({ addressType }) => !types.includes(addressType as AddressType));
  let { given } = around;
  for (const { addressType } of outdated) given = afterRemoval(given, addressType as AddressType);
  for (const type of types) {
    const { set, skipped } = sliceSetOf(service, around, type);
    for (const { metadata, spec } of skipped)
      errors.add(
        `skipping Pod ${metadata.name} for Service ${keyOf(service)}: Node ${spec.nodeName ?? ''} Not Found`,
      );
    const result = hinted(service, set, around, given, type);
    ({ given } = result);
    for (const { reason, message } of result.events) {
      const isGood = reason === 'TopologyAwareHintsEnabled';
      events.push({ object: referenceTo(service), type: isGood ? 'Normal' : 'Warning', reason, message });
    }
    const changes = recycled(service, result.slices);
    create.push(...changes.create.map((slice) => timed(slice, around.triggerTime)));
    update.push(...changes.update.map((slice) => timed(slice, around.triggerTime)));
    remove.push(...changes.remove);
  }
  return {
    changes: { create, update, remove: [...remove, ...outdated] },
    events,
    given,
    errors: [...errors],
  };
}
