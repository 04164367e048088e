/** Plays `vectors/kube-proxy-iptables`: what is written is compared as it is written, before a kernel has read it. */
import { jsonEqual } from '../../../../kube/json/value.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import type { RuleRequest } from '../../../wires/netlink.ts';
import { createTracker, takeChanges, withService, withSlice } from '../change-tracker.ts';
import { readConfiguration } from '../configuration.ts';
import { iptablesProxier } from '../iptables/proxier.ts';
import { proxierSettings } from '../proxier.ts';

interface Input {
  readonly clusterCIDR: string;
  readonly endpointSlices: readonly EndpointSlice[];
  readonly masqueradeAll: boolean;
  readonly masqueradeBit: number;
  readonly nodeIP: string;
  readonly nodeName: string;
  readonly nodePortAddresses: readonly string[];
  readonly services: readonly Service[];
  readonly zone: string;
}

type Chains = Record<string, string[]>;
type Tables = Record<string, Chains>;

/** Chains whose rules kube-proxy writes in the order of a Go map. */
const UNORDERED = ['KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-EXTERNAL-SERVICES', 'KUBE-PROXY-FIREWALL'];

function builtIn(): Tables {
  return {
    nat: { PREROUTING: [], INPUT: [], OUTPUT: [], POSTROUTING: [] },
    filter: { INPUT: [], FORWARD: [], OUTPUT: [], 'KUBE-FIREWALL': [] },
  };
}

/** One call of iptables. */
function call(tables: Tables, words: readonly string[]): void {
  const [, , operation, chain = '', , table = '', ...rule] = words;
  const chains = tables[table] ?? {};
  if (operation === '-N') chains[chain] ??= [];
  if (operation === '-I') chains[chain]?.unshift(rule.join(' '));
}

function restore(tables: Tables, lines: readonly string[]): void {
  let chains: Chains = {};
  for (const line of lines) {
    const [word = '', chain = ''] = line.split(' ');
    if (word.startsWith('*')) chains = tables[word.slice(1)] ?? {};
    if (word.startsWith(':')) chains[word.slice(1)] = [];
    if (word === '-A') chains[chain]?.push(line.slice(word.length + chain.length + 2));
  }
}

/** iptables as a scribe: rules stay the words they came in. */
function write(tables: Tables, request: RuleRequest): void {
  if (request.kind === 'iptables') call(tables, request.arguments);
  if (request.kind === 'iptables-restore') restore(tables, request.lines);
}

/** The recorded kube-proxy spoke to an iptables that is too old for --random-fully. */
function asRecorded(tables: Tables): Tables {
  const ordered = (name: string, rules: readonly string[]) => {
    const plain = rules.map((rule) => rule.replace(' --random-fully', ''));
    return UNORDERED.includes(name) ? plain.sort() : plain;
  };
  const all = Object.entries(tables).map(([table, chains]) => [
    table,
    Object.fromEntries(Object.entries(chains).map(([name, rules]) => [name, ordered(name, rules)])),
  ]);
  return Object.fromEntries(all) as Tables;
}

export function kubeProxyIptables(input: Input, wanted: Tables): unknown {
  const config = readConfiguration({
    clusterCIDR: input.clusterCIDR,
    nodePortAddresses: input.nodePortAddresses,
    iptables: { masqueradeAll: input.masqueradeAll, masqueradeBit: input.masqueradeBit },
  });
  const { nodeName, zone } = input;
  // The machine of the recording had no address in nodePortAddresses.
  const node = { nodeName, nodeIps: [input.nodeIP], podCidrs: [], interfaceAddresses: [] };
  let tracker = createTracker('ipv4');
  for (const service of input.services) tracker = withService(tracker, service);
  for (const slice of input.endpointSlices) tracker = withSlice(tracker, slice);
  const { tracker: taken, changed } = takeChanges(tracker);
  const tables = builtIn();
  let step = iptablesProxier.sync(iptablesProxier.create(proxierSettings(config, 'ipv4', node)), {
    services: taken.services,
    changed,
    node: { nodeName, zone },
    isForced: false,
    nowUs: 0,
  });
  while (step.requests.length > 0) {
    for (const request of step.requests) write(tables, request);
    step = iptablesProxier.proceed(
      step.state,
      step.requests.map((request) =>
        request.kind === 'iptables' && request.arguments.includes('-C')
          ? { ok: false, message: 'iptables: Bad rule (does a matching rule exist in that chain?).' }
          : { ok: true, lines: [] },
      ),
    );
  }
  const got = asRecorded(tables);
  return jsonEqual(got, asRecorded(wanted)) ? undefined : got;
}
