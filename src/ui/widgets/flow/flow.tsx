/** The root of an add-on's tables. All sizes are in `em`. */
import type { ReactNode } from 'react';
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
