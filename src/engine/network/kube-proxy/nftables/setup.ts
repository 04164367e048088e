/** All of the table that does not depend on Services: a full sync writes it anew. Models setupNFTables in pkg/proxy/nftables/proxier.go. */
import { isLoopback } from '../addresses.ts';
import { nodePortIps } from '../node-port-addresses.ts';
import type { ProxierSettings } from '../proxier.ts';
import { command, type Family, withComment } from './lines.ts';
import { localRule, markText, masqueradeRule, type FamilyKeywords, familyKeywordsOf } from './rule-syntax.ts';

/** Chains on the hooks of the kernel. Source ranges are checked before destinations are translated, all else is refused after that. */
const BASE_CHAINS = [
  ['filter-prerouting-pre-dnat', 'type filter hook prerouting priority -110'],
  ['filter-output-pre-dnat', 'type filter hook output priority -110'],
  ['filter-input', 'type filter hook input priority 0'],
  ['filter-forward', 'type filter hook forward priority 0'],
  ['filter-output', 'type filter hook output priority 0'],
  ['nat-prerouting', 'type nat hook prerouting priority -100'],
  ['nat-output', 'type nat hook output priority -100'],
  ['nat-postrouting', 'type nat hook postrouting priority 100'],
] as const;

const JUMPS = [
  ['nodeport-endpoints-check', 'filter-input', 'ct state new '],
  ['service-endpoints-check', 'filter-input', 'ct state new '],
  ['service-endpoints-check', 'filter-forward', 'ct state new '],
  ['service-endpoints-check', 'filter-output', 'ct state new '],
  ['firewall-check', 'filter-prerouting-pre-dnat', 'ct state new '],
  ['firewall-check', 'filter-output-pre-dnat', 'ct state new '],
  ['services', 'nat-output', ''],
  ['services', 'nat-prerouting', ''],
  ['masquerading', 'nat-postrouting', ''],
  ['cluster-ips-check', 'filter-forward', 'ct state new '],
  ['cluster-ips-check', 'filter-output', 'ct state new '],
] as const;

/** What the table is written by. */
interface Setup {
  readonly settings: ProxierSettings;
  readonly words: FamilyKeywords;
  readonly serviceCidrs: readonly string[];
}

type Write = (what: string, name: string, rest?: string) => string;

const writer =
  (family: Family): Write =>
  (what, name, rest) =>
    command(family, what, name, rest);

function hookLines(write: Write, isFirst: boolean): readonly string[] {
  // A chain of an older kube-proxy may hang elsewhere: the kernel would not change that.
  const anew = isFirst
    ? BASE_CHAINS.flatMap(([name]) => [write('add chain', name), write('delete chain', name)])
    : [];
  const created = new Set<string>();
  return [
    ...anew,
    ...BASE_CHAINS.flatMap(([name, hook]) => [
      write('add chain', name, `{ ${hook} ; }`),
      write('flush chain', name),
    ]),
    ...JUMPS.flatMap(([to, from, condition]) => {
      const isNew = !created.has(to);
      created.add(to);
      return [
        ...(isNew ? [write('add chain', to), write('flush chain', to)] : []),
        write('add rule', from, `${condition}jump ${to}`),
      ];
    }),
  ];
}

function masqueradeLines(write: Write, { settings, words: { ip, addressType } }: Setup): readonly string[] {
  const mark = markText(settings.masqueradeMark);
  const key = `${ip} saddr . ${ip} daddr . meta l4proto . th dport`;
  const type = `${addressType} . ${addressType} . inet_proto . inet_service`;
  return [
    write('add set', 'hairpin-connections', `{ type ${type} ; comment "service hairpin connections" ; }`),
    write(
      'add rule',
      'masquerading',
      `mark and ${mark} != 0 mark set mark xor ${mark} masquerade fully-random`,
    ),
    write('add rule', 'masquerading', `ct status dnat ${key} @hairpin-connections masquerade fully-random`),
  ];
}

/** What is still on its way to a cluster address here has met no port that is served. */
function clusterIpLines(
  write: Write,
  { serviceCidrs, words: { ip, addressType } }: Setup,
): readonly string[] {
  const rule = (text: string, comment: string) =>
    write('add rule', 'cluster-ips-check', withComment(text, comment));
  return [
    write('add set', 'cluster-ips', `{ type ${addressType} ; comment "Active ClusterIPs" ; }`),
    rule(`${ip} daddr @cluster-ips reject`, 'Reject traffic to invalid ports of ClusterIPs'),
    ...(serviceCidrs.length === 0
      ? []
      : [rule(`${ip} daddr { ${serviceCidrs.join(',')} } drop`, 'Drop traffic to unallocated ClusterIPs')]),
  ];
}

