/** A narrow lane has no room for labels, so they go into the nodes. In a node that the packet only passes by, one would mislead. */
import type { Item, Wire } from '../../diagram/frame.ts';
import { inflate } from '../../diagram/geometry.ts';
import type { ClusterFrame } from '../../pictures/cluster/layout/cluster-layout.ts';
import { drawMessageTrails } from '../../pictures/cluster/messages/message-trails.ts';
import type { PathLeg } from '../../pictures/cluster/messages/request-trails.ts';

/** A number on the lane may overlap a node's border. */
const BORDER = 8;

export function narrowLaneLabels(
  drawn: ClusterFrame,
  path: readonly PathLeg[],
  wires: readonly Wire[],
): readonly Item[] {
  const parts = new Set<string>(path.flatMap(({ hop }) => [hop.from, hop.to]));
  const passedBy = drawn.frame.items.flatMap(({ target, rect }) =>
    target?.id.startsWith('nodes/') && !parts.has(target.id.replace(/^nodes\//, 'kernel/'))
      ? inflate(rect, -BORDER)
      : [],
  );
  const legs = path.flatMap(({ hop, number }) => {
    const wire = wires.find(
      ({ evidence }) => evidence?.kind === 'observed' && evidence.events.includes(hop.id),
    );
    return wire ? { hop, number, path: wire.points } : [];
  });
  return drawMessageTrails(drawn, legs, 'var(--w-packet)', passedBy).flatMap(({ label }) => label);
}
