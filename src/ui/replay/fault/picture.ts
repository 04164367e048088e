/** The whole cluster with a fault where it lies, up to three trails, and on the closing picture a verdict. */
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { centreOf, rect } from '../../diagram/geometry.ts';
import { FLOOR } from '../../forms/parts/panels.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { bold, icon, inkOf, surface, tint, TONES, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { clusterAt } from '../parts/places.ts';
import { clientCard, componentCard, type Context, isSingle, usersCard } from './cards.ts';
import { Health } from './health.ts';
import { isOnNode } from './incident.ts';
import { nodeCard } from './node-card.ts';
import { drawTicks, stripBox } from './strip.ts';
import {
  drawWire,
  faultyWireOf,
  networkOf,
  NODES_MAX,
  PASSAGE,
  riseOf,
  shownNodesOf,
  WIDTHS,
} from './wires.ts';
import { NETWORK, type Scene } from './view.ts';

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
    ...names.toSorted(compareNames).map((name) => nodeCard(context, name, inner)),
    more > 0 && !sketch.isNarrow && word(t('replay.moreNodes', { n: more }), 14),
    network?.[1] === 'users' && { ...usersCard(context), grow: 0.7 },
  );
}

const growing = (box: Box): Box => ({ ...box, grow: 1 });

function planeBox(context: Context): Box {
  const { isFolded, sketch } = context;
  const width = WIDTHS[isFolded ? 'folded' : 'plane'] * sketch.scale.subject;
  const [rise, lowWidth] = [
    row({ height: riseOf(context) }),
    width * (isSingle(context) && !isFolded ? 0.66 : 0.53),
  ];
  return column(
    { id: 'plane', paint: FLOOR, padding: 6, ...(isFolded ? { width } : { grow: 1 }) },
    growing(componentCard(context, 'etcd', width)),
    rise,
    growing(componentCard(context, 'apiserver', width)),
    rise,
    row(
      { gap: 6, align: 'stretch', grow: 1 },
      growing(componentCard(context, 'controllers', lowWidth)),
      growing(componentCard(context, 'scheduler', lowWidth)),
    ),
  );
}

function wideBody(context: Context, client: Child): Box {
  const [{ scale, area }, plane] = [context.sketch, planeBox(context)];
  const unit = scale.subject;
  const [outlet, lane] = [
    (WIDTHS.outlet + (client ? 0 : 1)) * unit,
    networkOf(context) ? WIDTHS.lane * unit : 0,
  ];
  const nodesWidth = client
    ? Math.max(WIDTHS.node * unit, area.width * 0.27)
    : area.width - plane.width - outlet - lane;
  return row(
    { align: 'stretch', grow: 1 },
    client && row({ id: 'client-place', width: client.width }),
    client && row({ width: lane > 0 ? unit : WIDTHS.inlet * unit }),
    plane,
    row({ width: outlet }),
    nodesBox(context, nodesWidth),
    row({ width: lane }),
  );
}

function narrowBody(context: Context, client: Child): Box {
  const { area, scale } = context.sketch;
  const [width, rise] = [area.width - scale.padding * 1.6, row({ height: riseOf(context) })];
  const lane = networkOf(context) ? WIDTHS.lane * scale.subject + 10 : 0;
  return column(
    {},
    row(
      { gap: 8, align: 'end' },
      client,
      growing(componentCard(context, 'etcd', client ? width - client.width - 8 : width)),
    ),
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

export function verdictBox({ verdict, sketch: { scale, area } }: Pick<Context, 'verdict' | 'sketch'>): Child {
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

export function clusterDrawing(scene: Scene): Drawing {
  return (sketch) => {
    const { trace, us } = scene;
    const isFolded = isOnNode(scene) && scene.trails?.some(({ card }) => card === 'client') !== true;
    const context = {
      ...scene,
      sketch,
      isFolded,
      cluster: clusterAt(trace, us),
      health: new Health(trace, us),
    };
    const client = !isFolded && clientCard(context);
    const body = (sketch.isNarrow ? narrowBody : wideBody)(context, client);
    const whole = (strip: Child) => column({ gap: 8, justify: 'centre' }, verdictBox(context), body, strip);
    const full = whole(stripBox(context));
    sketch.fill(sketch.isNarrow && full.height > sketch.area.height ? whole(undefined) : full);
    drawTicks(context);
    if (client && !sketch.isNarrow) {
      const y = centreOf(sketch.rectOf('apiserver')).y - client.height / 2;
      sketch.fill(client, rect(sketch.area.x, y, client.width, client.height));
    }
    const shown = shownNodesOf(scene).slice(0, nodeCountOf(context)).toSorted(compareNames);
    const nodes = shown.slice(0, sketch.isNarrow ? 1 : undefined).map(nodeId);
    const network = networkOf(context) ? [NETWORK] : [];
    const wires = [...(client ? ['client'] : []), 'etcd', 'controllers', 'scheduler', ...nodes, ...network];
    // The wires to the nodes share their start, where a faulty one and a trail must be on top.
    const rankOf = (id: string) =>
      Number(faultyWireOf(context) === id || scene.trails?.some(({ card }) => card === id) === true);
    for (const id of wires.toSorted((a, b) => rankOf(a) - rankOf(b))) drawWire(context, id);
  };
}
