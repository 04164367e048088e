/** A view that is a picture has the scene draw it, below the header. */
import { type ReactNode, useCallback, useLayoutEffect } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useTopology } from '../../scene/cluster/input/use-topology.ts';
import { hasDrawing } from '../../scene/stage/forms/read-form.ts';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

interface InSceneProps {
  /** In order of preference. Each is a form's subject, followed by any others that it takes, with spaces between. */
  readonly pictures: readonly string[];
  /** Shown instead while none of them has anything to draw. */
  readonly children?: ReactNode;
}

export function InScene({ pictures, children }: InSceneProps): ReactNode {
  const t = useText();
  const session = useSession();
  const topology = useTopology();
  const all = pictures.join('\n');
  const picture = useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) =>
        all.split('\n').find((one) => hasDrawing({ trace, t, topology, us, subjects: one.split(' ') })) ?? '',
      [all, t, topology],
    ),
  );
  useLayoutEffect(() => {
    session.set({ xrayPicture: picture });
    return () => session.set({ xrayPicture: '' });
  }, [session, picture]);
  return picture === '' && (children ?? <p>{t('xray.frame.nothing')}</p>);
}
