/** Below the control plane of a large cluster: how many Pods there are, and which app has which colour. */
import { memo } from 'react';
import { groupBy } from '../../../../base/collections/group-by.ts';
import { bottomOf, type Rect, rect } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { PLACES } from '../../layout.ts';
import { Box, Glyph, Label } from '../../shapes/basics.tsx';
import type { PodsByNode } from '../model/pod-groups.ts';
import { countByStatus, type PodView } from '../model/pod-view.ts';

const RIGHT = 720;

interface LegendProps {
  readonly nodes: Rect;
  readonly nodeCount: number;
  readonly pods: PodsByNode;
  readonly size: number;
}

export const Legend = memo(function Legend({ nodes, nodeCount, pods, size }: LegendProps) {
  const t = useText();
  const colours = useAppColours();
  const own = [...pods.values()].flatMap((list) => list.flatMap(({ view }) => (view.isSystem ? [] : [view])));
  const statuses = countByStatus(own);
  const apps = [...groupBy(own, ({ app }) => app.id).values()].sort((a, b) => b.length - a.length);
  const yOf = (row: number) => bottomOf(PLACES.controlPlane) + (row + 0.8) * size * 1.4;
  const fits = (row: number) => yOf(row) + size / 2 <= bottomOf(nodes);
  const title = t('canvas.nodes.title', { n: nodeCount });
  const firstAppRow = statuses.length + 1.5;
  // Large text needs the room below the client too. Where tiles name the Pods, the apps need no legend.
  const left = size > 24 ? PLACES.client.x : PLACES.etcd.x;
  const listed = size > 24 ? apps.filter((_, i) => fits(firstAppRow + i + Number(i < apps.length - 1))) : [];
  const barX = left + size * 5.8;
  return (
    <g role="region" aria-label={title}>
      {fits(0) && (
        <Label x={left} y={yOf(0)} size={size} weight={600}>
          {title} · {t('canvas.summary.title', { n: own.length })}
        </Label>
      )}
      {statuses.map(
        ([status, count], i) =>
          fits(i + 1) && (
            <g key={status}>
              <Glyph status={status} x={left + size / 2} y={yOf(i + 1)} size={size} />
              <Label x={left + size * 1.4} y={yOf(i + 1)} size={size} fill="var(--t2)">
                {count} {t(`clusterScene.status.${status}`)}
              </Label>
            </g>
          ),
      )}
      {listed.length > 0 && listed.length < apps.length && (
        <Label x={left} y={yOf(firstAppRow + listed.length)} size={size} fill="var(--t3)">
          {t('canvas.story.more', { n: apps.length - listed.length })}
        </Label>
      )}
      {listed.map((members, i) => {
        const { app } = members[0] as PodView;
        const y = yOf(firstAppRow + i);
        const width = ((RIGHT - barX - size * 2.8) * members.length) / (apps[0]?.length ?? 1);
        return (
          <g key={app.id}>
            <Label x={left} y={y} size={size} weight={600} fill={colours(app)} isMono>
              {shortName(app.name, 9)}
            </Label>
            <Box box={rect(barX, y - size * 0.3, width, size * 0.6)} radius={4} fill={colours(app)} />
            <Label x={barX + width + size * 0.3} y={y} size={size} fill="var(--t2)">
              {members.length}
            </Label>
          </g>
        );
      })}
    </g>
  );
});
