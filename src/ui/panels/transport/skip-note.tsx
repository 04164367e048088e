import { FastForward } from 'lucide-react';
import { useEffect } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Skip } from '../../session/state.ts';
import css from './transport.module.css';
import { waitText } from './wait-text.ts';

const SHOWN_FOR_IN_MS = 6_000;

function textOf({ fromUs, toUs, changed }: Skip, t: Translate): string {
  const wait = waitText(toUs - fromUs, t);
  if (changed === undefined) return t('transport.skipped.nothing', { wait });
  if (changed === 'terminal') return t('transport.skipped.output', { wait });
  return t('transport.skipped.object', { wait, object: changed.replace(/(?:\.[^/]*)?\/(?:.*\/)?/, '/') });
}

/** Says for a while what Next has skipped in Live. */
export function SkipNote() {
  const t = useText();
  const session = useSession();
  const skipped = useSessionState((state) => state.skipped);
  useEffect(() => {
    if (skipped === null) return undefined;
    const timer = setTimeout(() => session.set({ skipped: null }), SHOWN_FOR_IN_MS);
    return () => clearTimeout(timer);
  }, [session, skipped]);
  return (
    <p className={css.skipped} aria-live="polite" data-skipped>
      {skipped !== null && (
        <>
          <FastForward size="1em" aria-hidden />
          {textOf(skipped, t)}
        </>
      )}
    </p>
  );
}
