/** The places of a replay's picture: the client, the control plane and the nodes. Those that do not open are folded. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, counted } from '../../../protocol/evidence.ts';
import { etcdMembersViewAt } from '../../cluster-model/components/etcd-members.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { workersFirst } from '../../cluster-model/nodes/workers-first.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { elbowBetween } from '../../diagram/elbow.ts';
import { bottomOf, centreOf, clamp, point, rect, type Rect, rightOf } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { failureMark, FLOOR, INK, QUIET, SMALL, surface, tint, word } from '../../shapes/basics.ts';
import { countWord } from '../../shapes/count.ts';
import type { IconName } from '../../shapes/icons.ts';
import { foldedNodeBoxes, foldedNodeLine } from '../../shapes/nodes/folded-node.ts';
import { smallPods } from '../../shapes/nodes/node.ts';
import { podBox } from '../../shapes/pods/pod.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeTarget } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { isOutdated } from '../../story/poses/fields.ts';
import { foldedNodeView, podViewOf } from '../../story/poses/nodes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { downtimeOf } from './downtime.ts';
import { absencePill } from './trails.ts';

const NODES_MAX = 3;
const SHEETS_MAX = 5;
const UNASKED_HEIGHT = 88;
/** Room for the label of a connection from outside. */
const CALL_GAP = 40;
const FOLDED_SIZE = 14;
/** Of a folded node, by the names of the Pods that stand out in it. */
const NODE_WIDTHS = { short: 104, long: 140 } as const;
const SHORT_NAME_LETTERS_MAX = 8;
/** Below this width, folded nodes are only icons. */
const ROOMY_FROM = 1000;
/** And below this, the folded components. */
const NAMED_FROM = 950;

/** Behind a part of an open component, such as its cache. */
export const INSET = surface(tint(QUIET, 0.08), { radius: 10 });

export const clusterAt = (trace: TraceWindow, us: number): Snapshot => new Snapshot(trace, us, [], new Set());

export interface Places {
  readonly cluster: Snapshot;
  readonly t: Translate;
  /** With the ID `client`. It is placed level with kube-apiserver. */
  readonly client: Box;
  readonly apiserver?: Box;
  readonly etcd?: Box;
  /** At the end of the folded etcd's heading. */
  readonly etcdNote?: Child;
  /** The records in the folded etcd. By default, one in the colour of each app. */
  readonly sheets?: Sheets;
  /** In the folded nodes, the Pods of these objects stand out. */
  readonly subjects?: readonly KubeObject[];
  /** The nodes that open, by name. */
  readonly nodes?: ReadonlyMap<string, Box>;
  /** Between the control plane and the open nodes on a phone, and otherwise below the control plane. */
  readonly callers?: Box | undefined;
  /** Room for trails: from the client to kube-apiserver, from there to etcd, and to the nodes. */
  readonly inlet: number;
  readonly rise?: number;
  readonly outlet?: number;
  /** A pill says that no request goes to the folded nodes. */
  readonly isUnasked?: boolean;
  /** Moves the client up or down, once the other places are laid out. It is not used on a phone. */
  readonly clientAt?: () => Pick<Rect, 'y' | 'height'>;
  /** A control plane that grows in width keeps its own height. */
  readonly isLow?: boolean;
  /** The folded components get short names. */
  readonly isTight?: boolean;
}

const isRoomy = ({ area, isNarrow }: Sketch): boolean => area.width >= ROOMY_FROM && !isNarrow;

/** The width that the folded nodes take, with the gap before them. */
export const foldedNodesWidthOf = (sketch: Sketch, occupants?: Occupants): number =>
  sketch.isNarrow ? 0 : isRoomy(sketch) ? nodeWidthOf(occupants) + 22 : 48;

/** The height that the folded components take from the control plane. */
export const foldedHeightOf = ({ isNarrow }: Sketch): number => (isNarrow ? 50 : 106);

export function foldedBox(
  symbol: IconName,
  name: string,
  { isBroken, lettersMax = 24, ...options }: BoxOptions & { isBroken: boolean; lettersMax?: number },
  ...rest: readonly Child[]
): Box {
  return row(
    { gap: 6, padding: [6, 8], paint: panelPaint({ emphasis: 'muted', isBroken }), ...options },
    panelTitle(symbol, name, FOLDED_SIZE, { colour: isBroken ? INK : QUIET, lettersMax }),
    isBroken && failureMark(FOLDED_SIZE),
    ...rest,
  );
}

