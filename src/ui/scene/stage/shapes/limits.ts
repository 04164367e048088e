/** A rollout's Pods over time, between the most that may exist and the fewest that must be available. */
import { type Box, column, row, text } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Limits, StackedPod } from '../pose.ts';
import { bold, centred, code, INK, icon, QUIET, type Scale, SMALL, surface, TONES, word } from './basics.ts';
import { blockLook } from './pod.ts';

export function limitsBox({ ceiling, floor, history, colour, axis }: Limits, scale: Scale): Box {
  const { subject, label } = scale;
  const isSmall = scale === SMALL;
  const top = Math.max(1, ceiling.count, ...history.map(({ length }) => length));
  const unit = Math.min(subject * 1.9, (subject * 6) / top);
  const inset = unit > 8 ? 1.5 : 0;
  const labelOf = (pod: StackedPod) =>
    unit - 2 * inset >= label * 1.25 &&
    code(elide(pod.label, isSmall ? 12 : 26), label, blockLook(pod, colour).ink);
  const lastWidth = Math.max(
    subject * 5,
    ...(history.at(-1) ?? []).map((pod) => (labelOf(pod) || row({})).width + 14),
  );
  const shown = [...history.entries()].slice(isSmall ? -6 : -10);
  const stack = (from: number, to: number) =>
    shown.map(([time, pods]) => {
      const isLast = time === history.length - 1;
      const cells = pods.slice(from, to).map((pod, i) =>
        column(
          { padding: [inset, 0] },
          centred(
            {
              id: `limits:${time}:${from + i}`,
              height: unit - 2 * inset,
              paint: blockLook(pod, colour).paint,
            },
            isLast && labelOf(pod),
          ),
        ),
      );
      return column(
        {
          width: isLast ? lastWidth : subject * (isSmall ? 0.9 : 1.3),
          height: unit * (to - from),
          justify: 'end',
        },
        ...cells.toReversed(),
      );
    });
  const band = (limit: Limits['ceiling'], ink: string, from: number, to: number) => [
    row({ height: 2.5, paint: surface(ink, { radius: 1 }) }),
    row(
      { gap: scale.gap, align: 'stretch' },
      ...stack(from, to),
      column(
        { grow: 1, align: 'end', padding: [2, 0] },
        (from === 0 ? column : row)(
          { gap: from === 0 ? 0 : 10, align: from === 0 ? 'end' : 'centre' },
          bold(limit.label, (subject + label) / 2, ink),
          !isSmall && text(limit.field, { size: SMALL.label, colour: QUIET, isMono: true }),
        ),
      ),
    ),
  ];
  return column(
    { gap: 1 },
    // An earlier rollout may have left more Pods than the limit allows.
    top > ceiling.count && row({ gap: scale.gap }, ...stack(ceiling.count, top)),
    ...band(ceiling, INK, floor.count, ceiling.count),
    ...band(floor, TONES.good, 0, floor.count),
    axis !== '' && row({ gap: 4 }, word(axis, SMALL.label), icon('plain', SMALL.label, QUIET)),
  );
}
