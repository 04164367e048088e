/** A member cluster: the map in small, with its own Deployment and Pods. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
  rowOf,
} from '../../diagram/geometry.ts';
import { bold, centred, icon, INK, inkOf, surface, word } from '../../shapes/basics.ts';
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
  replicasBox,
  type Scene,
} from './federation-parts.ts';
import type { MemberNode, MemberPose } from './federation-pose.ts';
import { mono, ON_FILL, PAPER, PURPOSES, strong, ZONE } from './look.ts';

const NODES_MAX = 3;
const OTHERS_MAX = 3;
/** Karmada's line comes down here, left of the control plane. */
const GUTTER = 44;
const MANAGER_HEIGHT = 44;
const STORAGE = PURPOSES.storage.colour;

function etcdBox(scene: Scene, { name, deployed }: MemberPose, { width, height }: Rect): Box {
  const {
    template,
    colour,
    sketch: { isNarrow },
  } = scene;
  const disk = { kind: 'disk', fill: PAPER, stroke: STORAGE, strokeWidth: 1.25 } as const;
  const record =
    deployed === undefined
      ? height > 56 &&
        centred({ grow: 1 }, row({ width: 64, height: Math.min(70, height - 34), paint: disk }))
      : (isNarrow ? column : row)(
          {
            id: `${name} deployment`,
            grow: 1,
            gap: isNarrow ? 0 : 8,
            align: 'centre',
            justify: 'centre',
            paint: recordPaint({ colour }),
            ...cueOf(scene, 'propagate'),
          },
          word(template.kind, isNarrow ? 13 : 16, 'var(--t2)'),
          row(
            { gap: 4 },
            mono(template.name, isNarrow ? width - 50 : 60, isNarrow ? 14 : 20, inkOf(colour)),
            replicasBox(scene, deployed),
          ),
        );
  return column(
    {
      id: `${name} etcd`,
      gap: 1,
      padding: isNarrow ? [3, 6] : [5, 10],
      ...(!record && { justify: 'centre', align: 'centre' }),
      paint: surface(PAPER, { radius: 10, stroke: STORAGE, strokeWidth: 1.8 }),
    },
    row({ gap: 4 }, icon('etcd', isNarrow ? 15 : 18, STORAGE), bold('etcd', isNarrow ? 13 : 17)),
    record,
  );
}

/** More than one Pod is a count. */
function nodeBox(
  scene: Scene,
  member: string,
  { name, pods, otherApps }: MemberNode,
  { width, height }: Rect,
): Box {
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
      {
        padding: [2, isNarrow ? 5 : 7],
        height: isNarrow ? 0 : Math.min(56, height - 12),
        ...cueOf(scene, 'run'),
      },
      mono(label, width - (isNarrow ? 76 : 130), isNarrow ? 14 : 20, podInk(look)),
    );
  const own = {
    ...nodeShape(name, { emphasis: 'normal', isSmall: true }),
    id: `${member} ${name}`,
    padding: [1, 7] as const,
  };
  const title = nodeTitle(name, isNarrow ? 13 : 15, { hasIcon: false });
  const others = otherApps
    .slice(0, OTHERS_MAX)
    .map((app) => row({ padding: [1, 3], paint: surface(app.colour) }, mono(app.name, 40, 14, ON_FILL)));
  return isNarrow
    ? row(own, title, SPACER, block)
    : row(own, column({ gap: 3 }, title, row({ gap: 3, height: 20 }, ...others)), SPACER, block);
}

function drawNodes(scene: Scene, { name, nodes }: MemberPose, area: Rect): readonly Rect[] {
  const busiest = nodes
    .toSorted((a, b) => Math.sign(b.pods.length) - Math.sign(a.pods.length))
    .slice(0, NODES_MAX);
  const shown = nodes.filter((node) => busiest.includes(node));
  const pitch = (area.height + 4) / shown.length;
  return shown.map((node, i) => {
    const place = rect(area.x, area.y + i * pitch, area.width, pitch - 4);
    return scene.sketch.fill(nodeBox(scene, name, node, place), place);
  });
}

