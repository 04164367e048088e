/** What a DNS query got back, as short as a packet's label. */
import type { Service } from '../../../kube/types/service.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../trace-window.ts';
import type { Connection } from './connection.ts';
import { followQuery } from './dns-queries.ts';

const isAddress = (text: string): boolean => /^\d+(?:\.\d+){3}$/.test(text);

/** That of the Service whose name is queried, if it has one. */
export function clusterIpOf(trace: TraceWindow, query: HopEvent): string | undefined {
  const [, name, namespace] = /^([^.]+)\.([^.]+)\.svc\./.exec(query.label) ?? [];
  const service = trace.objectAt(`services/${namespace}/${name}`, query.atUs)?.object as Service | undefined;
  return [service?.spec.clusterIP ?? ''].find(isAddress);
}

/** The first address and the count of the others, else the response code. Empty without a response. */
export function dnsAnswerOf(trace: TraceWindow, { first, answer }: Connection): string {
  if (answer?.verb !== 'NOERROR') return answer?.verb ?? '';
  const [address, ...others] = followQuery(trace, first, answer.dueAtUs).records?.filter(isAddress) ?? [];
  if (others.length > 0) return `${address} +${others.length}`;
  return address ?? clusterIpOf(trace, first) ?? answer.verb;
}
