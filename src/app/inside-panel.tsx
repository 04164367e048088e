/** In a lesson, an inside view grows out of its component, which stays visible beside it. */
import { type ReactNode, useRef } from 'react';
import { useSessionState, useStoryStep } from '../ui/session/hooks.ts';
import { useEvidenceRoom } from '../ui/widgets/subjects/evidence-room.ts';
import css from './stage.module.css';
import { useWindowWidth } from './use-page-layout.ts';

/** In a narrower window, the inside view needs all the room. */
const WIDTH_MIN_IN_PX = 1240;
/** These are about no single component. */
const WHOLE_CANVAS = new Set(['runtimes', 'outage', 'lost-requests']);

export function useIsInsideViewBesideScene(): boolean {
  const isWide = useWindowWidth() >= WIDTH_MIN_IN_PX;
  return useSessionState(
    ({ lesson, xray, clusters }) =>
      isWide && lesson !== null && clusters.length === 0 && !WHOLE_CANVAS.has(xray ?? ''),
  );
}

export function InsidePanel({ children }: { readonly children: ReactNode }) {
  const panel = useRef<HTMLDivElement>(null);
  const step = useStoryStep();
  // A view that the learner opened belongs to no step.
  useEvidenceRoom(panel, step?.isInside ? step.what.code : undefined);
  return (
    <div ref={panel} className={css.inside} data-inside-panel>
      {children}
    </div>
  );
}
