/** prometheus: counts questions and answers. Models plugin/metrics/handler.go and vars/report.go. */
import { closestZone } from '../../../../../kube/resolver/domain-name.ts';
import type { PrometheusConfig } from '../config.ts';
import { count, type Next, type Outcome, type Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

/** Types that are counted by name. */
const TYPES = new Set(
  'AAAA A CNAME DNSKEY DS MX NSEC3 NSEC NS PTR RRSIG SOA SRV TXT HTTPS IXFR AXFR ANY'.split(' '),
);

/** `behind` is the plugin that the request goes to next: to it every answer is put down. */
export function servePrometheus(
  { zones }: PrometheusConfig,
  request: DnsRequest,
  next: Next,
  run: Run,
  behind: string,
): Outcome {
  const outcome = next(request);
  const { message, transport, client, port } = request;
  const [question] = message.questions;
  const zone = closestZone(zones, question?.name ?? '.') ?? '.';
  const type = TYPES.has(question?.type ?? '') ? question?.type : 'other';
  const where = `server="dns://:${port}"`;
  const rcode = outcome.kind === 'written' ? outcome.message.rcode : outcome.rcode;
  const plugin = outcome.kind === 'written' ? behind : '';
  if (message.edns?.isDnssecOk) count(run, `coredns_dns_do_requests_total{${where},view="",zone="${zone}"}`);
  count(
    run,
    `coredns_dns_requests_total{family="${client.ip.includes(':') ? 2 : 1}",proto="${transport}",${where},type="${type}",view="",zone="${zone}"}`,
  );
  count(
    run,
    `coredns_dns_responses_total{plugin="${plugin}",rcode="${rcode}",${where},view="",zone="${zone}"}`,
  );
  return outcome;
}
