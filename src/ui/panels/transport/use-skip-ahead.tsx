import { FastForward } from 'lucide-react';
import { type ComponentProps, useEffect, useState } from 'react';
import type { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { SkipTarget } from '../../session/skip-ahead.ts';

const SEARCH_EVERY_IN_MS = 500;

/** The end of the current wait. Once found, it stays until it is reached or the future changes. */
function useSkipTarget(): SkipTarget | undefined {
  const session = useSession();
  const [found, setFound] = useState<SkipTarget>();
  const isValid = useSessionState(
    ({ playheadUs }) =>
      found !== undefined && found.atUs > playheadUs && session.trace.eventById(found.id) === found,
  );
  // Going back in time puts other changes between the playhead and the target.
  const isOff = useSessionState(
    ({ pace, playing }) => pace !== 'live' || !playing || session.playhead.isInPast,
  );
  useEffect(() => {
    if (isValid || isOff) return undefined;
    let isActive = true;
    let timer: ReturnType<typeof setTimeout>;
    const search = async () => {
      const { findSkipTarget } = await import('../../session/skip-ahead.ts');
      const target = session.state.engine === 'ready' ? await findSkipTarget(session) : undefined;
      if (!isActive) return;
      setFound(target);
      timer = setTimeout(() => void search(), SEARCH_EVERY_IN_MS);
    };
    timer = setTimeout(() => void search(), 0);
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  }, [session, isValid, isOff]);
  return isValid && !isOff ? found : undefined;
}

/** The button that replaces Next during a long wait in Live. */
export function useSkipAhead(): ComponentProps<typeof Button> | undefined {
  const t = useText();
  const session = useSession();
  const target = useSkipTarget();
  const seconds = useSessionState(({ playheadUs }) =>
    target === undefined ? 0 : Math.ceil((target.atUs - playheadUs) / 1_000_000),
  );
  if (target === undefined) return undefined;
  return {
    look: 'fill',
    title:
      target.kind === 'log'
        ? t('transport.skipAhead.output')
        : t('transport.skipAhead.object', { object: target.key.replace(/(?:\.[^/]*)?\/(?:.*\/)?/, '/') }),
    // A click leaves the focus in the terminal.
    onMouseDown: (event) => event.preventDefault(),
    onClick: () =>
      void import('../../session/skip-ahead.ts').then(({ skipAhead }) => skipAhead(session, target)),
    children: (
      <>
        <span className="numbers">{t('transport.skipAhead', { seconds })}</span>
        <FastForward aria-hidden />
      </>
    ),
  };
}
