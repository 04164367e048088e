/** A poster. Next plays a lesson's first motion, and any other press waits for the page. */
import { ChevronRight } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { FrameView } from '../../ui/canvas/frame-view.tsx';
import stage from '../../ui/canvas/stage.module.css';
import { tween } from '../../ui/diagram/tween.ts';
import { Button } from '../../ui/kit/button.tsx';
import { type Locale, translatorFor } from '../../ui/kit/i18n.ts';
import { useIsPhone } from '../../ui/kit/use-is-phone.ts';
import player from '../../ui/panels/player/player.module.css';
import type { Poster } from './poster-file.ts';
import css from './poster.module.css';
import { useWallProgress } from './use-wall-progress.ts';

export interface PosterSettings {
  readonly locale: Locale;
  readonly reducedMotion: boolean;
  readonly isEmbedded: boolean;
}

interface PosterProps extends PosterSettings {
  readonly poster: Poster;
  /** The user has gone on to the second step. */
  readonly isAtNext: boolean;
  readonly isWaiting: boolean;
  readonly onNext: () => void;
  readonly onMotionEnd: () => void;
}

function Picture({ poster, isAtNext, reducedMotion, onMotionEnd }: PosterProps) {
  const size = Number(useIsPhone());
  const next = isAtNext ? poster.next : undefined;
  const [from, to] = [poster.frames[size], next?.frames[size]];
  const frameAt = useMemo(() => from && to && tween(from, to), [from, to]);
  const progress = useWallProgress(next && (reducedMotion ? 0 : next.motionInSeconds), onMotionEnd);
  const frame = frameAt?.(progress) ?? from;
  return (
    frame && (
      <svg
        className={stage.picture}
        viewBox={`0 0 ${frame.size.width} ${frame.size.height}`}
        data-motion={progress > 0 ? 'recorded' : undefined}
        aria-hidden
      >
        <FrameView frame={frame} />
      </svg>
    )
  );
}

export function PosterView(props: PosterProps) {
  const { poster, locale, isEmbedded, isAtNext, isWaiting, onNext } = props;
  const t = translatorFor(locale);
  const { what, why } = (isAtNext ? poster.next : undefined) ?? poster;
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.key !== 'PageDown') return;
      // The page below may be ready, and would take the same step.
      event.stopImmediatePropagation();
      onNext();
    };
    window.addEventListener('keydown', listen, true);
    return () => window.removeEventListener('keydown', listen, true);
  }, [onNext]);
  return (
    <main className={css.poster} aria-label={t('shell.map')} aria-busy data-poster data-embedded={isEmbedded}>
      <div className={css.canvas}>
        <Picture {...props} />
      </div>
      <div className={player.player} data-look="story">
        <div className={player.text}>
          <h2 className={player.what}>{what}</h2>
          <p className={player.why}>{why}</p>
        </div>
        <div className={player.buttons}>
          <Button look="primary" className={player.main} aria-busy={isWaiting} onClick={onNext}>
            {t(isWaiting ? 'shell.poster.waiting' : 'shell.next')}
            <ChevronRight aria-hidden />
          </Button>
        </div>
        <p className={`${player.rows} ${css.status}`}>{t('shell.poster.status', { title: poster.title })}</p>
      </div>
    </main>
  );
}
