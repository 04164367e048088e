/** loop: CoreDNS asks itself for a name of its own making; when that comes back more than twice, its upstream leads back to it. Models plugin/loop/loop.go. */
import type { LoopConfig } from '../config.ts';
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

const SEEN_MAX = 2;

export function serveLoop({ zone }: LoopConfig, request: DnsRequest, next: Next, run: Run): Outcome {
  const loop = run.loops.get(zone);
  const { name = '.', type = '' } = request.message.questions[0] ?? {};
  if (type !== 'HINFO' || loop === undefined || loop.name !== name.toLowerCase()) return next(request);
  const seen = loop.seen + 1;
  run.loops = run.loops.with(zone, { name: loop.name, seen });
  if (seen <= SEEN_MAX) return next(request);
  const { ip, port } = request.client;
  run.fatal = `[FATAL] plugin/loop: Loop (${ip}:${port} -> :${request.port}) detected for zone "${zone}", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${loop.name}"`;
  return { kind: 'failed', rcode: 'SERVFAIL', error: null };
}
