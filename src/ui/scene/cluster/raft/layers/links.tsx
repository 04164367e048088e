/** The leader's heartbeats, and the links that have a fault or are a subject. */
import { Scissors } from 'lucide-react';
import { type Fault, isOnLink } from '../../../../../protocol/fault.ts';
import { ramp } from '../../../../diagram/easing.ts';
import type { Point } from '../../../../diagram/geometry.ts';
import { routeThrough } from '../../../../diagram/route.ts';
import { useText } from '../../../../kit/i18n.ts';
import { subjectAttribute } from '../../../../kit/subject.ts';
import { Fade, Icon, Label } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { linkFaultWordOf } from '../../model/link-fault.ts';
import { isSevered, type Pair } from '../../model/severed.ts';
import { marginPath, rowsOf } from '../layout.ts';
import { leaderOf } from '../model/members.ts';
import { isVote } from '../model/messages.ts';
import type { Pose } from '../model/motion.ts';
import { Pill, RAFT } from './shapes.tsx';

interface LinkProps {
  readonly ends: Pair;
  readonly points: readonly Point[];
  readonly faults: readonly Fault[];
  readonly isNamed: boolean;
  readonly hasHeartbeats: boolean;
}

function Link({ ends, points, faults, isNamed, hasHeartbeats }: LinkProps) {
  const t = useText();
  const isCut = isSevered([ends], faults);
  const fault = faults.find((one) => isOnLink(one, ...ends));
  if (!(isCut || fault || isNamed || hasHeartbeats)) return null;
  const route = routeThrough(points, 12);
  const middle = route.at(0.5);
  const colour = fault ? 'var(--st-warning)' : isNamed ? RAFT : 'var(--line3)';
  return (
    <g data-subject={subjectAttribute(ends.join('~'))}>
      {isCut ? (
        <>
          <path d={route.pathTo(1)} stroke={FAILED} strokeWidth={3} strokeDasharray="3 9" />
          <circle cx={middle.x} cy={middle.y} r={20} fill="var(--s2)" stroke={FAILED} strokeWidth={2} />
          <Icon icon={Scissors} {...middle} size={24} colour={FAILED} />
        </>
      ) : (
        <>
          <Trail route={route} share={1} colour={colour} hasHead={hasHeartbeats} />
          {fault && <Pill at={middle} text={linkFaultWordOf(t, fault)} colour={colour} />}
        </>
      )}
    </g>
  );
}

export function Links({ pose, named }: { readonly pose: Pose; readonly named: readonly string[] }) {
  const t = useText();
  const { members, motion } = pose;
  const { yOf, height } = rowsOf(members.length);
  const leader = leaderOf(members);
  // Votes travel in the same margin.
  const opacity = 1 - ramp(pose.shareOf(motion.rounds.flat().find(isVote)), 0, 0.2);
  const links = members.flatMap((a, i) =>
    members.slice(i + 1).map((b, skipped) => {
      const inset = skipped === 0 ? 12 : -8;
      const [top, bottom] = [yOf(i) + inset, yOf(i + 1 + skipped) - inset];
      const x = skipped === 0 ? 88 : Math.max(16, 66 - 24 * skipped);
      return (
        <Link
          key={`${a.id}~${b.id}`}
          ends={[a.id, b.id]}
          points={b === leader ? marginPath(bottom, top, x) : marginPath(top, bottom, x)}
          faults={motion.faults}
          isNamed={named.includes(`${a.id}~${b.id}`) || named.includes(`${b.id}~${a.id}`)}
          hasHeartbeats={(a === leader || b === leader) && !a.down && !b.down}
        />
      );
    }),
  );
  return (
    <Fade opacity={opacity}>
      {links}
      {leader && members.some((one) => one !== leader && !one.down) && (
        <Label x={18} y={height - 22} size={20} fill="var(--t3)">
          {t('raft.heartbeats')}
        </Label>
      )}
    </Fade>
  );
}
