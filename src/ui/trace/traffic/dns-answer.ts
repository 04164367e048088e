/** What a DNS query got back, as short as a packet's label. */
import type { Service } from '../../../kube/types/service.ts';
import type { TraceWindow } from '../trace-window.ts';
import type { Connection } from './connection.ts';

/** The ClusterIP for a Service's name, else the response code. Empty without a response. */
export function dnsAnswerOf(trace: TraceWindow, { first, answer }: Connection): string {
  if (answer?.verb !== 'NOERROR') return answer?.verb ?? '';
  const [, name, namespace] = /^([^.]+)\.([^.]+)\.svc\./.exec(first.label) ?? [];
  const service = trace.objectAt(`services/${namespace}/${name}`, first.atUs)?.object as Service | undefined;
  const address = service?.spec.clusterIP ?? '';
  return /^\d/.test(address) ? address : answer.verb;
}
