/** Look inside: a header above the component's picture in the scene, or its Details beside the scene. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useWidth } from '../ui/kit/resize.ts';
import { subjectSelector } from '../ui/kit/subject.ts';
import { playsInside } from '../ui/narration/story-step.ts';
import { insideOf, openPartOf } from '../ui/session/canvas.ts';
import { useSessionState, useStoryStep } from '../ui/session/hooks.ts';
import { showsOwnController } from '../ui/session/open-terminal.ts';
import { useEvidenceRoom } from '../ui/widgets/subjects/evidence-room.ts';
import css from './stage.module.css';

/** On a narrower canvas, the view needs all the room. A lesson's view must also fit without scrolling. */
const WIDTH_MIN_IN_PX = { opened: 800, directed: 1240 } as const;
/** These are about no single component. */
const WHOLE_CANVAS = new Set(['runtimes', 'outage']);

/**
 * `directed`: a lesson step has opened the view, and its camera keeps the component beside it.
 * `opened`: the user has, and the whole cluster is beside it and leads to the other components.
 * `header`: the scene draws the view, and the panel has only its header.
 */
type Placement = 'none' | 'directed' | 'opened' | 'alone' | 'header';

function usePlacement(widthInPx: number): Placement {
  const form = playsInside(useStoryStep()) ? 'directed' : 'opened';
  return useSessionState((state) => {
    const inside = insideOf(state);
    if (inside === undefined) return 'none';
    if (inside.picture !== null) return 'header';
    const isAmongClusters = state.clusters.length > 0 && form === 'directed';
    const isWide = WHOLE_CANVAS.has(inside.part) || showsOwnController(state);
    return isWide || isAmongClusters || widthInPx < WIDTH_MIN_IN_PX[form] ? 'alone' : form;
  });
}

function Panel({ placement, children }: { readonly placement: Placement; readonly children: ReactNode }) {
  const panel = useRef<HTMLDivElement>(null);
  const part = useSessionState((state) => openPartOf(state) ?? '');
  const step = useStoryStep();
  useEvidenceRoom(panel, placement === 'directed' ? step?.what.code : undefined);
  useLayoutEffect(() => {
    const [element, canvas] = [panel.current, panel.current?.parentElement];
    const card = canvas?.querySelector(`[data-form] ${subjectSelector(part)}`)?.getBoundingClientRect();
    if (!element || !canvas || !card) return;
    const { left, top } = canvas.getBoundingClientRect();
    const x = card.left + card.width / 2 - left - element.offsetLeft;
    element.style.transformOrigin = `${x}px ${card.top + card.height / 2 - top}px`;
  }, [part]);
  return (
    <div ref={panel} className={css.inside} data-inside-panel>
      {children}
    </div>
  );
}

interface SceneAndInsideProps {
  readonly scene: ReactNode;
  /** Null while no view is open. */
  readonly inside: ReactNode;
}

export function SceneAndInside({ scene, inside }: SceneAndInsideProps) {
  const { ref, width } = useWidth<HTMLDivElement>(window.innerWidth);
  const placement = usePlacement(width);
  const isDirected = placement === 'directed';
  return (
    <div ref={ref} className={css.canvas} data-inside={placement}>
      {placement !== 'alone' && (
        <div className={css.scene} inert={isDirected} aria-hidden={isDirected || undefined}>
          {scene}
        </div>
      )}
      {inside !== null && <Panel placement={placement}>{inside}</Panel>}
    </div>
  );
}
