/** A member other than the one on the map. It is folded to its API server, its Deployment and its nodes. */
import { column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, type Point, point, type Rect, rect, rowOf } from '../../diagram/geometry.ts';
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
  PATH_COLOUR,
  programBox,
  replicasBox,
  type Scene,
} from './federation-parts.ts';
import type { MemberPose } from './federation-pose.ts';
import { mono, PAPER, PURPOSES, ZONE } from './look.ts';

const GUTTER = 44;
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

/** Returns the end of the line from Karmada. */
export function drawNeighbour(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch, template, colour, t }, { name, deployed }] = [scene, member];
  const [x, width] = [zone.x + GUTTER, zone.width - GUTTER - 16];
  sketch.paint(`${name} zone`, surface(ZONE, { radius: 17, stroke: 'var(--line2)', strokeWidth: 1 }), zone);
  const title = row(
    { gap: 6 },
    icon('cluster', 18, SOFT),
    bold(name, 18),
    word(t('map.federation.member'), 15, SOFT),
  );
  sketch.place(`${name} name`, title, point(x, zone.y + 17), [0, 0.5]);
  const hub = rect(x, zone.y + 34, width, 30);
  const record = rect(x, bottomOf(hub) + 16, width, 36);
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', width - 12, 17)), hub);
  sketch.fill(
    deployed === undefined
      ? row(
          {
            id: `${name} etcd`,
            gap: 4,
            justify: 'centre',
            paint: surface(PAPER, { radius: 10, stroke: STORAGE, strokeWidth: 1.8 }),
          },
          icon('etcd', 18, STORAGE),
          bold('etcd', 17),
        )
      : row(
          {
            id: `${name} deployment`,
            gap: 6,
            justify: 'centre',
            paint: recordPaint({ colour }),
            ...cueOf(scene, 'propagate'),
          },
          word(template.kind, 15, SOFT),
          mono(template.name, 52, 18, inkOf(colour)),
          replicasBox(scene, deployed),
        ),
    record,
  );
  const middle = centreOf(hub);
  drawWire(
    scene,
    `${name} stores`,
    'propagate',
    [point(middle.x, bottomOf(hub)), point(middle.x, record.y)],
    { span: FOLLOW_UP },
  );
  const scheduler = rect(x, bottomOf(record) + 7, width, 26);
  const own = {
    id: `${name} scheduler`,
    name: t('map.federation.scheduler'),
    isLit: scene.reached.includes('run'),
    width,
    size: 14,
  };
  sketch.fill(programBox(own, bold(t('map.federation.scheduler.action'), 14, PATH_COLOUR)), scheduler);
  drawNodes(
    scene,
    member,
    rect(x, bottomOf(scheduler) + 7, width, bottomOf(zone) - bottomOf(scheduler) - 15),
  );
  return [point(zone.x + 22, middle.y), point(x, middle.y)];
}
