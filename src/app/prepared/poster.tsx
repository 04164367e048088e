/** A poster has a React root of its own, because it is shown before the page has a cluster, or an embed a session. */
import { ChevronRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { FrameView } from '../../ui/canvas/frame-view.tsx';
import stage from '../../ui/canvas/stage.module.css';
import { Button } from '../../ui/kit/button.tsx';
import { type Locale, translatorFor } from '../../ui/kit/i18n.ts';
import { useIsPhone } from '../../ui/kit/use-is-phone.ts';
import player from '../../ui/panels/player/player.module.css';
import type { Poster } from './poster-file.ts';
import css from './poster.module.css';

interface PosterProps {
  readonly poster: Poster;
  readonly locale: Locale;
  readonly isEmbedded: boolean;
  readonly onNext: () => void;
}

function PosterView({ poster: { title, what, why, frames }, locale, isEmbedded, onNext }: PosterProps) {
  const t = translatorFor(locale);
  const frame = frames[Number(useIsPhone())];
  const [isPressed, setPressed] = useState(false);
  useEffect(() => {
    if (isPressed) return onNext();
    const listen = ({ key }: KeyboardEvent) => setPressed(key === 'PageDown');
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [isPressed, onNext]);
  return (
    <main className={css.poster} aria-label={t('shell.map')} aria-busy data-poster data-embedded={isEmbedded}>
      <div className={css.canvas}>
        {frame && (
          <svg className={stage.picture} viewBox={`0 0 ${frame.size.width} ${frame.size.height}`} aria-hidden>
            <FrameView frame={frame} />
          </svg>
        )}
      </div>
      <div className={player.player} data-look="story">
        <div className={player.text}>
          <h2 className={player.what}>{what}</h2>
          <p className={player.why}>{why}</p>
        </div>
        <div className={player.buttons}>
          <Button
            look="primary"
            className={player.main}
            aria-busy={isPressed}
            onClick={() => setPressed(true)}
          >
            {t(isPressed ? 'shell.poster.waiting' : 'shell.next')}
            <ChevronRight aria-hidden />
          </Button>
        </div>
        <p className={`${player.rows} ${css.status}`}>{t('shell.poster.status', { title })}</p>
      </div>
    </main>
  );
}

/** Returns the function that removes it. */
export function mountPoster(props: PosterProps): () => void {
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  flushSync(() => root.render(<PosterView {...props} />));
  document.documentElement.dataset['hasPoster'] = '';
  return () => {
    delete document.documentElement.dataset['hasPoster'];
    root.unmount();
    element.remove();
  };
}
