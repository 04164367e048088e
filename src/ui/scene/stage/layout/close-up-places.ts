/** The places while a step follows one Pod. The component that has it opens, and the others fold. */

import { type Box, column, firstFitting, row, SPACER, wrapped } from '../../../diagram/box.ts';
import type { Size } from '../../../diagram/geometry.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import { cheapest } from '../../../diagram/wiring.ts';
import type { CloseUp, RuntimeView, TrackedNode } from '../close-up-pose.ts';
import { centred, type CloseUpForm, LARGE, MEDIUM, SMALL, word } from '../shapes/basics.ts';
import { closeUpClient, closeUpPlane, foldedPlane, type PlaneStyle } from '../shapes/close-up-plane.ts';
import { targetOf, titleBox } from '../shapes/component.ts';
import { cellsBox, nodeBox } from '../shapes/node.ts';
import { openNodeBox, registryBox } from '../shapes/open-node.ts';
import { enlarged, recordBox } from '../shapes/record.ts';
import { schedulerViewBox } from '../shapes/scheduler-view.ts';
import { ghostBox } from '../shapes/track.ts';
import { type TrackedForm, trackedNodeBox, trackInsetOf } from '../shapes/tracked-node.ts';
import type { Pose } from '../step-pose.ts';
import { etcdShape } from '../things/etcd.ts';
import type { Canvas } from './cluster-places.ts';
import { impactBox, ROOMY_FROM_WIDTH } from './places.ts';
import { cuesOf } from './timing.ts';

/** The page's buttons lie above the folded control plane. */
const CORNER_HEIGHT_MIN = 44;
const FOLDED_PLANE_WIDTH = 236;

export interface CloseUpPlaces {
  readonly root: Box;
  readonly form: CloseUpForm;
  /** They are placed afterwards, level with kube-apiserver and with the image. */
  readonly client?: Box | undefined;
  readonly registry?: Box | undefined;
}

export const closeUpMargin = ({ isRoomy }: CloseUpForm): readonly [vertical: number, horizontal: number] =>
  isRoomy ? [10, 16] : [6, 6];

type NodeFold = readonly [subject: TrackedForm, other: TrackedForm, count: number, cellSize: number];

const NODE_FOLDS: readonly NodeFold[] = [
  ['full', 'full', 3, 26],
  ['full', 'low', 4, 26],
  ['full', 'low', 3, 26],
  ['full', 'line', 8, 26],
  ['full', 'line', 3, 24],
  ['full', 'line', 1, 12],
  ['low', 'line', 3, 18],
  ['low', 'line', 1, 12],
  ['line', 'line', 1, 8],
];

function trackedNodes({ closeUp: { nodes, draft, isQueued }, scale, pose }: PlaneStyle, room: Size): Box {
  const isUndecided = draft?.to === 'sender' || isQueued;
  const isLit = ({ agent, remark }: TrackedNode) =>
    agent !== undefined || (remark !== undefined && remark.tone !== 'plain');
  const folds = draft && !isUndecided ? NODE_FOLDS.slice(1) : NODE_FOLDS;
  // A narrow track would leave out too many Pods or their names.
  const hasTiles =
    room.width < 180 &&
    !isUndecided &&
    nodes.some(({ track, unsized }) => track.unit === 0 || unsized.length > 0) &&
    !nodes.some(isLit);
  // Every node keeps its name for as long as it can.
  const whole = folds.filter(([, , count]) => count >= nodes.length);
  return firstFitting(
    [...whole.filter(([form]) => form === 'full'), ...folds],
    room,
    ([subject, other, count, cellSize]) => {
      const style = { scale, cellSize, width: room.width, cue: cuesOf(pose).nodes };
      const kept = nodes.toSorted((a, b) => Number(b.isSubject) - Number(a.isSubject)).slice(0, count);
      const cells = nodes
        .filter((node) => !kept.includes(node))
        .map((node) => row({}, nodeBox({ ...node, isSubject: node.guess !== undefined }, 'cell', style)));
      const cards = nodes
        .filter((node) => kept.includes(node))
        .map((node) =>
          hasTiles && other === 'low'
            ? nodeBox(node, 'tiles', style)
            : trackedNodeBox(
                node,
                isLit(node) ? subject : other,
                isLit(node) ? 'subject' : isUndecided ? 'normal' : 'muted',
                style,
              ),
        );
      return column(
        { id: 'nodes', grow: 1, gap: other === 'full' ? scale.padding : scale.gap, justify: 'centre' },
        ...cards.map((card) => (nodes.length < 3 ? { ...card, grow: 0 } : card)),
        cells.length > 0 && cellsBox(cells, room.width),
      );
    },
  );
}

