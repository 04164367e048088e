/** Elasticsearch stores each line as a document and indexes its fields. Kibana searches that index. */
import { type Evidence, inferred } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import { blockBox } from '../../pictures/map/board-shapes.ts';
import { bold, code, icon, inkOf } from '../../shapes/basics.ts';
import {
  carriersOf,
  ELASTICSEARCH,
  eventBox,
  idBox,
  lineCargo,
  LOG_COLOUR,
  LOGSTASH,
  type PodLine,
} from './log-lines.ts';
import { after, arrowBox, CARD, closedAddOnBox, drawAddOn, drawFoldedNodes, type Picture } from './parts.ts';

const TURNS = 2;
const FOUND = { ...CARD, stroke: 'var(--barrier)', strokeWidth: 4 };

interface Term {
  readonly value: string;
  readonly colour: string;
  /** The lines that have it, with their indices. */
  readonly lines: readonly (readonly [index: number, line: PodLine])[];
}

function termsOf(lines: readonly PodLine[], field: 'app' | 'node'): readonly Term[] {
  return [...new Set(lines.map(({ pod }) => pod[field]))].map((value) => {
    const own = [...lines.entries()].filter(([, { pod }]) => pod[field] === value);
    const colour = field === 'app' ? inkOf(own[0]?.[1].pod.colour ?? '') : 'var(--t1)';
    return { value, colour, lines: own };
  });
}

const termBox = (board: Board, { value, colour, lines }: Term, isFound = false): Box =>
  row(
    {
      id: `term ${value}`,
      grow: 1,
      gap: 8,
      padding: [2, board.pick(14, 8)],
      paint: isFound ? FOUND : CARD,
    },
    row({ width: board.font.title * (value.length > 4 ? 3.8 : 2.2) }, code(value, board.font.title, colour)),
    arrowBox(
      board,
      LOG_COLOUR,
      carriersOf(
        lines.map(([, line]) => line),
        'index',
      ),
    ),
    ...lines.map(([i, { pod }]) => idBox(board, i, pod.colour)),
  );

const listBox = (board: Board, id: string, title: string, rows: readonly Box[]): Box =>
  column({ id, gap: board.pick(8, 4) }, bold(title, board.pick(18, 13)), ...rows);

/** Spans a list's rows on one side, so that an arrow means all of them. */
function drawBracket(board: Board, id: string, list: Rect, side: 1 | -1): Point {
  const [x, top] = [side === 1 ? rightOf(list) + 16 : list.x - 16, list.y + 34];
  const points = [
    point(x - side * 9, top),
    point(x, top),
    point(x, bottomOf(list)),
    point(x - side * 9, bottomOf(list)),
  ];
  board.trail(id, points, { colour: LOG_COLOUR, width: 3, evidence: undefined });
  return point(x, (top + bottomOf(list)) / 2);
}

export const indexPicture =
  (lines: readonly PodLine[]): Picture =>
  (board) => {
    const { t } = board;
    const source = board.put(
      closedAddOnBox(board, LOGSTASH, 'logstash', true),
      board.area([0, 100, 200, 240], [0, 0, 360, 40]),
    );
    const store = board.area([342, 0, 938, 540], [0, 86, 360, 462]);
    drawAddOn(board, store, ELASTICSEARCH);
    const stored = lines.map((line, i) =>
      after(0, TURNS, eventBox(board, `document ${i}`, line, idBox(board, i, line.pod.colour))),
    );
    const documents = board.put(
      listBox(board, 'documents', t('architecture.documents'), stored),
      board.area([356, 50, 416, 478], [8, 112, 344, 200]),
    );
    const terms = [...termsOf(lines, 'app'), ...termsOf(lines, 'node')].map((term) =>
      after(1, TURNS, termBox(board, term)),
    );
    const index = board.put(
      listBox(board, 'index', t('architecture.invertedIndex'), terms),
      board.area([956, 50, 310, 478], [8, 350, 344, 190]),
    );
    const cargo = column({ gap: 2 }, ...lines.map(({ pod }) => lineCargo(pod.colour)));
    // One request both stores and indexes a document.
    const trail = (turn: number, verb: string) => ({
      verb,
      evidence: carriersOf(lines, 'index'),
      number: turn + 1,
      colour: LOG_COLOUR,
      turn: [turn, TURNS] as const,
    });
    board.trail('store', wayBetween(source, store), {
      ...trail(0, t('form.log.store')),
      cargo,
      detail: !board.isNarrow && cargo,
    });
    board.trail(
      'indexes',
      board.isNarrow
        ? wayBetween(documents, index, 0, 0.65)
        : [drawBracket(board, 'all documents', documents, 1), drawBracket(board, 'all terms', index, -1)],
      trail(1, t('architecture.index')),
    );
  };

