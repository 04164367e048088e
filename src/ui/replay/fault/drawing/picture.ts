/** Says what is in each place of a fault's pictures, and which messages pass between them. */
import { lazy } from '../../../../base/lazy.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { quorumSizeOf } from '../../../forms/control-plane/raft/members.ts';
import { ANYONE, endsOfFault } from '../../../../protocol/fault.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { End, FloorPicture, Message, NotedLink, PictureSource } from '../../../floor-plan/picture.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { compareNames } from '../../../narration/decision/checks.ts';
import { partId } from '../../../shapes/card.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { clusterAt } from '../../parts/places.ts';
import { Health } from '../../parts/health.ts';
import { NODES_MAX, shownNodesOf } from '../incident.ts';
import { cardOf, nodeOf, partsWith, roleOf } from '../../parts/roles.ts';
import { versionAt } from '../versions.ts';
import { type Flow, NETWORK, NEW_POD, SERVICE, TIERS, USERS, type View } from '../view.ts';
import { BALANCER, clientPlace, componentPlace, hasReplicaCards } from './components.ts';
import type { Context, FaultSubject } from './context.ts';
import { footerBox } from './gauges.ts';
import { moreNodesBox, nodePlace, usersPlace } from './nodes.ts';
import { podsPerNodeOf } from './pod-cells.ts';
import { linkStateOf } from './states.ts';

export type { FaultSubject } from './context.ts';

const RECORD = recordId('');
const POD = podId('');

/** A stop's own box, and the place that stands in for it while that is folded. */
function endOf({ trace, us, uids }: Context, stop: string): End {
  if (stop.startsWith(RECORD)) return [stop, 'etcd'];
  if ([USERS, SERVICE, NETWORK, NEW_POD].includes(stop)) return [stop];
  if (!stop.startsWith(POD)) return [partId(stop), cardOf(stop)];
  const key = stop.slice(POD.length);
  const pod = versionAt(trace, key, us, uids?.get(key))?.object as Pod | undefined;
  return [stop, nodeId(pod?.spec.nodeName ?? '')];
}

/** Beside other records, a write to one that is not shown ends at kube-apiserver. */
function stopsOf({ records = [] }: Context, { stops }: Flow): readonly string[] {
  const shown = records.map((record) => (typeof record === 'string' ? recordId(record) : record.id));
  const last = stops[2];
  return last?.startsWith(RECORD) && shown.length > 0 && !shown.includes(last) ? stops.slice(0, 2) : stops;
}

/** A prediction says if it is kubectl's, and if etcd's majority decides it. */
function evidenceOf({ trace, health }: Context, { evidence, stops, fate }: Flow): Evidence {
  if (evidence.kind !== 'inferred') return evidence;
  const members = partsWith(trace, 'etcd').length;
  const isStuck = fate === 'late' || fate === 'lost';
  const isDecided =
    members > 1 &&
    stops.some((stop) => roleOf(stop) === 'etcd') &&
    (!isStuck || health.quorum().length === 0);
  return {
    ...evidence,
    ...(stops[0] === KUBECTL && { sender: KUBECTL }),
    ...(isDecided && { majority: { needed: quorumSizeOf(members), members } }),
  };
}

/** A flow passes through a folded kube-apiserver, and stops at an open replica. */
function messagesOf(context: Context, flow: Flow): readonly Message[] {
  const { verb, fate, turn } = flow;
  const evidence = evidenceOf(context, flow);
  const stops = stopsOf(context, flow);
  const ends = stops.map((stop) => endOf(context, stop));
  const [from = [], second = [], third] = ends;
  const whole = { verb, turn, evidence, outcome: fate ?? 'arrives' } as const;
  const server = stops.findIndex((stop) => roleOf(stop) === 'apiserver');
  if (server < 0 || !hasReplicaCards(context, 'apiserver'))
    return [third ? { ...whole, from, via: second, to: third } : { ...whole, from, to: second }];
  const isClient = (stop = '') => !stop.startsWith(RECORD) && roleOf(stop) !== 'etcd';
  const via = isClient(stops[server === 0 ? 1 : 0]) ? [BALANCER] : undefined;
  if (third === undefined) return [{ ...whole, from, via, to: second }];
  return [
    { ...whole, from, via, to: second, ...(fate && { verb: '', outcome: 'arrives' }) },
    { ...whole, from: second, to: third, ...(!fate && { verb: '' }) },
  ];
}

