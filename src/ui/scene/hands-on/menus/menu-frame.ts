/** While a menu is open, the control plane recedes, and lines join an app's Pods to the menu. */
import type { Item, Wire } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, point } from '../../../diagram/geometry.ts';
import type { ClusterPose } from '../../stage/cluster-pose.ts';
import type { ClusterFrame } from '../../stage/layout/cluster-layout.ts';
import { FADED } from '../../stage/shapes/basics.ts';
import { nodeId } from '../../stage/shapes/node.ts';

const RECEDING = ['etcd', 'apiserver', 'controllers'];

function receded(items: readonly Item[], ids: Set<string>): readonly Item[] {
  return items.map((item) => {
    if (!ids.has(item.id) && !ids.has(item.parent)) return item;
    ids.add(item.id);
    return { ...item, opacity: FADED };
  });
}

/** Only from tracks in a single column, where a line crosses nothing. */
function linesOf({ frame, routes }: ClusterFrame, { nodes }: ClusterPose, menu: string): readonly Wire[] {
  const home = nodes.find(({ pods }) => pods.some(({ key }) => key === menu));
  const [own, card] = [home?.pods.find(({ key }) => key === menu), routes.rectOf(nodeId(home?.name ?? ''))];
  if (own === undefined || card.width < routes.rectOf('nodes').width - 1) return [];
  const tracked = new Map(
    frame.items.filter(({ parent }) => parent.startsWith('track:')).map((item) => [item.id, item.rect]),
  );
  return nodes
    .flatMap(({ pods }) => pods)
    .flatMap(({ key, app, colour, isPreview = false }) => {
      const block = app === own.app && colour === own.colour && tracked.get(`pod:${key}`);
      if (!block) return [];
      const [{ x }, y, end] = [centreOf(block), bottomOf(block), point(routes.laneX, centreOf(card).y)];
      return {
        id: `owns:${key}`,
        colour,
        width: 2.5,
        isDotted: isPreview,
        points: [point(x, y), point(x, y + 9), point(end.x, y + 9), end],
      };
    });
}

export function withMenu(drawn: ClusterFrame, pose: ClusterPose, menu: string): ClusterFrame {
  if (!pose.hasSlots || !/^(?:pods|nodes)\//.test(menu)) return drawn;
  const [{ frame }, ids] = [drawn, new Set(RECEDING)];
  return {
    ...drawn,
    frame: {
      ...frame,
      items: receded(frame.items, ids),
      labels: receded(frame.labels, ids),
      wires: [...frame.wires, ...linesOf(drawn, pose, menu)],
    },
  };
}