/** The request on the tracks' scale, and its label. Empty once the Pod has been sent. */
function requestBoxes(
  {
    closeUp: {
      draft,
      nodes: [node],
      pod,
      words,
    },
    scale,
  }: PlaneStyle,
  nodeWidth: number,
): readonly Box[] {
  if (draft?.to !== 'sender' || !node?.track.unit || node.track.request > 1) return [];
  const size = {
    width: node.track.request * (nodeWidth - 2 * trackInsetOf(scale)) - 4,
    height: scale.subject * 2.2,
  };
  return [
    ghostBox('request', pod.app, pod.colour, size, scale),
    row({}, word(words.request, scale.label, 'var(--t2)')),
  ];
}

function nodesColumn(style: PlaneStyle, room: Size, request: readonly Box[]): Box {
  const inset = trackInsetOf(style.scale);
  const above =
    request.length > 0 && row({ padding: [0, inset] }, wrapped(room.width - 2 * inset, 8, request));
  const below = impactBox(style.pose.impact, style.scale, room.width);
  const taken = (above ? above.height + 4 : 0) + (below ? below.height + 4 : 0);
  return column(
    { gap: 4, width: room.width },
    above,
    trackedNodes(style, { ...room, height: room.height - taken }),
    below,
  );
}

const hasClient = ({ pose, closeUp: { draft }, fold }: PlaneStyle): boolean =>
  draft?.to === 'sender'
    ? draft.place === 'client'
    : fold < 2 && pose.trails.some(({ place }) => place === 'client');

/** The control plane folds before the nodes lose the request's scale, or the kubelet that takes part. */
function leastNodesHeight({ pose: { trails }, closeUp: { draft }, scale, fold }: PlaneStyle): number {
  if (fold === 2) return 0;
  return (
    scale.subject *
    (draft?.to === 'sender'
      ? 15.5
      : trails.length < 3 && trails.some(({ place }) => place === 'nodes')
        ? 9
        : 0)
  );
}

function stackedOverview(style: PlaneStyle, room: Size): Omit<CloseUpPlaces, 'form'> {
  const {
    pose,
    closeUp: { draft },
    fold,
  } = style;
  const [left, right] = [8, pose.passage ? 8 : 22];
  const width = room.width - left - right;
  const client = hasClient(style) && closeUpClient({ ...style, width });
  // On a small phone, the opening question needs the nodes more than the control plane.
  const plane =
    !(fold === 2 && draft?.to === 'sender' && client) &&
    closeUpPlane({ ...style, width }, cuesOf(pose).records);
  const top = column({ grow: 1, gap: 8 }, client, plane);
  const height = room.height - top.height - 8;
  const nodes = nodesColumn(
    style,
    { width, height: draft && draft.to !== 'sender' ? Math.min(height, 110) : height },
    requestBoxes(style, width),
  );

  return {
    root: row(
      { align: 'stretch' },
      row({ width: left }),
      column({ gap: 8 }, top, {
        ...nodes,
        grow: draft?.to === 'sender' ? 4 : 0,
        height: Math.max(leastNodesHeight(style), nodes.height),
      }),
      row({ width: right }),
    ),
  };
}

/** The nodes' share of the width, and the gutters on either side of the control plane. */
function columnsOf({
  pose,
  closeUp: { draft },
  isRoomy,
}: PlaneStyle): readonly [share: number, left: number, right: number] {
  if (draft && draft.to !== 'sender') return isRoomy ? [0.12, 100, 30] : [0.17, 18, 30];
  const share = pose.trails.length > 2 ? 0.28 : 0.335;
  return isRoomy ? [share, 40, 60] : [share, 18, 30];
}

function overview(style: PlaneStyle, room: Size): Omit<CloseUpPlaces, 'form'> {
  const {
    pose,
    closeUp: { draft },
    scale,
    isRoomy,
  } = style;
  const [share, gutter, right] = columnsOf(style);
  const nodeWidth = Math.floor(room.width * share);
  const card =
    isRoomy || hasClient(style)
      ? closeUpClient({ ...style, width: scale.subject * (isRoomy ? 8.5 : 7) })
      : undefined;
  const request = requestBoxes(style, nodeWidth);
  const below = centred({ gap: 4 }, ...request);
  const isBelow = card !== undefined && draft?.place === 'client' && below.width <= card.width;
  const left = (card?.width ?? 0) + gutter;
  return {
    client: isBelow ? column({ gap: 14 }, row({ height: below.height }), card, below) : card,
    root: row(
      { align: 'stretch' },
      row({ width: left }),
      closeUpPlane({ ...style, width: room.width - left - right - nodeWidth }, cuesOf(pose).records),
      row({ width: right }),
      nodesColumn(style, { width: nodeWidth, height: room.height }, isBelow ? [] : request),
    ),
  };
}

