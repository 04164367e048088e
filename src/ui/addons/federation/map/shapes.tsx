/** The overview's own shapes: a cluster's frame, a sheet of paper and a replica's cell. */
import { centreOf, type Point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, monoWidth, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { Box, Label, mix, Place } from '../../../scene/shapes/basics.tsx';
import { Badge } from '../../../scene/shapes/component.tsx';
import { Paper } from '../../../scene/shapes/record.tsx';
import { useSessionState } from '../../../session/hooks.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import type { ClusterView } from './cluster-view.ts';
import { TEXT_SIZE } from './layout.ts';
import type { Phase } from './motion.ts';
import type { Sheet } from './pieces.ts';
import type { Frame } from './use-frame.ts';

interface ClusterFrameProps {
  readonly frame: Frame;
  readonly view: ClusterView;
  readonly box: Rect;
}

export function ClusterFrame({ frame, view: { name, outage }, box }: ClusterFrameProps) {
  const isSelected = useSessionState((state) => state.cluster === name && state.lesson === null);
  return (
    <g data-subject={name} opacity={frame.frameOpacity(name)}>
      <Box
        box={box}
        radius={16}
        fill={outage === null ? 'var(--s2)' : 'var(--bg)'}
        stroke={isSelected ? 'var(--now)' : 'var(--line3)'}
        strokeWidth={1.25}
        strokeDasharray={outage === null ? undefined : '6 6'}
      />
    </g>
  );
}

interface CellProps {
  readonly box: Rect;
  readonly colour: string;
  /** 0 to 1. */
  readonly evicted?: number;
}

/** Lighter than a Pod, because it is only a desired replica. */
export function ReplicaCell({ box, colour, evicted = 0 }: CellProps) {
  return (
    <Box
      box={box}
      radius={6}
      fill={mix('var(--s1)', colour, 0.6 * (1 - evicted))}
      stroke={colour}
      strokeWidth={Math.min(2, box.width / 4)}
      strokeDasharray={evicted > 0.5 ? '4 5' : undefined}
    />
  );
}

export function PaperSheet({ sheet }: { readonly sheet: Sheet }) {
  const t = useText();
  const { box, kind, name, colour, replicas, placement, rule, cells } = sheet;
  const isTall = box.height > 80;
  const [x, { y }] = [box.x + 14, centreOf(box)];
  const width = (cells[0]?.x ?? rightOf(box) - 12) - 8 - x;
  const indent = isTall || width < 220 ? 0 : textWidth(kind, TEXT_SIZE) + 6;
  const note =
    replicas === undefined
      ? (rule ?? (placement && t(`canvas.clusters.policy.${placement}`)))
      : t('canvas.clusters.replicas', { n: replicas });
  return (
    <g data-subject={sheet.key}>
      <title>{`${kind} ${name}`}</title>
      <Place at={centreOf(box)}>
        <Paper width={box.width} height={box.height} fold={16} colour={colour} />
      </Place>
      {(isTall || indent > 0) && (
        <Label x={x} y={isTall ? y - 27 : y} size={TEXT_SIZE} fill="var(--t2)">
          {fitText(kind, box.width - 28, TEXT_SIZE)}
        </Label>
      )}
      <Label x={x + indent} y={y} size={22} weight={700} fill={cells.length > 0 ? colour : undefined} isMono>
        {shortName(name, Math.floor((width - indent) / monoWidth(' ', 22)))}
      </Label>
      {isTall && note !== undefined && (
        <Label x={x} y={y + 27} size={TEXT_SIZE}>
          {fitText(note, box.width - 20, TEXT_SIZE)}
        </Label>
      )}
      {cells.map((cell) => (
        <ReplicaCell key={cell.x} box={cell} colour={colour} />
      ))}
    </g>
  );
}

/** Numbers a phase, if the motion has several. */
export function PhaseBadge({
  frame: { motion, during },
  phase,
  at,
}: {
  readonly frame: Frame;
  readonly phase: Phase;
  readonly at: Point;
}) {
  const number = motion.phases.indexOf(phase) + 1;
  if (number === 0 || motion.phases.length < 2) return null;
  return <Badge at={at} number={number} shown={Math.min(1, during(phase) * 2)} scale={1.1} />;
}
