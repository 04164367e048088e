/** Sends the first packet of a connection through a kernel's netfilter hooks, as a node's network would. */
import type { Hook, PacketAtHook, PacketHead, HookResult } from '../../../node-kernel/netfilter.ts';

/** What the kernel's rules say at one hook; they may be changed by it. */
export type HookEvaluator = (packet: PacketAtHook) => Omit<HookResult<unknown>, 'rules' | 'asked'>;

/**
 * Where the packet ends: `10.244.0.1:8080`, with ` masqueraded` behind it when its source becomes the node's; or `drop`, `reject`. `isLocal` tells addresses of the node,
 * from which it may also come.
 */
export function tracePacket(
  ask: HookEvaluator,
  isLocal: (address: string) => boolean,
  source: string,
  destination: string,
  port: number,
): string {
  let head: PacketHead = { protocol: 'tcp', source, sourcePort: 40_000, destination, destinationPort: port };
  let mark = 0;
  let isDestinationTranslated = false;
  let isMasqueraded = false;
  const pass = (hook: Hook): string => {
    const passage = ask({ hook, head, mark, connection: 'NEW', isDestinationTranslated, from: '', to: '' });
    ({ mark } = passage);
    isMasqueraded ||= passage.isMasqueraded;
    if (passage.destination !== null) {
      const { address, port: number } = passage.destination;
      head = { ...head, destination: address, destinationPort: number };
      isDestinationTranslated = true;
    }
    return passage.verdict;
  };
  const hooks: readonly (() => Hook)[] = isLocal(source)
    ? [() => 'output', () => 'postrouting']
    : [() => 'prerouting', () => (isLocal(head.destination) ? 'input' : 'forward'), () => 'postrouting'];
  for (const hook of hooks) {
    const verdict = pass(hook());
    if (verdict !== 'accept') return verdict;
  }
  return `${head.destination}:${head.destinationPort}${isMasqueraded ? ' masqueraded' : ''}`;
}
