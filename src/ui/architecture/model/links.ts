/** The connections that a lesson can point at, and that a layer shows while it has no storyline. */
import type { ArchitectureLayer } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { cardOfPart, deliveryOf, SECOND_IN_US } from '../../trace/hop-search.ts';

import type { ComponentKind } from './components.ts';
import type { Card } from './inventory.ts';

export interface Link {
  /** Lessons call all links of a flow `<flow>-wires`. */
  readonly flow: string;
  readonly layer: ArchitectureLayer;
  readonly from: Card;
  readonly to: Card;
}

/** `node` links only cards on one node, and `seen` only those that have exchanged a message lately. */
type Rule = readonly [flow: string, from: ComponentKind, to: ComponentKind, scope?: 'node' | 'seen'];

const RULES: Readonly<Record<ArchitectureLayer, readonly Rule[]>> = {
  control: [
    ['api', 'kubectl', 'apiserver'],
    ['api', 'scheduler', 'apiserver'],
    ['api', 'controller-manager', 'apiserver'],
    ['api', 'browser', 'dashboard'],
    ['api', 'dashboard', 'apiserver'],
    ['watch', 'apiserver', 'scheduler'],
    ['watch', 'apiserver', 'controller-manager'],
    ['watch', 'apiserver', 'kubelet'],
    ['watch', 'apiserver', 'kube-proxy'],
    ['etcd', 'apiserver', 'etcd'],
    ['raft', 'etcd', 'etcd'],
    ['cri', 'kubelet', 'runtime', 'node'],
    ['rules', 'kube-proxy', 'kernel', 'node'],
  ],
  traffic: [
    ['entry', 'users', 'kernel'],
    ['entry', 'kernel', 'ingress', 'node'],
    ['entry', 'kernel', 'app', 'node'],
    ['route', 'ingress', 'app', 'seen'],
    ['call', 'app', 'app', 'seen'],
    ['dns', 'app', 'coredns', 'seen'],
  ],
  metrics: [
    ['scrape', 'prometheus', 'kubelet'],
    ['scrape', 'prometheus', 'apiserver'],
    ['scrape', 'prometheus', 'app', 'seen'],
    ['usage', 'metrics-server', 'kubelet'],
    ['usage', 'apiserver', 'metrics-server'],
    ['alert', 'prometheus', 'alertmanager'],
  ],
  logs: [
    ['read', 'runtime', 'filebeat', 'node'],
    ['ship', 'filebeat', 'logstash'],
    ['index', 'logstash', 'elasticsearch'],
    ['search', 'kibana', 'elasticsearch'],
  ],
  federation: [
    ['propagate', 'karmada', 'apiserver'],
    ['propagate', 'karmada', 'member'],
  ],
};

/** Two of Prometheus's scrape intervals. */
const SEEN_IN_US = 30 * SECOND_IN_US;
const HOPS_MAX = 3_000;

/** `from~to` for the Pods that have sent each other a request lately. */
export function seenPairsAt(trace: TraceWindow, us: number): readonly string[] {
  const pairs = trace.traffic.hops
    .slice(-HOPS_MAX)
    .filter(
      ({ atUs, role, verb }) =>
        atUs <= us && atUs > us - SEEN_IN_US && role !== 'answer' && verb !== 'closed',
    )
    .flatMap((hop) => deliveryOf(trace, hop) ?? [])
    .map(({ from, to }) => `${cardOfPart(from)}~${cardOfPart(to)}`);
  return [...new Set(pairs)].sort();
}

export function linksOf(cards: readonly Card[], seen: readonly string[]): readonly Link[] {
  const ofKind = (kind: ComponentKind) => cards.filter((card) => card.kind === kind && !card.isReplica);
  const hasIngress = ofKind('ingress').length > 0;
  const isLinked = ([flow, , , scope]: Rule, from: Card, to: Card): boolean => {
    if (flow === 'entry' && to.kind === 'app' && hasIngress) return false;
    if (scope === 'seen') return seen.includes(`${from.id}~${to.id}`);
    return scope === 'node' ? from.node === to.node : flow !== 'raft' || from.id < to.id;
  };
  return Object.entries(RULES).flatMap(([layer, rules]) =>
    rules.flatMap((rule) =>
      ofKind(rule[1]).flatMap((from) =>
        ofKind(rule[2])
          .filter((to) => isLinked(rule, from, to))
          .map((to) => ({ flow: rule[0], layer: layer as ArchitectureLayer, from, to })),
      ),
    ),
  );
}
