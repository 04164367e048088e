/** The whole cluster with a fault where it lies, up to three trails, and on the closing picture a verdict. */
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerpPoint,
  type Point,
  point,
  rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { FLOOR } from '../../forms/parts/panels.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { bold, clipped, icon, INK, inkOf, LINE, surface, tint, TONES, word } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { ANCHORS, type Drawing } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { clusterAt } from '../parts/places.ts';
import {
  clientCard,
  componentCard,
  type Context,
  isSingle,
  linkedReplicasOf,
  linkPill,
  nodeCard,
  usersCard,
} from './cards.ts';
import { Health } from './health.ts';
import { cardOf, roleOf } from './roles.ts';
import { NETWORK, type Scene } from './view.ts';

const NODES_MAX = 3;
const MILESTONES_MAX = 6;
/** In units of the subject's font size. */
const WIDTHS = { inlet: 5.8, plane: 24, outlet: 7, node: 17.5, lane: 7.5 } as const;
/** On a phone, the wire to the node passes beside the scheduler. */
const PASSAGE = 22;

/** The nodes of the fault come first, and workers before the control plane's own. */
export function shownNodesOf({
  trace,
  us,
  nodes,
  sender,
}: Pick<Scene, 'trace' | 'us' | 'nodes' | 'sender'>): readonly string[] {
  const known = trace
    .objectsAt(us, 'nodes/')
    .map(({ key }) => key.slice('nodes/'.length))
    .toSorted((a, b) => Number(a.startsWith('cp-')) - Number(b.startsWith('cp-')) || compareNames(a, b));
  return [...new Set([...(sender ? [sender] : []), ...nodes, ...known])].slice(0, NODES_MAX);
}

const isOnNetwork = (part: string): boolean => /^(?:network|users)$/.test(roleOf(part));

/** The wire that the fault lies on: that of a card to kube-apiserver, or the Pod network. */
function faultyWireOf(scene: Scene): string | undefined {
  const { link, linkNote } = scene;
  if (!link || !linkNote) return undefined;
  if (isOnNetwork(link.a) && isOnNetwork(link.b)) return NETWORK;
  const cards = [cardOf(link.a), cardOf(link.b)];
  const wire = cards.includes('apiserver') ? cards.find((id) => id !== 'apiserver') : undefined;
  return isBypassed(scene, wire) ? undefined : wire;
}

/** Another replica's link carries the step's messages. */
const isBypassed = (scene: Scene, wire: string | undefined): boolean =>
  scene.linkNote?.tone === 'bad' &&
  linkedReplicasOf(scene).length > 0 &&
  (scene.verdict?.tone === 'good' ||
    scene.trails?.some(({ card, fails }) => card === wire && !fails) === true);

/** The cards that the Pod network joins, if it is drawn. It runs to the first. */
function networkOf(context: Context): readonly [string, string] | undefined {
  const { trails = [], nodes } = context;
  if (faultyWireOf(context) !== NETWORK && trails.every(({ card }) => card !== NETWORK)) return undefined;
  const [first = '', second = ''] = shownNodesOf(context);
  return [nodeId(first), nodes.includes(second) ? nodeId(second) : 'users'];
}

/** The users take the place of one node. */
function nodeCountOf(context: Context): number {
  const peer = networkOf(context)?.[1];
  const count = peer === undefined ? NODES_MAX : 2;
  return context.sketch.isNarrow ? (peer?.startsWith('node:') ? 2 : 1) : count;
}

function nodesBox(context: Context, width: number): Box {
  const { sketch, trace, us, t } = context;
  const network = networkOf(context);
  const names = shownNodesOf(context).slice(0, nodeCountOf(context));
  const more = trace.objectsAt(us, 'nodes/').length - names.length;
  const inner = width - sketch.scale.padding * 1.6;
  return column(
    { gap: sketch.isNarrow && network ? 22 : 6, width, justify: 'centre' },
    ...names.toSorted(compareNames).map((name) => ({ ...nodeCard(context, name, inner), grow: 1 })),
    more > 0 && !sketch.isNarrow && word(t('replay.moreNodes', { n: more }), 14),
    network?.[1] === 'users' && { ...usersCard(context), grow: 0.7 },
  );
}

/** Room for a trail and its label, or only for the mark of a faulty link. */
function riseOf(context: Context): number {
  const { verdict, sketch } = context;
  if (verdict === undefined) return sketch.scale.label + (sketch.isNarrow ? 30 : 42);
  return faultyWireOf(context) === undefined ? 12 : sketch.scale.label + 20;
}

const growing = (box: Box): Box => ({ ...box, grow: 1 });

