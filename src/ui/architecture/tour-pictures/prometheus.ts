/** Prometheus finds a Pod through the API, scrapes it again and again, and keeps each value as a sample. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { column, row } from '../../diagram/box.ts';
import { bottomOf, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import { cargoBox, drawNode, sheetBox, SOFT, stampBox } from '../../pictures/map/board-shapes.ts';
import { PAPER, PURPOSES } from '../../pictures/map/look.ts';
import type { Series } from '../../pictures/map/map-pose.ts';
import { bold, centred, code, surface, word } from '../../shapes/basics.ts';
import {
  after,
  type Arrows,
  CARD,
  drawAddOn,
  drawControlPlane,
  neighboursBox,
  type Picture,
  podSheetOf,
  runningBox,
  type TourPod,
} from './parts.ts';

const TURNS = 3;
const SAMPLES_MAX = 5;
const { colour: COLOUR } = PURPOSES.metrics;

export interface Scrape {
  readonly series: Series;
  readonly arrows: Arrows<'watch' | 'scrape' | 'sample'>;
  readonly storing: Evidence | undefined;
  readonly pod: TourPod;
  readonly neighbours: readonly TourPod[];
  /** The annotation that makes the Pod a target. */
  readonly annotation: readonly [key: string, value: string] | undefined;
}

/** The latest sample is the one that the step's scrape brings. */
function drawChart(board: Board, area: Rect, { name, samples, evidence }: Series): void {
  const [{ font, t }, shown] = [board, samples.slice(-SAMPLES_MAX)];
  board.put(
    column(
      { id: 'chart', evidence, padding: board.pick([10, 14] as const, [4, 8]), paint: CARD },
      code(elide(name, 24), font.value),
      !board.isNarrow && word(t('architecture.oneSample'), font.text, SOFT),
    ),
    area,
  );
  const [top, floor] = [area.y + board.pick(116, 52), bottomOf(area) - board.pick(44, 26)];
  const highest = Math.max(1, ...shown.map(([, value]) => value));
  const places = shown.map(
    ([, value], i): Point =>
      point(
        area.x + (area.width * (i + 0.5)) / shown.length,
        floor - 10 - ((floor - 10 - top) * value) / highest,
      ),
  );
  const plain = { evidence: undefined, colour: 'var(--line2)', width: 1.5 };
  board.trail('time axis', [point(area.x + 10, floor), point(rightOf(area) - 10, floor)], {
    evidence: undefined,
    colour: SOFT,
    width: 2,
  });
  for (const [i, at] of places.entries()) {
    const [[time = '', value = 0] = [], before, isLatest] = [shown[i], places[i - 1], i === shown.length - 1];
    const size = board.pick(isLatest ? 22 : 16, 11);
    const dot = row({
      width: size,
      height: size,
      paint: surface(COLOUR, { radius: size, stroke: PAPER, strokeWidth: 2 }),
    });
    const figure = isLatest ? stampBox(String(value), font.title) : bold(String(value), font.title);
    const late = isLatest && { span: [0.85, 0.95] as const };
    board.trail(`stem ${i}`, [point(at.x, floor), at], { ...plain, ...late, isDashed: true });
    if (before)
      board.trail(`series ${i}`, [before, at], {
        ...plain,
        ...late,
        colour: COLOUR,
        width: board.pick(4, 3),
      });
    board.label(`sample ${i}`, isLatest ? after(2, TURNS, dot) : dot, at);
    board.label(
      `value ${i}`,
      isLatest ? after(2, TURNS, figure) : figure,
      point(at.x, at.y - board.pick(8, 0)),
      'above',
    );
    board.label(`time ${i}`, word(time, font.text, SOFT), point(at.x, floor - 3), 'below');
  }
}

export const scrapePicture =
  ({ series, pod, neighbours, annotation, arrows, storing }: Scrape): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, value] = [board, String(series.samples.at(-1)?.[1] ?? 0)];
    const marked =
      annotation &&
      (isNarrow ? row : column)(
        { padding: [board.pick(4, 0), 6], gap: 4, paint: HIGHLIGHT },
        code(`${annotation[0]}:`, font.text),
        code(`"${annotation[1]}"`, font.value),
      );
    const record = sheetBox(
      board,
      podSheetOf(pod),
      !isNarrow && word(t('architecture.marksTarget'), font.text, SOFT),
      marked,
    );
    const hub = drawControlPlane(board, column({}, record), 88, storing);
    const server = board.area([460, 0, 400, 540], [0, 178, 360, 212]);
    drawChart(
      board,
      drawAddOn(
        board,
        server,
        { name: 'Prometheus', symbol: 'metrics', purpose: 'metrics' },
        t('architecture.timeSeries'),
      ),
      series,
    );
    drawNode(board, board.area([1040, 0, 240, 540], [0, 444, 360, 104]), pod.node);
    const page = centred(
      { padding: board.pick([10, 8] as const, [2, 8]), gap: 2, paint: CARD },
      !isNarrow && word('/metrics', font.text, SOFT),
      (isNarrow ? row : centred)(
        { gap: 5 },
        code(elide(series.name, 20), board.pick(15, 13)),
        stampBox(value, font.title),
      ),
    );
    const target = board.put(
      runningBox(board, pod, row({ height: board.pick(14, 0) }), page),
      board.area([1054, 48, 212, 380], [100, 452, 252, 88]),
    );
    if (!isNarrow) board.put(neighboursBox(board, neighbours), board.area([1054, 440, 212, 88]));
    board.trail('watch', wayBetween(hub, server), {
      evidence: arrows.watch,
      number: 1,
      verb: t('map.watch'),
      isDotted: true,
      turn: [0, TURNS],
      cargo: cargoBox(pod.colour, true),
    });
    board.trail('scrape', wayBetween(server, target, 0, board.pick(0.3, 0.2)), {
      evidence: arrows.scrape,
      number: 2,
      verb: 'GET /metrics',
      colour: COLOUR,
      turn: [1, TURNS],
      ...(isNarrow && { side: 'left', at: board.at(150, 417) }),
    });
    board.trail('sample', wayBetween(target, server, 0, board.pick(0.7, 0.5)), {
      evidence: arrows.sample,
      number: 3,
      verb: t('architecture.sample'),
      colour: COLOUR,
      turn: [2, TURNS],
      cargo: stampBox(value, font.text),
      ...(isNarrow ? { at: board.at(226, 417) } : { detail: stampBox(value, font.title) }),
    });
  };
