/** The command line of etcd 3.6. Models server/etcdmain/config.go and server/embed/config.go. */
import { type Flags, flagValue, parseFlags } from '../../../base/getopt.ts';
import {
  type BootstrapFlags,
  DEFAULT_NAME,
  DEFAULT_PEER_URL,
  DEFAULT_TOKEN,
  hostOf,
  urlErrorOf,
} from '../../os/etcd/membership.ts';
import type { EtcdEndpoint } from '../../wires/etcd.ts';

const VALUES = `advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention
  backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
  bootstrap-defrag-threshold-megabytes cert-file cipher-suites client-cert-allowed-hostname client-cert-file
  client-crl-file client-key-file compact-hash-check-time compaction-batch-limit compaction-sleep-interval cors
  corrupt-check-time data-dir downgrade-check-time election-timeout experimental-snapshot-catchup-entries
  experimental-watch-progress-notify-interval feature-gates grpc-keepalive-interval grpc-keepalive-min-time
  grpc-keepalive-timeout heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster
  initial-cluster-state initial-cluster-token key-file listen-client-http-urls listen-client-urls
  listen-metrics-urls listen-peer-urls log-format log-level log-outputs log-rotation-config-json logger
  max-concurrent-streams max-learners max-request-bytes max-snapshots max-txn-ops max-wals metrics name
  peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file peer-client-cert-file peer-client-key-file
  peer-crl-file peer-key-file peer-trusted-ca-file quota-backend-bytes raft-read-timeout raft-write-timeout
  self-signed-cert-validity snapshot-catchup-entries snapshot-count tls-max-version tls-min-version
  trusted-ca-file v2-deprecation wal-dir warning-apply-duration warning-unary-request-duration
  watch-progress-notify-interval`;

const SWITCHES = `auto-tls client-cert-auth enable-distributed-tracing enable-grpc-gateway enable-log-rotation
  enable-pprof experimental-initial-corrupt-check force-new-cluster initial-election-tick-advance memory-mlock
  peer-auto-tls peer-client-cert-auth peer-skip-client-san-verification pre-vote socket-reuse-address
  socket-reuse-port strict-reconfig-check unsafe-no-fsync`;

const specOf = (names: string) => Object.fromEntries(names.split(/\s+/).map((name) => [name, []]));

/** The flags that name certificates and keys. */
const TLS_FILES = 'peer-cert-file peer-key-file peer-trusted-ca-file cert-file key-file trusted-ca-file';

export interface EtcdFlags extends BootstrapFlags {
  readonly dataDir: string;
  readonly clientUrl: string;
  readonly isJoining: boolean;
  readonly forcesNewCluster: boolean;
  readonly tlsFiles: readonly string[];
}

const LOCAL_HOSTS = ['127.0.0.1', 'localhost', '0.0.0.0'];

/** Peers and clients always find a member at its usual address, so it must listen there. */
function listenErrorOf(flags: Flags, name: string, usual: string, own: EtcdEndpoint): string | undefined {
  const urls = (flagValue(flags, name) ?? '').split(',');
  const invalid = urls.map(urlErrorOf).find((error) => error !== undefined);
  if (invalid !== undefined) return `invalid value "${urls.join()}" for flag -${name}: ${invalid}`;
  const foreign = urls.find((url) => ![...LOCAL_HOSTS, own.address, own.machine].includes(hostOf(url)));
  if (foreign !== undefined)
    return `listen tcp ${foreign.replace(/^\w+:\/\//, '')}: bind: cannot assign requested address`;
  return urls.some((url) => url.replace('0.0.0.0', hostOf(usual)) === usual)
    ? undefined
    : `kube-orrery: a member whose --${name} lacks ${usual} is not simulated`;
}

function errorOf(flags: Flags, own: EtcdEndpoint): string | undefined {
  const { unknown, missingValue, operands } = flags;
  const goName = (flag: string) => flag.replace(/^-+/, '-').replace(/=.*/, '');
  if (unknown !== undefined) return `flag provided but not defined: ${goName(unknown)}`;
  if (missingValue !== undefined) return `flag needs an argument: ${goName(missingValue)}`;
  if (operands.length > 0) return `"${operands[0]}" is not a valid flag`;
  const state = flagValue(flags, 'initial-cluster-state') ?? 'new';
  if (state !== 'new' && state !== 'existing')
    return `invalid value "${state}" for flag -initial-cluster-state: invalid value "${state}"`;
  if (flags.values.has('wal-dir')) return 'kube-orrery: --wal-dir is not simulated';
  return (
    listenErrorOf(flags, 'listen-peer-urls', own.peerUrl, own) ??
    listenErrorOf(flags, 'listen-client-urls', own.clientUrl, own)
  );
}

/** The flags, or the reason why etcd rejects them. */
export function parseEtcdFlags(args: readonly string[], own: EtcdEndpoint): EtcdFlags | string {
  const flags = parseFlags(args, { values: specOf(VALUES), switches: specOf(SWITCHES) });
  const name = flagValue(flags, 'name') ?? DEFAULT_NAME;
  const peerUrl = flagValue(flags, 'initial-advertise-peer-urls') ?? DEFAULT_PEER_URL;
  return (
    errorOf(flags, own) ?? {
      name,
      peerUrl,
      initialCluster: flagValue(flags, 'initial-cluster') ?? `${name}=${peerUrl}`,
      token: flagValue(flags, 'initial-cluster-token') ?? DEFAULT_TOKEN,
      dataDir: flagValue(flags, 'data-dir') || `${name}.etcd`,
      clientUrl: flagValue(flags, 'advertise-client-urls') ?? 'http://localhost:2379',
      isJoining: flagValue(flags, 'initial-cluster-state') === 'existing',
      forcesNewCluster: args.some((arg) => /^--force-new-cluster(?:=(?:true|1))?$/.test(arg)),
      tlsFiles: TLS_FILES.split(' ').flatMap((flag) => flagValue(flags, flag) ?? []),
    }
  );
}
