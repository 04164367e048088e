/** Which cards are wired, and on which wires a message travels. */
import { type ComponentKind, type Flow, isPodKind } from './components.ts';
import type { Component } from './inventory.ts';
import type { Message } from './messages.ts';

/** A wire before it is routed. `from` begins the conversation; for logs, it is where the lines come from. */
export interface Link {
  readonly flow: Flow;
  readonly from: string;
  readonly to: string;
}

export interface Leg extends Link {
  readonly isReversed: boolean;
}

/** The cards of a picture, by their ID and by each alias. */
export type CardIndex = ReadonlyMap<string, Component>;

/** The frame around the kube-apiserver replicas. Clients that may reach any of them are wired to it. */
export const API_GROUP = 'kube-apiserver';

export const linkId = ({ flow, from, to }: Link): string => `${flow} ${from} ${to}`;

/** `pod` matches every Pod. The first rule that matches in either direction decides. */
const RULES: readonly (readonly [from: ComponentKind | 'pod', to: ComponentKind | 'pod', flow: Flow])[] = [
  ['kubectl', 'apiserver', 'api'],
  ['apiserver', 'etcd', 'etcd'],
  ['etcd', 'etcd', 'raft'],
  ['scheduler', 'apiserver', 'api'],
  ['controller-manager', 'apiserver', 'api'],
  ['kubelet', 'apiserver', 'watch'],
  ['kube-proxy', 'apiserver', 'watch'],
  ['kubelet', 'runtime', 'cri'],
  ['runtime', 'node', 'cri'],
  ['kube-proxy', 'kernel', 'rules'],
  ['browser', 'dashboard', 'api'],
  ['dashboard', 'apiserver', 'api'],
  ['users', 'kernel', 'entry'],
  ['users', 'cloud-load-balancer', 'entry'],
  ['cloud-load-balancer', 'kernel', 'entry'],
  ['kernel', 'pod', 'entry'],
  ['prometheus', 'alertmanager', 'alert'],
  ['prometheus', 'pod', 'scrape'],
  ['prometheus', 'kubelet', 'scrape'],
  ['prometheus', 'apiserver', 'scrape'],
  ['metrics-server', 'kubelet', 'usage'],
  ['apiserver', 'metrics-server', 'usage'],
  ['ingress', 'app', 'route'],
  ['app', 'coredns', 'dns'],
  ['app', 'app', 'call'],
  ['runtime', 'filebeat', 'read'],
  ['filebeat', 'logstash', 'ship'],
  ['logstash', 'elasticsearch', 'index'],
  ['kibana', 'elasticsearch', 'search'],
  ['karmada', 'apiserver', 'propagate'],
  ['karmada', 'member', 'propagate'],
];

const matches = (pattern: string, { kind }: Component): boolean =>
  pattern === kind || (pattern === 'pod' && isPodKind(kind));

const isManager = ({ kind }: Component): boolean => kind === 'scheduler' || kind === 'controller-manager';

function directLeg(sender: Component, receiver: Component, role: Message['role']): Leg | undefined {
  const rule = RULES.find(
    ([a, b]) => (matches(a, sender) && matches(b, receiver)) || (matches(a, receiver) && matches(b, sender)),
  );
  if (rule === undefined || sender === receiver) return undefined;
  const flow = role === 'event' && isManager(receiver) ? 'watch' : rule[2];
  const isAmongPeers = rule[0] === rule[1];
  const peersReversed = flow === 'raft' ? sender.id > receiver.id : role === 'answer';
  const isReversed = isAmongPeers ? peersReversed : !matches(rule[0], sender);
  const [from, to] = isReversed ? [receiver, sender] : [sender, receiver];
  const namesReplica = flow === 'etcd' || from.kind === 'kubectl';
  const idOf = ({ id, kind }: Component) => (kind === 'apiserver' && !namesReplica ? API_GROUP : id);
  return { flow, from: idOf(from), to: idOf(to), isReversed };
}

/** The load balancer that each client goes through, if the picture has it. */
const BALANCERS: Readonly<Record<string, string>> = {
  kubectl: 'load-balancer',
  clients: 'cloud-load-balancer',
};

