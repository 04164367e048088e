/**
 * Parses a name below the zone: `_http._tcp.web.default.svc`, `db-0.db.default.svc`, `10-0-0-1.default.pod`.
 * Models plugin/kubernetes/parse.go.
 */
import { labelsOf } from '../../../../../kube/resolver/domain-name.ts';

export interface RecordRequest {
  /** Empty for the zone itself and for `svc` and `pod` alone: such names exist and hold nothing. */
  readonly kind: 'svc' | 'pod' | '';
  readonly namespace: string;
  /** Name of the Service, or the address of a Pod with dashes. */
  readonly name: string;
  readonly endpoint: string;
  readonly port: string;
  readonly protocol: string;
}

const NOTHING: RecordRequest = { kind: '', namespace: '', name: '', endpoint: '', port: '', protocol: '' };

const plain = (label: string) => (label.startsWith('_') ? label.slice(1) : label);

/** Undefined for a name that cannot exist. */
export function parseRecordRequest(name: string, zone: string): RecordRequest | undefined {
  const labels = labelsOf(name).slice(0, labelsOf(name).length - labelsOf(zone).length);
  const [kind, namespace = '', service = '', ...rest] = [...labels].reverse();
  if (kind === undefined) return NOTHING;
  if (kind !== 'svc' && kind !== 'pod') return undefined;
  if (labels.length === 1) return NOTHING;
  if (rest.length > 2) return undefined;
  const [first = '', second] = rest;
  const wanted = { ...NOTHING, kind, namespace, name: service } as const;
  return second === undefined
    ? { ...wanted, endpoint: first }
    : { ...wanted, protocol: plain(first), port: plain(second) };
}
