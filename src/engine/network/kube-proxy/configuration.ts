/**
 * What of a KubeProxyConfiguration (kubeproxy.config.k8s.io/v1alpha1) is modelled: read, checked, and with its defaults.
 * Models pkg/proxy/apis/config: v1alpha1/defaults.go, v1alpha1/conversion.go, validation/validation.go.
 */
import { parseDurationUs } from '../../../base/go/duration.ts';
import { parseCidr } from '../../../kube/notation/ip-address.ts';

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables';
export type LocalMode = 'ClusterCIDR' | 'NodeCIDR' | 'BridgeInterface' | 'InterfaceNamePrefix';

interface ModeSection {
  readonly masqueradeBit?: number;
  readonly masqueradeAll?: boolean;
  /** Durations such as `30s`. */
  readonly syncPeriod?: string;
  readonly minSyncPeriod?: string;
}

/** The fields as a file has them. */
export interface KubeProxyConfiguration {
  readonly mode?: string;
  /** One range, or one a family with a comma between them. */
  readonly clusterCIDR?: string;
  readonly detectLocalMode?: string;
  readonly detectLocal?: { readonly bridgeInterface?: string; readonly interfaceNamePrefix?: string };
  /** Ranges, or the one word `primary`. */
  readonly nodePortAddresses?: readonly string[] | null;
  readonly iptables?: ModeSection & { readonly localhostNodePorts?: boolean };
  readonly nftables?: ModeSection;
  readonly ipvs?: {
    readonly syncPeriod?: string;
    readonly minSyncPeriod?: string;
    readonly scheduler?: string;
    readonly excludeCIDRs?: readonly string[] | null;
    readonly strictARP?: boolean;
  };
}

/** The configuration with defaults, and of the sections only what the chosen mode reads. */
export interface ProxyConfig {
  readonly mode: ProxyMode;
  readonly clusterCidrs: readonly string[];
  readonly detectLocalMode: LocalMode;
  readonly bridgeInterface: string;
  readonly interfaceNamePrefix: string;
  readonly nodePortAddresses: readonly string[];
  readonly masqueradeBit: number;
  readonly masqueradeAll: boolean;
  readonly localhostNodePorts: boolean;
  readonly syncPeriodInUs: number;
  readonly minSyncPeriodInUs: number;
  /** How IPVS chooses; `rr` when it is not said. */
  readonly scheduler: string;
}

const MODES: readonly ProxyMode[] = ['iptables', 'ipvs', 'nftables'];
const LOCAL_MODES: readonly LocalMode[] = [
  'ClusterCIDR',
  'NodeCIDR',
  'BridgeInterface',
  'InterfaceNamePrefix',
];
const MASQUERADE_BIT = 14;
const MASQUERADE_BIT_MAX = 31;
const SYNC_PERIOD = '30s';
const MIN_SYNC_PERIOD = '1s';
/** Instead of ranges: the Node's own primary addresses. */
export const PRIMARY = 'primary';

function refuse(field: string, value: unknown, why: string): never {
  throw new Error(`KubeProxyConfiguration.${field}: ${JSON.stringify(value)} ${why}`);
}

function oneOf<T extends string>(field: string, value: string, known: readonly T[]): T {
  const found = known.find((each) => each === value);
  return found ?? refuse(field, value, `is none of ${known.join(', ')}`);
}

function durationInUs(field: string, text: string, leastInUs: number): number {
  const us = parseDurationUs(text);
  if (us === undefined) return refuse(field, text, 'is no duration such as 30s');
  return us < leastInUs ? refuse(field, text, 'is too short') : us;
}

/** The masks and periods of a section; IPVS has its periods in its own and masquerades as the iptables section says. */
function sectionOf(configuration: KubeProxyConfiguration, mode: ProxyMode): ModeSection {
  const { iptables = {}, nftables = {}, ipvs = {} } = configuration;
  if (mode === 'nftables') return nftables;
  if (mode === 'iptables') return iptables;
  const { syncPeriod, minSyncPeriod = '0s' } = ipvs;
  return { ...iptables, syncPeriod, minSyncPeriod };
}

function checkRanges(field: string, ranges: readonly string[]): void {
  ranges.forEach((text, i) => {
    if (parseCidr(text) === undefined) refuse(`${field}[${i}]`, text, 'is no range such as 10.0.0.0/8');
  });
}

function bitOf(mode: ProxyMode, { masqueradeBit = MASQUERADE_BIT }: ModeSection): number {
  const fits = Number.isInteger(masqueradeBit) && masqueradeBit >= 0 && masqueradeBit <= MASQUERADE_BIT_MAX;
  return fits
    ? masqueradeBit
    : refuse(`${mode}.masqueradeBit`, masqueradeBit, 'is not within the range [0, 31]');
}

function periodsOf(mode: ProxyMode, section: ModeSection): readonly [syncInUs: number, minSyncInUs: number] {
  const { syncPeriod = SYNC_PERIOD, minSyncPeriod = MIN_SYNC_PERIOD } = section;
  const syncInUs = durationInUs(`${mode}.syncPeriod`, syncPeriod, 1);
  const minSyncInUs = durationInUs(`${mode}.minSyncPeriod`, minSyncPeriod, 0);
  return syncInUs < minSyncInUs
    ? refuse(`${mode}.syncPeriod`, syncPeriod, `is shorter than minSyncPeriod, ${minSyncPeriod}`)
    : [syncInUs, minSyncInUs];
}

/** Only nftables is strict without being told: node ports answer at the node's own address. */
function nodePortRanges(mode: ProxyMode, { nodePortAddresses }: KubeProxyConfiguration): readonly string[] {
  const ranges = nodePortAddresses ?? [];
  if (ranges.length === 0 && mode === 'nftables') return [PRIMARY];
  if (ranges.join() !== PRIMARY) checkRanges('nodePortAddresses', ranges);
  return ranges;
}

/** Throws a sentence that names the field when a value cannot be used. */
export function readConfiguration(configuration: KubeProxyConfiguration): ProxyConfig {
  const { detectLocal = {}, clusterCIDR = '', iptables = {}, ipvs = {} } = configuration;
  const mode = oneOf('mode', configuration.mode || 'iptables', MODES);
  const section = sectionOf(configuration, mode);
  const clusterCidrs = clusterCIDR === '' ? [] : clusterCIDR.split(',');
  checkRanges('clusterCIDR', clusterCidrs);
  const [syncPeriodInUs, minSyncPeriodInUs] = periodsOf(mode, section);
  const { bridgeInterface = '', interfaceNamePrefix = '' } = detectLocal;
  const { masqueradeAll = false } = section;
  const { localhostNodePorts = true } = iptables;
  return {
    mode,
    clusterCidrs,
    detectLocalMode: oneOf('detectLocalMode', configuration.detectLocalMode || 'ClusterCIDR', LOCAL_MODES),
    bridgeInterface,
    interfaceNamePrefix,
    nodePortAddresses: nodePortRanges(mode, configuration),
    masqueradeBit: bitOf(mode, section),
    masqueradeAll,
    localhostNodePorts,
    syncPeriodInUs,
    minSyncPeriodInUs,
    scheduler: ipvs.scheduler || 'rr',
  };
}
