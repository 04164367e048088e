/** A view that is a picture has the scene draw it, below the header. */
import { type ReactNode, useCallback, useLayoutEffect } from 'react';
import { useText } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import { useTopology } from '../../canvas/input/use-topology.ts';
import { useStable } from '../../canvas/use-stable.ts';
import { drawingOf } from '../../forms/read-form.ts';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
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
    session.set({ xrayPicture: picture });
    return () => session.set({ xrayPicture: null });
  }, [session, picture]);
  return picture === null && (children ?? <p>{t('xray.frame.nothing')}</p>);
}
