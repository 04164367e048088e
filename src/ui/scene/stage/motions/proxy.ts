/** kube-proxy turns an EndpointSlice into forwarding rules. */
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { readyAddressesOf } from '../story/effect.ts';
import type { Write } from '../story/writes.ts';
import { caption } from '../texts.ts';
import { specOf } from '../views/fields.ts';
import type { Motion } from './motion.ts';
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
  const show: Motion['show'] = (cluster, t) => {
    const service = cluster.ownerOf(slice.object);
    const { clusterIP: from = '', ports = [] } = specOf(service?.object);
    return {
      chapter: 'service',
      ...caption('proxy', ports.some(({ nodePort }) => nodePort) ? 'proxy.nodePort' : 'proxy', {
        count: synced.length,
        value: from,
      }),
      subjects: [slice.key],
      sources: service ? [service.key] : [],
      trails: watchTrail(
        synced.map(({ event }) => event),
        cluster,
      ),
      rules: {
        from: [
          from,
          ...ports
            .slice(0, 2)
            .flatMap(({ nodePort }) => (nodePort ? [t('stage.nodePort', { nodePort })] : [])),
        ],
        to,
        colour: cluster.colourOf(slice.object),
      },
    };
  };
  return [{ atUs: Math.max(...synced.map(({ sync }) => sync.dueAtUs)), writes: [], show }];
}