/** The set is there only when node ports do not answer at all addresses. */
function nodePortIpLines(write: Write, { settings, words: { addressType } }: Setup): readonly string[] {
  const name = 'nodeport-ips';
  const add = write(
    'add set',
    name,
    `{ type ${addressType} ; comment "IPs that accept NodePort traffic" ; }`,
  );
  const { nodePortAddresses, interfaceAddresses } = settings;
  if (nodePortAddresses.matchAll) return [add, write('delete set', name)];
  const ips = nodePortIps(nodePortAddresses, interfaceAddresses).filter((ip) => !isLoopback(ip));
  return [add, write('flush set', name), ...ips.map((ip) => write('add element', name, `{ ${ip} }`))];
}

/** What a rule asks before it looks for a node port. */
const atNodePorts = ({ settings, words: { ip, notLoopback } }: Setup, isTranslating: boolean): string => {
  if (!settings.nodePortAddresses.matchAll) return `${ip} daddr @nodeport-ips`;
  return isTranslating ? `fib daddr type local ${notLoopback}` : notLoopback;
};

function refusalLines(write: Write, setup: Setup): readonly string[] {
  const { ip, addressType } = setup.words;
  const map = (name: string, type: string, what: string) =>
    write(
      'add map',
      name,
      `{ type ${type} : verdict ; comment "vmap to drop or reject packets to ${what}" ; }`,
    );
  return [
    map('no-endpoint-services', `${addressType} . inet_proto . inet_service`, 'services with no endpoints'),
    map('no-endpoint-nodeports', 'inet_proto . inet_service', 'service nodeports with no endpoints'),
    write(
      'add chain',
      'reject-chain',
      '{ comment "helper for @no-endpoint-services / @no-endpoint-nodeports" ; }',
    ),
    write('flush chain', 'reject-chain'),
    write('add rule', 'reject-chain', 'reject'),
    write(
      'add rule',
      'service-endpoints-check',
      `${ip} daddr . meta l4proto . th dport vmap @no-endpoint-services`,
    ),
    write(
      'add rule',
      'nodeport-endpoints-check',
      `${atNodePorts(setup, false)} meta l4proto . th dport vmap @no-endpoint-nodeports`,
    ),
  ];
}

function dispatchLines(write: Write, setup: Setup): readonly string[] {
  const { settings, words } = setup;
  const { ip, addressType } = words;
  const key = `${ip} daddr . meta l4proto . th dport`;
  const type = `${addressType} . inet_proto . inet_service : verdict`;
  const masquerade = (condition: string, comment: string) =>
    write(
      'add rule',
      'services',
      withComment(`${ip} daddr @cluster-ips ${condition}${masqueradeRule(settings)}`, comment),
    );
  const { localDetector, masqueradeAll } = settings;
  const fromOutside =
    localDetector === null
      ? []
      : [
          masquerade(
            `${localRule(localDetector, '!= ')} `,
            'masquerade clusterIP traffic from outside cluster',
          ),
        ];
  return [
    write(
      'add map',
      'firewall-ips',
      `{ type ${type} ; comment "destinations that are subject to LoadBalancerSourceRanges" ; }`,
    ),
    write('add rule', 'firewall-check', `${key} vmap @firewall-ips`),
    write(
      'add map',
      'service-ips',
      `{ type ${type} ; comment "ClusterIP, ExternalIP and LoadBalancer IP traffic" ; }`,
    ),
    write(
      'add map',
      'service-nodeports',
      '{ type inet_proto . inet_service : verdict ; comment "NodePort traffic" ; }',
    ),
    ...(masqueradeAll ? [masquerade('', 'masquerade all clusterIP traffic')] : fromOutside),
    write('add rule', 'services', `${key} vmap @service-ips`),
    write(
      'add rule',
      'services',
      `${atNodePorts(setup, true)} meta l4proto . th dport vmap @service-nodeports`,
    ),
  ];
}

/** `isFirst`: the first time in the life of this kube-proxy. */
export function setupLines(
  settings: ProxierSettings,
  serviceCidrs: readonly string[],
  isFirst: boolean,
): readonly string[] {
  const words = familyKeywordsOf(settings);
  const write = writer(words.ip);
  const setup: Setup = { settings, words, serviceCidrs };
  return [
    `add table ${words.ip} kube-proxy { comment "rules for kube-proxy" ; }`,
    ...hookLines(write, isFirst),
    ...masqueradeLines(write, setup),
    ...clusterIpLines(write, setup),
    ...nodePortIpLines(write, setup),
    ...refusalLines(write, setup),
    ...dispatchLines(write, setup),
  ];
}
