/** The rules of iptables that IPVS mode keeps: they do not grow with the Services, since ipsets do. Models writeIptablesRules and createAndLinkKubeChain in pkg/proxy/ipvs/proxier.go. */
import type { VirtualServerKey } from '../../../wires/ipvs.ts';
import { chainLine, type Jump, type Table } from '../iptables/fixed-rules.ts';
import type { LocalDetector } from '../local-detector.ts';
import type { ProxierSettings } from '../proxier.ts';
import { nameOfSet, SETS, type SetName } from './sets.ts';

export const CHAINS: Readonly<Record<'nat' | 'filter', readonly string[]>> = {
  nat: ['KUBE-SERVICES', 'KUBE-POSTROUTING', 'KUBE-NODE-PORT', 'KUBE-LOAD-BALANCER', 'KUBE-MARK-MASQ'],
  filter: [
    'KUBE-FORWARD',
    'KUBE-NODE-PORT',
    'KUBE-PROXY-FIREWALL',
    'KUBE-SOURCE-RANGES-FIREWALL',
    'KUBE-IPVS-FILTER',
    'KUBE-IPVS-OUT-FILTER',
  ],
};

const jump = (table: Table, from: string, to: string, comment: string): Jump => ({
  table,
  from,
  to,
  rule: ['-m', 'comment', '--comment', comment, '-j', to],
});

/** Each is put in front of what its chain has. */
export const JUMPS: readonly Jump[] = [
  jump('nat', 'OUTPUT', 'KUBE-SERVICES', 'kubernetes service portals'),
  jump('nat', 'PREROUTING', 'KUBE-SERVICES', 'kubernetes service portals'),
  jump('nat', 'POSTROUTING', 'KUBE-POSTROUTING', 'kubernetes postrouting rules'),
  jump('filter', 'FORWARD', 'KUBE-FORWARD', 'kubernetes forwarding rules'),
  jump('filter', 'INPUT', 'KUBE-NODE-PORT', 'kubernetes health check rules'),
  jump('filter', 'INPUT', 'KUBE-PROXY-FIREWALL', 'kube-proxy firewall rules'),
  jump('filter', 'FORWARD', 'KUBE-PROXY-FIREWALL', 'kube-proxy firewall rules'),
  jump('filter', 'INPUT', 'KUBE-IPVS-FILTER', 'kubernetes ipvs access filter'),
  jump('filter', 'OUTPUT', 'KUBE-IPVS-OUT-FILTER', 'kubernetes ipvs access filter'),
];

/** Rules that are there only while their set has entries. A local set comes before the one that it makes exceptions of. */
const BY_SET: readonly (readonly [
  SetName,
  'nat' | 'filter',
  from: string,
  to: string,
  sides: string,
  protocol?: string,
])[] = [
  ['LOOP-BACK', 'nat', 'KUBE-POSTROUTING', 'MASQUERADE', 'dst,dst,src'],
  ['LOAD-BALANCER', 'nat', 'KUBE-SERVICES', 'KUBE-LOAD-BALANCER', 'dst,dst'],
  ['LOAD-BALANCER-LOCAL', 'nat', 'KUBE-LOAD-BALANCER', 'RETURN', 'dst,dst'],
  ['NODE-PORT-LOCAL-TCP', 'nat', 'KUBE-NODE-PORT', 'RETURN', 'dst', 'tcp'],
  ['NODE-PORT-TCP', 'nat', 'KUBE-NODE-PORT', 'KUBE-MARK-MASQ', 'dst', 'tcp'],
  ['NODE-PORT-LOCAL-UDP', 'nat', 'KUBE-NODE-PORT', 'RETURN', 'dst', 'udp'],
  ['NODE-PORT-UDP', 'nat', 'KUBE-NODE-PORT', 'KUBE-MARK-MASQ', 'dst', 'udp'],
  ['NODE-PORT-LOCAL-SCTP-HASH', 'nat', 'KUBE-NODE-PORT', 'RETURN', 'dst,dst', 'sctp'],
  ['NODE-PORT-SCTP-HASH', 'nat', 'KUBE-NODE-PORT', 'KUBE-MARK-MASQ', 'dst,dst', 'sctp'],
  ['LOAD-BALANCER-FW', 'filter', 'KUBE-PROXY-FIREWALL', 'KUBE-SOURCE-RANGES-FIREWALL', 'dst,dst'],
  ['LOAD-BALANCER-SOURCE-CIDR', 'filter', 'KUBE-SOURCE-RANGES-FIREWALL', 'RETURN', 'dst,dst,src'],
  ['LOAD-BALANCER-SOURCE-IP', 'filter', 'KUBE-SOURCE-RANGES-FIREWALL', 'RETURN', 'dst,dst,src'],
];

function notLocal(detector: LocalDetector): string {
  switch (detector.by) {
    case 'cidr':
      return ` ! -s ${detector.cidr}`;
    case 'interface':
      return ` ! -i ${detector.name}`;
    case 'interface-prefix':
      return ` ! -i ${detector.prefix}+`;
  }
}

interface Writing {
  readonly settings: ProxierSettings;
  readonly hasEntries: (set: SetName) => boolean;
  /** `-m set --match-set NAME SIDES` */
  readonly inSet: (set: SetName, sides: string) => string;
}

const comment = (set: SetName): string => `-m comment --comment "${SETS[set][1]}"`;

