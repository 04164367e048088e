/** What the command printed, beside the verdict: a client's "created" says nothing about what became of it. */
import { observedAll } from '../../../protocol/evidence.ts';
import { type Box, column, row, text } from '../../diagram/box.ts';
import { clipText } from '../../diagram/measure-text.ts';
import { icon, INK, inkOf, TONES, word } from '../../shapes/basics.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { linesOf, type OutputLine, wrapCode } from '../parts/output.ts';
import { OUTPUT_ID } from '../parts/terminal.ts';
import type { Outcome } from './pieces.ts';
import { lettersIn } from './siblings.ts';

/** The icon, its gap and the padding. */
const CHROME = 42;
/** These are the first to be left out. */
const ROUTINE = /^(?:Warning|Flag --|LAST DEPLOYED|NAMESPACE:|All commands and output|If you don't see)/;

/** Undefined if it printed nothing. Lines that do not fit into `rowsMax` are counted. */
export function outputPanel(
  { command, verdict, t }: Outcome,
  widthMax: number,
  rowsMax: number,
): Box | undefined {
  const output = command?.output ?? [];
  const [lines, width] = [linesOf(output), widthMax - CHROME];
  if (lines.length === 0) return undefined;
  const fits = (size: number) =>
    lines.length < rowsMax && lines.every((line) => line.text.length <= lettersIn(width, size));
  const size = [16, 15, 14].find(fits) ?? (lines.length === 1 ? 14 : 13);
  const rowsOf = ({ text: content, isError }: OutputLine) => {
    const style = {
      size,
      isMono: true,
      colour: isError && verdict.kind !== 'succeeded' ? inkOf(TONES.bad) : INK,
    };
    return wrapCode(content, style, width, 2).map((part) => text(clipText(part, style, width + 0.02), style));
  };
  const isShort = lines.every((line) => line.text.length <= 2 * lettersIn(width, size));
  // The verdict's tag says what the warning about a stand-in does.
  const isWhole = !verdict.hasStandIn && isShort && lines.flatMap(rowsOf).length <= rowsMax;
  const all = lines.filter((line) => !ROUTINE.test(line.text));
  const telling = all.some(({ isError }) => isError) ? all.filter(({ isError }) => isError) : all;
  const shown = isWhole
    ? [...lines]
    : (telling.length > 0 ? telling : lines)
        .slice(0, lines.length > rowsMax ? rowsMax - 1 : rowsMax)
        .map((line) => ({ ...line, text: line.text.replace(/ from \S+ namespace$/, ' …') }));
  while (shown.length > 1 && shown.flatMap(rowsOf).length + Number(shown.length < lines.length) > rowsMax)
    shown.pop();
  const more = lines.length - shown.length;
  return row(
    {
      id: OUTPUT_ID,
      evidence: observedAll(output),
      gap: 6,
      padding: [3, 10],
      paint: { ...panelPaint({}), radius: 10 },
    },
    icon('client', 16, 'var(--t2)'),
    column(
      {},
      ...shown.flatMap(rowsOf),
      more > 0 && word(t('replay.moreLines', { n: more }), 13, 'var(--t2)'),
    ),
  );
}
