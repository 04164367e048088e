/** A member cluster with its control plane and nodes, and the Pods of all members. */
import { nameIn } from '../../../../protocol/cluster-id.ts';
import { centreOf, lerpRect, point, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { shortStatus } from '../../../scene/cluster/model/pod-view.ts';
import { Box, Fade, Glyph, Label, mix } from '../../../scene/shapes/basics.tsx';
import { BlockName, FAILED, WELL } from '../../../scene/shapes/block.tsx';
import { ControlPlaneParts } from './control-plane-parts.tsx';
import { CELL, type Column, TEXT_SIZE } from './layout.ts';
import type { Move } from './motion.ts';
import type { Member } from './overview.ts';
import { nodesOf, sheetsIn, type Tile } from './pieces.ts';
import { ClusterFrame, PaperSheet, PhaseBadge } from './shapes.tsx';
import type { Frame } from './use-frame.ts';

export interface MemberProps {
  readonly frame: Frame;
  readonly member: Member;
  readonly column: Column;
}

const nodeKeyOf = (member: string, node: string): string => nameIn(member, `nodes/${node}`);

export function ClusterCard({ frame, member, column }: MemberProps) {
  const t = useText();
  const moves = frame.motion.tiles.filter(({ piece }) => piece.member === member.name);
  const changed = moves.find(({ from, to }) => !from || !to)?.piece.box;
  return (
    <g role="group" aria-label={member.name}>
      <ClusterFrame frame={frame} view={member} box={column.box} />
      <ControlPlaneParts frame={frame} view={member} row={column.parts} />
      {sheetsIn({ ...column.objects, height: column.objects.height - 6 }, member.objects).map((sheet) => (
        <PaperSheet key={sheet.key} sheet={sheet} />
      ))}
      {nodesOf(member, column, frame.layout).map(({ name, isReady, box }) => {
        const key = nodeKeyOf(member.name, name);
        const isLost = !isReady && member.outage === null;
        return (
          <g key={name} data-subject={key} opacity={frame.opacity(member.name, key)}>
            {isLost && <title>{t('canvas.clusters.notReady')}</title>}
            <Box
              box={box}
              radius={10}
              fill={WELL}
              stroke={isLost ? FAILED : 'var(--line2)'}
              strokeDasharray={name === '' ? '5 5' : undefined}
            />
            <Label x={box.x + 10} y={box.y + 17} size={TEXT_SIZE} fill="var(--t2)">
              {fitText(name || t('canvas.clusters.noNode'), box.width - 16, TEXT_SIZE)}
            </Label>
            {isLost && <Glyph status="failed" x={rightOf(box) - 16} y={box.y + 17} size={18} />}
          </g>
        );
      })}
      {moves.map(
        ({ piece, to }) =>
          !to && <Box key={piece.key} box={piece.box} stroke="var(--t3)" strokeDasharray="5 5" />,
      )}
      {moves.map((move) => (
        <Pod key={move.piece.key} {...{ frame, member, column, move }} />
      ))}
      {changed && <PhaseBadge frame={frame} phase="run" at={point(rightOf(changed) - 10, changed.y - 12)} />}
    </g>
  );
}

/** A Pod that Karmada asked for grows out of the cell that has come down the wire. */
function Pod({
  frame,
  member,
  column,
  move: { piece, from, to },
}: MemberProps & { readonly move: Move<Tile> }) {
  const t = useText();
  const { key, name, node } = piece;
  const share = frame.during('run');
  const isSent = !from && frame.motion.sent.has(member.name);
  const port = rectAround(point(column.wireX, column.box.y), CELL.width, CELL.height);
  const box = lerpRect(from ?? (isSent ? port : piece.box), piece.box, share);
  const word = member.outage === null ? shortStatus(piece.word) : t('canvas.pod.unheardShort');
  const shown = !to ? 1 - share : from ? 1 : isSent ? Math.ceil(share) : share;
  return (
    <Fade opacity={shown}>
      <g
        role="img"
        data-subject={key}
        opacity={frame.opacity(member.name, nodeKeyOf(member.name, node), key)}
      >
        <title>{t('canvas.label.pod', { name, status: word })}</title>
        <PodShape tile={{ ...piece, box, word }} />
      </g>
    </Fade>
  );
}

/** Solid if it is ready, and otherwise dashed, with as much of its status as fits. */
function PodShape({ tile: { box, app, colour, status, word } }: { readonly tile: Tile }) {
  const isSolid = status === 'ready';
  const hasWord = !isSolid && box.height > 44 && box.width > 100;
  return (
    <>
      <Box
        box={box}
        fill={mix(WELL, colour, isSolid ? 1 : 0.14)}
        stroke={colour}
        strokeWidth={1.6}
        strokeDasharray={isSolid ? undefined : '5 5'}
      />
      {box.height >= 18 && (
        <BlockName
          box={hasWord ? { ...box, height: 30 } : box}
          name={app}
          fill={isSolid ? 'var(--pill-ink)' : colour}
        />
      )}
      {hasWord && (
        <Label x={centreOf(box).x} y={box.y + 39} size={18} anchor="middle" fill={`var(--st-${status})`}>
          {fitText(word, box.width - 4, 18)}
        </Label>
      )}
      {!isSolid && box.height >= 18 && <Glyph status={status} x={rightOf(box) - 4} y={box.y + 3} size={18} />}
    </>
  );
}