/** True if no replica of the component does its work. */
export const isDown = (cluster: Snapshot, component: string): boolean =>
  downtimeOf(cluster, component) !== undefined;

/** True if etcd has no majority. An election does not count, because it ends by itself. */
export function lacksQuorum({ trace, us }: Snapshot): boolean {
  const members = trace.parts().filter((part) => part.startsWith('etcd'));
  const { canWrite, isElecting } = etcdMembersViewAt(trace, us, members);
  return members.length > 0 && !canWrite && !isElecting;
}

export const sheetsBox = (colours: readonly string[], height: number, isCopy = false): Box =>
  row(
    { gap: height / 5 },
    ...colours.map((colour) =>
      row({ width: height * 0.78, height, paint: { ...sheetSurface(colour), isDashed: isCopy } }),
    ),
  );

export interface Sheets {
  readonly colours: readonly string[];
  /** These are only counted. */
  readonly rest: readonly Cited[];
}

export const countedSheetsBox = ({ colours, rest }: Sheets, height: number, size: number): Box =>
  rest.length > 0
    ? row({ gap: height / 5 }, sheetsBox(colours, height), countWord('+', rest, size, 'var(--t2)'))
    : sheetsBox(colours, height);

const userPodsOf = (cluster: Snapshot): readonly Pod[] =>
  cluster.index.list<Pod>('pods').flatMap(({ object }) => (isSystemObject(object) ? [] : object));

function foldedEtcd({ cluster, etcdNote, sheets }: Places, { isNarrow }: Sketch): Box {
  // Even a new cluster has records.
  const colours = [...new Set(userPodsOf(cluster).map((pod) => cluster.colourOf(pod))), QUIET, QUIET].slice(
    0,
    SHEETS_MAX,
  );
  const options = { id: 'etcd', isBroken: lacksQuorum(cluster) };
  return foldedBox(
    'etcd',
    'etcd',
    options,
    !isNarrow && countedSheetsBox(sheets ?? { colours, rest: [] }, 16, SMALL.label),
    etcdNote && SPACER,
    etcdNote,
  );
}

const appKeyOf = (object: KubeObject): string =>
  `${object.metadata.namespace}/${object.kind === 'Pod' ? object.metadata.name : appOf(object).name}`;

type Occupants = Pick<Places, 'cluster' | 'subjects'>;

function relationOf({ subjects = [] }: Occupants): (pod: KeyedObject<Pod>) => boolean {
  const keys = new Set(subjects.map(appKeyOf));
  return ({ object }) =>
    keys.has(appKeyOf(object)) || keys.has(`${object.metadata.namespace}/${appOf(object).name}`);
}

function nodeWidthOf(occupants: Occupants | undefined): number {
  const pods = occupants?.cluster.index.list<Pod>('pods').filter(relationOf(occupants)) ?? [];
  const isLong = pods.some(({ object }) => appOf(object).name.length > SHORT_NAME_LETTERS_MAX);
  return isLong ? NODE_WIDTHS.long : NODE_WIDTHS.short;
}

const nodeOptionsOf = ({ trace, us }: Snapshot, name: string) => ({
  id: nodeId(name),
  target: nodeTarget(name),
  isBroken: isKubeletUnreachable(trace, us, `kubelet/${name}`),
});

/** A node as one line, with a dot for each Pod that has room. The old Pods of a rollout stand out, because they still serve. */
export const nodeLine = (cluster: Snapshot, name: string, width: number, t: Translate): Box =>
  foldedNodeLine(
    foldedNodeView(cluster, name, ({ object }) => isOutdated(object, cluster), t),
    width,
  );

/** Workers come first. */
export const nodeNamesOf = ({ index }: Snapshot): readonly string[] => workersFirst(index.list('nodes'));

export const citeNodes = (cluster: Snapshot, names: readonly string[]): readonly Cited[] =>
  names.map((name) => ({ evidence: cluster.evidenceOf(`nodes/${name}`) }));

