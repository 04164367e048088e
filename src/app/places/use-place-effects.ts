/** The tab's title and the focus follow the place. */
import { useEffect, useRef } from 'react';
import { useText } from '../../ui/kit/i18n.ts';
import { useSessionState } from '../../ui/session/hooks.ts';
import { placeTitleOf } from '../../ui/session/places/sections.ts';

export function usePlaceEffects(): void {
  const t = useText();
  const title = useSessionState(({ place }) => placeTitleOf(place, t));
  const status = useSessionState(({ placeStatus }) => placeStatus.kind);
  const product = t('shell.title');
  useEffect(() => {
    document.title = title === product ? product : `${title} · ${product}`;
  }, [title, product]);
  const hasBeenReady = useRef(false);
  useEffect(() => {
    // The control that led here is gone. On the first page load, the browser's own starting point is right.
    if (hasBeenReady.current && document.activeElement === document.body)
      document.querySelector<HTMLElement>('#map')?.focus({ preventScroll: true });
    hasBeenReady.current ||= status === 'ready';
  }, [title, status]);
}
