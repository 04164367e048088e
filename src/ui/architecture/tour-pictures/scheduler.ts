/** One scheduling decision: the filter, the score and the binding. */
import type { SchedulingCycle } from '../../narration/decision/cycles.ts';
import { type Evidence, stateOf } from '../../../protocol/evidence.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { keepTop } from '../../forms/parts/fold.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type DecidedNode, nodesInOrder, passesFilters } from '../../narration/decision/checks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  cargoBox,
  drawPanel,
  fieldBox,
  nameBox,
  sheetBox,
  SOFT,
  stackOf,
  stampBox,
} from '../../pictures/map/board-shapes.ts';
import { PAPER } from '../../pictures/map/look.ts';
import { bold, INK, noteBox, surface, tint, TONES, word } from '../../shapes/basics.ts';
import { decidingPluginOf, hasPluginText, rawScoreOf } from '../../story/poses/scores.ts';
import {
  after,
  type Arrows,
  drawControlPlane,
  litWellOf,
  type Picture,
  podSheetOf,
  type TourPod,
  WELL,
} from './parts.ts';

type Steps = Arrows<'watch' | 'filter' | 'score' | 'bind' | 'store'>;

const TURNS = 4;
const NODES_MAX = 3;
const SCORE_MAX = 100;
const WIDTHS = { wide: { filter: 390, score: 230 }, narrow: { filter: 196, score: 80 } } as const;

const widthsOf = (board: Board) => board.pick(WIDTHS.wide, WIDTHS.narrow);

const requestPaint = (colour: string) =>
  surface(tint(colour, 0.3), { stroke: colour, strokeWidth: 2, isDashed: true, radius: 3 });

/** The node's requested CPU, followed by the Pod's request, which may reach past its end. */
function trackBox(board: Board, node: DecidedNode, { asks }: Decision, colour: string): Box {
  const [{ capacity, freeMilliCpu }, height] = [node, board.pick(34, 18)];
  const part = (milliCpu: number, paint: NonNullable<Box['paint']>, ...content: readonly Box[]) =>
    milliCpu > 0 &&
    row(
      {
        width: (widthsOf(board).filter * 0.86 * milliCpu) / capacity.milliCpu,
        height,
        paint,
        justify: 'centre',
      },
      ...content,
    );
  const [left, taken] = [freeMilliCpu - asks.milliCpu, capacity.milliCpu - freeMilliCpu];
  const hasRoom = !board.isNarrow && taken / capacity.milliCpu > 0.27;
  return row(
    {},
    part(
      taken,
      surface('var(--line2)', { radius: 3 }),
      ...(hasRoom ? [word(board.t('architecture.otherPods'), 15, INK)] : []),
    ),
    part(Math.min(asks.milliCpu, freeMilliCpu), requestPaint(colour)),
    part(left, surface(PAPER, { stroke: 'var(--line2)', radius: 3 })),
    row({ width: 3, height: height + 8, paint: surface(INK, { radius: 1 }) }),
    part(-left, requestPaint(TONES.bad)),
  );
}

function verdictOf(node: DecidedNode, t: Translate) {
  if (passesFilters(node)) return { text: t('architecture.filter.fits'), tone: 'good' } as const;
  const isFull = node.filters.some(({ lacks }) => lacks !== undefined);
  return { text: t(isFull ? 'architecture.filter.full' : 'architecture.filter.no'), tone: 'bad' } as const;
}

function scoreBox(board: Board, score: number, isChosen: boolean): Box {
  const [{ font, t }, { score: width }, height] = [board, widthsOf(board), board.pick(34, 18)];
  const paint = surface(isChosen ? API_COLOUR : tint(API_COLOUR, 0.45), { radius: 4, isGrowing: true });
  return column(
    { gap: 4 },
    bold(isChosen ? t('architecture.highest') : ' ', font.text, API_COLOUR),
    row(
      { gap: 8 },
      row(
        { width, paint: surface(PAPER, { stroke: 'var(--line2)', radius: 4 }) },
        row({ width: Math.max(3, (width * score) / SCORE_MAX), height, paint }),
      ),
      bold(String(score), font.value * 1.3),
    ),
  );
}

