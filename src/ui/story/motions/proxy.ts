/** kube-proxy turns an EndpointSlice into forwarding rules. */
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { Service } from '../../../kube/types/service.ts';
import { showForm } from '../../narration/direction.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { endpointsOf, specOf } from '../poses/fields.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { deliveriesOf, watchTrail } from './sender.ts';

/** It reads the kernel's tables first. */
const WRITES_RULES = /^(?:iptables-restore|nft|batch)$/;

/** Each kube-proxy's watch event for a write, and its next change to the rules. */
function syncsAfter(trace: TraceWindow, write: Write, untilUs: number) {
  const syncs = trace
    .eventsBetween(write.request.atUs, untilUs)
    .filter((event) => event.kind === 'hop')
    .filter(({ verb }) => WRITES_RULES.test(verb));
  return deliveriesOf({ trace }, [write], 'kube-proxy').flatMap((event) => {
    const sync = syncs.find(({ from, atUs }) => from === event.to && atUs >= event.dueAtUs);
    return sync ? [{ event, sync }] : [];
  });
}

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
    ...caption('proxy.removed', 'proxy.removed', { count: synced.length, value: clusterIP }),
    subjects: [service.key],
    trails: watchTrail(
      synced.map(({ event }) => event),
      cluster,
    ),
    rules: { from: [clusterIP], to, colour: cluster.colourOf(service.object), isRemoved: true },
  });
  return [{ atUs: Math.max(...synced.map(({ sync }) => sync.dueAtUs)), writes: [], show }];
}

const awaitsBalancer = (service: Service | undefined): boolean =>
  service?.spec.type === 'LoadBalancer' && !service.status?.loadBalancer?.ingress?.length;

export function proxyMotions(trace: TraceWindow, slice: Write, untilUs: number): readonly Motion[] {
  const synced = syncsAfter(trace, slice, untilUs);
  const to = readyAddressesOf(slice.after);
  if (synced.length === 0 || to.length === 0) return [];
  const atUs = Math.max(...synced.map(({ sync }) => sync.dueAtUs));
  const { namespace, ownerReferences } = slice.object.metadata;
  const key = `services/${namespace}/${ownerReferences?.[0]?.name}`;
  const {
    clusterIP = '',
    ports = [],
    externalTrafficPolicy,
  } = specOf(trace.objectAt(key, atUs)?.object as KubeObject | undefined);
  const nodePort = externalTrafficPolicy === 'Local' ? undefined : ports[0]?.nodePort;
  const show = (cluster: Snapshot, from: readonly string[]): Shot => ({
    chapter: 'service',
    ...caption('proxy', 'proxy', { count: synced.length, value: clusterIP }),
    subjects: [slice.key],
    sources: [key],
    trails: watchTrail(
      synced.map(({ event }) => event),
      cluster,
    ),
    rules: { from, to, colour: cluster.colourOf(slice.object) },
  });
  const rules: Motion = { atUs, writes: [], show: (cluster) => show(cluster, [clusterIP]) };
  if (nodePort === undefined) return [rules];
  const isPending = awaitsBalancer(trace.objectAt(key, untilUs)?.object as Service | undefined);
  const pods = endpointsOf(slice.object).map(({ targetRef }) => `pods/${namespace}/${targetRef?.name}`);
  return [
    rules,
    {
      ...rules,
      show: (cluster, t) => ({
        ...show(cluster, [clusterIP, t('stage.nodePort', { nodePort })]),
        ...caption('nodePort', isPending ? 'nodePort.pending' : 'nodePort', { nodePort }),
        picture: showForm('entrance', 'addresses', { subjects: [key, ...pods] }),
      }),
    },
  ];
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
  if (service.after) return proxyMotions(trace, slice, untilUs);
  return writes.some(({ object }) => object.kind === 'Pod')
    ? []
    : removalMotions(trace, service, slice, untilUs);
}
