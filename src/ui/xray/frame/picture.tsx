/** An inside view that is one picture, drawn and lit like the scene. */
import type { ReactNode } from 'react';
import { type Rect, rect } from '../../diagram/geometry.ts';
import { useWidth } from '../../kit/resize.ts';
import { progressAt, type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import css from './frame.module.css';

/** At 1280×720 in Present, a unit of the wide picture is slightly more than a pixel. */
export const WIDE = rect(0, 0, 960, 450);
const NARROW = rect(0, 0, 480, 650);
const NARROW_BELOW_IN_PX = 600;

export interface PlayedStep extends Pick<StoryStep, 'atUs' | 'standUs'> {
  readonly progress: number;
  readonly subjects: readonly string[];
}

/** The lesson step that this view is playing or holding. Undefined where the view just follows the playhead. */
export function useInsideStep(): StoryStep | undefined {
  const session = useSession();
  return useAtPlayhead((_, us) => {
    const step = storyStepAt(session.storySteps, us);
    return step?.isInside && us < step.standUs + 1 ? step : undefined;
  });
}

/** How far that step has played, and what it is about. */
export function usePlayedStep(): PlayedStep | undefined {
  const [step, subjects] = [useInsideStep(), useSubjects()];
  const progress = useAtPlayhead((_, us) => (step ? progressAt(step, us) : 1));
  return step && { atUs: step.atUs, standUs: step.standUs, progress, subjects };
}

interface PictureProps {
  readonly label: string;
  /** For a picture that has only one form, its coordinates. */
  readonly area?: Rect;
  readonly children: (isNarrow: boolean) => ReactNode;
}

export function XrayPicture({ label, area, children }: PictureProps) {
  const { ref, width } = useWidth<HTMLDivElement>(WIDE.width);
  const box = area ?? (width < NARROW_BELOW_IN_PX ? NARROW : WIDE);
  return (
    <div ref={ref} className={css.picture} data-form="scene-inside">
      <svg viewBox={`${box.x} ${box.y} ${box.width} ${box.height}`} role="group" aria-label={label}>
        {children(box === NARROW)}
      </svg>
    </div>
  );
}