function drawResults(board: Board, inner: Rect, { value, lines: found }: Term, evidence: Evidence): void {
  const { t, font } = board;
  const query = row(
    {
      id: 'query',
      gap: 10,
      padding: board.pick([14, 16] as const, [5, 8]),
      paint: { ...CARD, stroke: LOG_COLOUR, strokeWidth: 2, radius: 24 },
    },
    icon('search', font.title, LOG_COLOUR),
    row({ padding: [0, 6], paint: HIGHLIGHT }, code(value, font.title)),
    SPACER,
  );
  const hits = found.map(([i, line]) => eventBox(board, `hit ${i}`, line, idBox(board, i, line.pod.colour)));
  const results = column(
    { evidence, grow: 1, gap: board.pick(10, 4) },
    bold(t('architecture.found', { n: found.length }), font.value),
    ...hits,
  );
  board.put(column({ id: 'results', gap: board.pick(14, 5) }, query, after(1, TURNS, results)), inner);
}

/** Kibana searches for the first line's app. */
export const searchPicture =
  (lines: readonly PodLine[]): Picture =>
  (board) => {
    const [{ t, isNarrow }, terms] = [board, termsOf(lines, 'app')];
    const [sought] = terms;
    if (sought === undefined) return;
    // Kibana has no Pod in the model, so no query is sent.
    const evidence = inferred('illustration', [carriersOf(lines, 'index')]);
    const store = board.area([0, 0, 700, 414], [0, 262, 360, 286]);
    drawAddOn(board, store, ELASTICSEARCH);
    const rows = terms.map((term) => termBox(board, term, term === sought));
    const index = isNarrow ? [row({ gap: 4, grow: 1, align: 'stretch' }, ...rows)] : rows;
    board.put(
      listBox(board, 'index', t('architecture.invertedIndex'), index),
      board.area([404, 50, 282, 352], [8, 288, 344, 50]),
    );
    const stored = lines.map((line, i) => {
      const box = eventBox(board, `document ${i}`, line, idBox(board, i, line.pod.colour));
      return line.pod.app === sought.value ? { ...box, paint: FOUND } : box;
    });
    board.put(
      listBox(board, 'documents', t('architecture.documents'), stored),
      board.area([14, 50, 380, 352], [8, 342, 344, 198]),
    );
    const browser = board.area([850, 0, 430, 414], [0, 0, 360, 220]);
    drawResults(
      board,
      drawAddOn(
        board,
        browser,
        { name: 'Kibana', symbol: 'browser', purpose: 'logs' },
        t('architecture.role.kibana'),
      ),
      sought,
      evidence,
    );
    drawFoldedNodes(board, [...new Set(lines.map(({ pod }) => pod.node))], (node) =>
      lines.flatMap(({ pod }, i) =>
        pod.node === node
          ? row(
              { gap: 2 },
              blockBox({ ...pod, name: pod.app }, board.font.text, { height: 34 }),
              icon('plain', 16, LOG_COLOUR),
              idBox(board, i, pod.colour),
            )
          : [],
      ),
    );
    const trail = (turn: number, verb: string) => ({
      verb,
      evidence,
      colour: LOG_COLOUR,
      turn: [turn, TURNS] as const,
    });
    board.trail(
      'search',
      wayBetween(browser, store, 0, board.pick(0.3, 0.08)),
      trail(0, t('architecture.search')),
    );
    const cargo = column({ gap: 2 }, ...sought.lines.map(([, { pod }]) => lineCargo(pod.colour)));
    board.trail('hits', wayBetween(store, browser, 0, board.pick(0.75, 0.55)), {
      ...trail(1, t('architecture.results')),
      cargo,
      detail: !isNarrow && cargo,
    });
  };
