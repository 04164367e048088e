/** Each member's role and election timer, and whether enough of them run. */
import { Check, Hand, X, Zap } from 'lucide-react';
import { rect } from '../../../../diagram/geometry.ts';
import { type Translate, useText } from '../../../../kit/i18n.ts';
import { iconOf } from '../../../../kit/part-icon.tsx';
import { Box, Fade, Icon, Label, mix } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { PartTarget } from '../../../stage/canvas/target.tsx';
import { AVATAR_X, rowsOf } from '../layout.ts';
import { type Member, quorumSizeOf, TIMEOUT_MAX_IN_US } from '../model/members.ts';
import type { Pose } from '../model/motion.ts';
import { GOOD, RAFT } from './shapes.tsx';

const ROLE_COLOURS = { Leader: 'var(--now)', Candidate: RAFT, PreCandidate: RAFT, Follower: 'var(--t2)' };
const ROLE_ICONS = {
  Leader: iconOf('leader'),
  Candidate: Hand,
  PreCandidate: Hand,
  Follower: iconOf('etcd'),
};

const roleText = (t: Translate, { down, role, term }: Member): string =>
  down ? t(`canvas.fault.${down}`) : t(`raft.role.${role}`, { term });

interface MembersProps {
  readonly pose: Pose;
  readonly showsTimers: boolean;
}

function MemberRow({ pose, showsTimers, row }: MembersProps & { readonly row: number }) {
  const t = useText();
  const member = pose.members[row] as Member;
  const blend = (valueOf: (one: Member) => number | boolean) =>
    pose.blend(({ members }) => Number(valueOf(members[row] as Member)));
  const [down, leads] = [blend((one) => one.down !== null), blend(({ role }) => role === 'Leader')];
  const leftInUs = blend((one) => one.leftInUs);
  const y = rowsOf(pose.members.length).yOf(row);
  const centre = { cx: AVATAR_X, cy: y };
  const isLeader = member.role === 'Leader';
  // A pre-candidate's timer starts again, which would hide that it expired first.
  const isTiming = showsTimers && !member.down && (member.role === 'Follower' || member.role === 'Candidate');
  const colour = member.down ? FAILED : ROLE_COLOURS[member.role];
  const label = t('canvas.label.member', { name: member.id, word: roleText(t, member) });
  return (
    <PartTarget part={member.id} box={rect(AVATAR_X - 42, y - 41, 266, 82)} label={label}>
      <circle
        {...centre}
        r={29}
        fill={mix(mix('var(--s3)', 'var(--now)', leads), mix('var(--s2)', FAILED, 0.2), down)}
        stroke={member.down ? FAILED : undefined}
        strokeWidth={2}
        strokeDasharray="5 6"
      />
      {isTiming ? (
        <Label x={AVATAR_X} y={y} size={20} weight={600} anchor="middle">
          {t('raft.seconds', { seconds: (leftInUs / 1_000_000).toFixed(1) })}
        </Label>
      ) : (
        <Icon
          icon={member.down ? Zap : ROLE_ICONS[member.role]}
          x={AVATAR_X}
          y={y}
          size={28}
          colour={isLeader ? 'var(--nowink)' : colour}
        />
      )}
      <Fade opacity={(1 - down) * (1 - leads)}>
        <circle {...centre} r={37} stroke="var(--line)" strokeWidth={7} />
        <circle
          {...centre}
          r={37}
          stroke={isTiming ? RAFT : 'var(--line3)'}
          strokeWidth={7}
          pathLength={1}
          strokeDasharray={`${leftInUs / TIMEOUT_MAX_IN_US} 1`}
          transform={`rotate(-90 ${AVATAR_X} ${y})`}
        />
      </Fade>
      <Label x={AVATAR_X + 52} y={y - 14} size={24} weight={600} fill={mix('var(--t1)', 'var(--t3)', down)}>
        {member.id}
      </Label>
      <Label x={AVATAR_X + 52} y={y + 15} size={20} fill={colour}>
        {roleText(t, member)}
      </Label>
    </PartTarget>
  );
}

export function Members(props: MembersProps) {
  const t = useText();
  return (
    <g data-subject="raft:members">
      {props.pose.members.map(({ id }, row) => (
        <MemberRow key={id} row={row} {...props} />
      ))}
      {props.showsTimers && (
        <g data-subject="raft:timers">
          <Label x={AVATAR_X} y={66} size={20} anchor="middle" fill={RAFT}>
            {t('raft.timer')}
          </Label>
        </g>
      )}
    </g>
  );
}

/** The running members are stacked against the line that a quorum must reach. */
export function Quorum({ pose }: { readonly pose: Pose }) {
  const t = useText();
  const all = pose.members.length;
  const running = pose.blend(({ members }) => members.filter(({ down }) => down === null).length);
  const [count, quorum] = [Math.round(running), quorumSizeOf(all)];
  const colour = count >= quorum ? GOOD : FAILED;
  const card = rect(876, 14, 262, rowsOf(all).height - 28);
  const bottom = card.y + card.height - 56;
  const pitch = (card.height - 106) / all;
  const lineY = bottom - quorum * pitch;
  return (
    <g data-subject="raft:quorum">
      <Box box={card} radius={12} fill="var(--s1)" stroke="var(--line2)" strokeWidth={1.5} />
      <Label x={card.x + 20} y={card.y + 28} size={22} weight={600}>
        {t('raft.running', { count, all })}
      </Label>
      {pose.members.map(({ id }, i) => {
        const box = rect(card.x + 20, bottom - (i + 1) * pitch + 5, 84, pitch - 10);
        return (
          <g key={id}>
            <Box box={box} stroke="var(--line3)" strokeWidth={1.5} strokeDasharray="4 6" />
            <Fade opacity={running - i}>
              <Box box={box} fill={mix('var(--s1)', colour, 0.35)} stroke={colour} strokeWidth={2} />
              <Icon
                icon={iconOf('etcd')}
                x={box.x + 42}
                y={box.y + box.height / 2}
                size={26}
                colour="var(--t1)"
              />
            </Fade>
          </g>
        );
      })}
      <path d={`M${card.x + 12} ${lineY}h${card.width - 24}`} stroke="var(--now)" strokeWidth={3} />
      <Label
        x={card.x + card.width - 14}
        y={lineY + 20}
        size={20}
        weight={600}
        anchor="end"
        fill="var(--now)"
      >
        {t('raft.quorum', { quorum })}
      </Label>
      <Icon icon={count >= quorum ? Check : X} x={card.x + 30} y={bottom + 28} size={26} colour={colour} />
      <Label x={card.x + 50} y={bottom + 28} size={22} weight={600} fill={colour}>
        {t(count >= quorum ? 'raft.hasQuorum' : 'raft.noQuorum')}
      </Label>
    </g>
  );
}
