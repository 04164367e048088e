/** Decides when a lesson of the course unfolds from the map: each time that it arrives at its first step. */
import { type ReactNode, Suspense, useCallback, useEffect, useState } from 'react';
import { COURSE } from '../lessons/course.ts';
import { lazyView } from '../ui/kit/lazy-view.ts';
import { asLessonStep } from '../ui/narration/story-step.ts';
import { type CoveredScene, SceneCover } from '../ui/scene/scene-cover.ts';
import { useAtPlayhead, useSessionState, useStoryStep } from '../ui/session/hooks.ts';
import { isPlaceReady } from '../ui/session/place.ts';
import type { SessionState } from '../ui/session/state.ts';
import css from './lesson-opening.module.css';
import { isPosterShown } from './prepared/show-poster.ts';

interface MotionProps extends CoveredScene {
  readonly onEnd: () => void;
}

/** The lesson works without the map's code. */
function Skipped({ onEnd }: MotionProps): null {
  useEffect(onEnd, [onEnd]);
  return null;
}

const OpeningMotion = lazyView<MotionProps>(() =>
  import('../ui/learn/opening/opening-motion.tsx').then(
    (module) => ({ default: module.OpeningMotion }),
    () => ({ default: Skipped }),
  ),
);

/** The lesson of the course that is at its first step. */
function openingLessonOf(state: SessionState): string | undefined {
  const { place } = state;
  if (place.kind !== 'lesson' || place.step !== 1 || !isPlaceReady(state)) return undefined;
  return COURSE.find(({ id }) => id === place.id)?.id;
}

function useOpening(): readonly [isPlaying: boolean, end: () => void] {
  const lesson = useSessionState(openingLessonOf);
  const isSkipped = useSessionState(({ reducedMotion, replay }) => reducedMotion || replay !== null);
  const step = asLessonStep(useStoryStep());
  // An action discards the later steps for a moment, which is no return to the first one.
  const isAtFirst = useAtPlayhead((_, us) => step?.position.step === 1 && us <= step.standUs);
  const [run, setRun] = useState<{ readonly lesson: string; readonly isOver: boolean }>();
  const end = useCallback(() => setRun((now) => now && { ...now, isOver: true }), []);
  if (run === undefined) {
    // The user has already seen the picture that the motion would lead to.
    if (lesson !== undefined && isAtFirst) setRun({ lesson, isOver: isSkipped || isPosterShown() });
  } else if (run.lesson !== lesson) setRun(undefined);
  else if (!run.isOver && (isSkipped || (step?.position.step ?? 1) > 1)) end();
  return [run?.isOver === false, end];
}

export function LessonOpening({ children }: { readonly children: ReactNode }) {
  const [isPlaying, end] = useOpening();
  // A click or a key ends the motion, and still reaches its target.
  useEffect(() => {
    if (!isPlaying) return undefined;
    const listening = new AbortController();
    for (const type of ['pointerdown', 'keydown'])
      window.addEventListener(type, end, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [isPlaying, end]);
  const cover = useCallback(
    (scene: CoveredScene) => (
      <div className={css.cover} aria-hidden data-opening>
        <Suspense fallback={null}>
          <OpeningMotion {...scene} onEnd={end} />
        </Suspense>
      </div>
    ),
    [end],
  );
  return <SceneCover value={isPlaying ? cover : undefined}>{children}</SceneCover>;
}
