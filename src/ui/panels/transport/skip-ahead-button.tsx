import { FastForward } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Tooltip } from '../../kit/tooltip.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { findSkipTarget, skipAhead, type SkipTarget } from '../../session/skip-ahead.ts';
import css from './transport.module.css';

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
  const isInPast = useSessionState(() => session.playhead.isInPast);
  useEffect(() => {
    if (isValid || isInPast) return undefined;
    let isActive = true;
    let timer: ReturnType<typeof setTimeout>;
    const search = async () => {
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
  }, [session, isValid, isInPast]);
  return isValid && !isInPast ? found : undefined;
}

/** Offered during a long wait in Live. */
export function SkipAheadButton() {
  const t = useText();
  const session = useSession();
  const target = useSkipTarget();
  const seconds = useSessionState(({ playheadUs }) =>
    target === undefined ? 0 : Math.ceil((target.atUs - playheadUs) / 1_000_000),
  );
  if (target === undefined) return null;
  const destination =
    target.kind === 'log'
      ? t('transport.skipAhead.output')
      : t('transport.skipAhead.object', { object: target.key.replace(/(?:\.[^/]*)?\/(?:.*\/)?/, '/') });
  const skip = (button: HTMLElement) => {
    // The button is about to disappear.
    if (document.activeElement === button) button.closest<HTMLElement>('#transport')?.focus();
    skipAhead(session, target);
  };
  return (
    <Tooltip text={destination}>
      <Button
        look="fill"
        icon={FastForward}
        className={`${css.skipAhead} numbers`}
        // A click leaves the focus in the terminal.
        onMouseDown={(event) => event.preventDefault()}
        onClick={(event) => skip(event.currentTarget)}
      >
        {t('transport.skipAhead', { seconds })}
      </Button>
    </Tooltip>
  );
}
