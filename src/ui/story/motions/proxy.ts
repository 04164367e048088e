/** kube-proxy turns an EndpointSlice into forwarding rules. */
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { type Caption, countOf, fact, type Fact } from '../../../protocol/cited-text.ts';
import { observed, stored } from '../../../protocol/evidence.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { hasAllWorkers } from '../../cluster-model/nodes/workers-first.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { RulesWork } from '../poses/node-work.ts';
import { caption } from '../texts.ts';
import { specOf } from '../poses/fields.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { versionAfter } from './write-facts.ts';
import { deliveriesOf, watchTrail } from './sender.ts';

/** It reads the kernel's tables first. */
const WRITES_RULES = /^(?:iptables-restore|nft|batch)$/;

/** Each kube-proxy's watch event for a write, and its next change to the rules. */
export function syncsAfter(trace: TraceWindow, write: Write, untilUs: number): RulesWork['synced'] {
  const syncs = trace
    .eventsBetween(write.request.atUs, untilUs)
    .filter((event) => event.kind === 'hop')
    .filter(({ verb }) => WRITES_RULES.test(verb));
  return deliveriesOf({ trace }, [write], 'kube-proxy').flatMap((event) => {
    const sync = syncs.find(({ from, atUs }) => from === event.to && atUs >= event.dueAtUs);
    return sync ? [{ event, sync }] : [];
  });
}

const workOf = (
  kind: RulesWork['kind'],
  service: KubeObject,
  slice: KubeObject,
  synced: RulesWork['synced'],
): RulesWork => ({
  kind,
  service: service as Service,
  slice: slice as EndpointSlice,
  nodes: synced.map(({ event }) => nodeNameOfPart(event.to)),
  synced,
});

const nodeCountOf = (synced: RulesWork['synced']): Fact => countOf(synced.map(({ sync }) => observed(sync)));

function removalMotions(
  trace: TraceWindow,
  service: Write,
  slice: Write,
  untilUs: number,
): readonly Motion[] {
  const [synced, to] = [syncsAfter(trace, service, untilUs), readyAddressesOf(slice.before)];
  const { clusterIP = '' } = specOf(service.object);
  if (synced.length === 0 || to.length === 0) return [];
  const show = (cluster: Snapshot): Shot => ({
    chapter: 'service',
    ...caption('proxy.removed', 'proxy.removed', {
      count: nodeCountOf(synced),
      value: fact(clusterIP, versionAfter(service)),
    }),
    subjects: [service.key],
    trails: watchTrail(
      synced.map(({ event }) => event),
      cluster,
    ),
    rules: { from: [clusterIP], to, colour: cluster.colourOf(service.object), isRemoved: true },
  });
  const nodeWork = workOf('removal', service.object, slice.before ?? slice.object, synced);
  return [{ atUs: Math.max(...synced.map(({ sync }) => sync.dueAtUs)), writes: [], nodeWork, show }];
}

const awaitsBalancer = (service: Service | undefined): boolean =>
  service?.spec.type === 'LoadBalancer' && !service.status?.loadBalancer?.ingress?.length;

/** Undefined unless it is open on every node. */
function nodePortOf(service: KubeObject): number | undefined {
  const { ports = [], externalTrafficPolicy } = specOf(service);
  return externalTrafficPolicy === 'Local' ? undefined : ports[0]?.nodePort;
}

/** `openPort` is the node port that accepted connections before the command. */
export function proxyMotions(
  trace: TraceWindow,
  slice: Write,
  untilUs: number,
  openPort?: number,
): readonly Motion[] {
  const synced = syncsAfter(trace, slice, untilUs);
  const to = readyAddressesOf(slice.after);
  if (synced.length === 0 || to.length === 0) return [];
  const atUs = Math.max(...synced.map(({ sync }) => sync.dueAtUs));
  const { namespace, ownerReferences } = slice.object.metadata;
  const key = `services/${namespace}/${ownerReferences?.[0]?.name}`;
  const service = trace.objectAt(key, atUs)?.object as KubeObject | undefined;
  if (service === undefined) return [];
  const { clusterIP = '' } = specOf(service);
  const nodePort = nodePortOf(service);
  const show = (cluster: Snapshot): Shot => ({
    chapter: 'service',
    ...caption('proxy', 'proxy', {
      count: nodeCountOf(synced),
      value: fact(clusterIP, stored(key, service)),
      pods: countOf(to.map(() => versionAfter(slice))),
    }),
    subjects: [slice.key],
    sources: [key],
    trails: watchTrail(
      synced.map(({ event }) => event),
      cluster,
    ),
    rules: { from: [clusterIP], to, colour: cluster.colourOf(slice.object) },
  });
  const rules: Motion = { atUs, writes: [], nodeWork: workOf('rules', service, slice.object, synced), show };
  if (nodePort === undefined) return [rules];
  const isPending = awaitsBalancer(trace.objectAt(key, untilUs)?.object as Service | undefined);
  const nodeWork = workOf(isPending ? 'pendingBalancer' : 'nodePort', service, slice.object, synced);
  const captionOf = ({ index }: Snapshot): Caption => {
    const variables = { nodePort: fact(nodePort, stored(key, service)) };
    if (!hasAllWorkers(nodeWork.nodes, index.list('nodes')))
      return caption('nodePort.some', 'nodePort.some', { ...variables, count: nodeCountOf(synced) });
    const what = nodePort === openPort ? 'nodePort.kept' : 'nodePort';
    return caption(what, isPending ? 'nodePort.pending' : 'nodePort', variables);
  };
  return [rules, { ...rules, nodeWork, show: (cluster) => ({ ...show(cluster), ...captionOf(cluster) }) }];
}

/** For one Service that the command creates or changes, or that it deletes while the Pods stay. */
export function serviceMotions(
  trace: TraceWindow,
  writes: readonly Write[],
  untilUs: number,
): readonly Motion[] {
  const services = writes.filter(
    ({ isOwn, object, before, after }) =>
      isOwn && object.kind === 'Service' && !jsonEqual(before?.['spec'], after?.['spec']),
  );
  const serviceOf = ({ object: { kind, metadata } }: Write) =>
    services.find(
      ({ object }) => kind === 'EndpointSlice' && object.metadata.uid === metadata.ownerReferences?.[0]?.uid,
    );
  const slices = writes.filter(serviceOf);
  const slice = slices.findLast(({ after }) => readyAddressesOf(after).length > 0) ?? slices.at(-1);
  const service = slice && serviceOf(slice);
  if (!slice || !service || specOf(service.object).clusterIP === 'None') return [];
  const hadEndpoints = readyAddressesOf(slices.find(({ key }) => key === slice.key)?.before).length > 0;
  const openPort = service.before && hadEndpoints ? nodePortOf(service.before) : undefined;
  if (service.after) return proxyMotions(trace, slice, untilUs, openPort);
  return writes.some(({ object }) => object.kind === 'Pod')
    ? []
    : removalMotions(trace, service, slice, untilUs);
}
