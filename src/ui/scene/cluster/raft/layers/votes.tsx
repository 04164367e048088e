/** Vote requests and responses in the left margin, and each candidate's count. */
import { Mail } from 'lucide-react';
import type { HopEvent } from '../../../../../protocol/trace.ts';
import { ramp } from '../../../../diagram/easing.ts';
import { point, rectAround } from '../../../../diagram/geometry.ts';
import { routeThrough } from '../../../../diagram/route.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Box, Fade, Icon } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { marginPath, rowsOf, slotX } from '../layout.ts';
import { isGranted, isVote } from '../model/messages.ts';
import { NEWEST_SLOT, type Pose } from '../model/motion.ts';
import { Arrow, GOOD, Pill, RAFT, StepNumber, Tally } from './shapes.tsx';

const isResponse = ({ verb }: HopEvent): boolean => verb.endsWith('Resp');

function Vote({
  pose,
  hop,
  round,
}: {
  readonly pose: Pose;
  readonly hop: HopEvent;
  readonly round: readonly HopEvent[];
}) {
  const t = useText();
  const { yOf } = rowsOf(pose.members.length);
  const yOfMember = (member: string) => yOf(pose.members.findIndex(({ id }) => id === member));
  const [from, to, share] = [yOfMember(hop.from), yOfMember(hop.to), pose.shareOf(hop)];
  const direction = Math.sign(to - from);
  // Messages that cross keep to their own sides.
  const side = round.some((other) => other.from === hop.to) ? direction : 0;
  if (!isResponse(hop)) {
    const points = marginPath(
      from - (side === 0 ? 0 : 14 + 6 * side) * direction,
      to + (14 + 6 * side) * direction,
      30 - 7 * side,
    );
    const tip = routeThrough(points, 12).at(share);
    return (
      <>
        <Arrow points={points} share={share} colour={RAFT} />
        <Fade opacity={ramp(share, 0, 0.1) * ramp(share, 1, 0.9)}>
          <Box box={rectAround(tip, 38, 30)} radius={6} fill={RAFT} />
          <Icon icon={Mail} {...tip} size={24} colour="var(--nowink)" />
        </Fade>
      </>
    );
  }
  const colour = isGranted(hop) ? GOOD : FAILED;
  const inset = (side === 0 ? 16 : 10 - 5 * side) * direction;
  const isFar = Math.abs(to - from) > yOf(1) - yOf(0);
  const y = isFar ? from + 56 * direction : (from + to) / 2 - 16 * side;
  return (
    <>
      <Arrow
        points={marginPath(from + (side === 0 ? inset / 2 : inset), to - inset, 88 - 7 * side)}
        share={share}
        colour={colour}
      />
      <Fade opacity={ramp(share, 0.2, 0.5)}>
        <Pill at={point(88, y)} text={t(isGranted(hop) ? 'raft.yes' : 'raft.no')} colour={colour} />
      </Fade>
    </>
  );
}

export function Votes({ pose, hasTally }: { readonly pose: Pose; readonly hasTally: boolean }) {
  const t = useText();
  const { members, motion, shareOf } = pose;
  const { yOf, height } = rowsOf(members.length);
  const rounds = motion.rounds.filter((round) => round.some(isVote));
  const requests = rounds.filter((round) => !round.some(isResponse));
  const exchangeOf = (round: readonly HopEvent[]) =>
    requests.findLastIndex((one) => rounds.indexOf(one) <= rounds.indexOf(round));
  /** A new request replaces the exchange before it. */
  const opacityOf = (round: readonly HopEvent[]) => {
    const next = requests[exchangeOf(round) + 1]?.[0];
    return next && next.atUs <= motion.fromUs ? 0 : 1 - ramp(shareOf(next), 0, 0.3);
  };
  const granted = rounds.flat().filter((hop) => hop.verb === 'MsgVoteResp' && isGranted(hop));
  return (
    <g data-subject="raft:votes">
      {rounds.map((round) => (
        <Fade key={round[0]?.id} opacity={opacityOf(round)}>
          {round.map((hop) => (
            <Vote key={hop.id} {...{ pose, hop, round }} />
          ))}
          {requests.includes(round) && (
            <StepNumber
              x={30}
              y={height - 20}
              number={exchangeOf(round) + 1}
              share={shareOf(round[0])}
              colour={RAFT}
              text={round[0]?.verb.replace('Msg', '') ?? ''}
            />
          )}
        </Fade>
      ))}
      {members.map(({ id, role, term }, row) => {
        const own = granted.filter((hop) => hop.to === id && hop.label.startsWith(`term ${term} `));
        const count = 1 + own.filter((hop) => shareOf(hop) > 0.95).length;
        return (
          hasTally &&
          (role === 'Candidate' || (role === 'Leader' && own.length > 0)) && (
            <Tally
              key={id}
              x={slotX(NEWEST_SLOT) + 112}
              y={yOf(row)}
              count={count}
              of={members.length}
              text={t('raft.votes', { count })}
            />
          )
        );
      })}
    </g>
  );
}
