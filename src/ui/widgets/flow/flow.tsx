/** The root and the titles of an add-on's tables. All sizes are in `em`. */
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
