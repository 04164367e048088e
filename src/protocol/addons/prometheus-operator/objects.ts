/** The kinds of the Prometheus Operator, as far as the model uses their fields. Models pkg/apis/monitoring/v1 of prometheus-operator/prometheus-operator. */
import type { KubeObject, LabelSelector } from '../../../kube/json/value.ts';

export const MONITORING_GROUP = 'monitoring.coreos.com';

/** A monitor's own: where it looks for Services or Pods. Left out: in its own namespace. */
export interface NamespaceSelector {
  readonly any?: boolean;
  readonly matchNames?: readonly string[];
}

/** A rule of relabelling with the names that its API gives to the fields. */
export interface Relabeling {
  readonly sourceLabels?: readonly string[];
  readonly separator?: string;
  readonly targetLabel?: string;
  readonly regex?: string;
  readonly modulus?: number;
  readonly replacement?: string;
  readonly action?: string;
}

export interface MonitorEndpoint {
  /** Name of a Service's port, or of a container's for a PodMonitor. */
  readonly port?: string;
  /** Number or name of the container's port behind the Service. */
  readonly targetPort?: number | string;
  readonly path?: string;
  readonly scheme?: string;
  readonly interval?: string;
  readonly scrapeTimeout?: string;
  readonly honorLabels?: boolean;
  readonly relabelings?: readonly Relabeling[];
  readonly metricRelabelings?: readonly Relabeling[];
}

export interface ServiceMonitor extends KubeObject {
  readonly spec: {
    readonly selector: LabelSelector;
    readonly namespaceSelector?: NamespaceSelector;
    readonly endpoints: readonly MonitorEndpoint[];
    /** A label of the Service that gives the job its name. */
    readonly jobLabel?: string;
    /** Labels of the Service that its targets get. */
    readonly targetLabels?: readonly string[];
  };
}

export interface PodMonitor extends KubeObject {
  readonly spec: {
    readonly selector: LabelSelector;
    readonly namespaceSelector?: NamespaceSelector;
    readonly podMetricsEndpoints?: readonly MonitorEndpoint[];
    readonly jobLabel?: string;
    readonly podTargetLabels?: readonly string[];
  };
}

export interface PrometheusRule extends KubeObject {
  readonly spec?: { readonly groups?: readonly unknown[] };
}

/** For each kind that it takes there is a selector for the objects, and one for their namespaces. */
export interface PrometheusSpec {
  readonly replicas?: number;
  readonly image?: string;
  readonly version?: string;
  readonly serviceAccountName?: string;
  readonly scrapeInterval?: string;
  readonly evaluationInterval?: string;
  readonly serviceMonitorSelector?: LabelSelector | null;
  readonly serviceMonitorNamespaceSelector?: LabelSelector | null;
  readonly podMonitorSelector?: LabelSelector | null;
  readonly podMonitorNamespaceSelector?: LabelSelector | null;
  readonly ruleSelector?: LabelSelector | null;
  readonly ruleNamespaceSelector?: LabelSelector | null;
  readonly alerting?: {
    readonly alertmanagers?: readonly {
      readonly namespace?: string;
      readonly name: string;
      readonly port: number | string;
    }[];
  };
  readonly resources?: unknown;
}

export interface Prometheus extends KubeObject {
  readonly spec?: PrometheusSpec;
  readonly status?: Readonly<Record<string, unknown>>;
}
