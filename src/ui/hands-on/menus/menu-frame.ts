/** While a menu is open, other cards recede, and lines join an app's Pods to the menu. */
import { placeAt } from '../../diagram/box.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
import type { ClusterPose, NamedPod } from '../../shapes/poses/cluster-pose.ts';
import type { ClusterFrame } from '../../pictures/cluster/layout/cluster-layout.ts';
import { centred, FADED, GROUND, icon, INK, surface } from '../../shapes/basics.ts';
import { nodeId } from '../../shapes/things/node.ts';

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

/** The cards that have nothing to do with the menu's subject, or with its preview. */
function bystandersOf({ nodes, scheduler }: ClusterPose, menu: string): readonly string[] {
  const own = nodes.flatMap(({ pods }) => pods).find(({ key }) => key === menu);
  const matters = ({ app, colour, isPreview, state }: NamedPod) =>
    isPreview || state === 'failing' || (app === own?.app && colour === own.colour);
  const others = nodes.filter(
    ({ name, pods, notes, capacity }) =>
      `nodes/${name}` !== menu &&
      !capacity?.remark &&
      !pods.some(matters) &&
      !notes.some(({ tone }) => tone === 'bad'),
  );
  return [
    ...RECEDING,
    ...(scheduler.queue.length === 0 ? ['scheduler'] : []),
    ...(others.length < nodes.length ? others.flatMap(({ name }) => [nodeId(name), `agent:${name}`]) : []),
  ];
}

/** On the corner of each block that the previewed gesture would remove. */
function leavingBadges({ items }: Frame, { nodes }: ClusterPose): readonly Item[] {
  const leaving = new Set(
    nodes.flatMap(({ pods }) => pods.flatMap(({ key, isLeaving }) => (isLeaving ? `pod:${key}` : []))),
  );
  return items
    .filter(({ id, parent }) => leaving.has(id) && parent.startsWith('track:'))
    .flatMap(({ id, rect }) =>
      placeAt(
        centred(
          { id: `leaving:${id}`, width: 22, height: 22, paint: surface(INK, { radius: 11 }) },
          icon('eviction', 13, GROUND),
        ),
        point(rightOf(rect) - 7, rect.y + 3),
      ),
    );
}

export function withMenu(drawn: ClusterFrame, pose: ClusterPose, menu: string): ClusterFrame {
  if (!pose.hasSlots || !/^(?:pods|nodes)\//.test(menu)) return drawn;
  const [{ frame }, ids] = [drawn, new Set(bystandersOf(pose, menu))];
  return {
    ...drawn,
    frame: {
      ...frame,
      items: receded(frame.items, ids),
      labels: [...receded(frame.labels, ids), ...leavingBadges(frame, pose)],
      wires: [...frame.wires, ...linesOf(drawn, pose, menu)],
    },
  };
}
