/** The messages by which rules get into a kernel: a change that kube-proxy or the policy agent receives, and its write. */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** The other netlink requests only read, or maintain the jumps into the chains. */
const WRITES: ReadonlySet<string> = new Set(['iptables-restore', 'nft', 'batch']);

export const lastWriteOf = ({ hops }: TraceWindow, writer: PartId, us: number): HopEvent | undefined =>
  hops.findLast(({ from, verb, atUs }) => from === writer && atUs <= us && WRITES.has(verb));

/** The latest watch event about one of the objects, or the latest list of one of their resources. */
export function lastChangeTo(
  trace: TraceWindow,
  writer: PartId,
  keys: readonly string[],
  us: number,
): HopEvent | undefined {
  const resources = keys.map((key) => key.split(/[./]/)[0]);
  const isList = ({ exchange }: HopEvent) => {
    const { label = '' } = trace.hopById(exchange) ?? {};
    return resources.includes(resourceOf(label)) && !/[?&]watch=/.test(label);
  };
  return trace.hops.findLast(
    (hop) =>
      hop.to === writer &&
      hop.wire === 'http' &&
      hop.atUs <= us &&
      (hop.role === 'event' ? keys.includes(hop.subject) : hop.verb === '200' && isList(hop)),
  );
}
