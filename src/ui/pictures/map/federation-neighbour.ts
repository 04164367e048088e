/** A member other than the one on the map. It is folded, and has no controllers. */
import { type Box, column, row } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
  rowOf,
} from '../../diagram/geometry.ts';
import { bold, icon, inkOf, surface, word } from '../../shapes/basics.ts';
import { nodeShape, nodeTitle } from '../../shapes/things/node.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import {
  cueOf,
  drawWire,
  FOLLOW_UP,
  hubBox,
  hubName,
  programBox,
  replicasBox,
  type Scene,
} from './federation-parts.ts';
import type { MemberPose } from './federation-pose.ts';
import { mono, PAPER, PURPOSES, ZONE } from './look.ts';

const GUTTER = 44;
const SCHEDULER_WIDTH = 82;
const NODES_MAX = 3;
const STORAGE = PURPOSES.storage.colour;
const SOFT = 'var(--t2)';

function drawNodes(scene: Scene, { name, nodes }: MemberPose, area: Rect): void {
  const { sketch, template, colour } = scene;
  const shown = nodes
    .toSorted((a, b) => Math.sign(b.pods.length) - Math.sign(a.pods.length))
    .slice(0, NODES_MAX);
  const places = rowOf(area, shown.length, 4);
  for (const [i, { name: node, pods }] of nodes.filter((one) => shown.includes(one)).entries()) {
    const look = { colour, state: pods.some(({ isReady }) => isReady) ? 'ready' : 'starting' } as const;
    const label = pods.length > 1 ? `${template.name}×${pods.length}` : template.name;
    const block =
      pods[0] &&
      closedPod(pods[0].key, look, { grow: 1, ...cueOf(scene, 'run') }, mono(label, 62, 18, podInk(look)));
    const own = {
      ...nodeShape(node, { emphasis: 'normal', isSmall: true }),
      id: `${name} ${node}`,
      padding: [2, 6],
    } as const;
    sketch.fill(column(own, nodeTitle(node, 14, { hasIcon: false }), block), places[i]);
  }
}

function etcdBox(scene: Scene, { name, deployed }: MemberPose): Box {
  const { template, colour } = scene;
  const record =
    deployed !== undefined &&
    row(
      {
        id: `${name} deployment`,
        gap: 6,
        grow: 1,
        justify: 'centre',
        paint: recordPaint({ colour }),
        ...cueOf(scene, 'propagate'),
      },
      word(template.kind, 14, SOFT),
      mono(template.name, 44, 16, inkOf(colour)),
      replicasBox(scene, deployed),
    );
  const paint = surface(PAPER, { radius: 10, stroke: STORAGE, strokeWidth: 1.8 });
  const title = row({ gap: 4 }, icon('etcd', 16, STORAGE), bold('etcd', 15));
  return column({ id: `${name} etcd`, padding: [3, 8], gap: 1, paint }, title, record);
}

/** Returns the end of the line from Karmada. */
export function drawNeighbour(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch, reached, t }, { name }] = [scene, member];
  const [x, width] = [zone.x + GUTTER, zone.width - GUTTER - 12];
  sketch.paint(`${name} zone`, surface(ZONE, { radius: 17, stroke: 'var(--line2)', strokeWidth: 1 }), zone);
  const title = row(
    { gap: 6 },
    icon('cluster', 18, SOFT),
    bold(name, 18),
    word(t('map.federation.member'), 15, SOFT),
  );
  sketch.place(`${name} name`, title, point(x, zone.y + 17), [0, 0.5]);
  const etcd = rect(x, zone.y + 34, width, 60);
  const hub = rect(x, bottomOf(etcd) + 15, width - SCHEDULER_WIDTH - 18, 30);
  const scheduler = rect(x + width - SCHEDULER_WIDTH, hub.y, SCHEDULER_WIDTH, hub.height);
  const nodes = rect(x, bottomOf(hub) + 15, width, bottomOf(zone) - bottomOf(hub) - 23);
  const own = {
    id: `${name} scheduler`,
    name: t('map.federation.scheduler'),
    isLit: reached.includes('run'),
  };
  sketch.fill(etcdBox(scene, member), etcd);
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', hub.width - 12, 17)), hub);
  sketch.fill(programBox({ ...own, width: scheduler.width, size: 14 }), scheduler);
  drawNodes(scene, member, nodes);
  const [middle, later] = [centreOf(hub), { span: FOLLOW_UP }];
  drawWire(
    scene,
    `${name} stores`,
    'propagate',
    [point(middle.x, hub.y), point(middle.x, bottomOf(etcd))],
    later,
  );
  drawWire(scene, `${name} binds`, 'run', [point(scheduler.x, middle.y), point(rightOf(hub), middle.y)]);
  drawWire(scene, `${name} watch`, 'run', [point(middle.x, bottomOf(hub)), point(middle.x, nodes.y)], {
    ...later,
    isDotted: true,
  });
  return [point(zone.x + 22, middle.y), point(x, middle.y)];
}
