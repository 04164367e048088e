/** A line goes from a container's stdout to a file on its node, where Filebeat reads it. */
import { allOf } from '../../../protocol/evidence.ts';
import { type Box, column, row, text } from '../../diagram/box.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  blockBox,
  chipBox,
  drawNode,
  drawPanel,
  programBox,
  SOFT,
  stampBox,
} from '../../pictures/map/board-shapes.ts';
import { code, inkOf, word } from '../../shapes/basics.ts';
import { FILEBEAT, lineCargo, LOG_COLOUR, type PodLine, shortLineOf } from './log-lines.ts';
import {
  after,
  arrowBox,
  CARD,
  closedAddOnBox,
  drawAddOn,
  drawFoldedNodes,
  type Picture,
  runningBox,
  WELL,
} from './parts.ts';

const TURNS = 3;

function fieldsBox(board: Board, line: PodLine): Box {
  const [{ font, t, isNarrow }, { pod }] = [board, line];
  const field = (name: string, value: Box, isAdded: boolean) =>
    (isNarrow ? row : column)(
      {
        grow: 1,
        gap: board.pick(2, 8),
        justify: isNarrow ? 'start' : 'centre',
        align: isNarrow ? 'centre' : 'start',
        padding: [0, board.pick(14, 8)],
        paint: CARD,
      },
      row(
        { gap: 8 },
        text(name, { size: font.text, colour: SOFT, isMono: true }),
        isAdded && stampBox(t('architecture.addedField'), board.pick(14, 13)),
      ),
      value,
    );
  return (isNarrow ? column : row)(
    {
      id: 'event',
      evidence: allOf(line.evidence, line.arrows.read),
      gap: board.pick(10, 4),
      align: 'stretch',
    },
    field('pod', code(pod.name, font.value, inkOf(pod.colour)), true),
    field('node', code(pod.node, font.value), true),
    field('message', row({ padding: [0, 4], paint: HIGHLIGHT }, code(shortLineOf(line), font.value)), false),
  );
}

/** `others` has one line from each of the other nodes. */
export const readPicture =
  (line: PodLine, others: readonly PodLine[], runtime: string): Picture =>
  (board) => {
    const [{ t, font }, { pod }] = [board, line];
    drawNode(board, board.area([0, 0, 1280, 414], [0, 0, 360, 548]), pod.node);
    const source = board.put(runningBox(board, pod), board.area([14, 50, 210, 150], [8, 32, 344, 52]));
    const daemon = board.put(
      programBox(board, { id: 'runtime', name: runtime, symbol: 'container' }),
      board.area([374, 50, 210, 150], [8, 130, 344, 36]),
    );
    const file = board.area([724, 50, 542, 150], [8, 212, 344, 116]);
    const inner = drawPanel(
      board,
      file,
      { id: 'file', name: t('form.log.file'), symbol: 'file', paint: WELL },
      word('/var/log/pods', font.text, SOFT),
    );
    const lineBox = (one: PodLine['earlier'][number], isNew: boolean) =>
      row(
        { evidence: one.evidence, padding: [0, 4], ...(isNew && { paint: HIGHLIGHT }) },
        text(`${one.time} ${shortLineOf(one)}`, {
          size: font.value,
          isMono: true,
          isBold: isNew,
          colour: isNew ? 'var(--t1)' : SOFT,
        }),
      );
    board.put(
      column(
        { id: 'lines', justify: 'end' },
        ...line.earlier.map((one) => lineBox(one, false)),
        after(1, TURNS, lineBox(line, true)),
      ),
      inner,
    );
    const agent = board.area([14, 262, 1252, 140], [8, 376, 344, 164]);
    board.put(after(2, TURNS, fieldsBox(board, line)), drawAddOn(board, agent, FILEBEAT));
    const steps = [
      ['stdout', source, daemon, line.evidence],
      [t('form.log.write'), daemon, file, line.evidence],
      [t('form.log.read'), file, agent, line.arrows.read],
    ] as const;
    for (const [i, [verb, from, to, evidence]] of steps.entries())
      board.trail(`step ${i}`, wayBetween(from, to), {
        evidence,
        verb,
        number: i + 1,
        colour: LOG_COLOUR,
        turn: [i, TURNS],
        cargo: lineCargo(pod.colour),
      });
    drawFoldedNodes(
      board,
      others.map((one) => one.pod.node),
      (node) =>
        others
          .filter((one) => one.pod.node === node)
          .flatMap(({ pod: own, evidence, arrows }) => [
            blockBox({ ...own, name: own.app }, font.text, { height: 38, width: 64 }),
            arrowBox(board, LOG_COLOUR, evidence),
            chipBox(board, { id: `file ${node}`, name: t('form.log.file'), symbol: 'file' }),
            arrowBox(board, LOG_COLOUR, arrows.read),
            closedAddOnBox(board, FILEBEAT, `filebeat ${node}`),
          ]),
    );
  };