function nodeBox(board: Board, node: DecidedNode, decision: Decision, plugin: string, colour: string): Box {
  const [{ font, t }, isChosen] = [board, node.name === decision.chosen];
  const free = word(t('scene.cpusFree', { cpu: Math.round(node.freeMilliCpu / 100) / 10 }), font.text, SOFT);
  const verdict = after(1, TURNS, noteBox(verdictOf(node, t), font.text));
  return row(
    {
      id: `candidate ${node.name}`,
      gap: board.pick(30, 12),
      padding: [0, board.pick(14, 8)],
      paint: isChosen ? litWellOf(API_COLOUR) : WELL,
    },
    column(
      { gap: board.pick(4, 1), width: widthsOf(board).filter },
      row(
        { gap: 10 },
        nameBox({ id: '', name: node.name, symbol: 'node' }, font.title),
        !board.isNarrow && free,
        SPACER,
        verdict,
      ),
      trackBox(board, node, decision, colour),
    ),
    after(
      2,
      TURNS,
      passesFilters(node)
        ? scoreBox(board, rawScoreOf(node, plugin), isChosen)
        : word(t('architecture.notScored'), font.text, SOFT),
    ),
  );
}

function headingsBox(board: Board, { asks }: Decision, plugin: string, colour: string, steps: Steps): Box {
  const { t, font } = board;
  const scored = hasPluginText(plugin) ? t.say({ code: `scene.plugin.${plugin}` }) : plugin;
  const swatch = row({ width: font.text * 1.6, height: font.text, paint: requestPaint(colour) });
  const needs = word(t('architecture.filter.needs', { cpu: asks.milliCpu / 1000 }), font.text, SOFT);
  const heading = (
    number: number,
    verb: string,
    evidence: Evidence,
    width: number,
    ...detail: readonly Box[]
  ) =>
    column(
      { width, gap: 3, align: 'start' },
      board.verbBox(verb, API_COLOUR, evidence, number),
      row({ gap: 6 }, ...detail),
    );
  return row(
    { id: 'headings', gap: board.pick(30, 12), padding: [0, board.pick(14, 8)] },
    heading(2, t('architecture.filter'), steps.filter, widthsOf(board).filter, swatch, needs),
    heading(3, t('architecture.score'), steps.score, 0, word(scored, font.text, SOFT)),
  );
}

export function schedulingPicture(
  { scheduler: part, decision }: SchedulingCycle,
  pod: TourPod,
  steps: Steps,
): Picture {
  const evidence = stateOf(part, decision.startedAtUs);
  const shown = keepTop(nodesInOrder(decision), NODES_MAX, ({ name }) => Number(name === decision.chosen));
  const plugin = decidingPluginOf(decision) ?? 'NodeResourcesFit';
  return (board) => {
    const { t, font } = board;
    const record = sheetBox(
      board,
      podSheetOf(pod),
      fieldBox(board, 'requests.cpu', String(decision.asks.milliCpu / 1000)),
      fieldBox(board, 'nodeName', after(3, TURNS, stampBox(decision.chosen, font.value))),
    );
    const hub = drawControlPlane(board, column({}, { ...record, gap: board.pick(18, 2) }), 106, steps.store);
    const scheduler = board.area([480, 0, 800, 540], [0, 204, 360, 344]);
    drawPanel(board, scheduler, {
      id: 'scheduler',
      name: 'kube-scheduler',
      symbol: 'scheduler',
      accent: API_COLOUR,
    });
    board.put(
      headingsBox(board, decision, plugin, pod.colour, steps),
      board.area([494, 48, 772, 76], [8, 232, 344, 52]),
    );
    for (const [i, area] of stackOf(
      board.area([494, 134, 772, 394], [8, 288, 344, 252]),
      shown.length,
      board.pick(10, 5),
    ).entries())
      board.put({ ...nodeBox(board, shown[i] as DecidedNode, decision, plugin, pod.colour), evidence }, area);
    board.trail('watch', wayBetween(hub, scheduler, 0, board.pick(0.2, 0.12)), {
      evidence: steps.watch,
      number: 1,
      verb: t('map.watch'),
      isDotted: true,
      turn: [0, TURNS],
      cargo: cargoBox(pod.colour, true),
    });
    board.trail('bind', wayBetween(scheduler, hub, 0, board.pick(0.77, 0.62)), {
      evidence: steps.bind,
      number: 4,
      verb: t('map.bind'),
      turn: [3, TURNS],
      side: board.pick('below', 'right'),
      cargo: stampBox(decision.chosen, font.text),
    });
  };
}
