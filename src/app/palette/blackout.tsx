import { useLayoutEffect } from 'react';
import { useText } from '../../ui/kit/i18n.ts';
import { useSession } from '../../ui/session/hooks.ts';
import css from './blackout.module.css';

/** A black screen, as the black key of a presenter's clicker makes it: the class looks at the teacher. Any key or click brings the page back. */
export function Blackout() {
  const session = useSession();
  const t = useText();
  // The listener has to be there by the time the screen is black.
  useLayoutEffect(() => {
    session.playhead.pause();
    const back = (event: KeyboardEvent) => {
      event.preventDefault();
      event.stopPropagation();
      session.set({ overlay: null });
    };
    window.addEventListener('keydown', back, true);
    return () => window.removeEventListener('keydown', back, true);
  }, [session]);
  return (
    <button
      type="button"
      className={css.black}
      aria-label={t('shell.blackout.back')}
      onClick={() => session.set({ overlay: null })}
    />
  );
}
