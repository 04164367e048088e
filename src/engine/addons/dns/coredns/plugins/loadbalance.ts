/** loadbalance: addresses in another order each time, behind all other records. Models plugin/loadbalance/loadbalance.go. */
import type { DnsRecord } from '../../../../../kube/resolver/types.ts';
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

const ADDRESSES = ['A', 'AAAA'];

function shuffled(records: readonly DnsRecord[], chance: () => number): readonly DnsRecord[] {
  const mixed = [...records];
  for (let i = 0; i < mixed.length - 1; i += 1) {
    const other = i + Math.floor(chance() * (mixed.length - i));
    [mixed[i], mixed[other]] = [mixed[other] as DnsRecord, mixed[i] as DnsRecord];
  }
  return mixed;
}

function balanced(records: readonly DnsRecord[], chance: () => number): readonly DnsRecord[] {
  if (records.length < 2) return records;
  const of = (isWanted: (type: string) => boolean) => records.filter(({ type }) => isWanted(type));
  return [
    ...of((type) => type === 'CNAME'),
    ...of((type) => type !== 'CNAME' && type !== 'MX' && !ADDRESSES.includes(type)),
    ...shuffled(
      of((type) => ADDRESSES.includes(type)),
      chance,
    ),
    ...shuffled(
      of((type) => type === 'MX'),
      chance,
    ),
  ];
}

export function serveLoadBalance(request: DnsRequest, next: Next, { chance }: Run): Outcome {
  const outcome = next(request);
  if (outcome.kind === 'failed' || outcome.message.rcode !== 'NOERROR') return outcome;
  const { message } = outcome;
  return {
    kind: 'written',
    message: {
      ...message,
      answers: balanced(message.answers, chance),
      authorities: balanced(message.authorities, chance),
      additionals: balanced(message.additionals, chance),
    },
  };
}
