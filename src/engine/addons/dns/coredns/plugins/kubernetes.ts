/** kubernetes: names of Services, endpoints and Pods. Models plugin/kubernetes/handler.go. */
import { closestZone } from '../../../../../kube/resolver/domain-name.ts';
import type { DnsRecord } from '../../../../../kube/resolver/types.ts';
import type { KubernetesConfig } from '../config.ts';
import {
  addressRecords,
  type RecordQuery,
  cnameRecords,
  type RecordLookup,
  nsRecords,
  ptrRecords,
  srvRecords,
  txtRecords,
} from '../kubernetes/records.ts';
import { replyTo } from '../reply.ts';
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

const SOA_TTL_MAX_IN_SECONDS = 300;

function soaOf({ config, index, zone }: RecordQuery): DnsRecord {
  const { ttlInSeconds } = config;
  return {
    name: zone,
    type: 'SOA',
    ttlInSeconds: Math.min(ttlInSeconds, SOA_TTL_MAX_IN_SECONDS),
    data: `ns.dns.${zone} hostmaster.${zone} ${index.serial} 7200 1800 86400 ${ttlInSeconds}`,
  };
}

/** TXT answers live for eight hours, whatever `ttl` says. */
const TXT_TTL_IN_SECONDS = 28_800;

function find(asked: RecordQuery, type: string): RecordLookup {
  switch (type) {
    case 'A':
    case 'AAAA':
      return addressRecords(asked, type);
    case 'CNAME':
      return cnameRecords(asked);
    case 'PTR':
      return ptrRecords(asked);
    case 'SRV':
      return srvRecords(asked);
    case 'TXT': {
      const found = txtRecords(asked);
      if (found === 'missing') return found;
      return { answers: found.answers.map((record) => ({ ...record, ttlInSeconds: TXT_TTL_IN_SECONDS })) };
    }
    case 'SOA':
      return { answers: asked.name === asked.zone ? [soaOf(asked)] : [] };
    default: {
      if (type === 'NS' && asked.name.toLowerCase() === asked.zone) return nsRecords(asked);
      // Whether the name exists is all that can be said of other types.
      return addressRecords(asked, 'A') === 'missing' ? 'missing' : { answers: [] };
    }
  }
}

export function serveKubernetes(
  config: KubernetesConfig,
  request: DnsRequest,
  next: Next,
  run: Run,
): Outcome {
  const { message } = request;
  const { name = '.', type = '' } = message.questions[0] ?? {};
  const matched = closestZone(config.zones, name);
  if (matched === undefined) return next(request);
  if (type === 'AXFR' || type === 'IXFR') return { kind: 'failed', rcode: 'REFUSED', error: null };
  const { cluster, localIps, hasSynced } = run.server;
  const asked: RecordQuery = {
    config,
    index: cluster,
    localIps,
    name,
    zone: name.slice(name.length - matched.length),
    lookUp: (other, otherType) => run.lookUp(request, other, otherType),
  };
  const found = find(asked, type);
  if (found === 'missing' && closestZone(config.fallthrough, name) !== undefined) return next(request);
  if (found === 'missing' || found.answers.length === 0) {
    const rcode = found !== 'missing' ? 'NOERROR' : hasSynced ? 'NXDOMAIN' : 'SERVFAIL';
    return {
      kind: 'written',
      message: replyTo(message, rcode, { isAuthoritative: true, authorities: [soaOf(asked)] }),
    };
  }
  return { kind: 'written', message: replyTo(message, 'NOERROR', { ...found, isAuthoritative: true }) };
}
