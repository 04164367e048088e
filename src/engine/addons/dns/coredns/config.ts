/** What a Corefile comes to: server blocks, each with its plugins in the order in which a question meets them. Plain data. */

export interface ErrorsConfig {
  readonly plugin: 'errors';
}

export type AnswerClass = 'all' | 'success' | 'denial' | 'error';

export interface LogConfig {
  readonly plugin: 'log';
  readonly rules: readonly {
    readonly zone: string;
    readonly format: string;
    readonly classes: readonly AnswerClass[];
  }[];
}

export interface PrometheusConfig {
  readonly plugin: 'prometheus';
  readonly zones: readonly string[];
  readonly port: number;
}

export interface LoadBalanceConfig {
  readonly plugin: 'loadbalance';
}

export interface CacheConfig {
  readonly plugin: 'cache';
  /** Where its answers are kept: unique among the caches of a Corefile. */
  readonly id: string;
  readonly zones: readonly string[];
  readonly success: CacheLimits;
  readonly denial: CacheLimits;
  readonly servfailInSeconds: number;
  readonly keepsTtl: boolean;
}

export interface CacheLimits {
  readonly entriesMax: number;
  readonly ttlMaxInSeconds: number;
  readonly ttlMinInSeconds: number;
  /** Zones whose answers are not kept. */
  readonly except: readonly string[];
}

export interface HostsConfig {
  readonly plugin: 'hosts';
  readonly zones: readonly string[];
  readonly ttlInSeconds: number;
  readonly answersReverse: boolean;
  readonly fallthrough: readonly string[];
  readonly entries: readonly { readonly address: string; readonly names: readonly string[] }[];
}

export interface KubernetesConfig {
  readonly plugin: 'kubernetes';
  readonly zones: readonly string[];
  /** The first zone that is no reverse zone: names of PTR records end with it. */
  readonly primaryZone: string;
  readonly podMode: 'disabled' | 'insecure' | 'verified';
  /** `endpoint_pod_names` */
  readonly usesPodNames: boolean;
  readonly ttlInSeconds: number;
  /** Namespaces that are served; empty = all. */
  readonly namespaces: readonly string[];
  readonly fallthrough: readonly string[];
  /** False with `noendpoints`. */
  readonly watchesEndpoints: boolean;
  /** `ignore empty_service` */
  readonly ignoresEmptyServices: boolean;
  /** Selectors of what is watched; empty = everything. */
  readonly labels: string;
  readonly namespaceLabels: string;
  readonly startupTimeoutInUs: number;
}

export interface LoopConfig {
  readonly plugin: 'loop';
  readonly zone: string;
}

export interface ForwardConfig {
  readonly plugin: 'forward';
  readonly from: string;
  /** `192.0.2.1:53`, `[2001:db8::1]:53` */
  readonly servers: readonly string[];
  readonly except: readonly string[];
  readonly policy: 'random' | 'round_robin' | 'sequential';
  /** Questions under way at once; 0 = no limit. */
  readonly concurrentMax: number;
  readonly usesTcp: boolean;
  readonly prefersUdp: boolean;
}

export type PluginConfig =
  | ErrorsConfig
  | LogConfig
  | PrometheusConfig
  | LoadBalanceConfig
  | CacheConfig
  | HostsConfig
  | KubernetesConfig
  | LoopConfig
  | ForwardConfig;

export interface SiteConfig {
  /** Fully qualified, lower case. */
  readonly zone: string;
  readonly port: number;
  readonly transport: string;
  /** Shared by all zones of a server block. */
  readonly plugins: readonly PluginConfig[];
}

/** What stands beside the chain and concerns the whole process. */
export interface ProcessConfig {
  readonly health: { readonly port: number; readonly lameduckInUs: number } | null;
  readonly ready: { readonly port: number; readonly isContinuous: boolean } | null;
  /** How often the Corefile is looked at, without and with its share of chance. */
  readonly reload: { readonly intervalInUs: number; readonly jitterInUs: number } | null;
}

export interface CorednsConfig extends ProcessConfig {
  readonly sites: readonly SiteConfig[];
}
