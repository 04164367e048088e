/** A member cluster: the map in small, with its own Deployment and Pods. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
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
import { bold, centred, icon, inkOf, surface, word } from '../../shapes/basics.ts';
import { nodeShape, nodeTitle } from '../../shapes/things/node.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import {
  cueOf,
  drawWire,
  FOLLOW_UP,
  hubBox,
  hubName,
  numberBox,
  PATH_COLOUR,
  programBox,
  type Scene,
} from './federation-parts.ts';
import type { MemberNode, MemberPose } from './federation-pose.ts';
import { band, mono, PAPER, PURPOSES, UNBUILT, ZONE } from './look.ts';

const NODES_MAX = 2;
/** As on the map's folded nodes. */
const AGENT_ICONS = ['kubelet', 'container', 'proxy'] as const;
/** Karmada's line comes down here, left of the control plane. */
const GUTTER = 44;
const STORAGE = PURPOSES.storage.colour;

function etcdBox(scene: Scene, { name, deployed }: MemberPose, width: number): Box {
  const {
    template,
    colour,
    sketch: { isNarrow },
  } = scene;
  const record =
    deployed === undefined
      ? row({ id: `${name} deployment outline`, grow: 1, paint: UNBUILT })
      : (isNarrow ? column : row)(
          {
            id: `${name} deployment`,
            grow: 1,
            gap: isNarrow ? 0 : 6,
            align: 'centre',
            justify: 'centre',
            paint: recordPaint({ colour }),
            ...cueOf(scene, 'propagate'),
          },
          word(template.kind, isNarrow ? 13 : 15, 'var(--t2)'),
          mono(
            `${template.name} ×${deployed}`,
            isNarrow ? width - 20 : width - 124,
            isNarrow ? 14 : 17,
            inkOf(colour),
          ),
        );
  return column(
    {
      id: `${name} etcd`,
      gap: 1,
      padding: [4, 6],
      paint: surface(PAPER, { radius: 10, stroke: STORAGE, strokeWidth: 1.8 }),
    },
    row({ gap: 4 }, icon('etcd', 15, STORAGE), bold('etcd', isNarrow ? 13 : 15)),
    record,
  );
}

/** More than one Pod is a count. */
function nodeBox(scene: Scene, member: string, { name, pods }: MemberNode, width: number): Box {
  const {
    template,
    colour,
    sketch: { isNarrow },
  } = scene;
  const look = { colour, state: pods.some(({ isReady }) => isReady) ? 'ready' : 'starting' } as const;
  const label = pods.length > 1 ? `${template.name}×${pods.length}` : template.name;
  const block =
    pods[0] &&
    closedPod(
      pods[0].key,
      look,
      { padding: [isNarrow ? 3 : 2, isNarrow ? 5 : 12], ...cueOf(scene, 'run') },
      mono(label, isNarrow ? width - 72 : width - 40, isNarrow ? 14 : 17, podInk(look)),
    );
  const own = {
    ...nodeShape(name, { emphasis: 'normal', isSmall: true }),
    id: `${member} ${name}`,
    padding: 4,
  };
  const title = nodeTitle(name, isNarrow ? 13 : 15, { hasIcon: !isNarrow });
  const agents = row({ gap: 9, justify: 'centre' }, ...AGENT_ICONS.map((one) => icon(one, 17, PATH_COLOUR)));
  return isNarrow ? row(own, title, SPACER, block) : column(own, title, agents, centred({ grow: 1 }, block));
}

function drawNodes(scene: Scene, { name, nodes }: MemberPose, area: Rect): readonly Rect[] {
  const shown = nodes
    .toSorted((a, b) => Math.sign(b.pods.length) - Math.sign(a.pods.length))
    .slice(0, NODES_MAX);
  const pitch = (area.height + 6) / NODES_MAX;
  return shown.map((node, i) =>
    scene.sketch.fill(
      nodeBox(scene, name, node, area.width),
      rect(area.x, area.y + i * pitch, area.width, pitch - 6),
    ),
  );
}

