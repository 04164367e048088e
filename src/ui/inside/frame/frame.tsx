import type { CSSProperties, ReactNode } from 'react';
import { useSize } from '../../kit/resize.ts';
import { insideOf } from '../../session/canvas.ts';
import { useSessionState } from '../../session/hooks.ts';
import css from './frame.module.css';
import { xrayScale } from './scale.ts';
import './texts.ts';

/** In Present, an X-ray leaves out its debugging aids and must fit without scrolling. */
export const useIsPresenting = (): boolean => useSessionState(({ presenting }) => presenting !== null);

const UNMEASURED = { width: 0, height: 0 };
const sizeOf = ({ width, height }: DOMRectReadOnly): typeof UNMEASURED => ({ width, height });

interface FrameProps {
  readonly id: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** Fills the canvas and enlarges its content with the space, whatever units the content uses. */
export function XrayFrame({ id, label, children }: FrameProps): ReactNode {
  const isPresenting = useIsPresenting();
  const { ref, size } = useSize<HTMLElement, typeof UNMEASURED>(UNMEASURED, sizeOf);
  const isHeader = useSessionState((state) => Boolean(insideOf(state)?.picture));
  const scale = isHeader ? 1 : xrayScale(isPresenting ? 'presenting' : 'normal', size.width, size.height);
  return (
    <section ref={ref} className={css.frame} aria-label={label} data-xray={id} data-header={isHeader}>
      <div className={css.scaled} style={{ '--xray-scale': scale } as CSSProperties}>
        {children}
      </div>
    </section>
  );
}

/** The scrolling area below the header. */
export function XrayBody({ children }: { readonly children: ReactNode }): ReactNode {
  return <div className={css.body}>{children}</div>;
}
