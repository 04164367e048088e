/** What the tour's pictures share. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countWord } from '../../shapes/count.ts';
import { type Cited, counted, type Evidence, stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { type Rect, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  blockBox,
  drawNode,
  drawPanel,
  drawStore,
  hubBox,
  type Named,
  outlineOf,
  type Sheet,
  sheetOptions,
  sheetTitle,
  SOFT,
  STORAGE_COLOUR,
} from '../../pictures/map/board-shapes.ts';
import { ON_FILL, PAPER, PURPOSES, ZONE } from '../../pictures/map/look.ts';
import type { Purpose } from '../../pictures/map/map-pose.ts';
import { bold, centred, icon, INK, surface, word } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { spanOf } from '../../shapes/timing.ts';
import { closeUpNameOf, fullNameOf } from '../../story/poses/names.ts';

export type Picture = (board: Board) => void;

/** What each of a picture's arrows cites. */
export type Arrows<Name extends string> = Readonly<Record<Name, Evidence>>;

const NAME_LETTERS_MAX = 12;

/** Its name is its app, and the suffix that tells it from the other replicas. */
export interface TourPod extends Named {
  readonly app: string;
  readonly node: string;
  readonly address: string;
}

export const tourPodOf = (pod: Pod, cluster: Snapshot): TourPod => ({
  key: podKeyOf(pod),
  evidence: stored(podKeyOf(pod), pod),
  app: appOf(pod).name,
  name: fullNameOf(pod).length > NAME_LETTERS_MAX ? closeUpNameOf(pod, NAME_LETTERS_MAX) : fullNameOf(pod),
  colour: cluster.colourOf(pod),
  node: pod.spec.nodeName ?? '',
  address: pod.status?.podIP ?? '',
});

export const podSheetOf = (pod: TourPod, isCopy = false): Sheet => ({ ...pod, kind: 'Pod', isCopy });

/** A Pod's record or copy on one line. */
export const podLineBox = (board: Board, pod: TourPod, isCopy: boolean, end?: Child): Box =>
  row(
    { ...sheetOptions(board, podSheetOf(pod, isCopy)), padding: [board.pick(5, 3), board.pick(14, 8)] },
    sheetTitle(board, podSheetOf(pod)),
    SPACER,
    end,
    row({ width: 6 }),
  );

export const moreBox = ({ t, font }: Board, pods: readonly Cited[]): Child =>
  pods.length > 0 &&
  centred({ evidence: counted(pods) }, word(t('form.pods.more', { n: pods.length }), font.text, SOFT));

/** A box that appears when the trail with this turn arrives. */
export const after = (index: number, count: number, box: Box): Box => ({
  ...box,
  cue: spanOf(index, count)[1],
});

/** A part of a component's inside. */
export const WELL = surface(ZONE, { radius: 11, stroke: 'var(--line)', strokeWidth: 1 });

export const litWellOf = (colour: string) =>
  surface(mix(PAPER, colour, 0.13), { radius: 11, stroke: colour, strokeWidth: 2.5 });

export const API_HUB = { id: 'apiserver', name: 'kube-apiserver' } as const;

/** etcd with the step's records, above kube-apiserver. Returns the place of kube-apiserver. */
export function drawControlPlane(
  board: Board,
  records: Box,
  narrowHeight: number,
  storing: Evidence | undefined,
): Rect {
  const store = board.area([0, 0, 330, 300], [0, 0, 360, narrowHeight]);
  const hub = board.area([0, 338, 330, 76], [0, narrowHeight + 18, 360, 32]);
  board.put({ ...records, id: 'records' }, drawStore(board, store));
  board.put(hubBox(API_HUB, board.font.title), hub);
  board.trail('stores', wayBetween(hub, store), {
    evidence: storing,
    colour: STORAGE_COLOUR,
    width: board.pick(4, 3),
  });
  return hub;
}

export interface AddOn {
  readonly name: string;
  readonly symbol: IconName;
  readonly purpose: Purpose;
}

/** An open add-on has its purpose's colour, as on the map. Returns the room inside it. */
export function drawAddOn(board: Board, area: Rect, { name, symbol, purpose }: AddOn, note?: string): Rect {
  const { colour, fill } = PURPOSES[purpose];
  const paint = { ...outlineOf({ accent: colour }), fill: mix(PAPER, fill, 0.55) };
  const tag = note !== undefined && word(note, board.font.text, SOFT);
  return drawPanel(board, area, { id: name, name, symbol, paint, accent: colour }, tag);
}

export const closedAddOnBox = (
  board: Board,
  { name, symbol, purpose }: AddOn,
  id: string,
  isTall = false,
): Box =>
  (isTall && !board.isNarrow ? centred : row)(
    {
      id,
      gap: 6,
      justify: 'centre',
      padding: board.pick([7, 10] as const, [3, 6]),
      paint: surface(PURPOSES[purpose].fill, { radius: 8 }),
    },
    icon(symbol, isTall ? board.pick(34, 16) : board.font.text, PURPOSES[purpose].colour),
    bold(name, isTall ? board.font.value : board.font.text, mix(PURPOSES[purpose].colour, INK, 0.6)),
  );

/** A white card inside an add-on. */
export const CARD = surface(PAPER, { radius: 9, stroke: 'var(--line2)', strokeWidth: 1.25 });

export const runningBox = (board: Board, pod: TourPod, ...lines: readonly Child[]): Box =>
  blockBox(pod, board.font.title, {}, word('Pod', board.font.value, ON_FILL), ...lines);

/** The Pods beside a step's subject on its node. */
export const neighboursBox = (board: Board, pods: readonly TourPod[], height = 0): Box =>
  row(
    { id: `neighbours on ${pods[0]?.node}`, height, gap: 6, align: 'stretch' },
    ...pods
      .slice(0, 2)
      .map((pod) => blockBox({ ...pod, name: pod.app, isDim: true }, board.font.text, { grow: 1 })),
    pods.length > 2 && row({}, countWord('+', pods.slice(2), board.font.text, SOFT)),
  );

/** A small arrow within a line of text or chips. */
export const arrowBox = ({ font }: Board, colour: string, evidence: Evidence | undefined): Box => ({
  ...icon('plain', font.title, colour),
  evidence,
});

/** Up to three nodes, folded beside the locator. A phone has no room for them. */
export function drawFoldedNodes(
  board: Board,
  nodes: readonly string[],
  contentsOf: (node: string) => readonly Child[],
): void {
  const shown = board.isNarrow ? [] : nodes;
  for (const [i, area] of rowOf(board.area([342, 428, 938, 112]), shown.length, 12).entries()) {
    const node = shown[i] ?? '';
    board.put(
      column({ id: `${node} contents` }, row({ gap: 8, grow: 1 }, ...contentsOf(node), SPACER)),
      drawNode(board, area, node),
    );
  }
}
