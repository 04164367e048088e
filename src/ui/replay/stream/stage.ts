/**
 * The places of a stream: the client, the control plane and one open node. One straight lane runs through all three,
 * from left to right, or downward on a phone.
 */
import { countWord } from '../../shapes/count.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { centreOf, point } from '../../diagram/geometry.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { apiserverPanel, etcdPanel, panel, standsFor } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { FLOOR, TONES, word } from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { citeNodes, foldedBox, isDown, lacksQuorum, nodeLine, nodeNamesOf } from '../parts/places.ts';
import { absencePill, passedGates } from '../parts/trails.ts';
import { drawPath, type Path, type Stop } from './path.ts';
import { type ShownRecord, smallRecord, type Station, stationBox } from './pieces.ts';

const FOLDED_SIZE = 14;
const FOLDED_HEIGHT = 30;
const OTHER_NODES_MAX = 2;
const PLANE_WIDTH_MIN = 200;

/** Widths, except for the terminal's height. */
export interface Rooms {
  readonly client: number;
  readonly clientHeight: number;
  readonly plane: number;
  readonly outlet: number;
  /** Inside the node. */
  readonly content: number;
}

export interface Stage {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly rooms: Rooms;
  /** It is, or ends with, the box with the ID `client`. */
  readonly client: Box;
  /** The gates that the request has passed, or the stations of a connection that avoids kube-apiserver. */
  readonly through: 2 | 3 | readonly Station[];
  readonly records?: readonly ShownRecord[];
  /** What etcd does not hold. */
  readonly absent?: string;
  /** In place of the small etcd, with room for a trail to kube-apiserver. */
  readonly etcd?: Box;
  /** Empty if the connection reaches none. */
  readonly node: string;
  /** It ends with the path's target. Without a node, it takes the node's place. */
  readonly content: Box;
  /** In place of the folded nodes, above the open one. */
  readonly above?: Child;
  readonly stations: readonly Station[];
  /** How many of the stations are reached. By default, all. */
  readonly reached?: number | undefined;
  readonly path: Path;
}

const inletOf = ({ scale }: Sketch): number => scale.subject * 6.4;
export const laneWidthOf = ({ scale }: Sketch): number => scale.subject * 7.6;

/** `plane` and `outlet` are in units of the subject's size, and `share` is the client's part of the rest. */
export function roomsOf(sketch: Sketch, plane = 11.6, share = 0.52, outlet = 2.2): Rooms {
  const { area, scale, isNarrow } = sketch;
  if (isNarrow)
    return {
      client: area.width,
      clientHeight: area.height * 0.33,
      plane: area.width,
      outlet: 0,
      content: area.width - laneWidthOf(sketch) - 2 * scale.padding - scale.subject * 1.4,
    };
  // With less room, the stacked picture has larger text.
  const width = Math.max(area.width, scale.subject * 60);
  const planeWidth = Math.max(scale.subject * plane, PLANE_WIDTH_MIN);
  const rest = width - inletOf(sketch) - scale.subject * outlet - planeWidth;
  return {
    client: rest * share,
    clientHeight: area.height * 0.9,
    plane: planeWidth,
    outlet: scale.subject * outlet,
    content: rest * (1 - share) - 2 * scale.padding,
  };
}

export const otherNodesOf = (cluster: Snapshot, open: string): readonly string[] =>
  nodeNamesOf(cluster).filter((name) => name !== open);

const FOLDED: BoxOptions = { grow: 1, gap: 4, padding: [0, 8], height: FOLDED_HEIGHT };

const folded = (
  id: 'etcd' | 'apiserver' | 'controllers' | 'scheduler',
  name: string,
  isBroken: boolean,
  options: BoxOptions,
): Box => foldedBox(id, name, { ...FOLDED, id, isBroken, ...options });

function foldedNodes({ cluster, node, rooms, t }: Stage): Box {
  const all = otherNodesOf(cluster, node);
  const shown = all.slice(0, OTHER_NODES_MAX);
  const width = (rooms.content - (all.length > shown.length ? 40 : 0)) / shown.length - 6;
  return row(
    { gap: 6, height: FOLDED_HEIGHT, width: rooms.content },
    ...shown.map((name) => ({ ...nodeLine(cluster, name, width, t), grow: 1 })),
    all.length > shown.length && countWord('+', citeNodes(cluster, all.slice(shown.length)), FOLDED_SIZE),
  );
}

/** Stations are drawn above the tube, so the layout only keeps their places. */
function placeOf(station: Station, { scale }: Sketch): Box {
  const { width, height } = stationBox(station, scale);
  return row({ id: `place:${station.id}`, width, height });
}

