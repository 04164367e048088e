/** The cloud load balancer: each node's share of the latest requests is a bar, and an unhealthy node has a cross. */
import { X } from 'lucide-react';
import { bottomOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { Box, Icon, Label } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { isLow, rowOf } from '../model/anchors.ts';
import { type BalancerTarget, balancerTargetsAt } from '../model/cloud-balancer.ts';
import { type Detail, isFar, isNear } from '../model/detail.ts';
import { CardFrame, CardNote } from './card.tsx';

const ROWS_MAX = 3;
const ROW_HEIGHT = 25;

interface SharesProps {
  readonly targets: readonly BalancerTarget[];
  readonly area: Rect;
  readonly size: number;
}

function Rows({ targets, area, size }: SharesProps) {
  const t = useText();
  const nameWidth = Math.min(80, Math.max(...targets.map(({ node }) => textWidth(node, size))));
  const barX = area.x + nameWidth + 6;
  const barWidth = rightOf(area) - barX - textWidth('100%', size);
  return targets.map(({ node, percent, isHealthy }, i) => {
    const y = area.y + (i + 0.5) * ROW_HEIGHT;
    const track = rect(barX, y - 6, barWidth, 12);
    return (
      <g key={node}>
        <Label x={area.x} y={y} size={size} fill="var(--t2)">
          {fitText(node, nameWidth, size)}
        </Label>
        {isHealthy ? (
          <>
            <Box box={track} radius={3} fill="var(--bg)" />
            <Box box={{ ...track, width: (barWidth * percent) / 100 }} radius={3} fill="var(--w-packet)" />
          </>
        ) : (
          <Icon icon={X} x={barX + 7} y={y} size={20} colour={FAILED} />
        )}
        <Label x={rightOf(area)} y={y} size={size} anchor="end" fill={isHealthy ? 'var(--t1)' : FAILED}>
          {isHealthy ? `${percent}%` : t('clusterScene.balancer.unhealthy')}
        </Label>
      </g>
    );
  });
}

/** Where names have no room, each node is a column, in the order of the nodes. */
function Columns({ targets, area }: Omit<SharesProps, 'size'>) {
  const most = Math.max(1, ...targets.map(({ percent }) => percent));
  const slots = rowOf(area, targets.length, Math.min(6, area.width / targets.length / 4));
  return targets.map(({ node, percent, isHealthy }, i) => {
    const slot = slots[i] as Rect;
    const height = Math.max(2, (area.height * percent) / most);
    const column = { ...slot, y: bottomOf(area) - height, height };
    return isHealthy ? (
      <Box key={node} box={column} radius={3} fill="var(--w-packet)" />
    ) : (
      <Icon
        key={node}
        icon={X}
        x={slot.x + slot.width / 2}
        y={bottomOf(area) - 8}
        size={22}
        colour={FAILED}
      />
    );
  });
}

interface CloudBalancerProps {
  readonly address: string;
  readonly box: Rect;
  readonly detail: Detail;
}

export function CloudBalancer({ address, box, detail }: CloudBalancerProps) {
  const t = useText();
  const targets = useThrottledAtPlayhead(balancerTargetsAt);
  const healthy = targets.filter(({ isHealthy }) => isHealthy).length;
  const health = t('clusterScene.balancer.healthy', { n: healthy, all: targets.length });
  const shares = targets.map(
    ({ node, percent, isHealthy }) =>
      `${node} ${isHealthy ? `${percent}%` : t('clusterScene.balancer.unhealthy')}`,
  );
  const label = [t('traffic.cloudBalancer'), address, health, ...shares].join(', ');
  const size = Math.max(15, detail.textSize);
  const hasRows = !isLow(box) && targets.length <= ROWS_MAX && isNear(detail);
  const top = isLow(box) ? 38 : 66;
  const area = rect(box.x + 16, box.y + top, box.width - 30, box.height - top - 9);
  const note =
    hasRows || healthy === targets.length
      ? { text: address, colour: 'var(--t3)' }
      : { text: health, colour: FAILED };
  return (
    <g role="img" aria-label={label} data-subject="cloud-load-balancer" pointerEvents="all">
      <title>{label}</title>
      <CardFrame
        box={box}
        kind="load-balancer"
        title={t('traffic.balancer')}
        detail={detail}
        isBroken={healthy === 0}
      />
      {!isFar(detail) && !isLow(box) && <CardNote box={box} note={note} size={size} />}
      {!isFar(detail) &&
        (hasRows ? <Rows {...{ targets, area, size }} /> : <Columns {...{ targets, area }} />)}
    </g>
  );
}
