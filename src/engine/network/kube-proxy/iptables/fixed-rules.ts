/** Rules that do not depend on Services. Models iptablesJumpChains and the fixed parts of syncProxyRules in pkg/proxy/iptables/proxier.go. */
import { isLoopback } from '../addresses.ts';
import { nodePortIps } from '../node-port-addresses.ts';
import type { ProxierSettings } from '../proxier.ts';

export type Table = 'filter' | 'nat' | 'mangle';

/** A rule in one of the kernel's own chains that leads to one of kube-proxy's. */
export interface Jump {
  readonly table: Table;
  readonly from: string;
  readonly to: string;
  /** Arguments of the rule, as iptables gets them. */
  readonly rule: readonly string[];
}

const NEW_ONLY = ['-m', 'conntrack', '--ctstate', 'NEW'];

function jump(table: Table, to: string, from: string, comment: string, match: readonly string[] = []): Jump {
  const about = comment === '' ? [] : ['-m', 'comment', '--comment', comment];
  return { table, from, to, rule: [...match, ...about, '-j', to] };
}

const EXTERNAL = 'kubernetes externally-visible service portals';
const PORTALS = 'kubernetes service portals';
const FIREWALL = 'kubernetes load balancer firewall';

/** Each is put in front of what its chain has, so the last comes first. */
export const JUMPS: readonly Jump[] = [
  jump('filter', 'KUBE-EXTERNAL-SERVICES', 'INPUT', EXTERNAL, NEW_ONLY),
  jump('filter', 'KUBE-EXTERNAL-SERVICES', 'FORWARD', EXTERNAL, NEW_ONLY),
  jump('filter', 'KUBE-NODEPORTS', 'INPUT', 'kubernetes health check service ports'),
  jump('filter', 'KUBE-SERVICES', 'FORWARD', PORTALS, NEW_ONLY),
  jump('filter', 'KUBE-SERVICES', 'OUTPUT', PORTALS, NEW_ONLY),
  jump('filter', 'KUBE-FORWARD', 'FORWARD', 'kubernetes forwarding rules'),
  jump('filter', 'KUBE-PROXY-FIREWALL', 'INPUT', FIREWALL, NEW_ONLY),
  jump('filter', 'KUBE-PROXY-FIREWALL', 'OUTPUT', FIREWALL, NEW_ONLY),
  jump('filter', 'KUBE-PROXY-FIREWALL', 'FORWARD', FIREWALL, NEW_ONLY),
  jump('nat', 'KUBE-SERVICES', 'OUTPUT', PORTALS),
  jump('nat', 'KUBE-SERVICES', 'PREROUTING', PORTALS),
  jump('nat', 'KUBE-POSTROUTING', 'POSTROUTING', 'kubernetes postrouting rules'),
  // The kubelet makes the same two.
  jump('filter', 'KUBE-FIREWALL', 'INPUT', ''),
  jump('filter', 'KUBE-FIREWALL', 'OUTPUT', ''),
];

/** An empty chain in every table: when it is gone, somebody has flushed the rules. */
export const CANARY = 'KUBE-PROXY-CANARY';
export const CANARY_TABLES: readonly Table[] = ['mangle', 'nat', 'filter'];

const NODE_PORT_JUMP =
  '-A KUBE-SERVICES -m comment --comment "kubernetes service nodeports; NOTE: this must be the last rule in this chain"';

export const chainLine = (chain: string): string => `:${chain} - [0:0]`;

/** Lines of one family, by table; `natEnd` comes behind the rules of all Services. */
export interface FixedRules {
  readonly filterChains: readonly string[];
  readonly filterBegin: readonly string[];
  readonly filterEnd: readonly string[];
  readonly natChains: readonly string[];
  readonly natBegin: readonly string[];
  readonly natEnd: readonly string[];
}

/** To node ports at any address of the node, or at those that are configured. */
function nodePortJumps(settings: ProxierSettings): readonly string[] {
  const { family, localhostNodePorts } = settings;
  if (settings.nodePortAddresses.matchAll) {
    const off = localhostNodePorts ? '' : ` ! -d ${family === 'ipv6' ? '::1/128' : '127.0.0.0/8'}`;
    return [`${NODE_PORT_JUMP} -m addrtype --dst-type LOCAL${off} -j KUBE-NODEPORTS`];
  }
  return nodePortIps(settings.nodePortAddresses, settings.interfaceAddresses)
    .filter((ip) => localhostNodePorts || !isLoopback(ip))
    .map((ip) => `${NODE_PORT_JUMP} -d ${ip} -j KUBE-NODEPORTS`);
}

export function fixedRules(settings: ProxierSettings): FixedRules {
  const mark = `0x${settings.masqueradeMark.toString(16).padStart(8, '0')}`;
  const { localhostNodePorts } = settings;
  const shared = ['KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES', 'KUBE-FORWARD', 'KUBE-NODEPORTS'];
  return {
    filterChains: [...shared, 'KUBE-PROXY-FIREWALL', ...(localhostNodePorts ? ['KUBE-FIREWALL'] : [])].map(
      chainLine,
    ),
    // Node ports on localhost need route_localnet, and that would let neighbours reach what listens on 127.0.0.1 alone.
    filterBegin: localhostNodePorts
      ? [
          '-A KUBE-FIREWALL -m comment --comment "block incoming localnet connections" -d 127.0.0.0/8 ! -s 127.0.0.0/8 -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP',
        ]
      : [],
    filterEnd: [
      '-A KUBE-FORWARD -m conntrack --ctstate INVALID -m nfacct --nfacct-name ct_state_invalid_dropped_pkts -j DROP',
      `-A KUBE-FORWARD -m comment --comment "kubernetes forwarding rules" -m mark --mark ${mark}/${mark} -j ACCEPT`,
      '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding conntrack rule" -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
    ],
    natChains: ['KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-POSTROUTING', 'KUBE-MARK-MASQ'].map(chainLine),
    natBegin: [
      `-A KUBE-POSTROUTING -m mark ! --mark ${mark}/${mark} -j RETURN`,
      // Cleared, so that it is not masqueraded again when it comes by once more.
      `-A KUBE-POSTROUTING -j MARK --xor-mark ${mark}`,
      '-A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE --random-fully',
      `-A KUBE-MARK-MASQ -j MARK --or-mark ${mark}`,
    ],
    natEnd: nodePortJumps(settings),
  };
}
