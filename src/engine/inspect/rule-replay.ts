/**
 * Replays a packet that was forwarded earlier against the rules of a node's kernel, so that every rule can be
 * shown and not only those that matched.
 */
import type { PartId } from '../../protocol/ids.ts';
import type { Simulator } from '../sim/simulator.ts';
import { chainKey, type TableName } from '../network/node-kernel/iptables/rules.ts';
import { serverName } from '../network/node-kernel/ipvs/servers.ts';
import type { EvaluatedRule, Hook, PacketAtHook, HookEnv } from '../network/node-kernel/netfilter.ts';
import { enforcesPolicies, traverseRules } from '../network/node-kernel/rules.ts';
import type { NodeKernelState } from '../network/node-kernel/types.ts';
import { endpointText, type Endpoint, type TransportProtocol, type Translation } from '../wires/packet.ts';

export interface RuleReplay {
  readonly state: NodeKernelState;
  readonly isIpv6: boolean;
  readonly asked: readonly EvaluatedRule[];
}

function stateOf(simulator: Simulator, part: PartId): NodeKernelState {
  return simulator.states[simulator.indexOf(part)] as NodeKernelState;
}

/** The node's own address, as the kernel shows it. */
function addressOf(simulator: Simulator, part: PartId): string {
  const index = simulator.indexOf(part);
  const { rows } = simulator.partAt(index).viewState(simulator.states[index], simulator.nowUs);
  return rows.find(({ name }) => name === 'address')?.value ?? '';
}

/** Goes the way of a first packet by the hooks, as `forwarding.ts` has it. */
class Way {
  readonly asked: EvaluatedRule[] = [];
  private readonly state: NodeKernelState;
  private readonly around: HookEnv;
  private packet: PacketAtHook;
  private isAccepted = true;

  constructor(state: NodeKernelState, around: HookEnv, packet: PacketAtHook) {
    this.state = state;
    this.around = around;
    this.packet = packet;
  }

  pass(hook: Hook): void {
    if (!this.isAccepted) return;
    const { mark, destination, asked, verdict } = traverseRules(
      this.state.rules,
      { ...this.packet, hook },
      this.around,
    );
    this.asked.push(...asked);
    this.isAccepted = verdict === 'accept';
    const { head } = this.packet;
    this.packet = {
      ...this.packet,
      mark,
      isDestinationTranslated: this.packet.isDestinationTranslated || destination !== null,
      head:
        destination === null
          ? head
          : { ...head, destination: destination.address, destinationPort: destination.port },
    };
  }

  go(entry: 'prerouting' | 'output'): readonly EvaluatedRule[] {
    this.pass(entry);
    const { destination } = this.packet.head;
    const isForNode = !this.state.pods.has(destination) && this.around.isLocal(destination);
    if (isForNode) this.pass('input');
    if (isForNode && this.packet.head.destination === destination) return this.asked;
    if (entry === 'prerouting' && (!isForNode || enforcesPolicies(this.state.rules))) this.pass('forward');
    this.pass('postrouting');
    return this.asked;
  }
}

/** Undefined when the kernel would say something else by now: its rules are others. */
export function replayRules(
  simulator: Simulator,
  part: PartId,
  protocol: TransportProtocol,
  { source, destination, matched, drawn }: Translation,
): RuleReplay | undefined {
  const state = stateOf(simulator, part);
  const own = addressOf(simulator, part);
  for (const entry of ['prerouting', 'output'] as const) {
    const draws = [...drawn];
    const around: HookEnv = {
      nowUs: simulator.nowUs,
      chance: () => draws.shift() ?? 0,
      isLocal: (address) =>
        address === own || address === state.bridge || address.startsWith('127.') || state.bound.has(address),
    };
    const way = new Way(state, around, {
      hook: entry,
      head: {
        protocol,
        source: source.address,
        sourcePort: source.port,
        destination: destination.address,
        destinationPort: destination.port,
      },
      mark: 0,
      connection: 'NEW',
      isDestinationTranslated: false,
      from: entry === 'output' ? '' : (state.pods.get(source.address)?.device ?? 'eth0'),
      to: '',
    });
    const asked = way.go(entry);
    const hits = asked.filter((rule) => rule.matched);
    if (hits.length === matched.length && hits.every(({ text }, i) => text === matched[i]))
      return { state, isIpv6: destination.address.includes(':'), asked };
  }
  return undefined;
}

/** A chain as it is told: every rule without the chain's name, the line under which it is known, and how many connections it has matched. */
export interface ListedChain {
  readonly table: string;
  readonly name: string;
  readonly rules: readonly { readonly text: string; readonly line: string; readonly count: number | null }[];
}

export function listedChain(
  { state, isIpv6, asked }: RuleReplay,
  table: string,
  name: string,
  server: Endpoint,
): ListedChain {
  const { iptables, nftables, ipvs } = state.rules;
  if (table === 'ipvs')
    return listedServers(ipvs, asked.find((rule) => rule.table === table)?.text ?? '', server);
  const known = nftables.tables.get(`${isIpv6 ? 'ip6' : 'ip'} ${table}`)?.chains.get(name);
  if (known !== undefined)
    return { table, name, rules: known.rules.map(({ text }) => ({ text, line: text, count: null })) };
  const set = iptables[isIpv6 ? 'ipv6' : 'ipv4'];
  const counted = set.packets.get(chainKey(table as TableName, name));
  const rules = set.tables[table as TableName].get(name)?.rules ?? [];
  return {
    table,
    name,
    rules: rules.map(({ text }) => ({
      text,
      line: `-A ${name} ${text}`,
      count: counted?.get(text) ?? 0,
    })),
  };
}

/** A virtual server of IPVS is one rule: the one that was asked, with the server whose turn it was. */
function listedServers(
  { services }: NodeKernelState['rules']['ipvs'],
  text: string,
  server: Endpoint,
): ListedChain {
  const name = text.slice(0, text.lastIndexOf(' '));
  const servers = [...(services.get(name)?.servers.values() ?? [])].map(serverName);
  const others = servers.filter((one) => one !== endpointText(server));
  return {
    table: 'ipvs',
    name: name.replace(/ +/, ' '),
    rules: [endpointText(server), ...others].map((to, i) => ({
      text: `${text} -> ${to}`,
      line: i === 0 ? text : '',
      count: null,
    })),
  };
}

export function ruleCountOf(simulator: Simulator, part: PartId): number {
  const { iptables, nftables } = stateOf(simulator, part).rules;
  let count = 0;
  for (const { tables } of Object.values(iptables))
    for (const table of Object.values(tables)) for (const { rules } of table.values()) count += rules.length;
  for (const { chains } of nftables.tables.values())
    for (const { rules } of chains.values()) count += rules.length;
  return count;
}