function wideBody(context: Context, client: Box): Box {
  const unit = context.sketch.scale.subject;
  const [width, rise] = [WIDTHS.plane * unit, row({ height: riseOf(context) })];
  const lowWidth = width * (isSingle(context) ? 0.66 : 0.53);
  const hasNetwork = networkOf(context) !== undefined;
  return row(
    { align: 'stretch', grow: 1 },
    row({ id: 'client-place', width: client.width }),
    row({ width: hasNetwork ? unit : WIDTHS.inlet * unit }),
    column(
      { id: 'plane', paint: FLOOR, padding: 6, grow: 1 },
      growing(componentCard(context, 'etcd', width)),
      rise,
      growing(componentCard(context, 'apiserver', width)),
      rise,
      row(
        { gap: 6, align: 'stretch', grow: 1 },
        growing(componentCard(context, 'controllers', lowWidth)),
        growing(componentCard(context, 'scheduler', lowWidth)),
      ),
    ),
    row({ width: WIDTHS.outlet * unit }),
    nodesBox(context, Math.max(WIDTHS.node * unit, context.sketch.area.width * 0.27)),
    hasNetwork && row({ width: WIDTHS.lane * unit }),
  );
}

function narrowBody(context: Context, client: Box): Box {
  const { area, scale } = context.sketch;
  const [width, rise] = [area.width - scale.padding * 1.6, row({ height: riseOf(context) })];
  const lane = networkOf(context) ? WIDTHS.lane * scale.subject + 10 : 0;
  return column(
    {},
    row({ gap: 8, align: 'end' }, client, growing(componentCard(context, 'etcd', width - client.width - 8))),
    rise,
    componentCard(context, 'apiserver', width),
    rise,
    row(
      { gap: 6, align: 'stretch' },
      growing(componentCard(context, 'controllers', width * 0.45)),
      growing(componentCard(context, 'scheduler', width * 0.4)),
      row({ width: PASSAGE }),
    ),
    rise,
    row({}, nodesBox(context, area.width - lane)),
  );
}

function verdictBox({ verdict, sketch: { scale, area } }: Context): Child {
  if (verdict === undefined) return undefined;
  const [colour, size] = [TONES[verdict.tone], scale.subject * 1.15];
  const lines = wrapText(verdict.text, { size, isBold: true }, area.width - size * 3.5, 3);
  return row(
    {
      id: 'verdict',
      gap: scale.gap * 1.5,
      justify: 'centre',
      padding: [scale.gap, scale.padding],
      paint: surface(tint(colour, 0.14), { stroke: colour, strokeWidth: 2, radius: 10 }),
    },
    icon(verdict.tone, size, colour),
    column({}, ...lines.map((line) => bold(line, size, inkOf(colour)))),
  );
}

/** In their order, not to scale: an election takes a second and an eviction minutes. */
function timelineBox({ milestones = [], sketch: { scale, area, isNarrow }, t }: Context): Child {
  if (milestones.length < 2 || isNarrow) return undefined;
  const shown = milestones.filter((_, i) => i < MILESTONES_MAX - 1 || i === milestones.length - 1);
  const width = Math.floor(area.width / shown.length);
  const cells = shown.map(({ afterInUs, text }, i) =>
    column(
      { width, cue: spanOf(i, shown.length)[0] },
      row(
        { gap: 5 },
        row({ width: 12, height: 12, paint: surface(INK) }),
        bold(
          i === 0 ? t('stage.seconds', { seconds: 0 }) : t('replay.fault.after', { after: afterInUs }),
          scale.label,
        ),
        i < shown.length - 1 && row({ grow: 1, height: 2, paint: surface(LINE) }),
        row({}),
      ),
      row({}, row({ width: 17 }), clipped(text, scale.label, width - 22, 'var(--t2)')),
    ),
  );
  return row({ id: 'timeline' }, ...cells);
}

/** From the card to kube-apiserver. Marks go on the segment that begins at `markAt`. */
function wayOf(context: Context, id: string): { readonly points: readonly Point[]; readonly markAt: number } {
  const { sketch } = context;
  const [own, server] = [sketch.rectOf(id), sketch.rectOf('apiserver')];
  if (id === NETWORK) {
    const [to, from] = (networkOf(context) ?? ['', '']).map((end) => sketch.rectOf(end));
    const [x, fromY, toY] = [rightOf(to ?? own), centreOf(from ?? own).y, centreOf(to ?? own).y];
    const laneX = x + (WIDTHS.lane * sketch.scale.subject) / 2;
    return { points: [point(x, fromY), point(laneX, fromY), point(laneX, toY), point(x, toY)], markAt: 1 };
  }
  if (!id.startsWith('node:'))
    return { points: wayBetween(own, server, 0, sketch.isNarrow ? 0.35 : 0.5), markAt: 0 };
  if (sketch.isNarrow) {
    const x = rightOf(server) - PASSAGE / 2;
    const y = own.y - riseOf(context);
    const startX = Math.min(x, rightOf(own) - PASSAGE / 2);
    const bend = startX === x ? [point(x, y)] : [point(startX, y + 8), point(x, y + 8)];
    return { points: [point(startX, own.y), ...bend, point(x, bottomOf(server))], markAt: 0 };
  }
  const [x, serverY] = [rightOf(server) + 26, centreOf(server).y];
  const y = serverY > own.y + 16 && serverY < bottomOf(own) - 16 ? serverY : centreOf(own).y;
  const bends = y === serverY ? [] : [point(x, y), point(x, serverY)];
  return { points: [point(own.x, y), ...bends, point(rightOf(server), serverY)], markAt: 0 };
}

