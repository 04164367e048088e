import type { ReactNode } from 'react';
import css from './stages.module.css';

/** Fills the X-ray's body, with a font size that follows the space. Size the content in `em`. */
export function Fitted({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <div className={css.space}>
      <div className={css.fitted}>{children}</div>
    </div>
  );
}
