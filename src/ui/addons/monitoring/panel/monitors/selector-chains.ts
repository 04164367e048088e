/** Evaluates the selectors between Prometheus and each ServiceMonitor's targets at a given time. */
import {
  type SelectorChain,
  selectorChainOf,
} from '../../../../../protocol/addons/prometheus-operator/chain.ts';
import {
  MONITORING_GROUP,
  type Prometheus,
  type ServiceMonitor,
} from '../../../../../protocol/addons/prometheus-operator/objects.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';

/** More of them nobody reads in one list. */
const CHAINS_MAX = 50;

/** How far every ServiceMonitor comes at an instant; those that come nowhere first. */
export function selectorChainsAt(trace: TraceWindow, us: number): readonly SelectorChain[] {
  const all = <T extends KubeObject>(prefix: string) =>
    trace.objectsAt(us, `${prefix}/`).map(({ object }) => object as T);
  const around = {
    prometheuses: all<Prometheus>(`prometheuses.${MONITORING_GROUP}`),
    namespaces: new Map(
      all('namespaces').map(({ metadata }) => [metadata.name ?? '', metadata.labels ?? {}]),
    ),
    services: all('services'),
    slices: all('endpointslices.discovery.k8s.io'),
    pods: all('pods'),
  };
  return all<ServiceMonitor>(`servicemonitors.${MONITORING_GROUP}`)
    .slice(0, CHAINS_MAX)
    .map((monitor) => selectorChainOf(monitor, around))
    .sort((a, b) => Number(a.targets > 0) - Number(b.targets > 0));
}
