import { Check, TriangleAlert } from 'lucide-react';
import { etcdMembershipOf, isRunningVoter } from '../../../protocol/etcd-membership.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { useText } from '../../kit/i18n.ts';
import { useFaults, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { Card } from '../generic/card.tsx';
import { Table } from '../generic/table.tsx';
import css from './etcd-xray.module.css';
import { MemberRow } from './member-row.tsx';
import { memberFaultsOf, quorumOf } from './quorum.ts';

/** The members with their Raft roles and logs. */
export function Members({ members }: { readonly members: readonly RosterEntry[] }) {
  const t = useText();
  const ids = members.map((m) => m.id);
  const faults = useFaults();
  const { running, voters } = useThrottledAtPlayhead((trace, us) => {
    const membership = etcdMembershipOf(ids, (id) => trace.viewStateAt(id, us));
    return { running: ids.filter((id) => isRunningVoter(membership, id)), voters: membership.voters.length };
  });
  const voting = members.filter(({ id }) => running.includes(id));
  const { group, hasQuorum, text } = quorumOf(voting, faults, voters);
  const Mark = hasQuorum ? Check : TriangleAlert;
  return (
    <Card title={t('xray.etcd.members')}>
      <p className={css.quorum} data-good={hasQuorum}>
        <Mark size={14} aria-hidden />
        {t.say(text)}
      </p>
      <Table
        columns={[t('xray.etcd.member'), t('xray.etcd.chart'), t('xray.timers'), t('xray.etcd.log'), 'WAL']}
      >
        {members.map((member) => (
          <MemberRow
            key={member.id}
            part={member.id}
            place={member.machine}
            faults={memberFaultsOf(member, faults)}
            isConnected={group.has(member.id)}
          />
        ))}
      </Table>
    </Card>
  );
}