/** The fault's own link, an earlier cut in the control plane, and a connection that has been given up. */
function linksOf(context: Context): readonly NotedLink[] {
  const { trace, us, link, former, t } = context;
  const cuts = trace
    .faultsAt(us)
    .flatMap(({ fault }) => (fault.kind === 'cut' ? (endsOfFault(fault) ?? []) : []));
  const shown = link ?? cuts.findLast(({ a, b }) => nodeOf(a) === '' && nodeOf(b) === '');
  const isPacket = shown !== undefined && [shown.a, shown.b].every((end) => roleOf(end) === 'network');
  // The packets show what the fault does to them.
  const isShown = shown !== undefined && context.flows?.some(({ stops }) => stops.includes(NETWORK)) !== true;
  const note = isShown ? (context.linkNote ?? linkStateOf(context, shown.a, shown.b)) : undefined;
  const via = isPacket ? [NETWORK] : undefined;
  const other = (end: string, own: string) =>
    end !== ANYONE
      ? endOf(context, end)
      : roleOf(own) === 'network'
        ? endOf(context, NETWORK)
        : ['apiserver'];
  const given = { text: t('replay.fault.former'), tone: 'plain' } as const;
  return [
    ...(shown && note ? [{ a: other(shown.a, shown.b), via, b: other(shown.b, shown.a), note }] : []),
    ...(former && !link && cardOf(former[0]) !== cardOf(former[1])
      ? [{ a: endOf(context, former[0]), b: endOf(context, former[1]), note: given }]
      : []),
  ];
}

/** `ranked` begins with the nodes that matter most. */
function pictureOf(context: Context, ranked: readonly string[]): FloorPicture {
  const { flows = [], isNarrow, isBesidePanel, fold } = context;
  const nodes = ranked.slice(0, NODES_MAX - Number(isNarrow || fold > 1)).toSorted(compareNames);
  return {
    client: clientPlace(context),
    etcd: componentPlace(context, 'etcd'),
    apiserver: componentPlace(context, 'apiserver'),
    controllers: componentPlace(context, 'controllers'),
    scheduler: componentPlace(context, 'scheduler'),
    nodes: nodes.map((node) => nodePlace(context, node)),
    moreNodes: (drawn) => moreNodesBox(context, drawn),
    users: usersPlace(context),
    footer: (width) => footerBox(context, width),
    links: linksOf(context),
    messages: flows
      .filter(({ isSecond }) => !(isSecond && isNarrow && !isBesidePanel))
      .flatMap((flow) => messagesOf(context, flow)),
  };
}

export function faultPictures(
  subject: FaultSubject,
  steps: readonly { readonly us: number; readonly view: View }[],
  t: Translate,
): readonly PictureSource[] {
  const { trace, parts, site } = subject;
  const views = steps.map(({ view }) => view);
  const visited = new Set([
    ...(subject.fault && 'machine' in subject.fault ? [] : parts),
    ...views.flatMap(({ flows = [] }) => flows.flatMap(({ stops }) => stops)),
  ]);
  const isHit = (tier: string) => subject.nodes.length === 0 && parts.some((part) => cardOf(part) === tier);
  const opened = TIERS.filter(
    (tier) =>
      partsWith(trace, tier).length > 0 && (isHit(tier) || views.some(({ open }) => open?.includes(tier))),
  );
  const named = [
    ...(site ? [site.node, ...site.peers] : []),
    ...[...visited].filter((stop) => /^(?:kubelet|network)$/.test(roleOf(stop))).map(nodeOf),
  ];
  const nodes = shownNodesOf({ ...subject, nodes: [...subject.nodes, ...named] }, steps.at(-1)?.us ?? 0);
  const podsPerNode = Math.max(0, ...steps.map(({ us, view }) => podsPerNodeOf(trace, us, view.app)));
  return steps.map(({ us, view }) => {
    const state = lazy(() => ({ cluster: clusterAt(trace, us), health: new Health(trace, us) }));
    return (density) =>
      pictureOf({ ...subject, ...view, ...density, ...state(), us, t, opened, visited, podsPerNode }, nodes);
  });
}