function setRules({ hasEntries, inSet }: Writing, table: 'nat' | 'filter'): readonly string[] {
  return BY_SET.filter(([set, of]) => of === table && hasEntries(set)).map(
    ([set, , from, to, sides, protocol]) =>
      `-A ${from}${protocol === undefined ? '' : ` -p ${protocol}`} ${comment(set)} ${inSet(set, sides)} -j ${to}`,
  );
}

/** Who comes from outside the cluster needs the node's address to be answered. Without a way to tell, only what comes from an address of a Service has it. */
function clusterIpRules({ settings, hasEntries, inSet }: Writing): readonly string[] {
  if (!hasEntries('CLUSTER-IP')) return [];
  const { masqueradeAll, localDetector } = settings;
  const isByDestination = masqueradeAll || localDetector !== null;
  const condition = masqueradeAll || localDetector === null ? '' : notLocal(localDetector);
  const set = inSet('CLUSTER-IP', isByDestination ? 'dst,dst' : 'src,dst');
  return [`-A KUBE-SERVICES ${comment('CLUSTER-IP')} ${set}${condition} -j KUBE-MARK-MASQ`];
}

/** Only what comes from another machine, or goes to an address that this one has. */
function externalIpRules(
  { hasEntries, inSet }: Writing,
  set: SetName,
  isMasqueraded: boolean,
): readonly string[] {
  if (!hasEntries(set)) return [];
  const rule = `-A KUBE-SERVICES ${comment(set)} ${inSet(set, 'dst,dst')}`;
  return [
    ...(isMasqueraded ? [`${rule} -j KUBE-MARK-MASQ`] : []),
    `${rule} -m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL -j ACCEPT`,
    `${rule} -m addrtype --dst-type LOCAL -j ACCEPT`,
  ];
}

function natRules(writing: Writing, mark: string): readonly string[] {
  const { settings, hasEntries, inSet } = writing;
  return [
    `-A KUBE-SERVICES -s ${settings.family === 'ipv4' ? '127.0.0.0/8' : '::1/128'} -j RETURN`,
    ...setRules(writing, 'nat'),
    ...clusterIpRules(writing),
    ...externalIpRules(writing, 'EXTERNAL-IP', true),
    ...externalIpRules(writing, 'EXTERNAL-IP-LOCAL', false),
    '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODE-PORT',
    '-A KUBE-LOAD-BALANCER -j KUBE-MARK-MASQ',
    ...(['CLUSTER-IP', 'LOAD-BALANCER'] as const)
      .filter(hasEntries)
      .map((set) => `-A KUBE-SERVICES ${inSet(set, 'dst,dst')} -j ACCEPT`),
    `-A KUBE-POSTROUTING -m mark ! --mark ${mark}/${mark} -j RETURN`,
    `-A KUBE-POSTROUTING -j MARK --xor-mark ${mark}`,
    '-A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE --random-fully',
    `-A KUBE-MARK-MASQ -j MARK --or-mark ${mark}`,
  ];
}

/** All addresses of Services are the node's own now: what listens on the node must not be reached by them. */
function accessRules({ inSet }: Writing): readonly string[] {
  const open = (set: SetName, sides: string) => `-A KUBE-IPVS-FILTER ${inSet(set, sides)} -j RETURN`;
  return [
    ...(['LOAD-BALANCER', 'CLUSTER-IP', 'EXTERNAL-IP', 'EXTERNAL-IP-LOCAL'] as const).map((set) =>
      open(set, 'dst,dst'),
    ),
    open('HEALTH-CHECK-NODE-PORT', 'dst'),
    `-A KUBE-IPVS-FILTER -m conntrack --ctstate NEW ${inSet('IPVS-IPS', 'dst')} -j REJECT`,
  ];
}

function filterRules(writing: Writing, mark: string, closed: readonly VirtualServerKey[]): readonly string[] {
  return [
    ...setRules(writing, 'filter'),
    '-A KUBE-SOURCE-RANGES-FIREWALL -j DROP',
    ...closed.map(
      ({ protocol, address, port }) =>
        `-A KUBE-IPVS-OUT-FILTER -s ${address} -m ipvs --vaddr ${address} --vproto ${protocol} --vport ${port} -j DROP`,
    ),
    `-A KUBE-FORWARD -m comment --comment "kubernetes forwarding rules" -m mark --mark ${mark}/${mark} -j ACCEPT`,
    '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding conntrack rule" -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
    `-A KUBE-NODE-PORT ${comment('HEALTH-CHECK-NODE-PORT')} ${writing.inSet('HEALTH-CHECK-NODE-PORT', 'dst')} -j ACCEPT`,
    ...accessRules(writing),
  ];
}

/** Lines for iptables-restore. `closed`: virtual servers that the node itself must not use. */
export function restoreLines(
  settings: ProxierSettings,
  hasEntries: (set: SetName) => boolean,
  closed: readonly VirtualServerKey[],
): readonly string[] {
  const mark = `0x${settings.masqueradeMark.toString(16).padStart(8, '0')}`;
  const inSet = (set: SetName, sides: string) =>
    `-m set --match-set ${nameOfSet(set, settings.family)} ${sides}`;
  const writing: Writing = { settings, hasEntries, inSet };
  return [
    '*nat',
    ...CHAINS.nat.map(chainLine),
    ...natRules(writing, mark),
    'COMMIT',
    '*filter',
    ...CHAINS.filter.map(chainLine),
    ...filterRules(writing, mark, closed),
    'COMMIT',
  ];
}
