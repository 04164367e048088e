/** The flags of kube-apiserver, kube-controller-manager and kube-scheduler v1.36 (cmd/…/app/options). */
import { scanFlags } from '../../../base/getopt.ts';
import { lookupTable } from '../../../base/lookup.ts';
import { stderr } from '../../os/program-steps.ts';
import { fails, type Program } from './program.ts';

const OF_ALL =
  'allow-metric-labels allow-metric-labels-manifest disabled-metrics emulated-version feature-gates log-flush-frequency log-json-info-buffer-size ' +
  'log-json-split-stream log-text-info-buffer-size log-text-split-stream logging-format min-compatibility-version show-hidden-metrics-for-version v ' +
  'version vmodule';

/** Of what serves HTTPS. */
const SERVING =
  'authentication-kubeconfig authentication-skip-lookup authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure ' +
  'authorization-always-allow-paths authorization-kubeconfig authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl ' +
  'bind-address cert-dir client-ca-file debug-socket-path disable-http2-serving http2-max-streams-per-connection permit-address-sharing ' +
  'permit-port-sharing requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers ' +
  'requestheader-uid-headers requestheader-username-headers secure-port tls-cert-file tls-cipher-suites tls-curve-preferences tls-min-version ' +
  'tls-private-key-file tls-sni-cert-key';

/** Of what is a client of kube-apiserver. */
const CLIENT =
  'contention-profiling kube-api-burst kube-api-content-type kube-api-qps kubeconfig leader-elect leader-elect-lease-duration leader-elect-renew-deadline ' +
  'leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period master profiling';

const APISERVER =
  'admission-control admission-control-config-file advertise-address aggregator-reject-forwarding-redirect allow-privileged anonymous-auth api-audiences ' +
  'apiserver-count audit-policy-file authentication-config authentication-token-webhook-config-file authentication-token-webhook-version ' +
  'authorization-config authorization-mode authorization-policy-file authorization-webhook-config-file authorization-webhook-version contention-profiling ' +
  'coordinated-leadership-lease-duration coordinated-leadership-renew-deadline coordinated-leadership-retry-period cors-allowed-origins ' +
  'default-watch-cache-size delete-collection-workers disable-admission-plugins egress-selector-config-file emulation-forward-compatible ' +
  'enable-admission-plugins enable-aggregator-routing enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler ' +
  'enable-priority-and-fairness encryption-provider-config encryption-provider-config-automatic-reload endpoint-reconciler-type etcd-cafile etcd-certfile ' +
  'etcd-compaction-interval etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-keyfile etcd-prefix ' +
  'etcd-readycheck-timeout etcd-servers etcd-servers-overrides event-ttl external-hostname goaway-chance kubeconfig kubelet-certificate-authority ' +
  'kubelet-client-certificate kubelet-client-key kubelet-port kubelet-preferred-address-types kubelet-read-only-port kubelet-timeout ' +
  'kubernetes-service-node-port lease-reuse-duration-seconds livez-grace-period max-connection-bytes-per-sec max-mutating-requests-inflight ' +
  'max-requests-inflight min-request-timeout oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim ' +
  'oidc-signing-algs oidc-username-claim oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file profiling proxy-client-cert-file ' +
  'proxy-client-key-file request-timeout runtime-config runtime-config-emulation-forward-compatible send-retry-after-while-not-ready-once ' +
  'service-account-extend-token-expiration service-account-issuer service-account-jwks-uri service-account-key-file service-account-lookup ' +
  'service-account-max-token-expiration service-account-signing-endpoint service-account-signing-key-file service-cluster-ip-range ' +
  'service-node-port-range shutdown-delay-duration shutdown-send-retry-after shutdown-watch-termination-grace-period storage-backend ' +
  'storage-initialization-timeout storage-media-type strict-transport-security-directives token-auth-file tracing-config-file watch-cache ' +
  'watch-cache-sizes';

const CONTROLLER_MANAGER =
  'allocate-node-cidrs allow-untagged-cloud attach-detach-reconcile-sync-period cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name ' +
  'cluster-signing-cert-file cluster-signing-duration cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file ' +
  'cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file ' +
  'cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file ' +
  'cluster-signing-legacy-unknown-key-file concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs ' +
  'concurrent-device-taint-eviction-syncs concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs ' +
  'concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs concurrent-node-status-updates concurrent-node-syncs ' +
  'concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs concurrent-service-syncs ' +
  'concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs concurrent-ttl-after-finished-syncs ' +
  'concurrent-validating-admission-policy-status-syncs configure-cloud-routes controller-start-interval controllers disable-attach-detach-reconcile-sync ' +
  'disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector enable-hostpath-provisioner enable-leader-migration ' +
  'endpoint-updates-batch-period endpointslice-updates-batch-period external-cloud-volume-plugin flex-volume-plugin-dir ' +
  'horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization ' +
  'horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period horizontal-pod-autoscaler-tolerance ' +
  'large-cluster-size-threshold leader-migration-config legacy-service-account-token-clean-up-period max-endpoints-per-slice min-resync-period ' +
  'mirroring-concurrent-service-endpoint-syncs mirroring-endpointslice-updates-batch-period mirroring-max-endpoints-per-subset namespace-sync-period ' +
  'node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6 node-eviction-rate node-monitor-grace-period node-monitor-period ' +
  'node-startup-grace-period node-status-update-frequency node-sync-period pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath ' +
  'pv-recycler-minimum-timeout-nfs pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs ' +
  'pv-recycler-timeout-increment-hostpath pvclaimbinder-sync-period resource-quota-sync-period root-ca-file route-reconciliation-period ' +
  'secondary-node-eviction-rate service-account-private-key-file service-cluster-ip-range terminated-pod-gc-threshold unhealthy-zone-threshold ' +
  'use-service-account-credentials webhook-bind-address webhook-cert-dir webhook-disable-http2-serving webhook-secure-port webhook-tls-cert-file ' +
  'webhook-tls-cipher-suites webhook-tls-curve-preferences webhook-tls-min-version webhook-tls-private-key-file webhook-tls-sni-cert-key webhooks';

const SCHEDULER = 'config pod-max-in-unschedulable-pods-duration write-config-to';

const FLAGS: Readonly<Record<string, readonly string[]>> = lookupTable({
  'kube-apiserver': [APISERVER, SERVING, OF_ALL],
  'kube-controller-manager': [CONTROLLER_MANAGER, CLIENT, SERVING, OF_ALL],
  'kube-scheduler': [SCHEDULER, CLIENT, SERVING, OF_ALL],
});

const PREFIXES = ['audit-log-', 'audit-webhook-'];

function isKnownFlag(program: string, name: string): boolean {
  const isListed = FLAGS[program]?.some((names) => ` ${names} `.includes(` ${name} `)) ?? true;
  return isListed || PREFIXES.some((prefix) => name.startsWith(prefix));
}

export type Flags = ReadonlyMap<string, string>;

export const flagsOf = (args: readonly string[]): Flags =>
  new Map(scanFlags(args).map(([name, value = '']) => [name, value]));

export function usageError(name: string, args: readonly string[]): Program | undefined {
  const unknown = [...flagsOf(args).keys()].find((flag) => !isKnownFlag(name, flag));
  if (unknown !== undefined) return fails(stderr(`Error: unknown flag: --${unknown}`));
  const stray = args.filter((arg, i) => !arg.startsWith('-') && !/^-[^=]*$/.test(args[i - 1] ?? ''));
  return stray.length === 0
    ? undefined
    : fails(stderr(`Error: "${name}" does not take any arguments, got ${JSON.stringify(stray)}`));
}
