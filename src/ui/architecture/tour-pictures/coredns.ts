/** CoreDNS keeps a DNS record for each Service, and answers a Pod's query from those. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { envelope, HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  cargoBox,
  drawNode,
  fieldBox,
  type Named,
  sheetBox,
  sheetOptions,
  sheetTitle,
  SOFT,
  stackOf,
} from '../../pictures/map/board-shapes.ts';
import { PAPER, PURPOSES } from '../../pictures/map/look.ts';
import { centred, code, inkOf, word } from '../../shapes/basics.ts';
import {
  after,
  arrowBox,
  type Arrows,
  CARD,
  drawAddOn,
  drawControlPlane,
  litWellOf,
  neighboursBox,
  type Picture,
  runningBox,
  type TourPod,
} from './parts.ts';

const TURNS = 3;
const { colour: COLOUR } = PURPOSES.traffic;

export interface DnsRecord extends Named {
  readonly domain: string;
  readonly address: string;
  readonly isFound: boolean;
}

export interface Resolution {
  readonly pod: TourPod;
  readonly neighbours: readonly TourPod[];
  readonly query: string;
  readonly answer: string;
  readonly records: readonly DnsRecord[];
  readonly arrows: Arrows<'watch' | 'query' | 'answer'>;
  readonly storing: Evidence | undefined;
}

function serviceBox(board: Board, record: DnsRecord): Box {
  const sheet = { ...record, kind: 'Service' };
  return board.isNarrow
    ? row(
        sheetOptions(board, sheet),
        sheetTitle(board, sheet),
        SPACER,
        code(record.address, board.font.value),
        row({ width: 6 }),
      )
    : { ...sheetBox(board, sheet, fieldBox(board, 'clusterIP', record.address)), gap: 0 };
}

function recordBox(board: Board, { key, name, colour, domain, address, isFound, evidence }: DnsRecord): Box {
  const { font } = board;
  return column(
    {
      id: `dns ${key}`,
      evidence,
      gap: board.pick(6, 0),
      justify: 'centre',
      padding: [0, board.pick(16, 8)],
      paint: isFound ? { ...litWellOf(COLOUR), fill: PAPER, strokeWidth: 3.5 } : CARD,
    },
    row({}, code(name, isFound ? font.large : font.value, inkOf(colour)), word(domain, font.text, SOFT)),
    row(
      { gap: 8 },
      arrowBox(board, isFound ? COLOUR : SOFT, evidence),
      row(
        { padding: [0, 5], ...(isFound && { paint: HIGHLIGHT }) },
        code(address, isFound ? font.large : font.value),
      ),
    ),
  );
}

export const lookupPicture =
  ({ pod, neighbours, query, answer, records, arrows, storing }: Resolution): Picture =>
  (board) => {
    const { t, font, isNarrow } = board;
    const hub = drawControlPlane(
      board,
      column({ gap: board.pick(7, 3) }, ...records.map((one) => serviceBox(board, one))),
      116,
      storing,
    );
    const server = board.area([460, 0, 400, 540], [0, 206, 360, 186]);
    const inner = drawAddOn(
      board,
      server,
      { name: 'CoreDNS', symbol: 'dns', purpose: 'traffic' },
      t('architecture.dns.records'),
    );
    const places = stackOf(inner, records.length, board.pick(10, 4));
    for (const [i, record] of records.entries())
      board.put(after(0, TURNS, recordBox(board, record)), places[i] ?? inner);
    const found = board.pick(places[records.findIndex(({ isFound }) => isFound)] ?? server, server);
    drawNode(board, board.area([1070, 0, 210, 540], [0, 452, 360, 96]), pod.node);
    const client = board.put(runningBox(board, pod), board.area([1084, 48, 182, 380], [100, 462, 252, 78]));
    if (!isNarrow) board.put(neighboursBox(board, neighbours), board.area([1084, 440, 182, 88]));
    board.trail('watch', wayBetween(hub, server), {
      evidence: arrows.watch,
      number: 1,
      verb: t('map.watch'),
      isDotted: true,
      turn: [0, TURNS],
      cargo: cargoBox(COLOUR, true),
    });
    const packet = { colour: COLOUR, cargo: envelope('', COLOUR, font.value) };
    const labelled = (verb: string, value: string, side: 'above' | 'below', x: number) =>
      isNarrow
        ? ({ verb: value, side: side === 'above' ? 'left' : 'right', at: board.at(x, 422) } as const)
        : {
            verb,
            side: 'above' as const,
            detail: centred(
              {},
              code(value, font.value),
              side === 'above' && word(records.find(({ isFound }) => isFound)?.domain ?? '', 15, SOFT),
            ),
          };
    board.trail('query', wayBetween(client, found, 0, board.pick(0.06, 0.1)), {
      evidence: arrows.query,
      ...packet,
      ...labelled(t('architecture.dns.query'), query, 'above', 125),
      number: 2,
      turn: [1, TURNS],
    });
    board.trail('answer', wayBetween(found, client, 0, board.pick(0.92, 0.35)), {
      evidence: arrows.answer,
      ...packet,
      ...labelled(t('architecture.dns.answer'), answer, 'below', 188),
      number: 3,
      turn: [2, TURNS],
    });
  };
