/** The path of one Pod, from its creation to its start, as one continuous scene. */
import { ChevronLeft, type LucideIcon, Table2 } from 'lucide-react';
import { type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import type { Size } from '../diagram/geometry.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import { useSession } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import type { Frame } from './frame.ts';
import { GuessFeedback, GuessTargets, MoreNodes } from './guess.tsx';
import { usePreviousCamera } from './handover.ts';
import css from './scene.module.css';
import { SceneCanvas } from './scene-canvas.tsx';
import { PodStory } from './story/pod-story.ts';
import { useFrame } from './use-frame.ts';
import { WhatIfControls } from './what-if-controls.tsx';

const NO_SIZE: Size = { width: 0, height: 0 };
const sizeOf = ({ width, height }: DOMRectReadOnly): Size => ({ width, height });

/** The caption is outside the scene, and shows the Pod's name in this colour. */
function useSubjectColour(colour: string | undefined): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--subject', colour ?? '');
    return () => void style.removeProperty('--subject');
  }, [colour]);
}

/** Opened at the very start of a motion, the scene holds the step before, so that Next plays that motion. */
function holdBeforeMotion({ playhead, storySteps }: Session): void {
  const next = storySteps.findIndex(({ standUs }) => standUs >= playhead.us);
  const hold = storySteps[Math.max(0, next - 1)];
  if (hold !== undefined && playhead.us <= (storySteps[next]?.atUs ?? -1)) playhead.seek(hold.standUs);
}

interface CornerProps {
  readonly frame: Frame | undefined;
  readonly hasMap: boolean;
  readonly onDetails: () => void;
}

/** Without a map to return to, the corner stays empty until there is a decision to look into. */
function CornerButtons({ frame, hasMap, onDetails }: CornerProps) {
  const t = useText();
  const session = useSession();
  const button = (icon: LucideIcon, label: string, onClick: () => void) =>
    frame?.isNarrow ? (
      <IconButton icon={icon} label={label} look="fill" onClick={onClick} />
    ) : (
      <Button icon={icon} look="fill" onClick={onClick}>
        {label}
      </Button>
    );
  return (
    <div className={css.buttons}>
      {hasMap && button(ChevronLeft, t('decision.map'), () => session.set({ inside: null }))}
      {(hasMap || (frame?.deciding?.openness ?? 0) > 0) && button(Table2, t('scene.details'), onDetails)}
    </div>
  );
}

interface PodSceneProps {
  /** The Pod's object key. */
  readonly pod: string;
  /** The guessed node, or empty. The parent keeps it, so that it outlasts a visit to Details. */
  readonly guess: string;
  readonly onGuess: (node: string) => void;
  readonly onDetails: () => void;
  /** Set on the first page, where the Pod is sure to come and there is no map to return to. */
  readonly loading?: ReactNode;
}

export function PodScene({ pod, guess, onGuess, onDetails, loading }: PodSceneProps) {
  const t = useText();
  const session = useSession();
  const story = useMemo(() => new PodStory(pod), [pod]);
  const { ref, size } = useSize<HTMLElement, Size>(NO_SIZE, sizeOf, true);
  const previous = usePreviousCamera();
  const { frame, whatIf, later, isGone } = useFrame(story, size, loading !== undefined);
  const name = pod.split('/').at(-1) ?? pod;
  useSubjectColour(frame?.colour);
  useLayoutEffect(() => {
    // A replay has these motions among its own steps.
    if (session.state.replay !== null) return undefined;
    session.narrateScene(story);
    return () => session.narrateScene(null);
  }, [session, story]);
  const hasFrame = frame !== undefined;
  useLayoutEffect(() => {
    if (hasFrame && session.state.replay === null) holdBeforeMotion(session);
  }, [session, hasFrame]);
  useEffect(() => {
    if (isGone) session.set({ inside: null });
  }, [session, isGone]);
  return (
    <section
      ref={ref}
      className={css.scene}
      aria-label={t('scene.title', { name })}
      data-narrow={frame?.isNarrow}
      data-motion={frame?.timeline.current?.motion.kind}
    >
      {frame === undefined
        ? (loading ?? <p className={css.empty}>{t('scene.empty', { name })}</p>)
        : size.width > 0 && (
            <SceneCanvas frame={frame} later={later} size={size} previous={previous}>
              <GuessTargets frame={frame} guess={guess} onGuess={onGuess} />
              {(frame.deciding?.whatIf ?? 0) > 0 && <WhatIfControls frame={frame} whatIf={whatIf} />}
            </SceneCanvas>
          )}
      {frame && <MoreNodes frame={frame} />}
      <div className={css.corner}>
        <CornerButtons frame={frame} hasMap={loading === undefined} onDetails={onDetails} />
        {frame && <GuessFeedback frame={frame} guess={guess} />}
      </div>
    </section>
  );
}
