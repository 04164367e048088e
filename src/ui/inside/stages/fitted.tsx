import { type ReactNode, useEffect, useRef } from 'react';
import { observeResize } from '../../kit/resize.ts';
import css from './stages.module.css';

/** The style sheet has the smallest font size, which these never undercut. */
const SHRINK_FACTORS = [1, 0.95, 0.9, 0.85, 0.8, 0.75];

function shrinkToFit(space: HTMLElement): void {
  for (const factor of SHRINK_FACTORS) {
    space.style.setProperty('--shrink', String(factor));
    if (space.scrollHeight <= space.clientHeight + 1) return;
  }
}

/** Fills the X-ray's body, with a font size that follows the space and the content. Size the content in `em`. */
export function Fitted({ children }: { readonly children: ReactNode }): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const space = ref.current;
    if (space === null) return undefined;
    const refit = () => shrinkToFit(space);
    // The content follows the playhead without rendering this component again.
    const content = new MutationObserver(refit);
    content.observe(space, { childList: true, characterData: true, subtree: true });
    const stopResizing = observeResize([space], refit);
    return () => {
      content.disconnect();
      stopResizing();
    };
  }, []);
  return (
    <div ref={ref} className={css.space}>
      <div className={css.fitted}>{children}</div>
    </div>
  );
}
