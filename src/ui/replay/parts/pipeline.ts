/** What happens to a response on the user's computer: an output template, a pipe or a redirection. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { clipText, measureText } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { centred, clipped, code, GROUND, icon, INK, type Scale, surface, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { wrapCode } from './output.ts';
import { INSET, sheetsBox } from './places.ts';
import { lineId, OUTPUT_ID } from './terminal.ts';

const [ARROW, STAGE_ARROW, STAGE_PADDING] = [28, 24, 5];
const [SHEETS_MAX, LINES_MAX] = [3, 8];

/** The key of the box where the response arrives. */
export const INPUT = 'pipeline:input';

export interface Pipeline {
  /** The colours of the records that enter it. */
  readonly sheets: readonly string[];
  /** Says in which form they enter it. */
  readonly input: string;
  readonly commands: readonly string[];
  /** What the last command gets from the one before it. */
  readonly lastInput?: string;
  /** The reports of its programs. */
  readonly evidence: Evidence;
}

/** The response enters on the right, and the result leaves at the bottom. */
export function pipelineBox(
  pipeline: Pipeline | undefined,
  t: Translate,
  scale: Scale,
  width: number,
  cue: number,
): Box | undefined {
  if (pipeline === undefined) return undefined;
  const { sheets, input, commands, lastInput, evidence } = pipeline;
  const more = sheets.length - SHEETS_MAX;
  const entry = centred(
    { id: lineId(INPUT), gap: 3, padding: [scale.gap, 8], paint: INSET },
    row(
      { gap: 4 },
      sheetsBox(sheets.slice(0, SHEETS_MAX), scale.subject * 1.3, true),
      more > 0 && word(`+${more}`, scale.label, 'var(--t2)'),
    ),
    word(input, scale.label, 'var(--t2)'),
  );
  const isStaged = commands.length > 1;
  const room = width - entry.width - ARROW - 18 - (isStaged ? 2 * STAGE_PADDING : 0);
  const fontOf = (size: number) => ({ size, isMono: true, isBold: true });
  const isShort = commands.every((one) => measureText(one, fontOf(scale.subject)) <= room);
  const font = fontOf(isShort ? scale.subject : scale.label);
  const linesMax = Math.max(1, Math.floor(LINES_MAX / commands.length));
  const commandBox = (command: string, i: number) =>
    column(
      isStaged ? { id: `pipeline:${i}`, padding: [2, STAGE_PADDING], paint: INSET } : {},
      ...wrapCode(command, font, room, linesMax).map((line) =>
        code(clipText(line, font, room + 0.02), font.size),
      ),
    );
  const gapBefore = (i: number) =>
    row(
      { height: STAGE_ARROW },
      row({ width: STAGE_ARROW }),
      i === commands.length - 1 &&
        lastInput !== undefined &&
        code(clipText(lastInput, fontOf(scale.label), room - STAGE_ARROW), scale.label, 'var(--t2)'),
    );
  const stage = column(
    {
      id: 'pipeline',
      evidence,
      grow: 1,
      justify: 'centre',
      padding: [scale.gap, 8],
      paint: surface(GROUND, { stroke: INK, strokeWidth: 2 }),
    },
    row(
      { gap: 5 },
      icon('filter', scale.label, INK),
      clipped(t('replay.read.local'), scale.label, room - 22, 'var(--t2)'),
    ),
    ...commands.flatMap((one, i) => [i > 0 && gapBefore(i), commandBox(one, i)]),
  );
  return column(
    { id: 'pipeline-place', cue },
    row({ height: scale.padding }),
    row({ gap: ARROW, align: 'stretch' }, stage, entry),
    row({ height: ARROW }),
  );
}

export function drawPipes(
  sketch: Sketch,
  { commands, evidence }: Pipeline,
  span: readonly [number, number],
): void {
  const [entry, stage] = [sketch.rectOf(lineId(INPUT)), sketch.rectOf('pipeline')];
  const [{ y }, x] = [centreOf(stage), stage.x + 40];
  const look = { colour: INK, width: 2.5, evidence, span };
  sketch.wire('pipe:in', [point(entry.x, y), point(rightOf(stage), y)], look);
  for (const i of commands.slice(1).keys()) {
    const [from, to] = [sketch.rectOf(`pipeline:${i}`), sketch.rectOf(`pipeline:${i + 1}`)];
    sketch.wire(`pipe:${i}`, [point(from.x + 12, bottomOf(from)), point(from.x + 12, to.y)], look);
  }
  sketch.wire('pipe:out', [point(x, bottomOf(stage)), point(x, sketch.rectOf(OUTPUT_ID).y - 1)], look);
}
