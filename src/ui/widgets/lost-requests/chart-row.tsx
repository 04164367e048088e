import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import css from './lost-requests.module.css';

/** Names are cut to so many letters in the chart; its table has them whole. */
export const NAME_MAX = 10;
/** Behind this a word stands before its mark. */
const RIGHT = 0.85;

/** A name at the left, and what happens behind it. */
export function ChartRow({
  icon: Icon,
  name,
  aside = '',
  children,
}: {
  readonly icon: LucideIcon;
  readonly name: string;
  readonly aside?: string;
  readonly children: ReactNode;
}) {
  return (
    <div className={css.row}>
      <div className={css.name}>
        <Icon size={14} strokeWidth={1.75} aria-hidden />
        <b>{name}</b>
        <span>{aside}</span>
      </div>
      <div className={css.track}>{children}</div>
    </div>
  );
}

export const percent = (share: number): string => `${(share * 100).toFixed(2)}%`;

export const ChartMark = ({ at, look = '' }: { readonly at: number; readonly look?: string | undefined }) => (
  <span className={`${css.mark} ${look}`} style={{ left: percent(at) }} />
);

export const WaitBar = ({ from, to }: { readonly from: number; readonly to: number }) => (
  <span className={css.wait} style={{ left: percent(from), width: percent(Math.max(0, to - from)) }} />
);

/** Words at a mark: behind it, or before it where the axis ends. */
export function MarkLabel({ at, children }: { readonly at: number; readonly children: ReactNode }) {
  const side = at > RIGHT ? 'left' : 'right';
  const left = side === 'left' ? `calc(${percent(at)} - 4px)` : `calc(${percent(at)} + 9px)`;
  return (
    <span className={css.said} data-side={side} style={{ left }}>
      {children}
    </span>
  );
}