/** Beside open nodes, the others are lines. Without room, they are icons. */
function nodeCards(places: Places, names: readonly string[], sketch: Sketch, height: number): readonly Box[] {
  const { cluster, nodes, t } = places;
  const width = Math.max(0, ...[...(nodes?.values() ?? [])].map((box) => box.width));
  if (nodes?.size) return names.map((name) => nodes.get(name) ?? nodeLine(cluster, name, width, t));
  if (!isRoomy(sketch))
    return names.map((name) =>
      foldedBox('node', '', { ...nodeOptionsOf(cluster, name), grow: 1, gap: 0, padding: 6 }),
    );
  return foldedNodeBoxes(
    names.map((name) => foldedNodeView(cluster, name, relationOf(places), t)),
    { width: nodeWidthOf(places), height },
  );
}

/** The Pods of the subjects that have no node yet. */
function unboundBox(places: Places): Box | undefined {
  const { cluster, t } = places;
  const pods = cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => object.spec.nodeName === undefined)
    .filter(relationOf(places))
    .map((pod) => podViewOf(pod, 'related', cluster));
  const [first, second] = pods;
  if (first === undefined) return undefined;
  const width = nodeWidthOf(places) - 10;
  return column(
    { gap: 3, padding: 5, paint: surface('none', { stroke: QUIET, isDashed: true, radius: 10 }) },
    word(t('stage.noNode'), FOLDED_SIZE, 'var(--t2)'),
    second
      ? smallPods(pods, 'dot', width, { scale: SMALL, cue: 0 })
      : podBox(first, 'block', SMALL, 0, width),
  );
}

/** Open nodes first get a place, and they keep their order. */
function nodeBoxes(places: Places, sketch: Sketch): readonly Box[] {
  const { cluster, nodes = new Map<string, Box>(), t } = places;
  if (sketch.isNarrow) return [...nodes.values()];
  const all = [...new Set([...nodes.keys(), ...nodeNamesOf(cluster)])];
  const shown = all.slice(0, Math.max(NODES_MAX, nodes.size)).toSorted(compareNames);
  const more = all.length - shown.length;
  const rest = more > 0 && {
    ...word(isRoomy(sketch) ? t('replay.moreNodes', { n: more }) : `+${more}`, FOLDED_SIZE),
    evidence: counted(citeNodes(cluster, all.slice(shown.length))),
  };
  const unbound = isRoomy(sketch) && nodes.size === 0 && unboundBox(places);
  // Every step leaves room for the pill, so that the nodes look the same in all of them.
  const free = sketch.area.height - UNASKED_HEIGHT - column({ gap: 6 }, row({}), rest, unbound).height;
  return column({}, ...nodeCards(places, shown, sketch, free - 6), rest, unbound).children;
}

function planeBox(places: Places, sketch: Sketch): Box {
  const { cluster, rise = 10, apiserver, etcd = foldedEtcd(places, sketch) } = places;
  const server =
    apiserver ?? foldedBox('apiserver', APISERVER, { id: 'apiserver', isBroken: isDown(cluster, APISERVER) });
  const options = { id: 'plane', paint: FLOOR, padding: 6, grow: apiserver?.grow ?? etcd.grow ?? 0 };
  if (sketch.isNarrow) return column(options, server, row({ height: rise }), etcd);
  const isWide = sketch.area.width >= NAMED_FROM && options.grow > 0;
  const isTight = places.isTight === true || !isRoomy(sketch);
  const folded = (id: 'controllers' | 'scheduler', name: string) =>
    foldedBox(id, isWide ? name.replace(isTight ? 'kube-' : '', '') : '', {
      id,
      grow: 1,
      justify: isWide ? 'start' : 'centre',
      isBroken: isDown(cluster, name),
    });
  return column(
    options,
    etcd,
    row({ height: rise }),
    server,
    row({ height: 10 }),
    row(
      { gap: 6, align: 'stretch' },
      folded('controllers', 'kube-controller-manager'),
      folded('scheduler', 'kube-scheduler'),
    ),
  );
}

/** The connections that are always there. Trails are drawn on top of them. */
function drawIdleWires(sketch: Sketch, nodes: readonly Box[]): void {
  const server = sketch.rectOf('apiserver');
  const folded = nodes.filter(({ id, paint }) => id !== undefined && paint !== undefined);
  for (const { id = '' } of sketch.isNarrow ? [] : folded)
    sketch.wire(
      `wire:${id}`,
      elbowBetween(
        sketch.rectOf(id),
        { ...server, y: server.y + server.height / 2 - 1, height: 2 },
        'sideways',
      ),
      { width: 1.2 },
    );
}

