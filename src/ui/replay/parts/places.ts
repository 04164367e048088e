/** The places of a replay's picture: the client, the control plane and the nodes. Those that do not open are folded. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isKubeletUnreachable, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
} from '../../diagram/box.ts';
import { elbowBetween } from '../../diagram/elbow.ts';
import { bottomOf, centreOf, clamp, point, rect, type Rect, rightOf } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import {
  bold,
  clipped,
  failureMark,
  FLOOR,
  icon,
  INK,
  inkOf,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeTarget } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { blockLook } from '../../shapes/things/pod.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { wrapCode } from './output.ts';
import { absencePill } from './trails.ts';

const NODES_MAX = 3;
const SHEETS_MAX = 5;
const APPS_MAX = 4;
const UNASKED_HEIGHT = 88;
const NAME_LINES_MAX = 3;
/** Of a Pod's block with one line, and the gap after it. */
const BLOCK_HEIGHT = 23.3;
const FOLDED_SIZE = 14;
const [NODE_WIDTH, NODE_WIDTH_MAX] = [104, 146];
/** Beside a name in a folded node. */
const NODE_PADDING = 18;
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
  /** The colours of the records in the folded etcd. By default, those of the apps. */
  readonly sheets?: readonly string[];
  /** If given, folded nodes name only the Pods that belong to these objects or fail, and count the others. */
  readonly subjects?: readonly KubeObject[];
  /** The nodes that open, by name. */
  readonly nodes?: ReadonlyMap<string, Box>;
  /** Room for trails: from the client to kube-apiserver, from there to etcd, and to the nodes. */
  readonly inlet: number;
  readonly rise?: number;
  readonly outlet?: number;
  /** Of the folded nodes, from `nodeWidthFor`. */
  readonly nodeWidth?: number;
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
export const foldedNodesWidthOf = (sketch: Sketch, nodeWidth = NODE_WIDTH): number =>
  sketch.isNarrow ? 0 : isRoomy(sketch) ? nodeWidth + 22 : 48;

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

/** True if no replica of the component runs. */
export function isDown({ trace, us }: Snapshot, component: string): boolean {
  const parts = trace.parts().filter((part) => part.startsWith(component));
  return parts.length > 0 && parts.every((part) => ![null, 'slow'].includes(partFaultOn(trace, us, part)));
}

export const sheetsBox = (colours: readonly string[], height: number, isCopy = false): Box =>
  row(
    { gap: height / 5 },
    ...colours.map((colour) =>
      row({ width: height * 0.78, height, paint: { ...sheetSurface(colour), isDashed: isCopy } }),
    ),
  );

const userPodsOf = (cluster: Snapshot): readonly Pod[] =>
  cluster.index.list<Pod>('pods').flatMap(({ object }) => (isSystemObject(object) ? [] : object));

function foldedEtcd({ cluster, etcdNote, sheets }: Places, { isNarrow }: Sketch): Box {
  // Even a new cluster has records.
  const colours = [...new Set(userPodsOf(cluster).map((pod) => cluster.colourOf(pod))), QUIET, QUIET].slice(
    0,
    SHEETS_MAX,
  );
  const options = { id: 'etcd', isBroken: isDown(cluster, 'etcd') };
  return foldedBox(
    'etcd',
    'etcd',
    options,
    !isNarrow && sheetsBox(sheets ?? colours, 16),
    etcdNote && SPACER,
    etcdNote,
  );
}

const appKeyOf = (object: KubeObject): string =>
  `${object.metadata.namespace}/${object.kind === 'Pod' ? object.metadata.name : appOf(object).name}`;

type Occupants = Pick<Places, 'cluster' | 'subjects'>;

function namedPodsOf({ cluster, subjects }: Occupants): readonly Pod[] {
  if (subjects === undefined) return userPodsOf(cluster);
  const keys = new Set(subjects.map(appKeyOf));
  return cluster.index
    .list<Pod>('pods')
    .map(({ object }) => object)
    .filter((pod) => keys.has(appKeyOf(pod)) || keys.has(`${pod.metadata.namespace}/${appOf(pod).name}`));
}

