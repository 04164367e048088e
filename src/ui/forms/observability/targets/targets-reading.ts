/** Follows one ServiceMonitor: its selectors, the generated configuration, and what Prometheus scrapes. */
import { decodeBase64 } from '../../../../base/encoding/base64.ts';
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { together } from '../../parts/sources.ts';
import { stateOf, type Cited } from '../../../../protocol/evidence.ts';
import {
  type GateName,
  monitorsNamespace,
  prometheusSelects,
  selectorChainOf,
} from '../../../../protocol/addons/prometheus-operator/chain.ts';
import {
  MONITORING_GROUP,
  type Prometheus,
  type ServiceMonitor,
} from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { addonsAt } from '../../parts/panels.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { type AlertHistory, alertHistoryOf, type Scrape, scrapesOf } from '../alert-history.ts';
import type { Reading } from './declaration.ts';

export const CHART_SPAN_IN_US = 480 * SECOND_IN_US;

export interface Selection {
  readonly monitor: ServiceMonitor;
  /** Those that match, or else the likeliest candidates. */
  readonly prometheus: Prometheus | undefined;
  readonly service: Service | undefined;
  readonly pods: readonly Pod[];
  /** The further Services that match. */
  readonly otherServices: readonly Service[];
  /** Whether each selector matches. Those behind a mismatch are not evaluated. */
  readonly matches: Partial<Record<GateName, boolean>>;
}

/** Its evidence is the generated Secret, and the state of the server. */
export interface Scraping extends Cited {
  /** The Prometheus server. */
  readonly part: string | undefined;
  readonly secret: string;
  readonly isWritten: boolean;
  readonly isLoaded: boolean;
  readonly targetCount: number;
  /** Those whose latest scrape failed are first. */
  readonly series: readonly { readonly pod: Pod; readonly scrapes: readonly Scrape[] }[];
  readonly alert: AlertHistory | undefined;
}

export function selectionOf({ cluster }: Reading, monitor: ServiceMonitor): Selection {
  const all = <T extends KubeObject>(resource: string, namespace?: string) =>
    cluster.index.list<T>(resource, namespace).map(({ object }) => object);
  const namespaces = new Map(
    all('namespaces').map(({ metadata }) => [metadata.name ?? '', metadata.labels ?? {}]),
  );
  const [prometheuses, services] = [
    all<Prometheus>(`prometheuses.${MONITORING_GROUP}`),
    all<Service>('services'),
  ];
  const slices = all('endpointslices.discovery.k8s.io');
  const { gates } = selectorChainOf(monitor, {
    prometheuses,
    namespaces,
    services,
    slices,
    pods: all('pods'),
  });
  const { metadata, spec } = monitor;
  const near = services.filter((one) =>
    monitorsNamespace(metadata.namespace, spec.namespaceSelector, one.metadata.namespace),
  );
  const [first, ...others] = near.filter((one) =>
    matchesLabelSelector(spec.selector, one.metadata.labels ?? {}),
  );
  const service =
    first ?? near.find((one) => one.metadata.name === metadata.name) ?? near.find((one) => one.spec.selector);
  const matchLabels = service?.spec.selector;
  return {
    monitor,
    service,
    otherServices: others,
    prometheus:
      prometheuses.find((one) =>
        prometheusSelects(one, 'serviceMonitor', monitor, (name) => namespaces.get(name)),
      ) ?? prometheuses[0],
    pods: all<Pod>('pods', service?.metadata.namespace).filter(
      (pod) => matchLabels && matchesLabelSelector({ matchLabels }, pod.metadata.labels ?? {}),
    ),
    matches: Object.fromEntries(gates.map(({ name, count }) => [name, count > 0])),
  };
}

const isDown = (scrapes: readonly Scrape[]): boolean => (scrapes.at(-1)?.code ?? '200') !== '200';

export function scrapingOf(reading: Reading, { monitor, prometheus, pods }: Selection): Scraping {
  const { trace, cluster, us } = reading;
  const [part] = addonsAt(reading, 'prometheus');
  const job = `serviceMonitor/${keyOf(monitor)}/`;
  const secret = `secrets/${prometheus?.metadata.namespace}/prometheus-${prometheus?.metadata.name ?? ''}`;
  const data = cluster.get(secret)?.['data'] as Readonly<Record<string, string>> | undefined;
  const server = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'prometheus');
  const jobs = server?.jobs.filter(({ name }) => name.startsWith(job)) ?? [];
  const fromUs = Math.max(0, us - CHART_SPAN_IN_US + 20 * SECOND_IN_US);
  const series = pods
    .map((pod) => ({ pod, scrapes: scrapesOf(trace, part ?? '', podKeyOf(pod), fromUs, us) }))
    .toSorted((a, b) => Number(isDown(b.scrapes)) - Number(isDown(a.scrapes)));
  return {
    evidence: together(evidenceAt(trace, secret, us), part ? stateOf(part, us) : undefined),
    part,
    secret,
    series,
    isWritten: decodeBase64(data?.['prometheus.yaml'] ?? '')?.includes(`\n  - job_name: ${job}`) ?? false,
    isLoaded: jobs.length > 0,
    targetCount: jobs.reduce((sum, { targetCount }) => sum + targetCount, 0),
    alert: series[0] && alertHistoryOf(trace, [part], podKeyOf(series[0].pod), fromUs, us),
  };
}
