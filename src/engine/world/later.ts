/**
 * Code that a world can begin without: one line each. In the page's worker whoever imports one of these files gets it when it has been loaded (scripts/code-later.ts);
 * the engine never waits: a step that uses what is not there is taken back, and done again when the shell has loaded it (host/inbox.ts). In Node all of it is part
 * of the program.
 */
import type { AddOnName } from '../../kube/preset-name.ts';
import { isInstalled } from './add-ons.ts';
import { presetOf } from './presets.ts';
import type { Topology } from './topology.ts';

/** `first`: before the world begins. `soon`: before anybody does something in it. `if used`: not before a step asks for it, as a container does that runs its image. */
type Need = 'first' | 'soon' | 'if used';

interface LaterCode {
  readonly load: () => Promise<unknown>;
  readonly needIn: (topology: Topology) => Need;
}

/** Pods run from the beginning. */
const hasPods = ({ addOns, isKubeadm }: Topology) => isKubeadm === true || addOns.some(isInstalled);

const has =
  (name: AddOnName) =>
  ({ addOns }: Topology) =>
    addOns.includes(name);

const hasClusters = ({ clusters }: Topology) => clusters !== undefined;

/** Whoever set it up. */
const hasPrometheus = (topology: Topology) =>
  has('prometheus')(topology) || has('prometheus-operator')(topology);

/** Programs that read their configuration as soon as they begin. */
const hasYamlInPods = (topology: Topology) => hasPrometheus(topology) || has('logs')(topology);

/** What only some worlds have from the beginning, and few others come to. */
const onlyWhere = (isThere: (topology: Topology) => boolean) => (topology: Topology) =>
  isThere(topology) ? 'first' : 'if used';

/** What some worlds have from the beginning, and most others come to by what people do. */
const atOnceWhere = (isThere: (topology: Topology) => boolean) => (topology: Topology) =>
  isThere(topology) ? 'first' : 'soon';

const onDemand = () => 'soon' as const;
const withIpvs = onlyWhere(has('ipvs'));
const withNftables = onlyWhere(has('nftables'));
const withRoads = onlyWhere(({ roads }) => roads !== undefined);

