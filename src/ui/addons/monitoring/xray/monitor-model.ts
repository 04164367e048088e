/** Follows one ServiceMonitor: its selectors, the generated configuration, and what Prometheus has loaded. */
import { decodeBase64 } from '../../../../base/encoding/base64.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { MetricsAnswer, MetricsTarget } from '../../../../protocol/addons/metrics.ts';
import type { SelectorChain } from '../../../../protocol/addons/prometheus-operator/chain.ts';

export interface MonitorProgress {
  readonly chain: SelectorChain;
  /** The prefix of the scrape jobs that the operator generates for the monitor. */
  readonly job: string;
  /** The name of the Secret that holds the job, if one does. */
  readonly secret: string | undefined;
  /** The job is in the configuration that Prometheus is running with. */
  readonly isLoaded: boolean;
  readonly targets: readonly MetricsTarget[];
}

function configurationIn(secret: KubeObject): string {
  const data = secret['data'] as Readonly<Record<string, string>> | undefined;
  return decodeBase64(data?.['prometheus.yaml'] ?? '') ?? '';
}

/** `about` is `NAMESPACE/NAME` or the monitor's object key. Empty picks the first chain. */
export function monitorProgressOf(
  chains: readonly SelectorChain[],
  secrets: readonly KubeObject[],
  answer: Pick<MetricsAnswer, 'jobs' | 'targets'> | null | undefined,
  about: string,
): MonitorProgress | undefined {
  const chain = chains.find(({ monitor }) => about === '' || `/${about}`.endsWith(`/${monitor}`));
  if (chain === undefined) return undefined;
  const job = `serviceMonitor/${chain.monitor}/`;
  return {
    chain,
    job,
    secret: secrets.find((secret) => configurationIn(secret).includes(job))?.metadata.name,
    isLoaded: answer?.jobs.some(({ name }) => name.startsWith(job)) ?? false,
    targets: answer?.targets.filter((target) => target.job.startsWith(job)) ?? [],
  };
}
