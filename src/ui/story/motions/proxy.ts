/** kube-proxy turns an EndpointSlice into forwarding rules. */
import type { KubeObject } from '../../../kube/json/value.ts';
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

export function proxyMotions(trace: TraceWindow, slice: Write, untilUs: number): readonly Motion[] {
  const syncs = trace
    .eventsBetween(slice.request.atUs, untilUs)
    .filter((event) => event.kind === 'hop')
    .filter(({ verb }) => WRITES_RULES.test(verb));
  const synced = deliveriesOf({ trace }, [slice], 'kube-proxy').flatMap((event) => {
    const sync = syncs.find(({ from, atUs }) => from === event.to && atUs >= event.dueAtUs);
    return sync ? [{ event, sync }] : [];
  });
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
  const pods = endpointsOf(slice.object).map(({ targetRef }) => `pods/${namespace}/${targetRef?.name}`);
  return [
    rules,
    {
      ...rules,
      show: (cluster, t) => ({
        ...show(cluster, [clusterIP, t('stage.nodePort', { nodePort })]),
        ...caption('nodePort', 'nodePort', { nodePort }),
        picture: showForm('entrance', 'addresses', { subjects: [key, ...pods] }),
      }),
    },
  ];
}