const LATER: readonly LaterCode[] = [
  // Programs in containers.
  { load: () => import('../parts/runtime/shell.ts'), needIn: atOnceWhere(hasPods) },
  { load: () => import('../parts/process/process.ts'), needIn: atOnceWhere(hasPods) },
  { load: () => import('../parts/coredns/in-container.ts'), needIn: onlyWhere(has('dns')) },
  { load: () => import('../parts/ingress/in-container.ts'), needIn: onlyWhere(has('ingress')) },
  { load: () => import('../parts/metrics-server/in-container.ts'), needIn: onlyWhere(has('metrics')) },
  { load: () => import('../parts/prometheus/prometheus.ts'), needIn: onlyWhere(hasPrometheus) },
  { load: () => import('../parts/alertmanager/alertmanager.ts'), needIn: onlyWhere(hasPrometheus) },
  {
    load: () => import('../parts/prometheus-operator/prometheus-operator.ts'),
    needIn: onlyWhere(has('prometheus-operator')),
  },
  { load: () => import('../parts/log-agent/log-agent.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../parts/logstash/logstash.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../parts/elasticsearch/elasticsearch.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../parts/dashboard/server/in-container.ts'), needIn: onlyWhere(has('dashboard')) },
  { load: () => import('../parts/dashboard/page/browser.ts'), needIn: onlyWhere(has('dashboard')) },
  // What add-ons install.
  { load: () => import('./cluster-dns.ts'), needIn: onlyWhere(has('dns')) },
  { load: () => import('./ingress-add-on.ts'), needIn: onlyWhere(has('ingress')) },
  { load: () => import('./metrics-add-on.ts'), needIn: onlyWhere(has('metrics')) },
  { load: () => import('./prometheus-add-on.ts'), needIn: onlyWhere(hasPrometheus) },
  { load: () => import('./prometheus-operator-add-on.ts'), needIn: onlyWhere(has('prometheus-operator')) },
  { load: () => import('./logs-add-on.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('./dashboard-add-on.ts'), needIn: onlyWhere(has('dashboard')) },
  { load: () => import('./log-shipping.ts'), needIn: onlyWhere(has('logs')) },
  // Modes of kube-proxy, and what a node's kernel makes of their rules.
  { load: () => import('../parts/kube-proxy/ipvs/proxier.ts'), needIn: withIpvs },
  { load: () => import('../parts/node-kernel/ipvs/requests.ts'), needIn: withIpvs },
  { load: () => import('../parts/node-kernel/ipvs/traverse.ts'), needIn: withIpvs },
  { load: () => import('../parts/kube-proxy/nftables/proxier.ts'), needIn: withNftables },
  { load: () => import('../parts/node-kernel/nftables/transaction.ts'), needIn: withNftables },
  { load: () => import('../parts/node-kernel/nftables/traverse.ts'), needIn: withNftables },
  // Several clusters.
  { load: () => import('./federation.ts'), needIn: onlyWhere(hasClusters) },
  { load: () => import('./karmada-objects.ts'), needIn: onlyWhere(hasClusters) },
  { load: () => import('../parts/karmada/controller-manager.ts'), needIn: onlyWhere(hasClusters) },
  { load: () => import('../parts/karmada/scheduler.ts'), needIn: onlyWhere(hasClusters) },
  // Those between a kubelet and its containers.
  { load: () => import('./container-roads.ts'), needIn: withRoads },
  { load: () => import('../parts/runtime/with-below.ts'), needIn: withRoads },
  { load: () => import('../parts/runtime/below.ts'), needIn: withRoads },
  { load: () => import('../parts/runtime/pause.ts'), needIn: withRoads },
  { load: () => import('../parts/runtime/shutdown.ts'), needIn: withRoads },
  { load: () => import('../parts/runtime/docker-api.ts'), needIn: withRoads },
  // A control plane of static Pods.
  { load: () => import('./static-pods.ts'), needIn: onlyWhere(({ isKubeadm }) => isKubeadm === true) },
  {
    load: () => import('../parts/runtime/component-flags.ts'),
    needIn: onlyWhere(({ isKubeadm }) => isKubeadm === true),
  },
  // What people ask for: commands, tables, manifests, the schemas of the API.
  { load: () => import('../parts/kubectl/shell.ts'), needIn: onDemand },
  { load: () => import('../parts/kubectl/follow.ts'), needIn: onDemand },
  { load: () => import('../parts/machine-shell/machine-shell.ts'), needIn: onDemand },
  { load: () => import('./machines.ts'), needIn: onDemand },
  { load: () => import('../parts/apiserver/openapi.ts'), needIn: onDemand },
  { load: () => import('../../kube/manifest.ts'), needIn: atOnceWhere(hasYamlInPods) },
  // Custom resources and admission policies, with their rules in CEL.
  {
    load: () => import('../../kube/custom/custom-kinds.ts'),
    needIn: atOnceWhere((topology) => hasPods(topology) || hasClusters(topology)),
  },
  // What the inspector asks of the past.
  { load: () => import('./event-detail.ts'), needIn: onDemand },
  { load: () => import('./blast.ts'), needIn: onDemand },
  { load: () => import('./ask-prometheus.ts'), needIn: onlyWhere(hasPrometheus) },
  { load: () => import('./ask-logs.ts'), needIn: onlyWhere(has('logs')) },
];

function topologyOf(preset: string): Topology | undefined {
  try {
    return presetOf(preset);
  } catch {
    return undefined;
  }
}

const loaded = new Set<LaterCode>();

/**
 * Loads what a world needs `first`: before it begins, or `soon`: before anybody does something in it. Undefined: all of it is there, or there is no such preset,
 * which whoever makes the world will say.
 */
export function loadCode(preset: string, by: Exclude<Need, 'if used'>): Promise<void> | undefined {
  const topology = topologyOf(preset);
  if (topology === undefined) return undefined;
  const missing = LATER.filter((code) => {
    const need = code.needIn(topology);
    return !loaded.has(code) && (need === 'first' || need === by);
  });
  if (missing.length === 0) return undefined;
  return Promise.all(missing.map(({ load }) => load())).then(() => {
    for (const code of missing) loaded.add(code);
  });
}