/** The Pods that a node names, by app and state: those that fail, and then those of the subjects. */
function podGroupsOf(places: Occupants, node: string | undefined): readonly (readonly Pod[])[] {
  const { cluster } = places;
  const named = namedPodsOf(places);
  const pods = new Set([...[...named, ...(node ? userPodsOf(cluster) : [])].filter(isFailing), ...named]);
  const groups = groupBy(
    [...pods].filter(({ spec }) => spec.nodeName === node),
    (pod) => `${appOf(pod).name} ${cluster.colourOf(pod)} ${podStateOf(pod)}`,
  );
  return [...groups.values()];
}

/** Some Pods of the subjects have no node yet. */
const hasUnbound = (places: Occupants): boolean =>
  places.subjects !== undefined && podGroupsOf(places, undefined).length > 0;

const FAILURE = row({ padding: [0, 2] }, icon('bad', 13, TONES.bad));

/** After the name of a group: its size, and whether it fails. */
const countBox = (pods: readonly Pod[], ink: string): Box =>
  row(
    {},
    pods.length > 1 && row({}, row({ width: 3 }), bold(`×${pods.length}`, 13, ink)),
    pods.some(isFailing) && FAILURE,
  );

/** The width in which the folded nodes have the names of their apps on one line. */
export function nodeWidthFor(places: Occupants): number {
  const widths = [...nodeNamesOf(places.cluster).slice(0, NODES_MAX), undefined]
    .flatMap((node) => podGroupsOf(places, node).slice(0, APPS_MAX))
    .map((pods) => bold(appOf(pods[0] as Pod).name, 13).width + countBox(pods, INK).width);
  return clamp(Math.ceil(Math.max(0, ...widths)) + NODE_PADDING, NODE_WIDTH, NODE_WIDTH_MAX);
}

/** One block for each group whose whole name has room. The Pods beyond them are counted. */
function podBlocks(places: Places, node: string | undefined, lines: number): readonly Box[] {
  const { cluster, nodeWidth, t } = places;
  const isOff = partFaultOn(cluster.trace, cluster.us, `kubelet/${node}`) === 'power-off';
  const muted = { paint: INSET, ink: 'var(--t2)' };
  const block = ({ paint }: Pick<typeof muted, 'paint'>, ...content: readonly Child[]) =>
    row({ padding: [2, 4], paint: { ...paint, radius: 4 } }, ...content);
  const [groups, named] = [podGroupsOf(places, node), new Set(namedPodsOf(places))];
  const blocks = groups.slice(0, APPS_MAX).map((pods) => {
    const pod = pods[0] as Pod;
    const state = isOff ? 'off' : podStateOf(pod);
    // Dashed red stands for what is missing here, and the failures of other apps stay quiet.
    const failing = named.has(pod) ? { paint: surface(tint(TONES.bad, 0.16)), ink: inkOf(TONES.bad) } : muted;
    const look = state === 'failing' ? failing : blockLook({ state }, cluster.colourOf(pod));
    const count = countBox(pods, look.ink);
    const width = (nodeWidth ?? NODE_WIDTH) - NODE_PADDING - count.width;
    const parts = wrapCode(appOf(pod).name, { size: 13, isBold: true }, width, NAME_LINES_MAX);
    return block(
      look,
      column({}, ...parts.map((line) => clipped(line, 13, width + 0.02, look.ink, true))),
      count,
    );
  });
  const all = new Set([
    ...groups.flat(),
    ...userPodsOf(cluster).filter(({ spec }) => node && spec.nodeName === node),
  ]);
  const firstOnes = (count: number) => {
    const n = all.size - groups.slice(0, count).flat().length;
    const hidesFailure = groups.slice(count).flat().some(isFailing);
    const rest = word(`${count > 0 ? '+' : ''}${t('replay.podCount', { n })}`, 13, muted.ink);
    return column(
      { gap: 3 },
      ...blocks.slice(0, count),
      n > 0 && block(muted, rest, hidesFailure && FAILURE),
    );
  };
  const counts = [...blocks.map((_, i) => blocks.length - i), 0];
  return firstFitting(counts, { height: lines * BLOCK_HEIGHT }, firstOnes).children;
}

const nodeOptionsOf = ({ trace, us }: Snapshot, name: string) => ({
  id: nodeId(name),
  target: nodeTarget(name),
  isBroken: isKubeletUnreachable(trace, us, `kubelet/${name}`),
});

