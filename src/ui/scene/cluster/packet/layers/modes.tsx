/** How each of kube-proxy's modes finds the request's Service among those of the cluster: by a scan, or in one lookup. */
import { Dice5, Mail, RotateCw } from 'lucide-react';
import { ease, glide, ramp } from '../../../../diagram/easing.ts';
import { lerp, lerpRect, point, type Rect, rect, rectAround, rightOf } from '../../../../diagram/geometry.ts';
import { useText } from '../../../../kit/i18n.ts';
import { useSession } from '../../../../session/hooks.ts';
import { Box, Fade, Icon, Label, mix, Place } from '../../../shapes/basics.tsx';
import { WELL } from '../../../shapes/block.tsx';
import { opacityOf, Trail } from '../../../shapes/component.tsx';
import { type ServiceTable, serviceTableAt, syncedAtUs } from '../model/kernel-tables.ts';
import { type Mode, MODES } from '../model/packet-step.ts';
import { routeOf } from '../model/paths.ts';
import { AT, lookupBoxOf, TEXT, WIDTH } from '../model/stage.ts';
import type { RequestMotionProps } from './motion.ts';
import { Capsule, INK, PACKET } from './shapes.tsx';

const NAMES = { iptables: 'iptables', ipvs: 'IPVS', nftables: 'nftables' } as const;
/** The names and the results take this much of a lane, and the entries get the rest. */
const SIDES_WIDTH = 400;
const CELLS_MAX = 60;
const LANE = { top: 66, height: 108 } as const;

interface LaneProps {
  readonly mode: Mode;
  readonly table: ServiceTable;
  readonly colour: string;
  readonly progress: number;
  readonly isLit: boolean;
  readonly width: number;
}

function Lane({ mode, table: { size, index }, colour, progress, isLit, width }: LaneProps) {
  const t = useText();
  const strip = rect(216, 44, width - SIDES_WIDTH, 44);
  const resultX = rightOf(strip) + 22;
  const entries = Math.max(size, index + 1);
  const count = Math.min(CELLS_MAX, entries);
  const [own, pitch] = [Math.floor((index * count) / entries), Math.min(64, strip.width / count)];
  const cellOf = (i: number): Rect => rect(strip.x + i * pitch, strip.y, pitch * 0.8, strip.height);
  const xOf = (i: number) => cellOf(i).x + pitch * 0.4;
  const [isScan, railY] = [mode === 'iptables', strip.y - 22];
  const found = isScan ? ramp(progress, 0, 0.85) : glide(progress, 0, 0.6);
  const stops = isScan
    ? Array.from({ length: own + 1 }, (_, i) => [
        point(xOf(i) - pitch / 2, railY),
        point(xOf(i), strip.y - 2),
      ]).flat()
    : [point(xOf(own), railY), point(xOf(own), strip.y - 2)];
  const route = routeOf([point(strip.x - 34, railY), ...stops]);
  const checked = isScan ? Math.max(1, Math.ceil(found * (index + 1))) : 1;
  const tip = route.at(found);
  return (
    <g opacity={opacityOf(Number(isLit))} data-subject={isLit ? `packet:${mode}` : undefined}>
      <Label x={24} y={36} size={28} weight={600}>
        {NAMES[mode]}
      </Label>
      <Label x={24} y={70} size={TEXT} fill="var(--t2)">
        {t(`packet.mode.${mode}`)}
      </Label>
      {Array.from({ length: count }, (_, i) => {
        const isRead = isScan && i < found * (own + 1);
        const fill =
          i === own
            ? mix('var(--s3)', colour, 0.35 + ramp(found, 0.95, 1))
            : mix('var(--s3)', PACKET, isRead ? 0.45 : 0);
        return <Box key={i} box={cellOf(i)} radius={4} fill={fill} stroke="var(--line2)" />;
      })}
      <Trail route={route} share={found} colour={PACKET} width={isScan && count > 12 ? 2 : 3} />
      <Fade opacity={ramp(found, 0, 0.05) * ramp(found, 1, 0.97)}>
        <Box box={rectAround(point(tip.x, railY), 34, 26)} radius={13} fill={PACKET} />
        <Icon icon={Mail} x={tip.x} y={railY} size={18} colour={INK} />
      </Fade>
      <Fade opacity={ramp(found, 0, 0.05)}>
        <Label x={resultX} y={36} size={26} weight={700} fill={PACKET}>
          {t(isScan ? 'packet.checks' : 'packet.lookups', { n: checked })}
        </Label>
      </Fade>
      <Fade opacity={ramp(progress, 0.85, 1)}>
        <Icon icon={mode === 'ipvs' ? RotateCw : Dice5} x={resultX + 10} y={70} size={20} />
        <Label x={resultX + 27} y={70} size={TEXT} fill="var(--t2)">
          {t(mode === 'ipvs' ? 'packet.roundRobin' : 'packet.random')}
        </Label>
      </Fade>
    </g>
  );
}

interface ModesProps extends RequestMotionProps {
  readonly mode: Mode;
  readonly colour: string;
  /** 0 to 1, as the comparison grows out of the kernel. */
  readonly openness: number;
  /** Each mode that they name is lit. */
  readonly subjects: readonly string[];
}

export function Modes({
  picture,
  row,
  connection,
  mode,
  colour,
  progress,
  openness,
  subjects,
  children,
}: ModesProps) {
  const t = useText();
  const { trace } = useSession();
  const table = serviceTableAt(
    trace,
    connection.destination,
    syncedAtUs(trace, row.node, connection.first.atUs),
  );
  const box = lookupBoxOf(picture);
  const kernel = rect(row.x + AT.kernelX, row.y + 6, WIDTH - AT.kernelX - 6, 150);
  const current = MODES.indexOf(mode);
  // On a phone, the packet has a line of its own.
  const extra = picture.isNarrow ? 40 : 0;
  return (
    <>
      {openness < 1 && children}
      <Box
        box={lerpRect(kernel, box, openness)}
        radius={lerp(9, 14, openness)}
        fill={WELL}
        stroke="var(--line3)"
      />
      <Fade opacity={ease(openness, 0.7, 1)}>
        <Place at={box}>
          <Label x={24} y={34} size={TEXT + 2} weight={600} fill="var(--t2)">
            {t('packet.table', { node: row.node, n: table.size })}
          </Label>
          <Capsule
            at={point(picture.isNarrow ? 0 : box.width, 34 + extra)}
            span={[20, box.width - 20]}
            word={t('packet.to')}
            address={connection.destination}
          />
          {MODES.map((one, i) => (
            <Place key={one} at={point(0, LANE.top + extra + i * LANE.height)}>
              <path d={`M20 0H${box.width - 20}`} stroke="var(--line)" />
              <Lane
                {...{ table, colour }}
                mode={one}
                width={box.width}
                isLit={subjects.includes(`packet:${one}`)}
                progress={i === current ? progress : Number(i < current)}
              />
            </Place>
          ))}
        </Place>
      </Fade>
    </>
  );
}
