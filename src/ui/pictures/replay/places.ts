/** Places the client, the control plane and the nodes, at the largest scale and with the least folding that fits. */
import { type Box, column, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { cheapest } from '../../diagram/wiring.ts';
import { centred, type Fit, LARGE, MEDIUM, SMALL, word } from '../../shapes/basics.ts';
import { type CloseUpStyle, isBesidePanel, isCloseUp, type StepStyle } from '../../shapes/component.ts';
import {
  clientBox,
  controlPlanes,
  foldedPlane,
  longestWordOf,
} from '../../shapes/control-plane/control-plane.ts';
import { ghostBox } from '../../shapes/nodes/track.ts';
import { trackInsetOf } from '../../shapes/nodes/tracked-node.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { type Canvas, MARGIN, ROOMY_FROM_WIDTH } from '../canvas-size.ts';
import { canBeLow, lowPoseOf, narrowNodes } from './low-places.ts';
import { nodesColumn, nodesWidthOf } from './nodes.ts';
import { openedOf } from './opened.ts';
import { plansFor, showsAsMuch } from './story-plan.ts';
import { cuesOf } from '../../shapes/timing.ts';

/** In a narrower area, the nodes go below the control plane. */
const BESIDE_FROM_WIDTH = 640;
/** Above the Evidence panel, a narrow area below this height has the nodes beside the control plane again. */
const LOW_BELOW_HEIGHT = 300;
/** The page's buttons lie above the folded control plane. */
const CORNER_HEIGHT_MIN = 44;
const FOLDED_PLANE_WIDTH = 250;
/** Beside the Evidence panel, a picture of at least `fromHeight` has room for a header and three nodes' scores. */
const SCORES = { height: 92, fromHeight: 440 } as const;

export interface Places {
  readonly root: Box;
  readonly style: StepStyle;
  readonly margin: readonly [vertical: number, horizontal: number];
  /** They are placed afterwards, level with kube-apiserver and with the image. */
  readonly client?: Box | undefined;
  readonly registry?: Box | undefined;
}

interface Sections extends Pick<Places, 'client' | 'registry'> {
  readonly plane: Box;
  readonly nodes: Box;
  readonly isBelow: boolean;
  readonly gutters: readonly [left: number, between: number, right: number];
}

/** The request on the tracks' scale, and its label. Empty once the Pod has been sent. */
function requestBoxes({ closeUp, scale }: StepStyle, nodeWidth: number): readonly Box[] {
  const track = closeUp?.nodes[0]?.track;
  if (closeUp?.draft?.to !== 'sender' || !track?.unit || track.request > 1) return [];
  const size = {
    width: track.request * (nodeWidth - 2 * trackInsetOf(scale)) - 4,
    height: scale.subject * 2.2,
  };
  return [
    ghostBox('request', closeUp.pod.app, closeUp.pod.colour, size, scale),
    row({}, word(closeUp.words.request, scale.label, 'var(--t2)')),
  ];
}

function hasClient(style: StepStyle): boolean {
  const { pose, closeUp, fold, isRoomy } = style;
  // The Evidence panel takes the place of the terminal, which is the client in a narrow picture.
  if (isBesidePanel(style)) return true;
  if (isRoomy || !closeUp) return isRoomy;
  const { draft } = closeUp;
  return draft?.to === 'sender'
    ? draft.place === 'client'
    : fold < 2 && pose.trails.some(({ place }) => place === 'client');
}

/** The nodes' width, and the gutters on either side of the control plane. */
function columnsOf(style: StepStyle, room: Size): readonly [nodes: number, left: number, right: number] {
  const { pose, closeUp, isRoomy } = style;
  if (!closeUp) return [nodesWidthOf(style), isRoomy ? 16 : isBesidePanel(style) ? 8 : 0, isRoomy ? 50 : 36];
  const widthOf = (share: number) => Math.floor(room.width * share);
  if (closeUp.draft && closeUp.draft.to !== 'sender')
    return isRoomy ? [widthOf(0.12), 100, 30] : [widthOf(0.17), 18, 30];
  const width = widthOf(pose.trails.length > 2 ? 0.28 : 0.335);
  return isRoomy ? [width, 40, 60] : [width, 18, 30];
}

function clientWidthOf({ closeUp, scale, isRoomy }: StepStyle): number {
  const hasLongWord = longestWordOf(closeUp?.command ?? '') > 18;
  return scale.subject * (isRoomy ? (hasLongWord ? 10.2 : 8.5) : 7);
}

function* beside(style: StepStyle, room: Size, corner: Size): Generator<Sections> {
  const { closeUp } = style;
  const [nodeWidth, gutter, between] = columnsOf(style, room);
  const card = hasClient(style)
    ? clientBox({
        ...style,
        width: clientWidthOf(style),
      })
    : undefined;
  const request = requestBoxes(style, nodeWidth);
  const below = centred({ gap: 4 }, ...request);
  const isAtClient = card !== undefined && closeUp?.draft?.place === 'client' && below.width <= card.width;
  const client = isAtClient ? column({ gap: 14 }, row({ height: below.height }), card, below) : card;
  const left = Math.max((card?.width ?? 0) + gutter, card && !closeUp && style.isRoomy ? corner.width : 0);
  const nodes = nodesColumn(style, { ...room, width: nodeWidth }, isAtClient ? [] : request);
  // An opened node may be wider than its column.
  const width = room.width - left - between - (closeUp ? nodeWidth : nodes.width);
  for (const plane of controlPlanes({ ...style, width }))
    yield { client, plane, nodes, isBelow: false, gutters: [left, between, 0] };
}

/** Pods get a third of the canvas, and tracks what the control plane leaves. */
function nodesBelow(style: StepStyle, { width, height }: Size, free: number): Box {
  const { pose, closeUp, scale, fold } = style;
  if (!closeUp) return nodesColumn(style, { width, height: (height + 2 * MARGIN) / 3 }, []);
  const isOpening = closeUp.draft?.to === 'sender';
  const room = { width, height: closeUp.draft && !isOpening ? Math.min(free, 110) : free };
  const nodes = nodesColumn(style, room, requestBoxes(style, width));
  // The control plane folds before the nodes lose the request's scale, or the kubelet that takes part.
  const hasKubelet = pose.trails.length < 3 && pose.trails.some(({ place }) => place === 'nodes');
  const least = fold === 2 ? 0 : scale.subject * (isOpening ? 15.5 : hasKubelet ? 9 : 0);
  return { ...nodes, grow: isOpening ? 4 : 0, height: Math.max(least, nodes.height) };
}

function* stacked(style: StepStyle, room: Size): Generator<Sections> {
  const { pose, closeUp, fold } = style;
  const gutters: Sections['gutters'] = closeUp ? [8, 8, pose.passage ? 8 : 22] : [0, 22, 0];
  const width = room.width - gutters[0] - gutters[2];
  const client = hasClient(style) && clientBox({ ...style, width });
  // On a small phone, the opening question needs the nodes more than the control plane.
  const isHidden = fold === 2 && closeUp?.draft?.to === 'sender' && client !== false;
  let nodes: Box | undefined;
  for (const cards of controlPlanes({ ...style, width })) {
    const top = column({ grow: 1, gap: 8 }, client, !isHidden && cards);
    // Wires reach a row of nodes from above, so they need a gutter only beside the control plane.
    const plane = closeUp ? top : row({ grow: 1, align: 'stretch' }, top, row({ width: 8 }));
    nodes ??= nodesBelow(style, { ...room, width }, room.height - plane.height - gutters[1]);
    yield { plane, nodes, isBelow: true, gutters };
  }
}

function* low(style: StepStyle, room: Size): Generator<Sections> {
  const nodes = narrowNodes(style, room.height);
  const between = nodes.width > 0 ? 26 : 0;
  for (const plane of controlPlanes({ ...style, width: room.width - between - nodes.width }))
    yield { plane, nodes, isBelow: false, gutters: [0, between, 0] };
}

/** An opened component folds the control plane. Without room, only the page's controls keep their place. */
function aroundOpened(style: CloseUpStyle, room: Size, corner: Size): Sections | undefined {
  const { closeUp, isRoomy } = style;
  const [width, gap] = [Math.max(FOLDED_PLANE_WIDTH, corner.width - 30), closeUp.decision ? 22 : 40];
  const opened = openedOf(
    style,
    isRoomy ? { ...room, width: room.width - width - gap } : { ...room, height: room.height - corner.height },
  );
  if (opened === undefined) return undefined;
  if (!isRoomy)
    return { ...opened, plane: row({ height: corner.height }), isBelow: true, gutters: [0, 0, 0] };
  const plane = column(
    {},
    row({ height: Math.max(CORNER_HEIGHT_MIN, corner.height) }),
    foldedPlane({ ...style, width }),
  );
  return { ...opened, plane, isBelow: false, gutters: [0, gap, 0] };
}

function rootOf({ plane, nodes, isBelow, gutters: [left, gap, right] }: Sections): Box {
  const both = (isBelow ? column : row)({ grow: 1, gap, align: 'stretch' }, plane, nodes);
  return row({ grow: 1, align: 'stretch' }, row({ width: left }), both, row({ width: right }));
}

const CLOSE_UP_FITS = [
  [LARGE, 0],
  [LARGE, 1],
  [MEDIUM, 0],
  [MEDIUM, 1],
  [MEDIUM, 2],
  [SMALL, 1],
  [SMALL, 2],
] as const;

const LOW_FIT: Fit = { scale: SMALL, fold: 0, isRoomy: false, isStacked: false };

const isLowOn = ({ width, height, panel }: Canvas): boolean =>
  panel !== undefined && width < BESIDE_FROM_WIDTH && height < LOW_BELOW_HEIGHT;

const scoresHeightOf = ({ height, panel }: Canvas, { isStacked }: Fit): number =>
  panel && !isStacked && height - panel.etcdFooter >= SCORES.fromHeight ? SCORES.height : 0;

const sectionsFor = ({ isLow, isStacked }: StepStyle) => (isLow ? low : isStacked ? stacked : beside);

/** The fits to try, best first. */
function fitsOf({ closeUp }: Pose, { width, height, prefersLargeText = false }: Canvas): readonly Fit[] {
  const isRoomy = width >= ROOMY_FROM_WIDTH;
  if (!closeUp) {
    const isStacked = width < BESIDE_FROM_WIDTH;
    return [LARGE, MEDIUM, SMALL]
      .slice(prefersLargeText ? 0 : Number(!isRoomy) + Number(isStacked))
      .map((scale) => ({ scale, fold: 0, isRoomy, isStacked }));
  }
  const isStacked =
    !isRoomy && (height > width * 0.9 || width < (closeUp.draft?.to === 'sender' ? BESIDE_FROM_WIDTH : 480));
  const isLarge =
    isRoomy || prefersLargeText || (width > BESIDE_FROM_WIDTH && (isStacked || closeUp.decision));
  return CLOSE_UP_FITS.slice(isLarge ? 0 : 2).map(([scale, fold]) => ({ scale, fold, isRoomy, isStacked }));
}

/** A wide canvas has room for more of the Pod's name. */
const closeUpFor = ({ closeUp }: Pose, { isRoomy }: Fit): Pose['closeUp'] =>
  closeUp && isRoomy
    ? { ...closeUp, pod: { ...closeUp.pod, name: elide(closeUp.pod.fullName, 24) } }
    : closeUp;

/** The least width of the control plane in any step. */
const planeWidthOf = ({ isStacked, isRoomy, scale }: StepStyle, { width }: Size): number =>
  isStacked ? width : width - scale.subject * 5 - (isRoomy ? 336 : 158);

/** If nothing fits, the result is larger than the area, and the canvas zooms out. */
export function placesOf(whole: Pose, area: Canvas): Places {
  const { width, height, corner = { width: 0, height: 0 }, panel } = area;
  const isLow = isLowOn(area) && canBeLow(whole);
  const pose = isLow ? lowPoseOf(whole) : whole;
  const excessOf = ({ root }: Places) => Math.max(root.width / width, root.height / height);
  const tried: Places[] = [];
  for (const fit of isLow ? [LOW_FIT] : fitsOf(pose, area)) {
    const margin: Places['margin'] = pose.closeUp && fit.isRoomy ? [10, 16] : [MARGIN, MARGIN];
    const room = { width: width - 2 * margin[1], height: height - 2 * margin[0] };
    const style: StepStyle = {
      ...fit,
      pose,
      closeUp: closeUpFor(pose, fit),
      cues: cuesOf(pose),
      width: room.width,
      panel,
      isLow,
      scoresHeight: scoresHeightOf(area, fit),
    };
    const firstFittingOf = (own: StepStyle): Places | undefined => {
      const opened = isCloseUp(own) && aroundOpened(own, room, corner);
      for (const sections of opened ? [opened] : sectionsFor(own)(own, room, corner)) {
        const places = {
          ...sections,
          style: own,
          margin,
          root: column({ padding: margin }, rootOf(sections)),
        };
        if (excessOf(places) <= 1.0001) return places;
        tried.push(places);
      }
      return undefined;
    };
    const alone = firstFittingOf(style);
    if (alone === undefined) continue;
    // The next step closes the panel, so no place has to stay where it is.
    if (panel) return alone;
    for (const plan of plansFor({ ...style, width: planeWidthOf(style, room) }, room)) {
      const planned = firstFittingOf({ ...style, plan });
      if (planned && showsAsMuch(planned.root, alone.root, style)) return planned;
    }
    return alone;
  }
  if (panel?.etcdFooter) return placesOf(whole, { ...area, panel: { ...panel, etcdFooter: 0 } });
  return cheapest(tried, excessOf);
}