function managerBox(
  scene: Scene,
  { name }: MemberPose,
  kind: 'controllers' | 'scheduler',
  { width }: Rect,
): Box {
  const [{ t }, isLit] = [scene, scene.reached.includes('run')];
  const box = programBox({
    id: `${name} ${kind}`,
    name: t(`map.federation.${kind}`),
    isLit,
    width,
    size: 14,
  });
  if (!isLit) return box;
  return centred(
    { id: box.id ?? '', paint: box.paint as Surface },
    strong(t(`map.federation.${kind}`), width - 8, 15, INK),
    strong(t(`map.federation.${kind}.action`), width - 6, 15, PATH_COLOUR),
  );
}

function drawWide(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch }, { name }] = [scene, member];
  const [x, top, bottom] = [zone.x + GUTTER, zone.y + 34, bottomOf(zone) - 8];
  const width = (zone.width - GUTTER) * 0.55;
  const [gap, height] = [clamp((bottom - top - 130) * 0.2, 14, 40), clamp((bottom - top) * 0.15, 24, 44)];
  const managers = rect(x, bottom - MANAGER_HEIGHT, width, MANAGER_HEIGHT);
  const hub = rect(x, managers.y - gap - height - 4, width, height + 4);
  const etcd = rect(x, top, width, hub.y - gap - top);
  sketch.fill(etcdBox(scene, member, etcd), etcd);
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', width - 12, 17)), hub);
  const { x: middle, y } = centreOf(hub);
  drawWire(
    scene,
    `${name} stores`,
    scene.latest === 'run' ? 'run' : 'propagate',
    [point(middle, hub.y), point(middle, bottomOf(etcd))],
    {
      span: FOLLOW_UP,
    },
  );
  for (const [i, area] of rowOf(managers, 2, 6).entries()) {
    sketch.fill(managerBox(scene, member, i === 0 ? 'controllers' : 'scheduler', area), area);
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
  const etcd = { ...hub, y: bottomOf(hub) + 16, height: 62 };
  sketch.fill(hubBox(`${name} hub`, hubName('kube-apiserver', hub.width - 6, 13)), hub);
  sketch.fill(etcdBox(scene, member, etcd), etcd);
  const { x } = centreOf(hub);
  drawWire(scene, `${name} stores`, 'propagate', [point(x, bottomOf(hub)), point(x, etcd.y)], {
    span: FOLLOW_UP,
  });
  drawNodes(scene, member, { ...hub, y: bottomOf(etcd) + 22, height: bottomOf(zone) - bottomOf(etcd) - 26 });
  return [point(rightOf(hub) - 16, hub.y)];
}

/** Returns the end of the line from Karmada, which comes from above and ends at kube-apiserver. */
export function drawMember(scene: Scene, member: MemberPose, zone: Rect): readonly Point[] {
  const [{ sketch, t }, { name, isOwn }] = [scene, member];
  const { isNarrow } = sketch;
  sketch.paint(
    `${name} zone`,
    surface(ZONE, {
      radius: isNarrow ? 12 : 17,
      stroke: isOwn ? 'var(--line3)' : 'var(--line2)',
      strokeWidth: isOwn ? 2 : 1,
    }),
    zone,
  );
  const title = row(
    { gap: 6 },
    !isNarrow && icon('cluster', 18, 'var(--t2)'),
    bold(name, isNarrow ? 15 : 18),
    !isNarrow && word(t(scene.isExample ? 'map.federation.copy' : 'map.federation.own'), 15, 'var(--t2)'),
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
    const at = isNarrow
      ? point(centreOf(zone).x, zone.y + 145)
      : point(zone.x + GUTTER / 2, bottomOf(zone) - 8 - MANAGER_HEIGHT / 2);
    sketch.label(
      `${name} number`,
      row(
        { gap: 3, ...cueOf(scene, 'run') },
        number,
        isNarrow && bold(t('map.federation.scheduled'), 13, PATH_COLOUR),
      ),
      at,
    );
  }
  return end;
}
