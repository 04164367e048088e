/** Each of kube-apiserver's three checks examines one part of a request. Then the object is stored. */
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rectAround, rightOf, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  cargoBox,
  drawPanel,
  drawStore,
  sheetBox,
  SOFT,
  stackOf,
  STORAGE_COLOUR,
} from '../../pictures/map/board-shapes.ts';
import { HUB, ON_HUB, PAPER } from '../../pictures/map/look.ts';
import { bold, centred, code, icon, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import type { Gate } from '../../shapes/poses/pose.ts';
import { spanOf } from '../../shapes/timing.ts';
import { after, API_HUB, type Arrows, type Picture, podSheetOf, type TourPod, WELL } from './parts.ts';

export interface CheckedRequest {
  readonly gates: readonly Gate[];
  readonly user: string;
  /** Its verb and resource. */
  readonly access: string;
  readonly arrows: Arrows<'request' | 'checks' | 'store'>;
  readonly pod: TourPod;
}

/** The request, each gate and the write have a turn. */
const TURNS = 5;

function drawRequest(board: Board, { gates, user, access, pod, arrows }: CheckedRequest): Rect {
  const { t, font } = board;
  const area = board.area([0, 0, 310, 414], [0, 0, 360, 130]);
  const values = { authentication: user, authorization: access, admission: `Pod ${pod.name}` };
  const rows = gates.map(({ id }) =>
    row(
      { grow: 1, gap: board.pick(12, 8), padding: [0, board.pick(12, 8)], paint: WELL },
      icon(id, board.pick(34, 17), API_COLOUR),
      (board.isNarrow ? row : column)(
        { gap: board.pick(2, 8) },
        word(t(`architecture.request.${id}`), font.text, SOFT),
        code(values[id], font.value),
      ),
    ),
  );
  const inner = drawPanel(board, area, {
    id: 'request',
    name: t('architecture.request.title'),
    symbol: 'packet',
  });
  board.put(column({ id: 'request parts', evidence: arrows.checks, gap: board.pick(10, 4) }, ...rows), inner);
  return area;
}

function verdictBox(board: Board, { id, name, result, tone }: Gate, index: number): Box {
  const { font, t } = board;
  const verdict = row(
    { gap: 6, padding: board.pick([7, 12] as const, [2, 7]), paint: surface(PAPER, { radius: 9 }) },
    icon(tone, font.value, TONES[tone]),
    bold(result, font.value, inkOf(TONES[tone])),
  );
  return column(
    { id: `verdict ${id}`, gap: board.pick(6, 1), align: board.pick('centre', 'start'), justify: 'centre' },
    bold(name, board.pick(24, 15), ON_HUB),
    word(t(`architecture.gate.${id}`), font.text, ON_HUB),
    after(index + 1, TURNS, verdict),
  );
}

/** Returns the places of the gates. */
function drawGates(board: Board, gates: readonly Gate[]): readonly Rect[] {
  const inner = board.area([450, 244, 750, 280], [14, 212, 332, 216]);
  const side = board.pick(96, 46);
  const cells = board.isNarrow ? stackOf(inner, gates.length, 4) : rowOf(inner, gates.length, 0);
  return gates.map((gate, i) => {
    const cell = cells[i] ?? inner;
    const centre = board.pick(
      point(centreOf(cell).x, cell.y + side * 0.65),
      point(cell.x + 30, centreOf(cell).y),
    );
    const below = { ...cell, y: cell.y + side * 1.2, height: cell.height - side * 1.2 };
    board.put(
      verdictBox(board, gate, i),
      board.pick(below, { ...cell, x: cell.x + 74, width: cell.width - 74 }),
    );
    return board.put(
      centred(
        { id: `gate ${gate.id}`, paint: surface(ON_HUB, { radius: side }) },
        icon(gate.id, side * 0.56, HUB),
      ),
      rectAround(centre, side, side),
    );
  });
}

export const gatesPicture =
  (request: CheckedRequest): Picture =>
  (board) => {
    const [{ t, font }, { gates, pod, arrows }] = [board, request];
    const sender = drawRequest(board, request);
    const store = board.area([430, 0, 850, 124], [0, 480, 360, 68]);
    const server = board.area([430, 190, 850, 350], [0, 178, 360, 256]);
    const shelf = drawStore(board, store);
    const record = board.area([1010, 18, 250, 88], [110, 490, 200, 48]);
    board.put(after(4, TURNS, sheetBox(board, podSheetOf(pod))), record);
    if (!board.isNarrow)
      board.put(column({ id: 'only checked' }, word(t('architecture.onlyChecked'), font.text, SOFT)), {
        ...shelf,
        width: 500,
      });
    const title = row(
      { gap: 8, height: board.pick(54, 34), justify: 'centre' },
      icon('apiserver', font.title, ON_HUB),
      bold(API_HUB.name, board.pick(24, 15), ON_HUB),
    );
    board.put(column({ id: API_HUB.id, paint: surface(HUB, { radius: 22 }) }, title), server);
    const stops = drawGates(board, gates);
    const [first = server, last = server] = [stops[0], stops.at(-1)];
    const { x, y } = centreOf(first);
    const entrance = board.pick(point(server.x, y), point(x, server.y));
    const turn = point(rightOf(server) - 56, y);
    const exit = board.pick(point(turn.x, server.y), point(x, bottomOf(server)));
    const cargo = cargoBox(pod.colour);
    board.trail('create', [board.pick(point(rightOf(sender), y), point(x, bottomOf(sender))), entrance], {
      evidence: arrows.request,
      cargo,
      verb: t('architecture.create'),
      number: 1,
      turn: [0, TURNS],
    });
    for (const [i, gate] of stops.entries()) {
      const way = wayBetween(stops[i - 1] ?? rectAround(entrance, 0.1, 0.1), gate);
      board.trail(`to gate ${i}`, way, {
        evidence: arrows.checks,
        cargo,
        colour: ON_HUB,
        turn: [i + 1, TURNS],
      });
    }
    const [from, to] = spanOf(4, TURNS);
    const out = board.pick([point(rightOf(last), y), turn, exit], [point(x, bottomOf(last)), exit]);
    board.trail('from gates', out, {
      evidence: arrows.checks,
      colour: ON_HUB,
      isHeadless: true,
      span: [from, (from + to) / 2],
    });
    board.trail('store', [exit, point(exit.x, board.pick(bottomOf(store), store.y))], {
      evidence: arrows.store,
      cargo,
      verb: t('architecture.store'),
      number: 2,
      colour: STORAGE_COLOUR,
      side: board.pick('left', 'right'),
      span: [(from + to) / 2, to],
    });
  };
