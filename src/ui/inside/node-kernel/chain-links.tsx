import { type RefObject, useEffect, useState } from 'react';
import css from './kernel-xray.module.css';
import { observeResize } from '../../kit/resize.ts';

const CORNER = 8;
/** Below the top of a card that a line leads to: the height of its name. */
const NAME_AT = 20;

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A way with right angles: down within a column, or out at the right and in at the left of the next. */
export function pathBetween(from: Box, row: Box, to: Box): string {
  const y1 = (row.top + row.bottom) / 2;
  const y2 = to.top + NAME_AT;
  if (to.left < from.right) {
    const x = from.left + 24;
    return `M ${x} ${from.bottom} V ${to.top}`;
  }
  const x = to.left - Math.max(2 * CORNER, (to.left - from.right) / 2);
  if (Math.abs(y2 - y1) < 2 * CORNER) return `M ${from.right} ${y1} H ${x} V ${y2} H ${to.left}`;
  const bend = y2 > y1 ? CORNER : -CORNER;
  return `M ${from.right} ${y1} H ${x - CORNER} Q ${x} ${y1} ${x} ${y1 + bend} V ${y2 - bend} Q ${x} ${y2} ${x + CORNER} ${y2} H ${to.left}`;
}

function pathsIn(box: HTMLElement): readonly string[] {
  const own = box.getBoundingClientRect();
  // Client rectangles include the frame's scale; the SVG's coordinates do not.
  const scale = own.width / box.offsetWidth || 1;
  const x = (clientX: number) => (clientX - own.left) / scale;
  const y = (clientY: number) => (clientY - own.top) / scale;
  const within = (element: Element): Box => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return { left: x(left), right: x(right), top: y(top), bottom: y(bottom) };
  };
  const steps = [...box.querySelectorAll('[data-linked]')];
  return steps.slice(1).map((step, i) => {
    const before = steps[i] as Element;
    const hits = before.querySelectorAll('[data-outcome="matched"]');
    return pathBetween(within(before), within(hits[hits.length - 1] ?? before), within(step));
  });
}

/** Lines from each rule that matched to what it led to, drawn where the cards have come to stand. */
export function ChainLinks({
  box,
  of,
}: {
  readonly box: RefObject<HTMLElement | null>;
  readonly of: unknown;
}) {
  const [paths, setPaths] = useState<readonly string[]>([]);
  // Not a layout effect: when it runs for the first time, the box around has no reference yet.
  useEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const draw = () => setPaths(pathsIn(element));
    draw();
    return observeResize([element], draw);
  }, [box, of]);
  return (
    <svg className={css.links} aria-hidden>
      {paths.map((path, i) => (
        <path key={`${i} ${path}`} d={path} />
      ))}
    </svg>
  );
}
