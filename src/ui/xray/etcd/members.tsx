import { Check, TriangleAlert } from 'lucide-react';
import { etcdMembershipOf, isRunningVoter } from '../../../protocol/etcd-membership.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { useText } from '../../kit/i18n.ts';
import { useFaults, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { useIsGuided } from '../frame/frame.tsx';
import css from './etcd-xray.module.css';
import { MemberCard } from './member-card.tsx';
import { memberFaultsOf, quorumOf } from './quorum.ts';
import { Revisions } from './revisions.tsx';

/** The members with their Raft roles and logs. Lessons have room for the revisions only in their own view. */
export function Members({ members }: { readonly members: readonly RosterEntry[] }) {
  const t = useText();
  const ids = members.map((m) => m.id);
  const faults = useFaults();
  const isGuided = useIsGuided();
  const { running, voters } = useThrottledAtPlayhead((trace, us) => {
    const membership = etcdMembershipOf(ids, (id) => trace.viewStateAt(id, us));
    return { running: ids.filter((id) => isRunningVoter(membership, id)), voters: membership.voters.length };
  });
  const voting = members.filter(({ id }) => running.includes(id));
  const { group, hasQuorum, text } = quorumOf(voting, faults, voters);
  const Mark = hasQuorum ? Check : TriangleAlert;
  return (
    <>
      <section className={css.cluster} aria-label={t('xray.etcd.members')}>
        <div
          className={css.members}
          data-subject="members"
          data-many={members.length > 3}
          style={{ gridTemplateColumns: `repeat(${members.length}, minmax(0, 1fr))` }}
        >
          {members.map((member, i) => (
            <div
              key={member.id}
              className={css.frame}
              data-in={group.has(member.id)}
              data-joins={i > 0 && group.has(member.id) && group.has(ids[i - 1] ?? '')}
            >
              <MemberCard part={member.id} place={member.machine} faults={memberFaultsOf(member, faults)} />
            </div>
          ))}
        </div>
        <p className={css.quorum} data-good={hasQuorum} data-subject="quorum">
          <Mark size={14} aria-hidden />
          {t.say(text)}
        </p>
      </section>
      {!isGuided && <Revisions members={ids} rowsMax={5} />}
    </>
  );
}
