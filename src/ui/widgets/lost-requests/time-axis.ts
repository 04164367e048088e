/** A piece of the axis: so much time in so much of the width (0 to 1). */
export interface AxisPiece {
  readonly fromUs: number;
  readonly toUs: number;
  readonly left: number;
  readonly width: number;
  /** A long quiet stretch that takes hardly any room. */
  readonly isFolded: boolean;
}

/** Time from left to right, in microseconds from an act on; what happens long after the rest stands close to it. */
export interface TimeAxis {
  readonly pieces: readonly AxisPiece[];
}

/** Before the act. */
const LEAD_IN_US = 200_000;
/** Behind the last thing that happens there is room for its words. */
const TAIL = 0.32;
/** Without anything for so long, the time between is folded, all but a little at both ends. */
const QUIET_IN_US = 1_600_000;
const MARGIN_IN_US = 250_000;
const FOLD_WIDTH = 0.08;

/** The axis on which all these instants have their place. The act itself, at 0, is always on it. */
export function timeAxisOf(marks: readonly number[]): TimeAxis {
  const known = [0, ...marks.filter((mark) => Number.isFinite(mark))].sort((a, b) => a - b);
  const spans: { readonly fromUs: number; readonly toUs: number; readonly isFolded: boolean }[] = [];
  let fromUs = (known[0] ?? 0) - LEAD_IN_US;
  for (let i = 1; i < known.length; i += 1) {
    const before = known[i - 1] as number;
    const next = known[i] as number;
    if (next - before <= QUIET_IN_US) continue;
    const foldUs = before + MARGIN_IN_US;
    spans.push({ fromUs, toUs: foldUs, isFolded: false });
    fromUs = next - MARGIN_IN_US;
    spans.push({ fromUs: foldUs, toUs: fromUs, isFolded: true });
  }
  const lastUs = known.at(-1) ?? 0;
  const busyInUs = spans.reduce(
    (sum, span) => sum + (span.isFolded ? 0 : span.toUs - span.fromUs),
    lastUs - fromUs,
  );
  spans.push({ fromUs, toUs: lastUs + Math.max(LEAD_IN_US, busyInUs * TAIL), isFolded: false });
  const openInUs = spans.reduce((sum, span) => sum + (span.isFolded ? 0 : span.toUs - span.fromUs), 0);
  const folds = spans.filter(({ isFolded }) => isFolded).length;
  const foldWidth = Math.min(FOLD_WIDTH, 0.5 / Math.max(1, folds));
  let left = 0;
  const pieces = spans.map((span) => {
    const width = span.isFolded
      ? foldWidth
      : ((span.toUs - span.fromUs) / openInUs) * (1 - folds * foldWidth);
    const piece = { ...span, left, width };
    left += width;
    return piece;
  });
  return { pieces };
}

export const startOfAxis = ({ pieces }: TimeAxis): number => pieces[0]?.fromUs ?? 0;
export const endOfAxis = ({ pieces }: TimeAxis): number => pieces.at(-1)?.toUs ?? 0;

/** Where an instant stands, from 0 to 1; what lies beyond the axis stands at its ends. */
export function positionOnAxis({ pieces }: TimeAxis, us: number): number {
  const piece = pieces.find(({ toUs }) => us <= toUs);
  if (piece === undefined) return 1;
  const share = (us - piece.fromUs) / (piece.toUs - piece.fromUs);
  return piece.left + Math.max(0, share) * piece.width;
}

/** False in a folded stretch and beyond the axis: there nothing has a place of its own. */
export const isOnAxis = ({ pieces }: TimeAxis, us: number): boolean =>
  pieces.some(({ fromUs, toUs, isFolded }) => !isFolded && us >= fromUs && us <= toUs);

const STEPS_IN_US = [100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000];
/** Round instants that have room for their words. The words of a time, and those of the act behind it, take so much of the width. */
export function timeAxisTicks(axis: TimeAxis, wordWidth: number, actWidth: number): readonly number[] {
  const open = axis.pieces.filter(({ isFolded }) => !isFolded);
  const perUs = (open[0]?.width ?? 0) / Math.max(1, (open[0]?.toUs ?? 0) - (open[0]?.fromUs ?? 0));
  const stepInUs = STEPS_IN_US.find((step) => step * perUs >= wordWidth) ?? 30_000_000;
  const taken = axis.pieces.filter(({ isFolded }) => isFolded).map(({ left, width }) => left + width / 2);
  const behindAct = positionOnAxis(axis, 0) + actWidth + wordWidth / 2;
  const ticks: number[] = [];
  for (const { fromUs, toUs } of open)
    for (let us = Math.max(1, Math.ceil(fromUs / stepInUs)) * stepInUs; us <= toUs; us += stepInUs) {
      const at = positionOnAxis(axis, us);
      if (at < behindAct || at > 1 - wordWidth / 2) continue;
      if (taken.some((other) => Math.abs(other - at) < wordWidth)) continue;
      taken.push(at);
      ticks.push(us);
    }
  return ticks;
}