/** The way to the nodes, which no request takes. */
function drawUnasked(sketch: Sketch, nodes: readonly Box[], t: Translate): void {
  const [server, place] = [sketch.rectOf('apiserver'), sketch.rectOf('no-request-place')];
  const [x, y] = [place.x - 10, bottomOf(place) - 20];
  const look = { colour: QUIET, width: 1.6, isDashed: true };
  const levels = nodes.flatMap(({ id }) => (id === undefined ? [] : centreOf(sketch.rectOf(id)).y));
  sketch.wire('no-request', [point(rightOf(server), y), point(place.x, y)], look);
  sketch.wire(
    'no-request:nodes',
    [point(place.x + 12, y + 8), point(x, y + 26), point(x, levels.at(-1) ?? y)],
    look,
  );
  for (const level of levels)
    sketch.wire(`no-request:${level}`, [point(x, level), point(place.x, level)], look);
  const pill = absencePill(t('replay.noRequest'), { ...sketch.scale, label: FOLDED_SIZE });
  sketch.label('no-request', pill, point(Math.min(place.x - 4, rightOf(place) - pill.width), y), [0, 0.5]);
}

function placeClient(sketch: Sketch, { client, clientAt, apiserver }: Places): void {
  const [place, server, { area }] = [sketch.rectOf('client-place'), sketch.rectOf('apiserver'), sketch];
  const level = Math.max(client.height, server.height);
  const { y, height } = clientAt?.() ?? {
    y: server.y - (apiserver?.grow ? 0 : (level - server.height) / 2),
    height: level,
  };
  sketch.fill(
    client,
    rect(place.x, clamp(y, area.y, Math.max(area.y, bottomOf(area) - height)), place.width, height),
  );
}

function drawStacked(sketch: Sketch, places: Places, plane: Box, nodes: Box): void {
  const { client, callers, inlet, outlet = 12 } = places;
  sketch.fill(
    column(
      { justify: 'centre' },
      client,
      row({ height: inlet }),
      plane,
      nodes.children.length > 0 && row({ height: outlet }),
      callers && column({}, callers, row({ height: CALL_GAP - 8 })),
      nodes,
    ),
  );
}

const aboveCallers = (plane: Box, { callers }: Places): Box =>
  column(
    { justify: 'centre', grow: plane.grow ?? 0 },
    { ...plane, grow: 0 },
    callers && row({ padding: [CALL_GAP / 2, 0] }, callers, row({ width: CALL_GAP * 2.5 })),
  );

/** Whatever has a `grow` shares the free room: the client, the control plane or the open nodes. */
export function drawPlaces(sketch: Sketch, places: Places): void {
  const {
    client,
    callers,
    inlet,
    outlet = isRoomy(sketch) ? 22 : 12,
    nodes: open = new Map<string, Box>(),
  } = places;
  const [plane, nodes] = [planeBox(places, sketch), nodeBoxes(places, sketch)];
  const grow = Math.max(0, ...[...open.values()].map((box) => box.grow ?? 0));
  if (sketch.isNarrow) return drawStacked(sketch, places, plane, column({ gap: 6, grow }, ...nodes));
  const isUnasked = places.isUnasked && isRoomy(sketch) && open.size === 0;
  sketch.fill(
    row(
      { align: 'stretch' },
      row({ id: 'client-place', width: client.width, height: client.height, grow: client.grow ?? 0 }),
      row({ width: inlet }),
      plane.grow && !places.isLow ? plane : aboveCallers(plane, places),
      row({ width: outlet }),
      column(
        { gap: 6, grow, justify: 'centre' },
        isUnasked && row({ id: 'no-request-place', height: UNASKED_HEIGHT }),
        ...nodes,
      ),
    ),
  );
  placeClient(sketch, places);
  if (isUnasked) drawUnasked(sketch, nodes, places.t);
  // A caller's trail would join them, and seem to pass through kube-apiserver.
  else if (!callers) drawIdleWires(sketch, nodes);
}
