/** A view that is a picture has the scene draw it, below the header. */
import { type ReactNode, useCallback, useLayoutEffect } from 'react';
import { useText } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import { useTopology } from '../../canvas/input/use-topology.ts';
import { useStable } from '../../canvas/use-stable.ts';
import { drawingOf } from '../../forms/read-form.ts';
import { insideOf } from '../../session/canvas.ts';
import { setInside } from '../../session/change-canvas.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

interface InSceneProps {
  /** Forms, in order of preference. */
  readonly pictures: readonly Direction[];
  /** Shown instead while none of them has anything to draw. */
  readonly children?: ReactNode;
}

export function InScene({ pictures, children }: InSceneProps): ReactNode {
  const t = useText();
  const session = useSession();
  const topology = useTopology();
  const all = useStable(pictures);
  const picture = useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) =>
        all.find((one) => drawingOf({ trace, t, topology, us }, one)) ?? null,
      [all, t, topology],
    ),
  );
  useLayoutEffect(() => {
    setInside(session, { picture });
    return () => setInside(session, { picture: null });
  }, [session, picture]);
  // A view that closes and opens again between two renders stays mounted, but has lost its picture.
  const isMissing = useSessionState((state) => insideOf(state)?.picture === null);
  useLayoutEffect(() => {
    if (isMissing && picture !== null) setInside(session, { picture });
  }, [session, picture, isMissing]);
  return picture === null && (children ?? <p>{t('xray.frame.nothing')}</p>);
}
