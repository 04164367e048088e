/** The network between the opened nodes, its cuts, and what lies outside the cluster. */
import { Globe, Scissors, UsersRound } from 'lucide-react';
import { ease } from '../../../../diagram/easing.ts';
import { centreOf, point } from '../../../../diagram/geometry.ts';
import { useText } from '../../../../kit/i18n.ts';
import type { StoryStep } from '../../../../narration/story-step.ts';
import { useFaults } from '../../../../session/hooks.ts';
import { CLIENTS } from '../../../../trace/traffic/traffic-log.ts';
import { subjectAttribute } from '../../../../kit/subject.ts';
import { Box, Icon, Label, Place } from '../../../shapes/basics.tsx';
import { FAILED, WELL } from '../../../shapes/block.tsx';
import { isSevered } from '../../model/severed.ts';
import { routeOf } from '../model/paths.ts';
import type { PacketPicture } from '../model/picture.ts';
import { AT, cutOf, hasOutside, linkXOf, TEXT, WIDTH, within } from '../model/stage.ts';

interface NetworkProps {
  readonly picture: PacketPicture;
  /** A cut that was made during the step grows with its progress. One made at its hold belongs to the next step. */
  readonly storyStep: StoryStep;
  readonly progress: number;
}

export function Network({ picture, storyStep, progress }: NetworkProps) {
  const { rows, outside, step } = picture;
  const t = useText();
  const active = useFaults();
  const faultsBefore = (us: number) => active.flatMap(({ fault, sinceUs }) => (sinceUs < us ? [fault] : []));
  const [older, faults] = [faultsBefore(Math.floor(storyStep.atUs)), faultsBefore(storyStep.standUs)];
  const links = rows.flatMap((a, i) =>
    rows.slice(i + 1).map((b) => ({ a, b, ends: [`kernel/${a.node}`, `kernel/${b.node}`] as const })),
  );
  const { x, y } = centreOf(outside);
  const isClient = step.connection?.client === '';
  return (
    <>
      {links.map(({ a, b, ends }) => {
        const [from, to] = [within(a, WIDTH, AT.laneY), within(b, WIDTH, AT.laneY)];
        const linkX = linkXOf(picture, a, b);
        const route = routeOf([from, point(linkX, from.y), point(linkX, to.y), to]);
        return (
          <g key={ends.join()} data-subject={subjectAttribute(ends.join('~'))}>
            <path d={route.pathTo(1)} stroke="var(--line3)" strokeWidth={1.5} />
            {isSevered([ends], faults) && (
              <path d={route.pathTo(1)} stroke={FAILED} strokeWidth={4} strokeDasharray="6 9" />
            )}
          </g>
        );
      })}
      {links
        .filter(({ ends }) => isSevered([ends], faults))
        .map(({ a, b, ends }) => (
          <Place
            key={ends.join()}
            at={cutOf(picture, a, b)}
            scale={isSevered([ends], older) ? 1 : ease(progress, 0.1, 0.6)}
          >
            <circle r={19} fill={WELL} stroke={FAILED} strokeWidth={2} />
            <Icon icon={Scissors} x={0} y={0} size={22} colour={FAILED} />
          </Place>
        ))}
      {hasOutside(step) && (
        <g data-subject={CLIENTS}>
          <Box box={outside} radius={14} fill="var(--s2)" stroke="var(--line2)" />
          <Icon icon={isClient ? UsersRound : Globe} x={x} y={y - 16} size={28} />
          <Label x={x} y={y + 19} size={TEXT} weight={600} anchor="middle">
            {t(isClient ? 'packet.clients' : 'packet.outside')}
          </Label>
        </g>
      )}
    </>
  );
}
