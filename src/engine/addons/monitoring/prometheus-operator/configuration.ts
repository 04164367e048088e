/** What Prometheus reads: one job for each endpoint of each monitor. Models pkg/prometheus/promcfg.go of prometheus-operator/prometheus-operator. */
import { stringify } from 'yaml';
import type {
  MonitorEndpoint,
  NamespaceSelector,
  PodMonitor,
  Prometheus,
  Relabeling,
  ServiceMonitor,
} from '../../../../protocol/addons/prometheus-operator/objects.ts';
import type { LabelSelector } from '../../../../kube/json/value.ts';

type Rule = Readonly<Record<string, unknown>>;

const META = '__meta_kubernetes_';
/** Characters that a label of Prometheus cannot have become underscores. */
const labelName = (name: string): string => name.replaceAll(/[^a-zA-Z0-9_]/g, '_');

const rename = (source: string, target: string): Rule => ({ source_labels: [source], target_label: target });

/** Labels of a Service or a Pod as discovery has them, with what they must be. */
function selectorRules(
  kind: 'service' | 'pod',
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
): readonly Rule[] {
  const both = (name: string) => [
    `${META}${kind}_label_${labelName(name)}`,
    `${META}${kind}_labelpresent_${labelName(name)}`,
  ];
  const equal = Object.entries(matchLabels)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]): Rule => ({ action: 'keep', source_labels: both(name), regex: `(${value});true` }));
  const others = matchExpressions.map(({ key, operator, values = [] }): Rule => {
    const any = `(${values.join('|')});true`;
    if (operator === 'In') return { action: 'keep', source_labels: both(key), regex: any };
    if (operator === 'NotIn') return { action: 'drop', source_labels: both(key), regex: any };
    return {
      action: operator === 'Exists' ? 'keep' : 'drop',
      source_labels: both(key).slice(1),
      regex: 'true',
    };
  });
  return [...equal, ...others];
}

const relabelingOf = ({
  sourceLabels,
  separator,
  targetLabel,
  regex,
  modulus,
  replacement,
  action,
}: Relabeling): Rule => ({
  ...(sourceLabels === undefined ? {} : { source_labels: sourceLabels }),
  ...(separator === undefined ? {} : { separator }),
  ...(targetLabel === undefined ? {} : { target_label: targetLabel }),
  ...(regex === undefined ? {} : { regex }),
  ...(modulus === undefined ? {} : { modulus }),
  ...(replacement === undefined ? {} : { replacement }),
  ...(action === undefined ? {} : { action: action.toLowerCase() }),
});

/** The namespaces in which targets are looked for; none for all. */
function namespacesOf(own: string | undefined, selector: NamespaceSelector | undefined): Rule {
  if (selector?.any === true) return {};
  const names = selector?.matchNames ?? [];
  return { namespaces: { names: names.length > 0 ? names : [own] } };
}

function jobOf(name: string, endpoint: MonitorEndpoint, discovery: Rule, rules: readonly Rule[]): Rule {
  const {
    honorLabels = false,
    interval,
    scrapeTimeout,
    path,
    scheme,
    relabelings = [],
    metricRelabelings,
  } = endpoint;
  return {
    job_name: name,
    honor_labels: honorLabels,
    kubernetes_sd_configs: [discovery],
    ...(interval === undefined ? {} : { scrape_interval: interval }),
    ...(scrapeTimeout === undefined ? {} : { scrape_timeout: scrapeTimeout }),
    ...(path === undefined ? {} : { metrics_path: path }),
    ...(scheme === undefined ? {} : { scheme: scheme.toLowerCase() }),
    relabel_configs: [rename('job', '__tmp_prometheus_job_name'), ...rules, ...relabelings.map(relabelingOf)],
    ...(metricRelabelings === undefined
      ? {}
      : { metric_relabel_configs: metricRelabelings.map(relabelingOf) }),
  };
}

const ALIVE: Rule = { action: 'drop', source_labels: [`${META}pod_phase`], regex: '(Failed|Succeeded)' };
const targetName = (kind: string): Rule => ({
  source_labels: [`${META}endpointslice_address_target_kind`, `${META}endpointslice_address_target_name`],
  separator: ';',
  regex: `${kind};(.*)`,
  replacement: '${1}',
  target_label: kind.toLowerCase(),
});

