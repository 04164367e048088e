import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Who looks for connections that are long over finds them in the trace. */
const LOOKED_AT_MAX = 4_000;

const timeOf = (hop: HopEvent) => hop.atUs;

export const isOnNetwork = ({ wire, exchange }: HopEvent): boolean =>
  (wire === 'packet' || wire === 'syscall') && exchange !== 0;

/** The messages that brought the latest requests to a kernel up to an instant, the newest first. */
export function requestsThrough(
  trace: TraceWindow,
  kernel: PartId,
  us: number,
  max: number,
): readonly HopEvent[] {
  const found: HopEvent[] = [];
  const last = countUpTo(trace.hops, us, timeOf) - 1;
  for (let i = last; i >= 0 && i > last - LOOKED_AT_MAX && found.length < max; i -= 1) {
    const hop = trace.hops[i] as HopEvent;
    if (hop.to !== kernel || !isOnNetwork(hop) || hop.dueAtUs > us) continue;
    if (trace.byExchange(hop.exchange).find(({ to }) => to === kernel) === hop) found.push(hop);
  }
  return found;
}

const LOOKED_THROUGH = 12;

/** 2: its packet came for an address that no Pod has, so a rule had to choose one. 1: a program sent it, perhaps to a Service. 0: it knew its Pod. */
function promise({ wire, label }: HopEvent, isPod: (endpoint: string) => boolean): number {
  if (wire !== 'packet') return 1;
  return isPod(label.split(' → ').at(-1) ?? '') ? 0 : 2;
}

/** Of the latest requests to a kernel the last that its rules have most to say of. */
export function mostInformativeRequest(
  trace: TraceWindow,
  kernel: PartId,
  us: number,
  isPod: (endpoint: string) => boolean,
): HopEvent | undefined {
  const latest = requestsThrough(trace, kernel, us, LOOKED_THROUGH);
  const most = Math.max(0, ...latest.map((hop) => promise(hop, isPod)));
  return latest.find((hop) => promise(hop, isPod) === most);
}
