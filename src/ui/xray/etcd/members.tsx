import { Check, TriangleAlert } from 'lucide-react';
import type { RosterEntry } from '../../../protocol/update.ts';
import { useText } from '../../kit/i18n.ts';
import { useFaults } from '../../session/hooks.ts';
import { useWidth } from '../../kit/resize.ts';
import { useIsGuided } from '../frame/frame.tsx';
import css from './etcd-xray.module.css';
import { MemberCard } from './member-card.tsx';
import { MemberLinks } from './member-links.tsx';
import { memberFaultsOf, largestConnectedGroup } from './quorum.ts';
import { Revisions } from './revisions.tsx';

/** The members with their Raft roles, logs and links. Lessons have room for the revisions only in their own view. */
export function Members({ members }: { readonly members: readonly RosterEntry[] }) {
  const t = useText();
  const ids = members.map((m) => m.id);
  const faults = useFaults();
  const isGuided = useIsGuided();
  const hearing = largestConnectedGroup(members, faults);
  const majority = Math.floor(members.length / 2) + 1;
  const goesOn = hearing.size >= majority;
  const { ref, width } = useWidth<HTMLDivElement>(1200);
  const Mark = goesOn ? Check : TriangleAlert;
  return (
    <>
      <section ref={ref} className={css.cluster} aria-label={t('xray.etcd.members')}>
        <MemberLinks members={ids} width={width} />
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
              data-in={hearing.has(member.id)}
              data-joins={i > 0 && hearing.has(member.id) && hearing.has(ids[i - 1] ?? '')}
            >
              <MemberCard part={member.id} place={member.machine} faults={memberFaultsOf(member, faults)} />
            </div>
          ))}
        </div>
        <p className={css.quorum} data-good={goesOn} data-subject="quorum">
          <Mark size={14} aria-hidden />
          {t(goesOn ? 'xray.etcd.quorum' : 'xray.etcd.noQuorum', {
            hearing: hearing.size,
            all: members.length,
            majority,
          })}
        </p>
      </section>
      {!isGuided && <Revisions members={ids} rowsMax={5} />}
    </>
  );
}
