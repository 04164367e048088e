/** The file: some of its lines, its blanks and its command. */
import { blanksOf, type ManifestRow } from '../../../../protocol/step-manifest.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { point, rightOf } from '../../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { panelPaint } from '../../../shapes/things/panel.ts';
import { CONTROL_IDS } from './controls.ts';
import { BLANK_COLUMNS, CARD_PADDING, type Layout, ownFieldOf } from './layout.ts';
import { clippedCode, placerIn, smaller } from './pieces.ts';
import type { ManifestView } from './read-view.ts';

const FILE_ID = 'manifest:file';
/** A terminal is dark in both themes. */
const TERMINAL = { ground: '#14181f', ink: '#fff3d0' } as const;

function headNote({ manifest, task, record, colour, t }: ManifestView, { rows, size }: Layout): Box {
  const small = smaller(size, 0.75);
  if (task?.phase === 'applied' && record.state === 'stored')
    return bold(t('manifest-step.applied'), small, inkOf(colour));
  if (task !== undefined && task.phase !== 'solved')
    return bold(t('manifest-step.fillIn', { n: blanksOf(manifest).length }), small, inkOf(colour));
  const [n, of] = [new Set(rows.map(({ line }) => line)).size, manifest.lineCount];
  const content = n < of ? t('manifest-step.showAll', { n, of }) : t('manifest-step.view');
  return row({}, row({ id: CONTROL_IDS.showAll, padding: [3, 0] }, word(content, small, 'var(--t2)')));
}

function blankBox(view: ManifestView, field: number, size: number, width: number): Box {
  const { manifest, task, fields, colour, record } = view;
  const blank = manifest.fields[field]?.blank ?? 0;
  const value = task?.values[blank] ?? '';
  const isRefused = record.state === 'refused' && (task?.dryRun?.culprit?.blank ?? blank) === blank;
  const isWrong = value !== '' && (fields[field]?.isBroken || isRefused);
  const stroke = isWrong ? TONES.bad : colour;
  return row(
    { padding: 2, paint: surface(GROUND, { stroke, strokeWidth: isWrong ? 2.5 : 1.6 }) },
    // The page takes the font size of its input from this height, which is that of one line.
    row(
      { id: CONTROL_IDS.blank(blank), width: width - 4, height: size * 1.25, padding: [0, 4] },
      value !== '' && clippedCode(value, size, width - 12, inkOf(stroke)),
    ),
  );
}

/** SVG collapses spaces, so those around a piece of text become gaps. */
function rowBox(view: ManifestView, one: ManifestRow, size: number, width: number): Box {
  const { manifest, task, colour } = view;
  const advance = size * MONO_ADVANCE_IN_EM;
  const [before, written, after] = one.parts;
  const field = ownFieldOf(one);
  const blank = manifest.fields[field ?? -1]?.blank;
  const isInput = blank !== undefined && task !== undefined && task.phase !== 'solved';
  const value = (blank === undefined ? undefined : task?.values[blank]) ?? written;
  const boxes: Child[] = [];
  let free = width;
  const add = (box: Box) => {
    boxes.push(box);
    free -= box.width;
  };
  const addText = (content: string, ink: string, isBold: boolean, reserved = 0) => {
    if (content.trim() === '' || free - reserved < advance * Math.min(3, content.length)) return;
    if (content.startsWith(' ')) add(row({ width: advance }));
    add(clippedCode(content.trim().replaceAll(/\s+/g, ' '), size, free - reserved, ink, isBold));
    if (content.endsWith(' ')) add(row({ width: advance }));
  };
  const ink = one.isContinued ? inkOf(colour) : field === undefined ? QUIET : INK;
  addText(before, ink, one.field !== undefined, advance * Math.min(isInput ? 7 : value.length, 7));
  if (isInput && field !== undefined) {
    const columns =
      written.length + 2 <= BLANK_COLUMNS ? BLANK_COLUMNS : Math.ceil((written.length + 2) / 6) * 6;
    add(blankBox(view, field, size, Math.min(free, columns * advance + 12)));
  } else addText(value, inkOf(colour), true);
  addText(after, QUIET, false);
  return row({}, ...boxes);
}

