/** Each kubelet watches only the Pods of its own node, so one of them hears of a new Pod. */
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  cargoBox,
  drawNode,
  fieldBox,
  nameBox,
  outlineOf,
  sheetBox,
  sheetOptions,
  sheetTitle,
  SOFT,
  stampBox,
} from '../../pictures/map/board-shapes.ts';
import { code, word } from '../../shapes/basics.ts';
import {
  after,
  type Arrows,
  drawControlPlane,
  moreBox,
  type Picture,
  podLineBox,
  podSheetOf,
  type TourPod,
} from './parts.ts';

export interface Assignment {
  readonly pod: TourPod;
  /** One that its kubelet knew before. */
  readonly known: TourPod | undefined;
  /** The Pods of a node, without those that have a card. */
  readonly restOn: (node: string) => readonly TourPod[];
  readonly arrows: Arrows<'watch' | 'store'>;
  /** One Pod on each of the other nodes. */
  readonly others: readonly TourPod[];
}

const nodeNameBox = ({ font }: Board, node: string, isMarked: boolean): Box =>
  row({ padding: [0, 5], ...(isMarked && { paint: HIGHLIGHT }) }, code(node, font.value));

function copyBox(board: Board, pod: TourPod, isNew: boolean): Box {
  const [sheet, { t, font }] = [podSheetOf(pod, true), board];
  const tag = isNew && stampBox(t('architecture.added'), font.value);
  if (board.isNarrow) return podLineBox(board, pod, true, tag);
  return column(
    { ...sheetOptions(board, sheet), gap: 14, width: 260 },
    row({ gap: 12 }, sheetTitle(board, sheet), tag),
    fieldBox(board, 'nodeName', nodeNameBox(board, pod.node, isNew)),
  );
}

/** Returns the kubelet's place. */
function drawKubelet(
  board: Board,
  area: Rect,
  node: string,
  isSubject: boolean,
  ...copies: readonly Child[]
): Rect {
  const { font, t, isNarrow } = board;
  const look = {
    id: `kubelet ${node}`,
    name: 'kubelet',
    symbol: 'kubelet',
    accent: isSubject ? API_COLOUR : undefined,
  } as const;
  const selector = row(
    {},
    !isNarrow && word(`${t('architecture.watches')} `, font.text, SOFT),
    code('nodeName=', font.text, SOFT),
    nodeNameBox(board, node, isSubject),
  );
  const own = {
    id: look.id,
    gap: board.pick(10, 4),
    padding: board.pick([8, 14] as const, [3, 7]),
    paint: outlineOf(look),
  };
  const name = nameBox(look, font.title);
  const box =
    isSubject || isNarrow
      ? column(own, row({}, name, SPACER, selector), ...copies)
      : row(
          { ...own, padding: [4, 14] },
          name,
          row({ width: 4 }),
          code(`nodeName=${node}`, font.text, SOFT),
          row({ width: 4 }),
          ...copies,
        );
  return board.put(box, drawNode(board, area, node));
}

export const watchPicture =
  ({ pod, known, restOn, others, arrows }: Assignment): Picture =>
  (board) => {
    const { t, isNarrow } = board;
    const records = [pod, ...others].map((one) => {
      const node = nodeNameBox(board, one.node, one === pod);
      return isNarrow
        ? podLineBox(board, one, false, node)
        : { ...sheetBox(board, podSheetOf(one), fieldBox(board, 'nodeName', node)), gap: 0 };
    });
    const hub = drawControlPlane(board, column({ gap: board.pick(7, 3) }, ...records), 124, arrows.store);
    const trunk = board.at(board.pick(380, 10), 0).x;
    const wayTo = (kubelet: Rect) => {
      const [{ y }, from] = [centreOf(kubelet), centreOf(hub).y];
      const start = board.pick(
        [point(rightOf(hub), from), point(trunk, from)],
        [point(trunk, bottomOf(hub))],
      );
      return [...start, point(trunk, y), point(kubelet.x, y)];
    };
    for (const [i, other] of others.entries()) {
      const area = board.area([560, 300 + i * 125, 720, 115], [26, 362 + i * 95, 334, 91]);
      const way = wayTo(
        drawKubelet(
          board,
          area,
          other.node,
          false,
          podLineBox(board, other, true),
          !isNarrow && moreBox(board, restOn(other.node)),
        ),
      );
      const at = point(board.at(470, 0).x, way.at(-1)?.y ?? 0);
      board.trail(`idle ${i}`, way, {
        colour: 'var(--t3)',
        isDotted: true,
        evidence: undefined,
        ...(!isNarrow && { at, side: 'above', verb: t('architecture.watch.nothing') }),
      });
    }
    const way = wayTo(
      drawKubelet(
        board,
        board.area([560, 0, 720, 290], [26, 212, 334, 146]),
        pod.node,
        true,
        (isNarrow ? column : row)(
          { grow: 1, gap: board.pick(12, 4), align: 'stretch' },
          after(0, 1, copyBox(board, pod, true)),
          known && copyBox(board, known, false),
          !isNarrow && moreBox(board, restOn(pod.node)),
        ),
      ),
    );
    board.trail('watch', way, {
      evidence: arrows.watch,
      verb: t('architecture.watch.added'),
      isDotted: true,
      turn: [0, 1],
      cargo: cargoBox(pod.colour, true),
      side: board.pick('above', 'right'),
      at: board.pick(point(board.at(470, 0).x, way.at(-1)?.y ?? 0), point(trunk, board.at(0, 193).y)),
    });
  };