function viaLoadBalancer(leg: Leg, cards: CardIndex): readonly Leg[] {
  const via = BALANCERS[leg.from] ?? '';
  if (leg.to === via || !cards.has(via)) return [leg];
  const legs = [
    { ...leg, to: via },
    { ...leg, from: via },
  ];
  return leg.isReversed ? legs.toReversed() : legs;
}

/** The wires from one ID to another, in order. Empty if the picture has none. */
export function legsBetween(
  ends: readonly string[],
  role: Message['role'],
  cards: CardIndex,
): readonly Leg[] {
  const stops = ends.map((id) => cards.get(id));
  const legs = stops.slice(1).map((to, i) => {
    const from = stops[i];
    return from && to && directLeg(from, to, role);
  });
  return legs.every((leg) => leg !== undefined) ? legs.flatMap((leg) => viaLoadBalancer(leg, cards)) : [];
}

/** Add-ons also watch the API, which is not what their wire to it stands for. */
function belongsOn({ flow, from, to }: Leg, { label, verb }: Message): boolean {
  if (flow === 'read') return verb === 'read' || label.includes('.log');
  const isMonitoring = flow === 'scrape' || flow === 'usage';
  return !isMonitoring || (from !== API_GROUP && to !== API_GROUP) || /^\/(?:apis\/)?metrics/.test(label);
}

export function legsOf(message: Message, cards: CardIndex): readonly Leg[] {
  const { from, via, to, role } = message;
  // `clients` also stands for the servers outside, such as upstream DNS, which are not the users.
  if (via !== '' && (from === 'clients') === (role === 'answer')) return [];
  const legs = legsBetween(via === '' ? [from, to] : [from, via, to], role, cards);
  return legs.every((leg) => belongsOn(leg, message)) ? legs : [];
}

/** Pairs that are wired whether or not they have talked yet, everywhere or only within a node. */
const WIRED: readonly (readonly [ComponentKind, ComponentKind, 'all' | 'node'])[] = [
  ['kubectl', 'apiserver', 'all'],
  ['etcd', 'etcd', 'all'],
  ['scheduler', 'apiserver', 'all'],
  ['controller-manager', 'apiserver', 'all'],
  ['kubelet', 'apiserver', 'all'],
  ['kube-proxy', 'apiserver', 'all'],
  ['kubelet', 'runtime', 'node'],
  ['runtime', 'node', 'node'],
  ['kube-proxy', 'kernel', 'node'],
  ['browser', 'dashboard', 'all'],
  ['dashboard', 'apiserver', 'all'],
  ['prometheus', 'alertmanager', 'all'],
  ['prometheus', 'kubelet', 'all'],
  ['prometheus', 'apiserver', 'all'],
  ['metrics-server', 'kubelet', 'all'],
  ['apiserver', 'metrics-server', 'all'],
  ['runtime', 'filebeat', 'node'],
  ['filebeat', 'logstash', 'all'],
  ['logstash', 'elasticsearch', 'all'],
  ['kibana', 'elasticsearch', 'all'],
  ['karmada', 'apiserver', 'all'],
  ['karmada', 'member', 'all'],
];

/** The wires that follow from what is installed. `nodeOf` is empty for cards outside the nodes. */
export function standingLinks(cards: CardIndex, nodeOf: (id: string) => string): readonly Link[] {
  const all = [...new Set(cards.values())].filter(({ id }) => id !== API_GROUP);
  const ofKind = (kind: ComponentKind) => all.filter((card) => card.kind === kind).map(({ id }) => id);
  const pairs = WIRED.flatMap(([a, b, scope]) =>
    ofKind(a).flatMap((from) =>
      ofKind(b)
        .filter((to) => scope === 'all' || nodeOf(from) === nodeOf(to))
        .map((to) => [from, to]),
    ),
  );
  const servers = ofKind('apiserver');
  // Each replica prefers the etcd member on its own machine; a single server uses any of them.
  const stores = ofKind('etcd').map((member, i) => [servers[Math.min(i, servers.length - 1)] ?? '', member]);
  const watches = all.filter(isManager).flatMap(({ id }) => legsBetween([API_GROUP, id], 'event', cards));
  return [...[...pairs, ...stores].flatMap((ends) => legsBetween(ends, 'request', cards)), ...watches];
}