function laneBox(stations: readonly Station[], sketch: Sketch, options: BoxOptions = {}): Box {
  const { scale, isNarrow } = sketch;
  const places = stations.map((station) => placeOf(station, sketch));
  return isNarrow
    ? column({ gap: scale.subject * 1.3, width: laneWidthOf(sketch), align: 'start', ...options }, ...places)
    : row({ gap: scale.subject * 1.5, height: scale.subject * 2.4, ...options }, ...places);
}

function etcdBox({ cluster, records = [], absent, rooms }: Stage, { scale, isNarrow }: Sketch): Box {
  const isBroken = lacksQuorum(cluster);
  if (isNarrow || (records.length === 0 && absent === undefined))
    return folded('etcd', 'etcd', isBroken, { grow: 0 });
  return etcdPanel(
    { ...scale, subject: scale.label },
    { paint: panelPaint({ emphasis: 'muted', isBroken }) },
    ...records.map((record) => smallRecord(record, cluster, scale, rooms.plane - 12 - 2 * scale.padding)),
    absent !== undefined &&
      row({ justify: 'centre' }, absencePill(absent, { ...scale, label: Math.max(13, scale.label - 2) })),
  );
}

const isWide = ({ plane }: Rooms): boolean => plane > 440;

/** Below the lane, for the names of the gates. */
const namesRoomOf = ({ rooms }: Stage): Child => isWide(rooms) && row({ height: 8 });

const PLANE: BoxOptions = { id: 'plane', paint: FLOOR, padding: 6 };

function foldedControllers({ cluster, rooms }: Stage): Box {
  const box = (id: 'controllers' | 'scheduler', name: string, shown: string) =>
    folded(id, shown, isDown(cluster, name), { justify: 'centre' });
  const [manager, scheduler] = ['kube-controller-manager', 'kube-scheduler'];
  const short = rooms.plane > 225 ? 'controller-manager' : '';
  return row(
    { gap: 6 },
    box('controllers', manager, isWide(rooms) ? manager : short),
    box('scheduler', scheduler, isWide(rooms) ? scheduler : ''),
  );
}

function planeBox(stage: Stage, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const rise = row({ id: 'rise', height: stage.etcd ? scale.label + 42 : 12 });
  if (!isNarrow)
    return column(
      { ...PLANE, width: stage.rooms.plane },
      stage.etcd ?? etcdBox(stage, sketch),
      rise,
      apiserverPanel(scale, {}, laneBox([], sketch, { id: 'lane' }), namesRoomOf(stage)),
      row({ height: 10 }),
      foldedControllers(stage),
    );
  const server = row(
    { id: 'apiserver', target: standsFor(APISERVER), grow: 1, padding: 6, paint: panelPaint({}) },
    laneBox([], sketch, { id: 'lane', height: scale.label * 1.8 }),
    panelTitle('apiserver', APISERVER, scale.subject),
  );
  return stage.etcd
    ? column(
        PLANE,
        { ...server, grow: 0 },
        rise,
        row({}, row({ width: laneWidthOf(sketch) }), { ...stage.etcd, grow: 1 }),
      )
    : row({ ...PLANE, gap: 6, align: 'stretch' }, server, etcdBox(stage, sketch));
}

/** The control plane, with a lane that runs past it. */
function bypassBox(stage: Stage, stations: readonly Station[], sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const server = folded('apiserver', APISERVER, isDown(stage.cluster, APISERVER), { grow: 0 });
  const plane = column(
    { ...PLANE, gap: 6 },
    !isNarrow && etcdBox(stage, sketch),
    server,
    !isNarrow && foldedControllers(stage),
    row({ justify: 'centre' }, absencePill(stage.t('replay.stream.noApi'), scale)),
  );
  if (isNarrow)
    return row({}, row({ width: scale.padding }), laneBox(stations, sketch, { id: 'lane' }), SPACER, plane);
  return column(
    { width: stage.rooms.plane },
    row({ justify: 'centre' }, { ...plane, width: Math.max(plane.width, scale.subject * 10) }),
    row({ height: scale.subject * 1.5 }),
    laneBox(stations, sketch, { id: 'lane', justify: 'centre' }),
    row({ height: scale.padding * 0.8 + FOLDED_HEIGHT + 16 }),
  );
}

