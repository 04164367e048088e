import { useEffect } from 'react';
import { observed, stateOf } from '../../../../protocol/evidence.ts';
import { heldPictureOf, type MemberLog, type ReplicatedEntry } from '../../../canvas/evidence/panel-link.ts';
import { useStable } from '../../../canvas/use-stable.ts';
import { useSession } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { etcdAt, isInMajority, type Replication } from './replication.ts';

export function replicatedEntryOf(
  trace: TraceWindow,
  replication: Replication,
  nameOf: (part: string) => string,
): ReplicatedEntry {
  const { index, leader, startUs, committedAtUs = startUs } = replication;
  const members = replication.members.map((write): MemberLog => {
    const { member, fsync } = write;
    return {
      part: member,
      name: nameOf(member),
      isLeader: member === leader,
      entry: isInMajority(write, replication) ? 'counted' : fsync === undefined ? 'missing' : 'late',
      // A log that takes an entry has all the earlier ones.
      lastIndex: fsync === undefined ? (etcdAt(trace, member, committedAtUs)?.lastIndex ?? 0) : index,
      evidence: fsync === undefined ? stateOf(member, committedAtUs) : observed(fsync),
    };
  });
  return { index, members: members.toSorted((a, b) => a.name.localeCompare(b.name)) };
}

/** Has the picture show etcd's members and their logs. */
export function useMembersInPicture(replication: Replication): void {
  const session = useSession();
  const store = heldPictureOf(session);
  const entry = useStable(replicatedEntryOf(session.trace, replication, usePartNames().nameOf));
  useEffect(() => {
    store.setState({ entry });
    return () => store.setState({ entry: undefined });
  }, [store, entry]);
}
