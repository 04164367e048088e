/**
 * The table of lazily loaded modules, one line each. In the page's worker, importers of these files get them
 * once they are loaded (scripts/lazy-modules-plugin.ts); the engine never waits: a step that uses a missing
 * module is rolled back and repeated after loading (worker/inbox.ts). In Node all of them are part of the
 * program.
 */
import type { AddOnName } from '../../protocol/presets.ts';
import { isInstalled } from './add-ons.ts';
import { presetOf } from './presets.ts';
import type { Topology } from './topology.ts';

/** `first`: before the world begins. `soon`: before anybody does something in it. `if used`: not before a step asks for it, as a container does that runs its image. */
type Need = 'first' | 'soon' | 'if used';

interface LazyModule {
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
const withRuntimeChains = onlyWhere(({ roads }) => roads !== undefined);

const LAZY_MODULES: readonly LazyModule[] = [
  // Programs in containers.
  { load: () => import('../node/runtime/shell.ts'), needIn: atOnceWhere(hasPods) },
  { load: () => import('../node/process/process.ts'), needIn: atOnceWhere(hasPods) },
  { load: () => import('../addons/dns/coredns/in-container.ts'), needIn: onlyWhere(has('dns')) },
  {
    load: () => import('../addons/ingress/ingress-nginx/in-container.ts'),
    needIn: onlyWhere(has('ingress')),
  },
  {
    load: () => import('../addons/metrics/metrics-server/in-container.ts'),
    needIn: onlyWhere(has('metrics')),
  },
  { load: () => import('../addons/monitoring/prometheus/prometheus.ts'), needIn: onlyWhere(hasPrometheus) },
  {
    load: () => import('../addons/monitoring/alertmanager/alertmanager.ts'),
    needIn: onlyWhere(hasPrometheus),
  },
  {
    load: () => import('../addons/monitoring/prometheus-operator/prometheus-operator.ts'),
    needIn: onlyWhere(has('prometheus-operator')),
  },
  { load: () => import('../addons/logs/filebeat/log-agent.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../addons/logs/logstash/logstash.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../addons/logs/elasticsearch/elasticsearch.ts'), needIn: onlyWhere(has('logs')) },
  {
    load: () => import('../addons/dashboard/headlamp/server/in-container.ts'),
    needIn: onlyWhere(has('dashboard')),
  },
  { load: () => import('../addons/dashboard/headlamp/page/browser.ts'), needIn: onlyWhere(has('dashboard')) },
  // What add-ons install.
  { load: () => import('../addons/dns/manifests.ts'), needIn: onlyWhere(has('dns')) },
  { load: () => import('../addons/ingress/manifests.ts'), needIn: onlyWhere(has('ingress')) },
  { load: () => import('../addons/metrics/manifests.ts'), needIn: onlyWhere(has('metrics')) },
  { load: () => import('../addons/monitoring/manifests.ts'), needIn: onlyWhere(hasPrometheus) },
  {
    load: () => import('../addons/monitoring/operator-manifests.ts'),
    needIn: onlyWhere(has('prometheus-operator')),
  },
  { load: () => import('../addons/logs/elasticsearch-manifests.ts'), needIn: onlyWhere(has('logs')) },
  { load: () => import('../addons/dashboard/manifests.ts'), needIn: onlyWhere(has('dashboard')) },
  { load: () => import('../addons/logs/pipeline-manifests.ts'), needIn: onlyWhere(has('logs')) },
  // Modes of kube-proxy, and what a node's kernel makes of their rules.
  { load: () => import('../network/kube-proxy/ipvs/proxier.ts'), needIn: withIpvs },
  { load: () => import('../network/node-kernel/ipvs/requests.ts'), needIn: withIpvs },
  { load: () => import('../network/node-kernel/ipvs/traverse.ts'), needIn: withIpvs },
  { load: () => import('../network/kube-proxy/nftables/proxier.ts'), needIn: withNftables },
  { load: () => import('../network/node-kernel/nftables/transaction.ts'), needIn: withNftables },
  { load: () => import('../network/node-kernel/nftables/traverse.ts'), needIn: withNftables },
  // Several clusters.
  { load: () => import('./federation/federation.ts'), needIn: onlyWhere(hasClusters) },
  { load: () => import('../addons/federation/manifests.ts'), needIn: onlyWhere(hasClusters) },
  {
    load: () => import('../addons/federation/karmada/controller-manager.ts'),
    needIn: onlyWhere(hasClusters),
  },
  { load: () => import('../addons/federation/karmada/scheduler.ts'), needIn: onlyWhere(hasClusters) },
  // Those between a kubelet and its containers.
  { load: () => import('./machines/runtime-chains.ts'), needIn: withRuntimeChains },
  { load: () => import('../node/runtime/oci-chain.ts'), needIn: withRuntimeChains },
  { load: () => import('../node/runtime/oci-calls.ts'), needIn: withRuntimeChains },
  { load: () => import('../node/runtime/pause.ts'), needIn: withRuntimeChains },
  { load: () => import('../node/runtime/shutdown.ts'), needIn: withRuntimeChains },
  { load: () => import('../node/runtime/docker-api.ts'), needIn: withRuntimeChains },
  // A control plane of static Pods.
  {
    load: () => import('./machines/static-pods.ts'),
    needIn: onlyWhere(({ isKubeadm }) => isKubeadm === true),
  },
  {
    load: () => import('../node/runtime/component-flags.ts'),
    needIn: onlyWhere(({ isKubeadm }) => isKubeadm === true),
  },
  // What people ask for: commands, tables, manifests, the schemas of the API.
  { load: () => import('../cli/kubectl/shell/shell.ts'), needIn: onDemand },
  { load: () => import('../cli/kubectl/follow.ts'), needIn: onDemand },
  { load: () => import('../cli/machine-shell/machine-shell.ts'), needIn: onDemand },
  { load: () => import('./machines/machines.ts'), needIn: onDemand },
  { load: () => import('../control-plane/apiserver/openapi.ts'), needIn: onDemand },
  { load: () => import('../../kube/manifest/manifest.ts'), needIn: atOnceWhere(hasYamlInPods) },
  // Custom resources and admission policies, with their rules in CEL.
  {
    load: () => import('../../kube/schema/custom-resources/custom-kinds.ts'),
    needIn: atOnceWhere((topology) => hasPods(topology) || hasClusters(topology)),
  },
  // What the inspector asks of the past.
  { load: () => import('../inspect/event-detail.ts'), needIn: onDemand },
  { load: () => import('../inspect/fault-impact/fault-impact.ts'), needIn: onDemand },
  { load: () => import('../inspect/query-prometheus.ts'), needIn: onlyWhere(hasPrometheus) },
  { load: () => import('../inspect/query-logs.ts'), needIn: onlyWhere(has('logs')) },
];

function topologyOf(preset: string): Topology | undefined {
  try {
    return presetOf(preset);
  } catch {
    return undefined;
  }
}

const loaded = new Set<LazyModule>();

/**
 * Loads what a world needs `first`: before it begins, or `soon`: before anybody does something in it. Undefined: all of it is there, or there is no such preset,
 * which whoever makes the world will say.
 */
export function loadLazyModules(preset: string, by: Exclude<Need, 'if used'>): Promise<void> | undefined {
  const topology = topologyOf(preset);
  if (topology === undefined) return undefined;
  const missing = LAZY_MODULES.filter((code) => {
    const need = code.needIn(topology);
    return !loaded.has(code) && (need === 'first' || need === by);
  });
  if (missing.length === 0) return undefined;
  return Promise.all(missing.map(({ load }) => load())).then(() => {
    for (const code of missing) loaded.add(code);
  });
}