function nodeBox(stage: Stage, sketch: Sketch): Box {
  const { node, content, stations, cluster, path } = stage;
  const { scale, isNarrow } = sketch;
  if (node === '') return content;
  const options = {
    ...nodeShape(node, { isBroken: isKubeletUnreachable(cluster.trace, cluster.us, `kubelet/${node}`) }),
    target: nodeTarget(node),
  };
  const [title, lane] = [nodeTitle(node, scale.subject), laneBox(stations, sketch)];
  if (isNarrow)
    return panel(
      options,
      scale,
      row(
        { align: 'stretch', gap: scale.subject * 1.4 },
        column({ padding: [4, 0] }, lane, path.target !== undefined && row({ height: scale.subject * 4 })),
        column({ grow: 1, gap: scale.gap }, title, SPACER, content),
      ),
    );
  const open = panel(
    { ...options, grow: 1 },
    scale,
    title,
    { ...content, grow: 1 },
    row({ height: scale.subject * (path.inner ? 1.6 : 1.1) }),
    row({}, lane, row({ width: scale.subject * 3.6 })),
    namesRoomOf(stage),
  );
  const others = stage.above ? row({ height: FOLDED_HEIGHT }) : foldedNodes(stage);
  return column({}, stage.above, open, row({ height: 10 }), others, row({ height: 6 }));
}

/** A wide kube-apiserver has room to name its gates. */
function namedGates(count: 2 | 3, { t }: Stage, sketch: Sketch, lane: number): readonly Stop[] {
  const { label, subject } = sketch.scale;
  return GATES.slice(0, count).map((gate, i) => {
    const at = point(sketch.rectOf('lane').x + subject * (3 + i * 6), lane);
    const name = word(t(`scene.gate.${gate}`), Math.max(13, label - 1), TONES.good);
    sketch.label(`name:${gate}`, name, point(at.x, lane + label), ANCHORS.top);
    return { id: `stop:${gate}`, box: gateBox(gate, 'good', label - 2), at, section: 0 };
  });
}

function stopsOf(stage: Stage, sketch: Sketch, lane: number): readonly Stop[] {
  const { through, stations, reached = stations.length, path, rooms } = stage;
  const { scale, isNarrow } = sketch;
  const onLane = (id: string) => {
    const { x, y } = centreOf(sketch.rectOf(id));
    return isNarrow ? point(lane, y) : point(x, lane);
  };
  const stopOf = (station: Station, section: number): Stop => ({
    section,
    id: station.id,
    box: stationBox(station, scale),
    at: centreOf(sketch.rectOf(`place:${station.id}`)),
  });
  for (const { id, box, at } of stations.slice(reached).map(stopOf)) sketch.label(id, box, at);
  const gates = (count: 2 | 3) =>
    isWide(rooms) && !isNarrow
      ? namedGates(count, stage, sketch, lane)
      : [{ id: 'gates', box: passedGates(count, scale), at: onLane('lane'), section: 0 }];
  const first = typeof through === 'number' ? 1 : through.length;
  return [
    ...(typeof through === 'number' ? gates(through) : through.map(stopOf)),
    ...stations.slice(0, reached).map((station, i) => stopOf(station, first + i)),
    ...(path.fails && path.target === undefined
      ? [
          {
            id: 'dead-end',
            box: outcomeMark(false, scale.subject * 1.3),
            at: onLane('outlet'),
            section: first + reached,
          },
        ]
      : []),
  ];
}

/** Returns the lane's y, or its x on a phone. */
export function drawStage(sketch: Sketch, stage: Stage): number {
  const { scale, isNarrow, area } = sketch;
  const { client, through } = stage;
  const middle = typeof through === 'number' ? planeBox(stage, sketch) : bypassBox(stage, through, sketch);
  const gap = (id: string, width: number, height: number) => row(isNarrow ? { id, height } : { id, width });
  const [inlet, outlet] = [
    gap('inlet', inletOf(sketch), scale.label + 28),
    gap('outlet', stage.rooms.outlet, scale.subject * 2),
  ];
  const node = nodeBox(stage, sketch);
  const low = (box: Box, below: number) => column({ justify: 'end' }, box, row({ height: below }));
  const places = isNarrow
    ? column({}, client, inlet, middle, outlet, node)
    : row(
        { align: 'stretch' },
        low({ ...client, height: Math.max(client.height, scale.subject * 8) }, 24),
        inlet,
        low(middle, 0),
        outlet,
        low({ ...node, height: Math.max(node.height, middle.height) }, 0),
      );
  sketch.fill(column({ justify: 'centre' }, places));
  const lane = isNarrow ? area.x + scale.padding + scale.subject * 3 : centreOf(sketch.rectOf('lane')).y;
  drawPath(sketch, stage.path, lane, stopsOf(stage, sketch, lane));
  return lane;
}
