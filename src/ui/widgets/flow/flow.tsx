/** Cards and labelled arrows for views that draw the path of a request. All sizes are in `em`. */
import type { ReactNode } from 'react';
import { PartIcon } from '../../kit/part-icon.tsx';
import css from './flow.module.css';

/** The root of such a view in an X-ray: it fills the canvas and sets the font size. */
export function FlowCanvas({
  className = '',
  children,
}: {
  readonly className?: string;
  readonly children: ReactNode;
}): ReactNode {
  return <div className={`${css.canvas} ${className}`}>{children}</div>;
}

interface FlowTitleProps {
  /** A part kind, or an icon of its own. */
  readonly icon: string | ReactNode;
  readonly title: ReactNode;
  readonly note?: ReactNode;
}

export function FlowTitle({ icon, title, note }: FlowTitleProps): ReactNode {
  return (
    <div className={css.title}>
      {typeof icon === 'string' ? <PartIcon kind={icon} size={18} coloured /> : icon}
      <h3>{title}</h3>
      {note !== undefined && <span>{note}</span>}
    </div>
  );
}

interface FlowArrowProps {
  readonly direction?: 'right' | 'left' | 'down' | 'up';
  /** `ahead` is dashed and grey, `now` is highlighted, and `failed` ends in a cross. */
  readonly state?: 'ahead' | 'now' | 'done' | 'failed';
  readonly wire: 'dns' | 'packet' | 'http';
  readonly children?: ReactNode;
}

export function FlowArrow({
  direction = 'right',
  state = 'done',
  wire,
  children,
}: FlowArrowProps): ReactNode {
  return (
    <div className={css.arrow} data-direction={direction} data-state={state} data-wire={wire}>
      {children !== undefined && <span>{children}</span>}
      <i aria-hidden />
    </div>
  );
}
