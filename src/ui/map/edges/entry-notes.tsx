/** What happens between the clients and the cluster: a cloud load balancer, or packets that are dropped. */
import { X } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { Route } from '../graph/lanes.ts';
import type { Graph } from '../graph/model.ts';
import { balancerAddressAt, entrySharesAt } from '../../scene/cluster/model/cloud-balancer.ts';
import { type DroppedPacket, droppedPacketAt } from '../../scene/cluster/model/dropped-packets.ts';
import css from './entry-notes.module.css';

const COPIES_MAX = 6;
const INSET = 5;

export function EntryNotes({ route, graph }: { readonly route: Route; readonly graph: Graph }) {
  const packet = useThrottledAtPlayhead(droppedPacketAt);
  const address = useThrottledAtPlayhead(balancerAddressAt);
  const [start, end] = [route.points[0], route.points.at(-1)];
  if (start === undefined || end === undefined) return null;
  const nodes = graph.nodes.filter(({ kind, rest }) => kind === 'machine' && !rest).map(({ title }) => title);
  return (
    <div
      className={css.notes}
      style={{ left: start.x + INSET, top: start.y, width: end.x - start.x - 2 * INSET }}
    >
      {address !== '' && <CloudBalancer address={address} nodes={packet === null ? nodes : []} />}
      {packet !== null && <DroppedCopies packet={packet} />}
    </div>
  );
}

/** The wire runs through it, between its name and each node's share of the requests. */
function CloudBalancer({ address, nodes }: { readonly address: string; readonly nodes: readonly string[] }) {
  const t = useText();
  const kernels = nodes.map((node) => `kernel/${node}`);
  const shares = useThrottledAtPlayhead((trace, us) => entrySharesAt(trace, us, kernels));
  return (
    <div className={css.balancer} data-subject="cloud-load-balancer">
      <div className={css.heading}>
        <b>{t('traffic.cloudBalancer')}</b>
        <span>{address}</span>
      </div>
      {nodes.map((node, i) => (
        <div key={node} className={css.share} data-idle={shares[i] === 0}>
          <span>{node}</span>
          <b>{shares[i]}%</b>
        </div>
      ))}
    </div>
  );
}

function DroppedCopies({ packet: { verb, isToClients, offsetsInUs } }: { readonly packet: DroppedPacket }) {
  const t = useText();
  return (
    <div className={css.dropped} data-subject="dropped-packets">
      <b>{isToClients ? `← ${verb}` : `${verb} →`}</b>
      <span>{t('traffic.dropped', { n: offsetsInUs.length })}</span>
      {offsetsInUs.slice(0, COPIES_MAX).map((offsetInUs, i) => (
        <span key={i} className="numbers">
          <X size="1em" strokeWidth={3} aria-hidden />
          {t('traffic.dropped.at', { seconds: (offsetInUs / 1e6).toFixed(1) })}
        </span>
      ))}
    </div>
  );
}
