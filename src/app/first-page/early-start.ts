/** The first button takes a click before the scene is there, and a recording plays the first motion meanwhile. */
import { type ComponentType, useCallback, useEffect, useRef, useState } from 'react';
import { useAtPlayhead, useSession, useSessionState } from '../../ui/session/hooks.ts';
import { firstPaint } from '../first-paint.ts';
import type { RecordedMotionProps } from './recorded-motion.tsx';

export interface EarlyStart {
  readonly isPressed: boolean;
  readonly press: () => void;
  /** Set from the click until the scene takes over. */
  readonly Motion: ComponentType<RecordedMotionProps> | undefined;
  readonly onMotionEnd: () => void;
}

function useRecording(): ComponentType<RecordedMotionProps> | undefined {
  const [View, setView] = useState<ComponentType<RecordedMotionProps>>();
  useEffect(() => {
    Promise.resolve(firstPaint)
      .then(() => import('./recorded-motion.tsx'))
      .then(({ RecordedMotionView }) => setView(() => RecordedMotionView))
      // The scene then plays the motion, a moment later.
      .catch(() => undefined);
  }, []);
  return View;
}

export function useEarlyStart(isReady: boolean): EarlyStart {
  const session = useSession();
  const View = useRecording();
  const isReduced = useSessionState((state) => state.reducedMotion);
  const [isPressed, setPressed] = useState(false);
  const [motion, setMotion] = useState<'none' | 'playing' | 'ended' | 'over'>('none');
  const isAtItsEnd = useAtPlayhead((_, us) => us === session.storySteps[1]?.standUs);
  const [hasCaughtUp, setCaughtUp] = useState(false);
  if (motion === 'none' && isPressed && !isReady && !isReduced && View !== undefined) setMotion('playing');
  if (motion !== 'none' && isAtItsEnd && !hasCaughtUp) setCaughtUp(true);
  // The scene waits at the end of that motion, unless the user moves on.
  if (motion !== 'over' && hasCaughtUp && (motion === 'ended' || !isAtItsEnd)) setMotion('over');

  const hasStepped = useRef(false);
  useEffect(() => {
    if (!isPressed || !isReady || hasStepped.current) return;
    hasStepped.current = true;
    session.playhead.step(1, 'storyStep');
    if (motion !== 'none') session.playhead.finishMotion();
  }, [session, isPressed, isReady, motion]);
  return {
    isPressed,
    press: () => setPressed(true),
    Motion: motion === 'playing' || motion === 'ended' ? View : undefined,
    onMotionEnd: useCallback(() => setMotion('ended'), []),
  };
}