/** A node as one line, without its Pods. */
export const nodeLine = (cluster: Snapshot, name: string, options: BoxOptions = {}): Box =>
  foldedBox('node', name, { ...nodeOptionsOf(cluster, name), lettersMax: 9, ...options });

/** Workers come first. */
export const nodeNamesOf = ({ index }: Snapshot): readonly string[] =>
  index
    .list('nodes')
    .map(({ key }) => key.slice('nodes/'.length))
    .toSorted((a, b) => Number(a.startsWith('cp-')) - Number(b.startsWith('cp-')) || compareNames(a, b));

function foldedNode(places: Places, name: string, sketch: Sketch, lines: number): Box {
  const { cluster, nodes } = places;
  const options = nodeOptionsOf(cluster, name);
  const { isBroken } = options;
  if (nodes?.size) return nodeLine(cluster, name);
  if (!isRoomy(sketch)) return foldedBox('node', '', { ...options, grow: 1, gap: 0, padding: 6 });
  return column(
    {
      ...options,
      grow: 1,
      width: places.nodeWidth ?? NODE_WIDTH,
      gap: 4,
      padding: [6, 5],
      paint: panelPaint({ emphasis: 'muted', isBroken }),
    },
    row(
      { gap: 4, padding: [0, 3] },
      panelTitle('node', name, FOLDED_SIZE, { colour: QUIET, lettersMax: 9 }),
      isBroken && failureMark(FOLDED_SIZE),
    ),
    column({ gap: 3 }, ...podBlocks(places, name, lines)),
  );
}

const unboundBox = (places: Places): Box =>
  column(
    { gap: 3, padding: 5, paint: surface('none', { stroke: QUIET, isDashed: true, radius: 10 }) },
    word(places.t('stage.noNode'), FOLDED_SIZE, 'var(--t2)'),
    ...podBlocks(places, undefined, 2),
  );

/** Open nodes first get a place, and they keep their order. */
function nodeBoxes(places: Places, sketch: Sketch): readonly Box[] {
  const { cluster, nodes = new Map<string, Box>(), t } = places;
  if (sketch.isNarrow) return [...nodes.values()];
  const all = [...new Set([...nodes.keys(), ...nodeNamesOf(cluster)])];
  const shown = all.slice(0, Math.max(NODES_MAX, nodes.size)).toSorted(compareNames);
  const more = all.length - shown.length;
  const rest =
    more > 0 && word(isRoomy(sketch) ? t('replay.moreNodes', { n: more }) : `+${more}`, FOLDED_SIZE);
  const unbound = isRoomy(sketch) && nodes.size === 0 && hasUnbound(places) && unboundBox(places);
  const boxOf = (lines: number) =>
    column(
      { gap: 6 },
      ...shown.map((name) => nodes.get(name) ?? foldedNode(places, name, sketch, lines)),
      rest,
      unbound,
    );
  // Every step leaves room for the pill, so that the nodes look the same in all of them.
  return firstFitting([6, 5, 4, 3, 2], { height: sketch.area.height - UNASKED_HEIGHT - 6 }, boxOf).children;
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

/** Whatever has a `grow` shares the free room: the client, the control plane or the open nodes. */
export function drawPlaces(sketch: Sketch, places: Places): void {
  const { isNarrow } = sketch;
  const { client, inlet, outlet = isRoomy(sketch) ? 22 : 12, nodes: open = new Map<string, Box>() } = places;
  const [plane, nodes] = [planeBox(places, sketch), nodeBoxes(places, sketch)];
  const grow = Math.max(0, ...[...open.values()].map((box) => box.grow ?? 0));
  if (isNarrow) {
    sketch.fill(
      column(
        { justify: 'centre' },
        client,
        row({ height: inlet }),
        plane,
        nodes.length > 0 && row({ height: outlet }),
        column({ gap: 6, grow }, ...nodes),
      ),
    );
    return;
  }
  const isUnasked = places.isUnasked && isRoomy(sketch) && open.size === 0;
  sketch.fill(
    row(
      { align: 'stretch' },
      row({ id: 'client-place', width: client.width, height: client.height, grow: client.grow ?? 0 }),
      row({ width: inlet }),
      plane.grow && !places.isLow
        ? plane
        : column({ justify: 'centre', grow: plane.grow ?? 0 }, { ...plane, grow: 0 }),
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
  else drawIdleWires(sketch, nodes);
}
