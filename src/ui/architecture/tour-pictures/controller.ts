/** The ReplicaSet controller sets its Pods against the desired replicas, and creates the one that is missing. */
import { allOf, counted, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  cargoBox,
  chipBox,
  drawPanel,
  fieldBox,
  replicasBox,
  sheetBox,
  sheetOptions,
  SOFT,
  stampBox,
} from '../../pictures/map/board-shapes.ts';
import { PAPER } from '../../pictures/map/look.ts';
import { bold, centred, code, icon, INK, inkOf, surface, tint, TONES, word } from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import {
  after,
  type Arrows,
  drawControlPlane,
  type Picture,
  podLineBox,
  podSheetOf,
  type TourPod,
  WELL,
} from './parts.ts';

const TURNS = 3;
const COLUMNS_MAX = 3;
/** Some of the other control loops in kube-controller-manager. */
const OTHER_KINDS = ['Deployment', 'Job', 'Node', 'EndpointSlice'];

export interface Shortfall {
  readonly replicaSet: Evidence;
  readonly arrows: Arrows<'watch' | 'create' | 'store'>;
  readonly desired: number;
  readonly existing: readonly TourPod[];
  readonly created: TourPod;
}

function actualBox(board: Board, pod: TourPod | undefined, index: number): Box {
  const { font, t } = board;
  if (pod !== undefined)
    return centred(
      {
        ...sheetOptions(board, podSheetOf(pod, true)),
        gap: 0,
        paint: { ...recordPaint({ colour: pod.colour, isCopy: true }), fill: tint(pod.colour, 0.3) },
      },
      word('Pod', font.text, SOFT),
      code(pod.name, font.value, inkOf(pod.colour)),
    );
  const paint = surface(tint(TONES.warning, 0.08), { stroke: TONES.warning, strokeWidth: 3, radius: 12 });
  return centred(
    { id: `missing ${index}`, paint },
    icon('warning', font.title * 1.3, TONES.warning),
    bold(t('architecture.missingPod'), font.value, inkOf(TONES.warning)),
  );
}

/** Each desired replica is above its Pod. Returns the place of the last, which has none. */
function drawComparison(board: Board, { replicaSet, desired, existing, created, arrows }: Shortfall): Rect {
  const { font, t } = board;
  const count = Math.min(desired, COLUMNS_MAX);
  const shown = existing.slice(0, Math.max(0, count - (desired - existing.length)));
  const [above, below] = [
    board.area([660, 100, 588, 104], [84, 296, 260, 80]),
    board.area([660, 262, 588, 104], [84, 440, 260, 88]),
  ];
  const [slots, pods] = [above, below].map((area) => rowOf(area, count, board.pick(16, 5))) as [
    Rect[],
    Rect[],
  ];
  const countBox = (id: 'desired' | 'actual', n: number, colour: string) =>
    centred(
      { id, evidence: id === 'desired' ? replicaSet : counted(existing) },
      bold(String(n), board.pick(46, 30), colour),
      bold(t(`architecture.${id}`), font.value, colour),
    );
  board.put(countBox('desired', desired, INK), board.area([506, 100, 144, 104], [12, 296, 68, 80]));
  board.put(
    countBox('actual', existing.length, inkOf(TONES.warning)),
    board.area([506, 262, 144, 104], [12, 440, 68, 88]),
  );
  for (const [i, slot] of slots.entries()) {
    const [pod, place] = [shown[i], pods[i] ?? slot];
    const name = word(t('architecture.replica'), font.value, INK);
    board.put(
      centred(
        { id: `slot ${i}`, paint: surface(PAPER, { radius: 12, stroke: created.colour, strokeWidth: 2 }) },
        name,
      ),
      slot,
    );
    board.put(actualBox(board, pod, i), place);
    const way = wayBetween(slot, place);
    board.trail(`match ${i}`, way, {
      colour: pod ? TONES.good : TONES.warning,
      width: 2.5,
      evidence: pod ? allOf(replicaSet, pod.evidence) : replicaSet,
      isHeadless: true,
      turn: [1, TURNS],
    });
    const mark = pod
      ? outcomeMark(true, 28)
      : centred(
          { width: 32, height: 32, paint: surface(TONES.warning, { radius: 7 }) },
          icon('unequal', 24, 'var(--s1)'),
        );
    board.label(`mark ${i}`, after(1, TURNS, mark), point(way[0].x, (way[0].y + way[1].y) / 2));
  }
  // The controller compares while it handles the watch event.
  const compare = board.verbBox(t('architecture.compare'), API_COLOUR, arrows.watch, 2);
  board.label('compare', after(0, TURNS, compare), board.pick(board.at(578, 233), board.at(58, 408)));
  return pods.at(-1) ?? below;
}

export const reconcilePicture =
  (shortfall: Shortfall): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, { replicaSet, desired, existing, created, arrows }] = [board, shortfall];
    const { app, colour } = created;
    const owner = { key: 'owner', kind: 'ReplicaSet', name: app, colour, evidence: replicaSet };
    const hub = drawControlPlane(
      board,
      (isNarrow ? row : column)(
        { gap: 6, align: 'stretch' },
        sheetBox(board, owner, fieldBox(board, 'replicas', replicasBox(desired, colour, font.value))),
        column(
          { grow: 2, gap: board.pick(6, 3) },
          ...existing.slice(0, COLUMNS_MAX - 1).map((pod) => podLineBox(board, pod, false)),
          after(2, TURNS, podLineBox(board, created, false, stampBox(t('architecture.added'), font.text))),
        ),
      ),
      126,
      arrows.store,
    );
    const manager = board.area([480, 0, 800, 540], [0, 226, 360, 322]);
    drawPanel(board, manager, {
      id: 'manager',
      name: 'kube-controller-manager',
      symbol: 'controllers',
      accent: API_COLOUR,
    });
    const loop = board.area([494, 48, 772, 372], [8, 256, 344, 284]);
    drawPanel(board, loop, { id: 'loop', name: t('stage.controller', { kind: 'ReplicaSet' }), paint: WELL });
    const missing = drawComparison(board, shortfall);
    if (!isNarrow)
      board.put(
        column(
          { id: 'other loops', gap: 6, justify: 'centre' },
          word(t('architecture.otherLoops'), font.text, SOFT),
          row(
            { gap: 10, align: 'stretch' },
            ...OTHER_KINDS.map((name) => ({
              ...chipBox(board, { id: `loop ${name}`, name, symbol: 'controllers', isDim: true }),
              grow: 1,
              height: 48,
            })),
          ),
        ),
        board.area([494, 430, 772, 100]),
      );
    const watch = wayBetween(hub, manager, 0, board.pick(0.2, 0.12));
    board.trail('watch', watch, {
      evidence: arrows.watch,
      number: 1,
      verb: t('map.watch'),
      isDotted: true,
      turn: [0, TURNS],
      cargo: cargoBox(colour, true),
    });
    const [{ x }, { y }] = [centreOf(missing), board.at(0, 396)];
    const way = isNarrow
      ? wayBetween(manager, hub, 0, 0.62)
      : [point(x, bottomOf(missing)), point(x, y), point(rightOf(hub), y)];
    board.trail('create', way, {
      evidence: arrows.create,
      number: 3,
      verb: t('architecture.create'),
      turn: [2, TURNS],
      cargo: cargoBox(colour),
      ...(!isNarrow && { side: 'below', at: point(board.at(405, 0).x, y) }),
    });
  };
