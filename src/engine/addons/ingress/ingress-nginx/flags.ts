/** The command line. Models pkg/flags/flags.go. */
import { scanFlags } from '../../../../base/getopt.ts';
import type { TableFlags } from './table/table.ts';

export interface Flags extends TableFlags {
  readonly healthzPort: number;
  /** 0 without `--validating-webhook`. */
  readonly webhookPort: number;
  readonly validatesAnnotations: boolean;
  /** `namespace/name` of its ConfigMap; empty for none. */
  readonly configMap: string;
  /** The name of the Lease, in its Pod's namespace. */
  readonly electionId: string;
  readonly hasElection: boolean;
  /** namespace/name of the Service whose address Ingresses get; empty: the addresses of the nodes that it runs on. */
  readonly publishService: string;
  /** Addresses for Ingresses, by commas; empty: to be found out. */
  readonly publishStatusAddress: string;
  readonly reportsInternalAddress: boolean;
  readonly updatesStatus: boolean;
  readonly updatesStatusOnShutdown: boolean;
  readonly statusIntervalInUs: number;
  /** The shortest time between two looks at the configuration. */
  readonly syncIntervalInUs: number;
  readonly hasSyncEvents: boolean;
  /** How long the process stays after nginx has ended. */
  readonly graceInUs: number;
}

const SECOND = 1_000_000;

/** Flags that are taken and change nothing here, so that manifests for the real one work. */
const IGNORED = new Set(
  `apiserver-host certificate-authority kubeconfig ingress-class-by-name tcp-services-configmap udp-services-configmap sync-period watch-namespace-selector profiling
  health-check-path health-check-timeout election-ttl disable-svc-external-name enable-ssl-chain-completion
  enable-metrics metrics-per-host metrics-per-undefined-host report-status-classes time-buckets length-buckets size-buckets bucket-factor max-buckets exclude-socket-metrics
  monitor-max-batch-size ssl-passthrough-proxy-port default-server-port healthz-host validating-webhook-certificate validating-webhook-key disable-full-test
  status-port stream-port internal-logger-address profiler-port profiler-address shutdown-grace-period deep-inspect dynamic-configuration-retries
  enable-topology-aware-routing v vmodule logtostderr stderrthreshold alsologtostderr`.split(/\s+/),
);

/** Flags that would change what a request gets: better no controller than one that answers otherwise. */
const NOT_MODELLED = new Set([
  'default-ssl-certificate',
  'annotations-prefix',
  'enable-ssl-passthrough',
  'disable-catch-all',
]);

class Line {
  readonly given: Map<string, string>;
  /** The first thing that is wrong. */
  mistake = '';

  constructor(given: Map<string, string>) {
    this.given = given;
  }

  text(name: string, otherwise = ''): string {
    const value = this.given.get(name) ?? otherwise;
    this.given.delete(name);
    return value;
  }

  flag(name: string, otherwise: boolean): boolean {
    return /^(1|t|true)$/i.test(this.text(name, String(otherwise)));
  }

  number(name: string, otherwise: number): number {
    const text = this.text(name, String(otherwise));
    if (/^\d{1,9}(\.\d{1,9})?$/.test(text)) return Number(text);
    this.mistake ||= `invalid argument "${text}" for "--${name}" flag: strconv.ParseInt: parsing "${text}": invalid syntax`;
    return otherwise;
  }
}

/** `mistake` says what the real one would not take, or the model does not know; empty when all is well. */
export interface ReadFlags {
  readonly flags: Flags;
  readonly mistake: string;
}

/** Reads what follows the program's own name. */
export function readFlags(argv: readonly string[], namespace: string, pod: string): ReadFlags {
  const own = argv.findIndex((word) => word.endsWith('nginx-ingress-controller'));
  const words = argv
    .slice(own + 1)
    .map((word) => word.replaceAll('$(POD_NAMESPACE)', namespace).replaceAll('$(POD_NAME)', pod));
  const line = new Line(new Map(scanFlags(words).map(([name, value]) => [name, value ?? 'true'])));
  const flags: Flags = {
    controllerClass: line.text('controller-class', 'k8s.io/ingress-nginx'),
    ingressClass: line.text('ingress-class', 'nginx'),
    watchesWithoutClass: line.flag('watch-ingress-without-class', false),
    watchNamespace: line.text('watch-namespace'),
    defaultBackendService: line.text('default-backend-service'),
    httpPort: line.number('http-port', 80),
    httpsPort: line.number('https-port', 443),
    healthzPort: line.number('healthz-port', 10_254),
    webhookPort: Number(line.text('validating-webhook').split(':').at(-1)) || 0,
    validatesAnnotations: line.flag('enable-annotation-validation', true),
    configMap: line.text('configmap'),
    electionId: line.text('election-id', 'ingress-controller-leader'),
    hasElection: !line.flag('disable-leader-election', false),
    publishService: line.text('publish-service'),
    publishStatusAddress: line.text('publish-status-address'),
    reportsInternalAddress: line.flag('report-node-internal-ip-address', false),
    updatesStatus: line.flag('update-status', true),
    updatesStatusOnShutdown: line.flag('update-status-on-shutdown', true),
    // The controller raises a shorter interval to five seconds.
    statusIntervalInUs: Math.max(5, line.number('status-update-interval', 60)) * SECOND,
    syncIntervalInUs: Math.round(SECOND / Math.max(0.001, line.number('sync-rate-limit', 0.3))),
    hasSyncEvents: !line.flag('disable-sync-events', false),
    graceInUs: line.number('post-shutdown-grace-period', 10) * SECOND,
  };
  const [unknown] = [...line.given.keys()].filter((name) => !IGNORED.has(name));
  if (unknown === undefined || line.mistake !== '') return { flags, mistake: line.mistake };
  const isRefused = NOT_MODELLED.has(unknown);
  return {
    flags,
    mistake: isRefused ? `the model does not know what --${unknown} does` : `unknown flag: --${unknown}`,
  };
}
