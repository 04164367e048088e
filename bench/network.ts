import { createNodeKernel } from '../src/engine/network/node-kernel/node-kernel.ts';
import { forwardPacket, type NodeRoutes } from '../src/engine/network/node-kernel/forwarding.ts';
import { boundAddresses } from '../src/engine/network/node-kernel/rules.ts';
import type { NodeKernelState } from '../src/engine/network/node-kernel/types.ts';
import type { Packet } from '../src/engine/wires/packet.ts';
import { ip, rulesFor } from '../src/ui/inside/node-kernel/testing/measure-cost.ts';

const SIZES = [10, 1000, 5000] as const;
const MODES = ['iptables', 'ipvs', 'nftables'] as const;
const LASTS_IN_MS = 1500;
const POD = '10.244.1.9';
const CONFIG = { id: 'kernel/a', machine: 'a', address: '192.0.2.10', routeTo: () => 'kernel/b' };

/** A request on a connection of its own: four packets go past the rules or conntrack, the last closes it. */
function ask(state: NodeKernelState, around: NodeRoutes, service: string, port: number): NodeKernelState {
  const there = { source: { address: POD, port }, destination: { address: service, port: 80 } };
  const packet = (segment: Packet['segment'], ends: Partial<Packet> = there): Packet =>
    ({ protocol: 'tcp', segment, payload: null, endsStream: false, flow: 1, ...there, ...ends }) as Packet;
  const first = forwardPacket(state, CONFIG, packet('SYN'), 'pod', around);
  if (first.forwarded.to !== 'wire') throw new Error(`no Pod is behind ${service}`);
  const { source, destination } = first.forwarded.packet;
  const back = { source: destination, destination: source };
  let now = forwardPacket(first.state, CONFIG, packet('SYN-ACK', back), 'wire', around).state;
  now = forwardPacket(now, CONFIG, packet('data'), 'pod', around).state;
  return forwardPacket(now, CONFIG, { ...packet('data', back), endsStream: true }, 'wire', around).state;
}

/** Requests a second that one node's kernel takes past its rules, evenly over all Services. */
export function run(): void {
  const part = createNodeKernel(CONFIG);
  for (const mode of MODES)
    for (const services of SIZES) {
      const rules = rulesFor(services, mode);
      const bound = new Set(boundAddresses(rules));
      let draws = 0;
      const around: NodeRoutes = {
        routeTo: CONFIG.routeTo,
        nowUs: 0,
        chance: () => {
          draws += 1;
          return (draws * 0.618_033_988_75) % 1;
        },
        isLocal: (address) => bound.has(address) || address === CONFIG.address,
      };
      let state: NodeKernelState = { ...part.start(undefined, undefined as never), rules, bound };
      state = { ...state, pods: state.pods.with(POD, { pod: 'default/client', device: 'veth1' }) };
      let count = 0;
      const began = performance.now();
      while (performance.now() - began < LASTS_IN_MS) {
        for (let i = 0; i < 50; i += 1, count += 1)
          state = ask(state, around, ip('10.96', (count * 7) % services), 32_768 + (count % 28_000));
      }
      const perSecond = Math.round((count * 1000) / (performance.now() - began));
      const line = { bench: 'network', mode, services, requests_per_s: perSecond };
      process.stdout.write(`${JSON.stringify(line)}\n`);
    }
}
