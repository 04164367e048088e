/** The names that people use for the add-ons, which their Pods' generated names hide. */
import type { PodView } from './pod-view.ts';

/** By the start of the app's id. The first match wins. */
const NAMES = [
  ['kube-system/coredns', 'CoreDNS'],
  ['kube-system/metrics-server', 'metrics-server'],
  ['ingress-nginx/ingress-nginx-controller', 'Ingress controller'],
  ['monitoring/prometheus-operator', 'Prometheus Operator'],
  ['monitoring/prometheus', 'Prometheus'],
  ['monitoring/alertmanager', 'Alertmanager'],
  ['logging/elasticsearch', 'Elasticsearch'],
  ['logging/logstash', 'Logstash'],
  ['logging/filebeat', 'Filebeat'],
  ['headlamp/headlamp', 'Headlamp'],
] as const;

/** Undefined for a Pod that belongs to no add-on. */
export const addonNameOf = ({ isSystem, app }: PodView): string | undefined =>
  isSystem ? NAMES.find(([id]) => app.id.startsWith(id))?.[1] : undefined;

/** Elasticsearch nodes hold different shards, so each keeps its ordinal. */
export function addonPodNameOf(pod: PodView): string | undefined {
  const name = addonNameOf(pod);
  return name === 'Elasticsearch' ? name + (/-\d+$/.exec(pod.name)?.[0] ?? '') : name;
}
