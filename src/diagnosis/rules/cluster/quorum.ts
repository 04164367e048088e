import { etcdMembershipOf, isRunningVoter } from '../../../protocol/etcd-membership.ts';
import { type ActiveFault, isOnLink } from '../../../protocol/fault.ts';
import type { Fix, RootCause } from '../../chain.ts';
import { causeAt } from '../../findings.ts';
import { codeList } from '../../objects.ts';
import { lastingFaults, outagesOf } from '../../outages.ts';
import { perSnapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { etcdPartsOf } from './etcd.ts';

interface LostQuorum {
  readonly down: readonly string[];
  readonly counts: { readonly up: number; readonly total: number; readonly needed: number };
  readonly faults: readonly ActiveFault[];
  readonly rootCause: RootCause;
  readonly fix: Fix;
}

/** Undefined while some etcd member can reach a majority. */
export const quorumOf = perSnapshot((snapshot): LostQuorum | undefined => {
  if (lastingFaults(snapshot).length === 0) return undefined;
  const membership = etcdMembershipOf(etcdPartsOf(snapshot), (part) => snapshot.trace?.viewStateOf(part));
  const members = membership.voters;
  const running = members.filter(
    (member) => isRunningVoter(membership, member) && outagesOf(member, snapshot).length === 0,
  );
  const cutsBetween = (a: string, b: string) =>
    a === b
      ? []
      : lastingFaults(snapshot).filter(({ fault }) => fault.kind === 'cut' && isOnLink(fault, a, b));
  const groups = running.map((member) => running.filter((other) => cutsBetween(member, other).length === 0));
  const largest = groups.reduce((a, b) => (b.length > a.length ? b : a), []);
  const counts = { up: largest.length, total: members.length, needed: Math.floor(members.length / 2) + 1 };
  if (members.length === 0 || counts.up >= counts.needed) return undefined;
  const down = members.filter((member) => !largest.includes(member));
  const faults = [
    ...new Set(
      down.flatMap((member) => [
        ...outagesOf(member, snapshot),
        ...running.flatMap((other) => cutsBetween(member, other)),
      ]),
    ),
  ];
  if (faults.length === 0) return undefined;
  const params = { ...counts, members: codeList(down), value: down.join() };
  return {
    down,
    counts,
    faults,
    rootCause: causeAt(down[0] ?? '', text('cause.quorum', params)),
    fix: {
      title: text('fix.quorum', params),
      actions: [{ kind: 'faults', begin: [], heal: faults.map(({ id }) => id) }],
    },
  };
});
