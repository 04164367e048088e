/** Options of the kubernetes plugin. Models plugin/kubernetes/setup.go. */
import { parseSelector } from '../../../../../kube/notation/selector-parser.ts';
import type { KubernetesConfig } from '../config.ts';
import { CorefileError, ONCE, type TokenReader } from './token-reader.ts';
import { readDuration, readInteger } from './values.ts';
import { zonesOf } from './zones.ts';

type Draft = { -readonly [F in keyof KubernetesConfig]: KubernetesConfig[F] };

const TTL_IN_SECONDS = 5;
const TTL_MAX_IN_SECONDS = 3600;
const STARTUP_TIMEOUT_IN_US = 5_000_000;

/** Options that say how the API server is reached: here there is one way. */
const CONNECTION = new Set([
  'endpoint',
  'tls',
  'kubeconfig',
  'apiserver_qps',
  'apiserver_burst',
  'apiserver_max_inflight',
]);

function readOption(reader: TokenReader, draft: Draft): void {
  const option = reader.value;
  const given = reader.remainingArguments();
  const [first] = given;
  const wantsSome = () => {
    if (first === undefined) throw reader.argumentError();
    return first;
  };
  const wantsNone = () => {
    if (first !== undefined) throw reader.argumentError();
    return true;
  };
  switch (option) {
    case 'pods':
      return void (draft.podMode = readPodMode(reader, given));
    case 'endpoint_pod_names':
      return void (draft.usesPodNames = wantsNone());
    case 'noendpoints':
      return void (draft.watchesEndpoints = !wantsNone());
    case 'namespaces':
      wantsSome();
      return void (draft.namespaces = [...draft.namespaces, ...given]);
    case 'labels':
      wantsSome();
      return void (draft.labels = readSelector(given.join(' '), 'label'));
    case 'namespace_labels':
      wantsSome();
      return void (draft.namespaceLabels = readSelector(given.join(' '), 'namespace_label'));
    case 'fallthrough':
      return void (draft.fallthrough = zonesOf(given, ['.']));
    case 'ttl':
      return void (draft.ttlInSeconds = readTtl(reader, wantsSome()));
    case 'ignore':
      if (first !== undefined && first !== 'empty_service')
        throw new CorefileError(`unable to parse ignore value: '${first}'`);
      return void (draft.ignoresEmptyServices = first !== undefined);
    case 'startup_timeout':
      return void (draft.startupTimeoutInUs = readDuration(wantsSome()));
    default:
      if (option === 'multicluster') throw reader.error('multicluster is not simulated');
      if (!CONNECTION.has(option)) throw reader.error(`unknown property '${option}'`);
      wantsSome();
  }
}

function readPodMode(reader: TokenReader, given: readonly string[]): KubernetesConfig['podMode'] {
  const [mode] = given;
  if (given.length !== 1) throw reader.argumentError();
  if (mode === 'disabled' || mode === 'insecure' || mode === 'verified') return mode;
  throw new CorefileError(`wrong value for pods: ${mode},  must be one of: disabled, verified, insecure`);
}

export function readTtl(reader: TokenReader, text: string): number {
  const ttl = readInteger(text);
  if (ttl < 0 || ttl > TTL_MAX_IN_SECONDS)
    throw reader.error(`ttl must be in range [0, ${TTL_MAX_IN_SECONDS}]: ${ttl}`);
  return ttl;
}

function readSelector(text: string, what: string): string {
  const parsed = parseSelector(text);
  if (typeof parsed === 'string')
    throw new CorefileError(`unable to parse ${what} selector value: '${text}': ${parsed}`);
  return text;
}

export function readKubernetes(reader: TokenReader, keys: readonly string[]): KubernetesConfig {
  reader.next();
  const zones = zonesOf(reader.remainingArguments(), keys);
  const primaryZone = zones.find((zone) => !/\.(in-addr|ip6)\.arpa\.$/.test(`.${zone}`));
  if (primaryZone === undefined) throw new CorefileError('non-reverse zone name must be used');
  const draft: Draft = {
    plugin: 'kubernetes',
    zones,
    primaryZone,
    podMode: 'disabled',
    usesPodNames: false,
    ttlInSeconds: TTL_IN_SECONDS,
    namespaces: [],
    fallthrough: [],
    watchesEndpoints: true,
    ignoresEmptyServices: false,
    labels: '',
    namespaceLabels: '',
    startupTimeoutInUs: STARTUP_TIMEOUT_IN_US,
  };
  while (reader.nextOption()) readOption(reader, draft);
  if (draft.namespaces.length > 0 && draft.namespaceLabels !== '')
    throw reader.error('namespaces and namespace_labels cannot both be set');
  if (reader.next()) throw new CorefileError(ONCE);
  return draft;
}