/** Above a level wire, and beside an upright one. */
function placeLabel(
  { sketch }: Context,
  id: string,
  label: Box,
  at: Point,
  mark: Child,
  isLevel: boolean,
): void {
  const [halfWidth, halfHeight] = mark ? [mark.width / 2 + 4, mark.height / 2 + 3] : [8, 6];
  if (isLevel) return sketch.label(id, label, point(at.x, at.y - halfHeight), ANCHORS.bottom);
  const isLeft = at.x + halfWidth + label.width > rightOf(sketch.rectOf('plane'));
  sketch.label(
    id,
    label,
    point(at.x + (isLeft ? -halfWidth : halfWidth), at.y),
    isLeft ? ANCHORS.right : ANCHORS.left,
  );
}

/** The fault of a link, or else the cross at which a trail ends. */
function markOf({ sketch: { scale }, trails = [] }: Context, note: Note | undefined, index: number): Child {
  if (note) return linkPill(note, scale.label);
  return (
    trails[index]?.fails && {
      ...outcomeMark(false, scale.subject * 1.2),
      cue: spanOf(index, trails.length)[1],
    }
  );
}

function drawWire(context: Context, id: string): void {
  const { sketch, trails = [], linkNote } = context;
  const { points, markAt } = wayOf(context, id);
  const [from, to] = points.slice(markAt) as [Point, Point];
  const index = trails.findIndex(({ card }) => card === id);
  const [trail, note] = [trails[index], faultyWireOf(context) === id ? linkNote : undefined];
  const mark = markOf(context, note, index);
  const middle = lerpPoint(from, to, 0.5);
  const reach = mark ? mark.width / 2 : 0;
  const at = point(clamp(middle.x, sketch.area.x + reach, rightOf(sketch.area) - reach), middle.y);
  const tone = note?.tone ?? (trail?.fails ? 'bad' : undefined);
  sketch.wire(
    `wire:${id}`,
    points,
    tone ? { colour: TONES[tone], width: 3, isDotted: tone === 'bad' } : { width: 1.5 },
  );
  if (mark) sketch.label(`trail:${id}`, mark, at);
  if (trail) drawTrail(context, index, { points, markAt }, at, mark);
}

function drawTrail(
  context: Context,
  index: number,
  way: ReturnType<typeof wayOf>,
  at: Point,
  mark: Child,
): void {
  const { sketch, trails = [] } = context;
  const { card, verb, isInbound = card === NETWORK, fails, isSlow } = trails[index] ?? { card: '', verb: '' };
  const { points, markAt } = way;
  const [from, to] = points.slice(markAt) as [Point, Point];
  const [colour, span] = [fails ? TONES.bad : isSlow ? TONES.warning : INK, spanOf(index, trails.length)];
  const middle = lerpPoint(from, to, 0.5);
  const half = isInbound ? points.slice(0, markAt + 1) : points.slice(markAt + 1).toReversed();
  const whole = isInbound ? points : points.toReversed();
  sketch.wire(`trail:${card}:verb`, fails ? [...half, middle] : whole, {
    colour,
    width: 3.5,
    hasArrow: !fails,
    span,
  });
  const label = {
    ...trailLabel(index, verb, colour, { ...sketch.scale, subject: sketch.scale.label }),
    cue: span[0],
  };
  if (card === NETWORK) sketch.label(`trail:${card}:verb`, label, from);
  else placeLabel(context, `trail:${card}:verb`, label, at, mark, from.y === to.y);
}

export function clusterDrawing(scene: Scene): Drawing {
  return (sketch) => {
    const { trace, us } = scene;
    const context = { ...scene, sketch, cluster: clusterAt(trace, us), health: new Health(trace, us) };
    const client = clientCard(context);
    const body = (sketch.isNarrow ? narrowBody : wideBody)(context, client);
    sketch.fill(column({ gap: 8, justify: 'centre' }, verdictBox(context), body, timelineBox(context)));
    if (!sketch.isNarrow) {
      const y = centreOf(sketch.rectOf('apiserver')).y - client.height / 2;
      sketch.fill(client, rect(sketch.area.x, y, client.width, client.height));
    }
    const shown = shownNodesOf(scene).slice(0, nodeCountOf(context)).toSorted(compareNames);
    const nodes = shown.slice(0, sketch.isNarrow ? 1 : undefined).map(nodeId);
    const network = networkOf(context) ? [NETWORK] : [];
    const wires = ['client', 'etcd', 'controllers', 'scheduler', ...nodes, ...network];
    // The wires to the nodes share their start, where a faulty one and a trail must be on top.
    const rankOf = (id: string) =>
      Number(faultyWireOf(context) === id || scene.trails?.some(({ card }) => card === id) === true);
    for (const id of wires.toSorted((a, b) => rankOf(a) - rankOf(b))) drawWire(context, id);
  };
}