function aroundOpenNode(
  style: PlaneStyle,
  node: TrackedNode,
  view: RuntimeView,
  room: Size,
): Omit<CloseUpPlaces, 'form'> {
  const {
    pose,
    closeUp: { nodes, pod },
    isRoomy,
    isStacked,
    fold,
  } = style;
  const scale = fold === 0 && isRoomy ? enlarged(style.scale) : fold === 0 ? LARGE : style.scale;
  const registry = registryBox(view.image?.registry ?? '', scale, view.action === 'pull');
  const reserved = row(isStacked ? { height: registry.height + 10 } : { width: scale.subject * 4.4 });
  const others = nodes.filter((one) => one !== node);
  const width = room.width - reserved.width;
  const lineStyle = { scale: style.scale, cellSize: 0, cue: MOVED_AT, width: (width - 50) / 2 };
  const neighbours =
    isRoomy &&
    fold < 2 &&
    row(
      { gap: 6 },
      ...others.slice(0, 2).map((one) => trackedNodeBox(one, 'line', 'muted', lineStyle)),
      others.length > 2 && word(`+${others.length - 2}`, SMALL.label),
    );
  const [record] = pose.records;
  const stored =
    !isRoomy &&
    fold < 2 &&
    record &&
    row(
      { ...etcdShape({ emphasis: 'muted' }), padding: [4, 9], gap: 6, target: targetOf(pose.etcd) },
      titleBox('etcd', pose.etcd.name, false, MEDIUM),
      SPACER,
      recordBox({ ...record, role: 'source' }, 'fields', SMALL, MOVED_AT),
    );
  return {
    registry: view.image?.registry ? registry : undefined,
    root: (isStacked ? column : row)(
      { grow: 1, align: 'stretch' },
      column(
        { id: 'nodes', grow: 1, gap: 10 },
        stored,
        neighbours,
        openNodeBox(node, view, pod, scale, isStacked),
      ),
      reserved,
    ),
  };
}

function placesIn(style: PlaneStyle, room: Size, corner: Size): Omit<CloseUpPlaces, 'form'> {
  const {
    pose,
    closeUp: { decision, runtime, nodes, pod },
    isRoomy,
    isStacked,
  } = style;
  const node = nodes.find(({ isSubject }) => isSubject);
  const [width, gap] = [Math.max(FOLDED_PLANE_WIDTH, corner.width - 30), decision ? 22 : 40];
  const rest = isRoomy
    ? { ...room, width: room.width - width - gap }
    : { ...room, height: room.height - corner.height };
  const opened = decision
    ? { root: schedulerViewBox(pose.scheduler, { ...style, view: decision, pod, room: rest }) }
    : runtime && node && aroundOpenNode(style, node, runtime, rest);
  if (opened === undefined) return (isStacked ? stackedOverview : overview)(style, room);
  if (!isRoomy) return { ...opened, root: column({}, row({ height: corner.height }), opened.root) };
  const side = column(
    {},
    row({ height: Math.max(CORNER_HEIGHT_MIN, corner.height) }),
    foldedPlane({ ...style, width }),
  );
  return { ...opened, root: row({ gap, align: 'stretch' }, side, opened.root) };
}

const ATTEMPTS = [
  [LARGE, 0],
  [LARGE, 1],
  [MEDIUM, 0],
  [MEDIUM, 1],
  [MEDIUM, 2],
  [SMALL, 1],
  [SMALL, 2],
] as const;

/** If nothing fits, the result is larger than the area, and the canvas zooms out. */
export function closeUpPlaces(
  pose: Pose,
  closeUp: CloseUp,
  { width, height, corner = { width: 0, height: 0 } }: Canvas,
): CloseUpPlaces {
  const isRoomy = width >= ROOMY_FROM_WIDTH;
  const isStacked =
    !isRoomy && (height > width * 0.9 || width < (closeUp.draft?.to === 'sender' ? 640 : 480));
  const excessOf = ({ root }: CloseUpPlaces) => Math.max(root.width / width, root.height / height);
  const tried: CloseUpPlaces[] = [];
  for (const [scale, fold] of ATTEMPTS.slice(
    isRoomy || (width > 640 && (isStacked || closeUp.decision)) ? 0 : 2,
  )) {
    const form = { scale, fold, isRoomy, isStacked };
    const padding = closeUpMargin(form);
    const room = { width: width - 2 * padding[1], height: height - 2 * padding[0] };
    const { root, ...rest } = placesIn({ ...form, pose, closeUp, width: room.width }, room, corner);
    const places = { ...rest, form, root: column({ padding }, { ...root, grow: 1 }) };
    if (excessOf(places) <= 1.0001) return places;
    tried.push(places);
  }
  return cheapest(tried, excessOf);
}
