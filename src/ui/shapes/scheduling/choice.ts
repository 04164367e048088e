/** The scheduler's decisions inside its card: a row for each node, and a column of scores for each Pod. */
import { type Box, column, firstFitting, row } from '../../diagram/box.ts';
import {
  bold,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';
import { fittedCode } from '../fitted-code.ts';
import type { Choice } from '../poses/pose.ts';
import { nodeTitle } from '../things/node.ts';

type Column = Choice['pods'][number];

const GAP = 10;
const COLUMN_WIDTH_IN_EM = { min: 6, max: 26 } as const;

function cellBox(cell: Column['cells'][number], { cells, colour }: Column, width: number, size: number): Box {
  if ('tone' in cell)
    return row(
      { gap: 4 },
      cell.tone !== 'plain' && icon(cell.tone, size, TONES[cell.tone]),
      clipped(cell.text, width > size * 12 ? size : SMALL.label, width - size - 4, TONES[cell.tone]),
    );
  const { score, isChosen, standing } = cell;
  const best = Math.max(1, ...cells.map((one) => ('score' in one ? (one.score ?? 0) : 0)));
  const [length, ink] = [width * ((score ?? best) / best), isChosen ? GROUND : INK];
  const paint = surface(isChosen ? inkOf(colour) : tint(QUIET, 0.18), { radius: 4, isGrowing: true });
  return firstFitting([...(standing?.texts ?? []).slice(width < size * 14 ? 1 : 0), ''], { width }, (text) =>
    row(
      { width: length, padding: [1, 6], gap: 5, paint },
      score !== undefined && bold(String(score), size, ink),
      isChosen && icon(standing?.isRandom ? 'random' : 'check', size, ink),
      text !== '' && word(text, size, ink),
    ),
  );
}

export function choiceBox(
  { title, nodes, pods, podCount }: Choice,
  { subject, label }: Scale,
  room: number,
): Box {
  const line = (content: Box) => row({ height: label * 1.25 + 2 }, content);
  const names = column(
    { gap: 2 },
    line(word(title, label, 'var(--t2)')),
    ...nodes.map((node) => line(nodeTitle(node, label, { lettersMax: 12 }))),
  );
  const free = room - names.width - (podCount > 1 ? label * 2.5 : 0);
  const shown = pods.slice(0, Math.max(1, Math.floor(free / (label * COLUMN_WIDTH_IN_EM.min + GAP))));
  const width = Math.min(label * COLUMN_WIDTH_IN_EM.max, free / shown.length - GAP);
  const columns = shown.map((pod) =>
    column(
      { gap: 2, width },
      line(
        row(
          { gap: 5 },
          word('Pod', label, 'var(--t2)'),
          fittedCode(pod.name, subject, width - label * 2.3, inkOf(pod.colour)),
        ),
      ),
      ...pod.cells.map((cell) => line(cellBox(cell, pod, width, label))),
    ),
  );
  return row(
    { gap: GAP, justify: 'centre', align: 'end' },
    names,
    ...columns,
    podCount > shown.length && column({ height: names.height }, word(`+${podCount - shown.length}`, label)),
  );
}