function drawWide(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch, reached, t }, { name }] = [scene, member];
  const [x, top, bottom] = [zone.x + GUTTER, zone.y + 34, bottomOf(zone) - 8];
  const width = (zone.width - GUTTER) * 0.58;
  const gap = Math.min(24, (bottom - top - 126) / 2);
  const managers = rect(x, bottom - 30, width, 30);
  const hub = rect(x, managers.y - gap - 34, width, 34);
  const etcd = rect(x, top, width, hub.y - gap - top);
  sketch.fill(etcdBox(scene, member, width), etcd);
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', width - 12, 17)), hub);
  const { x: middle, y } = centreOf(hub);
  drawWire(scene, `${name} stores`, 'propagate', [point(middle, hub.y), point(middle, bottomOf(etcd))], {
    span: FOLLOW_UP,
  });
  for (const [i, area] of rowOf(managers, 2, 6).entries()) {
    const own = t(i === 0 ? 'map.federation.controllers' : 'map.federation.scheduler');
    sketch.fill(
      programBox({
        id: `${name} manager ${i}`,
        name: own,
        isLit: reached.includes('run'),
        width: area.width,
        size: 14,
      }),
      area,
    );
    drawWire(scene, `${name} writes ${i}`, 'run', [
      point(centreOf(area).x, area.y),
      point(centreOf(area).x, bottomOf(hub)),
    ]);
  }
  const [trunk, left] = [rightOf(hub) + 12, rightOf(hub) + 34];
  for (const [i, node] of drawNodes(
    scene,
    member,
    rect(left, top, rightOf(zone) - 8 - left, bottom - top),
  ).entries()) {
    const end = centreOf(node).y;
    drawWire(
      scene,
      `${name} watch ${i}`,
      'run',
      [point(rightOf(hub), y), point(trunk, y), point(trunk, end), point(left, end)],
      { isDotted: true, span: FOLLOW_UP },
    );
  }
  return [point(zone.x + 22, y), point(x, y)];
}

function drawNarrow(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch }, { name }] = [scene, member];
  const hub = rect(zone.x + 4, zone.y + 28, zone.width - 8, 28);
  const etcd = { ...hub, y: bottomOf(hub) + 16, height: 66 };
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', hub.width - 6, 13)), hub);
  sketch.fill(etcdBox(scene, member, hub.width), etcd);
  const { x } = centreOf(hub);
  drawWire(scene, `${name} stores`, 'propagate', [point(x, bottomOf(hub)), point(x, etcd.y)], {
    span: FOLLOW_UP,
  });
  drawNodes(scene, member, { ...hub, y: bottomOf(etcd) + 12, height: bottomOf(zone) - bottomOf(etcd) - 18 });
  return [point(rightOf(hub) - 16, hub.y)];
}

/** Returns the end of the line from Karmada, which comes from above and ends at kube-apiserver. */
export function drawMember(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch, t }, { name, isOwn }] = [scene, member];
  const { isNarrow } = sketch;
  const outline = isOwn && { stroke: PATH_COLOUR, strokeWidth: 2 };
  sketch.paint(`${name} zone`, surface(ZONE, { radius: isNarrow ? 12 : 17, ...outline }), zone);
  const title = row(
    { gap: 6 },
    !isNarrow && icon('cluster', 18, 'var(--t2)'),
    bold(name, isNarrow ? 15 : 18),
    isOwn && !isNarrow && band(t('map.federation.own'), 180, PATH_COLOUR, false),
  );
  sketch.place(
    `${name} name`,
    title,
    point(zone.x + (isNarrow ? 8 : GUTTER), zone.y + (isNarrow ? 14 : 17)),
    [0, 0.5],
  );
  const end = (isNarrow ? drawNarrow : drawWide)(scene, member, zone);
  const number = numberBox(scene, 'run');
  if (number) {
    const action = !isNarrow && bold(t('map.federation.run'), 15, PATH_COLOUR);
    const at = isNarrow ? point(rightOf(zone), zone.y + 144) : point(rightOf(zone) - 10, zone.y + 17);
    sketch.label(`${name} number`, row({ gap: 5, ...cueOf(scene, 'run') }, number, action), at, [1, 0.5]);
  }
  return end;
}