function serviceJobs({ metadata, spec }: ServiceMonitor): readonly Rule[] {
  return spec.endpoints.map((endpoint, i) => {
    const { port, targetPort } = endpoint;
    const wanted: readonly Rule[] =
      port !== undefined
        ? [{ action: 'keep', source_labels: [`${META}endpointslice_port_name`], regex: port }]
        : targetPort === undefined
          ? []
          : [
              {
                action: 'keep',
                source_labels: [
                  `${META}pod_container_port_${typeof targetPort === 'number' ? 'number' : 'name'}`,
                ],
                regex: String(targetPort),
              },
            ];
    const jobLabel = spec.jobLabel;
    const rules: readonly Rule[] = [
      ...selectorRules('service', spec.selector),
      ...wanted,
      targetName('Node'),
      targetName('Pod'),
      rename(`${META}namespace`, 'namespace'),
      rename(`${META}service_name`, 'service'),
      rename(`${META}pod_name`, 'pod'),
      rename(`${META}pod_container_name`, 'container'),
      ALIVE,
      ...(spec.targetLabels ?? []).map((name) => ({
        source_labels: [`${META}service_label_${labelName(name)}`],
        target_label: labelName(name),
        regex: '(.+)',
        replacement: '${1}',
      })),
      { source_labels: [`${META}service_name`], target_label: 'job', replacement: '${1}' },
      ...(jobLabel === undefined
        ? []
        : [
            {
              source_labels: [`${META}service_label_${labelName(jobLabel)}`],
              target_label: 'job',
              regex: '(.+)',
              replacement: '${1}',
            },
          ]),
      { target_label: 'endpoint', replacement: String(port ?? targetPort ?? '') },
    ];
    const discovery = { role: 'endpointslice', ...namespacesOf(metadata.namespace, spec.namespaceSelector) };
    return jobOf(`serviceMonitor/${metadata.namespace}/${metadata.name}/${i}`, endpoint, discovery, rules);
  });
}

function podJobs({ metadata, spec }: PodMonitor): readonly Rule[] {
  return (spec.podMetricsEndpoints ?? []).map((endpoint, i) => {
    const { port } = endpoint;
    const rules: readonly Rule[] = [
      ALIVE,
      ...selectorRules('pod', spec.selector),
      ...(port === undefined
        ? []
        : [{ action: 'keep', source_labels: [`${META}pod_container_port_name`], regex: port }]),
      rename(`${META}namespace`, 'namespace'),
      rename(`${META}pod_container_name`, 'container'),
      rename(`${META}pod_name`, 'pod'),
      { target_label: 'job', replacement: `${metadata.namespace}/${metadata.name}` },
      ...(port === undefined ? [] : [{ target_label: 'endpoint', replacement: port }]),
    ];
    const discovery = { role: 'pod', ...namespacesOf(metadata.namespace, spec.namespaceSelector) };
    return jobOf(`podMonitor/${metadata.namespace}/${metadata.name}/${i}`, endpoint, discovery, rules);
  });
}

function alertmanagersOf({ metadata, spec }: Prometheus): readonly Rule[] {
  return (spec?.alerting?.alertmanagers ?? []).map(({ namespace = metadata.namespace, name, port }) => ({
    kubernetes_sd_configs: [{ role: 'endpointslice', namespaces: { names: [namespace] } }],
    relabel_configs: [
      { action: 'keep', source_labels: [`${META}service_name`], regex: name },
      {
        action: 'keep',
        source_labels: [`${META}endpointslice_port${typeof port === 'number' ? '' : '_name'}`],
        regex: String(port),
      },
    ],
  }));
}

/** `prometheus.yaml` for one Prometheus and the monitors that it takes. */
export function configurationOf(
  prometheus: Prometheus,
  serviceMonitors: readonly ServiceMonitor[],
  podMonitors: readonly PodMonitor[],
  ruleFiles: string,
): string {
  const { metadata, spec = {} } = prometheus;
  return stringify(
    {
      global: {
        scrape_interval: spec.scrapeInterval ?? '30s',
        evaluation_interval: spec.evaluationInterval ?? '30s',
        external_labels: {
          prometheus: `${metadata.namespace}/${metadata.name}`,
          prometheus_replica: `prometheus-${metadata.name}-0`,
        },
      },
      rule_files: [ruleFiles],
      scrape_configs: [...serviceMonitors.flatMap(serviceJobs), ...podMonitors.flatMap(podJobs)],
      alerting: { alertmanagers: alertmanagersOf(prometheus) },
    },
    { lineWidth: 0 },
  );
}