/** The columns that the dashes of a row's list items take. They cannot shrink, or a key would start left of its siblings. */
function dashColumnsOf({ rows }: Layout, index: number): number {
  let [columns, indent] = [0, rows[index]?.indent ?? 0];
  for (const above of rows.slice(0, index).toReversed()) {
    if (above.indent >= indent) continue;
    indent = above.indent;
    if (above.parts[0].startsWith('- ')) columns += 2;
  }
  return Math.min(columns, rows[index]?.indent ?? 0);
}

/** The share of their indentation that the rows can keep. */
function indentShareOf(layout: Layout, { manifest }: ManifestView, width: number): number {
  const { rows, size } = layout;
  const shares = rows.map((one, i) => {
    const isBlank = manifest.fields[ownFieldOf(one) ?? -1]?.blank !== undefined;
    const length = one.parts[0].length + (isBlank ? BLANK_COLUMNS + 1 : one.parts[1].length);
    const dashes = dashColumnsOf(layout, i);
    const free = width / (size * MONO_ADVANCE_IN_EM) - length - dashes;
    return one.rank < 2 && one.indent > dashes ? free / (one.indent - dashes) : 1;
  });
  return Math.max(0.4, Math.min(1, ...shares));
}

function drawRows(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const { file, rows, size, pitch } = layout;
  const place = placerIn(sketch, FILE_ID);
  const width = file.width - 2 * CARD_PADDING;
  const share = indentShareOf(layout, view, width);
  const paint = surface(tint(view.colour, 0.13));
  for (const [i, one] of rows.entries()) {
    const dashes = dashColumnsOf(layout, i);
    const columns = dashes + (one.indent - dashes) * share;
    const indent = Math.min(columns * size * MONO_ADVANCE_IN_EM, width / 2);
    const id = `manifest:${view.manifest.file}:${i}`;
    if (one.field !== undefined)
      place(
        `${id}:mark`,
        row({ width: file.width - 12, height: pitch - 2, paint }),
        point(file.x + 6, one.y),
      );
    place(id, rowBox(view, one, size, width - indent), point(file.x + CARD_PADDING + indent, one.y));
    const y = one.y - pitch / 2;
    if (one.line > (rows[i - 1]?.line ?? one.line) + 1)
      sketch.wire(`${id}:gap`, [point(file.x + CARD_PADDING, y), point(rightOf(file) - CARD_PADDING, y)], {
        isDotted: true,
        width: 1.6,
      });
  }
}

function drawCommand(
  sketch: Sketch,
  { task, colour, t }: ManifestView,
  { command, apply, size }: Layout,
): void {
  const place = placerIn(sketch, FILE_ID);
  const { width, height, lines } = command;
  if (lines.length === 0) return;
  const paint = surface(TERMINAL.ground, { radius: 9, stroke: LINE });
  const texts = lines.map((line) => clippedCode(line.trim(), command.size, width - 16, TERMINAL.ink, false));
  place(
    'manifest:command',
    column({ width, height, padding: [0, 8], justify: 'centre', paint }, ...texts),
    command,
    [0, 0],
  );
  if (apply === undefined) return;
  const isReady = task?.phase === 'editing' && task.values.every((value) => value.trim() !== '');
  const button = centred(
    { width: apply.width, height, paint: surface(isReady ? inkOf(colour) : 'var(--s3)', { radius: 9 }) },
    bold(t('manifest-step.apply'), smaller(size, 0.9), isReady ? GROUND : QUIET),
  );
  place(CONTROL_IDS.apply, button, apply, [0, 0]);
}

export function drawFile(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const { file, size, headHeight } = layout;
  const place = placerIn(sketch, FILE_ID);
  const [y, small, note] = [file.y + headHeight / 2, smaller(size, 0.85), headNote(view, layout)];
  const room = file.width - 2 * CARD_PADDING - note.width - small - 14;
  sketch.paint(FILE_ID, panelPaint({}), file);
  const name = row(
    { gap: 6 },
    icon('file', small, 'var(--t2)'),
    clippedCode(view.manifest.file, small, room, INK),
  );
  place('manifest:name', name, point(file.x + CARD_PADDING, y));
  place('manifest:note', note, point(rightOf(file) - CARD_PADDING, y), ANCHORS.right);
  const rule = file.y + headHeight;
  sketch.wire('manifest:rule', [point(file.x, rule), point(rightOf(file), rule)], {
    colour: 'var(--line)',
    width: 1,
  });
  drawRows(sketch, view, layout);
  drawCommand(sketch, view, layout);
}
