/** A label and its selector share the tag, and a taint and its toleration the ticket. The missing half is dashed. */
import { SPACER, column, firstFitting, row, type Box } from '../../diagram/box.ts';
import type { Paint } from '../../diagram/frame.ts';
import { clamp } from '../../diagram/geometry.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Barrier, Mark } from '../poses/pose.ts';
import { TONES, bold, code, inkOf, surface, tint, word, icon } from '../basics.ts';

export const POST_WIDTH = 12;

export function markBox(
  { kind, text: content, state }: Mark,
  size: number,
  width = Number.POSITIVE_INFINITY,
): Box {
  const own = kind === 'taint' ? TONES.warning : TONES.plain;
  const colour = state === 'missing' ? TONES.bad : own;
  const letters = clamp(
    Math.floor((width - (kind === 'volume' ? 40 : 26)) / size / MONO_ADVANCE_IN_EM),
    3,
    34,
  );
  return row(
    {
      padding: [2, 9],
      paint: {
        ...surface(tint(colour), { stroke: colour, strokeWidth: 1.3, isDashed: state !== 'set' }),
        kind: ({ label: 'tag', taint: 'ticket', cordon: 'rect', volume: 'rect' } as const)[kind],
      },
    },
    kind === 'volume' && icon('volume', size, colour),
    (kind === 'label' || kind === 'volume') && row({ width: 4 }),
    (kind === 'cordon' ? bold : code)(elide(content, letters), size, inkOf(colour)),
  );
}

/** As many as fit in one line, and a count of the others. */
export function marksBox(marks: readonly Mark[], size: number, width: number): Box {
  const line = (count: number, each?: number) =>
    row(
      { gap: 5 },
      ...marks.slice(0, count).map((mark) => markBox(mark, size, each)),
      count < marks.length && word(`+${marks.length - count}`, size),
    );
  return firstFitting(
    [line(3), line(2), line(1), line(1, width - (marks.length > 1 ? 30 : 0)), row({})],
    { width },
    (form) => form,
  );
}

export const barrierPaint = (shape: Barrier): Paint => ({
  kind: 'barrier',
  shape,
  colour: shape === 'fence' ? tint(TONES.warning, 0.75) : TONES.plain,
});

/** It closes the end of a track, so a full node still shows its barrier. A toleration opens it. */
export function postBox(barrier: Barrier | 'open' | undefined, height: number): Box {
  const paint =
    barrier === 'rope'
      ? surface(TONES.plain)
      : surface('var(--barrier)', { stroke: TONES.warning, hatch: 'var(--term-ink)', radius: 4 });
  const stub = row({ height: height * 0.27, paint });
  return barrier === 'open'
    ? column({ width: POST_WIDTH, height }, stub, SPACER, stub)
    : row({ width: POST_WIDTH, height, ...(barrier && { paint }) });
}
