/** Karmada's control plane: its templates and policies, and the binding that divides the replicas among the members. */
import { nameIn } from '../../../../protocol/cluster-id.ts';
import { bottomOf, centreOf, lerpRect, point, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { Box, Fade, Label, Place } from '../../../scene/shapes/basics.tsx';
import { Trail } from '../../../scene/shapes/component.tsx';
import { Paper } from '../../../scene/shapes/record.tsx';
import { ControlPlaneParts } from './control-plane-parts.tsx';
import { CELL, TEXT_SIZE } from './layout.ts';
import type { Move } from './motion.ts';
import { assignedCountOf, type Cell, replicasIn } from './pieces.ts';
import { ClusterFrame, PaperSheet, PhaseBadge, ReplicaCell } from './shapes.tsx';
import type { Frame } from './use-frame.ts';

interface Props {
  readonly frame: Frame;
}

export function KarmadaFrame({ frame }: Props) {
  const { now, layout, motion } = frame;
  const { karmada } = now;
  const stored = frame.during('store');
  const parts = karmada.parts.filter(({ kind }) => kind !== 'kube-controller-manager');
  return (
    <g role="group" aria-label={karmada.name}>
      <ClusterFrame frame={frame} view={karmada} box={layout.karmada} />
      <ControlPlaneParts frame={frame} view={{ ...karmada, parts }} row={layout.parts} />
      {motion.sheets.map(({ piece, from, to }) => (
        <Fade key={piece.key} opacity={to ? (from ? 1 : stored) : 1 - 2 * stored}>
          <Place at={point(0, from ? 0 : -70 * (1 - stored))}>
            <g opacity={frame.opacity(karmada.name, piece.key)}>
              <PaperSheet sheet={piece} />
            </g>
          </Place>
          {!from && <PhaseBadge frame={frame} phase="store" at={point(piece.box.x - 6, piece.box.y + 6)} />}
        </Fade>
      ))}
      <Binding frame={frame} />
    </g>
  );
}

function MovingCell({ frame, move: { piece, from, to, route } }: Props & { readonly move: Move<Cell> }) {
  const share = frame.during('divide');
  const box = lerpRect(from ?? piece.box, to ?? piece.box, share);
  return (
    <Fade opacity={from && to ? 1 : to ? share : 1 - share}>
      <ReplicaCell
        box={route ? rectAround(route.at(share), box.width, box.height) : box}
        colour={piece.placement.colour}
        evicted={piece.isEvicted ? share : 0}
      />
    </Fade>
  );
}

/** Each member's number of replicas, after the one that it had before the latest decision. They read as a sum if one template is divided. */
function Counts({ frame }: Props) {
  const { layout, motion } = frame;
  const { placements, members } = frame.during('divide') < 0.9 ? frame.before : frame.now;
  const [first, second] = placements;
  if (first === undefined) return null;
  const isSum = second === undefined && assignedCountOf(first) <= (first.replicas ?? -1) && !layout.isNarrow;
  const y = bottomOf(layout.binding) - 11 - CELL.height / 2;
  return layout.columns.map(({ box, wireX }, i) => {
    const name = members[i]?.name ?? '';
    const last = motion.cells.findLast(({ piece, to }) => to && piece.member === name);
    const { count, former } = replicasIn(placements, name);
    const x = last ? rightOf(last.piece.box) + 10 : wireX + 30;
    const change = former === count ? '' : `${former}→`;
    return (
      <g key={name}>
        <Label x={x} y={y} size={TEXT_SIZE} fill="var(--t2)">
          {change}
        </Label>
        <Label x={x + textWidth(change, TEXT_SIZE + 4)} y={y} size={28} weight={700}>
          {count}
        </Label>
        {isSum && i > 0 && (
          <Label x={box.x + 14} y={y} size={28} anchor="middle" fill="var(--t2)">
            +
          </Label>
        )}
      </g>
    );
  });
}

function Binding({ frame }: Props) {
  const t = useText();
  const { before, now, layout, motion } = frame;
  const { binding } = layout;
  const share = frame.during('divide');
  const keys = now.placements.map(({ key }) => nameIn(now.karmada.name, key));
  const shown = keys.length === 0 ? 0 : before.placements.length > 0 ? 1 : Math.min(1, share * 3);
  const routed = motion.cells.flatMap(({ piece, route }) => (route ? [{ piece, route }] : []));
  const evicted = motion.cells.find(({ piece }) => piece.isEvicted)?.piece.box;
  const badgeX = routed[0]?.route.at(0.5).x ?? evicted?.x ?? centreOf(binding).x;
  return (
    <g opacity={frame.opacity(now.karmada.name, ...keys)}>
      <Fade opacity={1 - 2 * shown}>
        <Box box={binding} stroke="var(--line3)" strokeDasharray="5 6" />
        <Label {...centreOf(binding)} size={TEXT_SIZE} anchor="middle" fill="var(--t2)">
          {t('canvas.clusters.nothing')}
        </Label>
      </Fade>
      <Fade opacity={shown}>
        <g data-subject={subjectAttribute(...keys)}>
          <title>{now.placements.map(({ kind, name }) => `${kind} ${name}`).join(', ')}</title>
          <Place at={centreOf(binding)}>
            <Paper width={binding.width} height={binding.height} fold={16} colour="var(--t3)" />
          </Place>
          <Label
            x={binding.x + (layout.isNarrow ? 56 : 10)}
            y={binding.y + (layout.isNarrow ? 18 : 28)}
            size={TEXT_SIZE}
            fill="var(--t2)"
          >
            ResourceBinding
          </Label>
          <Counts frame={frame} />
        </g>
      </Fade>
      {routed.map(({ piece, route }) => (
        <Trail
          key={piece.id}
          route={route}
          share={Math.min(share, 1 - CELL.height / 2 / route.length)}
          colour={piece.placement.colour}
        />
      ))}
      {motion.cells.map((move) => (
        <MovingCell key={move.piece.id} frame={frame} move={move} />
      ))}
      <PhaseBadge frame={frame} phase="divide" at={point(badgeX, binding.y - 17)} />
    </g>
  );
}
