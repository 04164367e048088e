/** A poster. Next plays a lesson's first motion, and any other press waits for the page. */
import { ChevronRight } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { FrameView } from '../../ui/canvas/frame-view.tsx';
import stage from '../../ui/canvas/stage.module.css';
import { tween } from '../../ui/diagram/tween.ts';
import { Button } from '../../ui/kit/button.tsx';
import { type Locale, translatorFor } from '../../ui/kit/i18n.ts';
import { useIsPhone } from '../../ui/kit/use-is-phone.ts';
import { useMediaQuery } from '../../ui/kit/use-media-query.ts';
import player from '../../ui/panels/player/player.module.css';
import { glideOf, type Landing, LANDING_IN_SECONDS, opacityAt } from './landing.ts';
import type { Poster, WindowShape } from './poster-file.ts';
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
  /** Set once the page is ready below the poster, and takes all input. */
  readonly landing: Landing | undefined;
  readonly onNext: () => void;
  readonly onLanded: () => void;
  readonly onMotionEnd: () => void;
}

function useWindowShape(): WindowShape {
  const isTall = useMediaQuery('(orientation: portrait)');
  return useIsPhone() ? 'phone' : isTall ? 'tall' : 'wide';
}

function Picture(props: PosterProps & { readonly landingProgress: number }) {
  const { poster, isAtNext, reducedMotion, landing, landingProgress, onMotionEnd } = props;
  const shape = useWindowShape();
  const next = isAtNext ? poster.next : undefined;
  const from = poster.frames[shape];
  const to = next?.frames[shape];
  const frameAt = useMemo(() => to && tween(from, to), [from, to]);
  const progress = useWallProgress(next && (reducedMotion ? 0 : next.motionInSeconds), onMotionEnd);
  const glideAt = useMemo(
    () => landing?.to && glideOf({ frame: to ?? from, box: landing.fromBox }, landing.to),
    [landing, from, to],
  );
  const { frame = frameAt?.(progress) ?? from, box } = glideAt?.(landingProgress) ?? {};
  return (
    <svg
      className={stage.picture}
      style={box && { position: 'fixed', left: box.x, top: box.y, width: box.width, height: box.height }}
      viewBox={`0 0 ${frame.size.width} ${frame.size.height}`}
      data-motion={progress > 0 ? 'recorded' : undefined}
      aria-hidden
    >
      <g fill="none" strokeLinecap="round" strokeLinejoin="round">
        <FrameView frame={frame} />
      </g>
    </svg>
  );
}

export function PosterView(props: PosterProps) {
  const { poster, locale, isEmbedded, isAtNext, isWaiting, landing, onNext, onLanded } = props;
  const t = translatorFor(locale);
  const { what, why } = (isAtNext ? poster.next : undefined) ?? poster;
  const landingProgress = useWallProgress(landing && LANDING_IN_SECONDS, onLanded);
  useEffect(() => {
    if (landing !== undefined) return undefined;
    const listen = (event: KeyboardEvent) => {
      if (event.key !== 'PageDown') return;
      // The page below may be ready, and would take the same step.
      event.stopImmediatePropagation();
      onNext();
    };
    window.addEventListener('keydown', listen, true);
    return () => window.removeEventListener('keydown', listen, true);
  }, [landing, onNext]);
  return (
    <main
      className={css.poster}
      aria-label={t('shell.map')}
      aria-busy
      inert={landing !== undefined}
      style={{ opacity: opacityAt(landingProgress) }}
      data-poster={poster.kind}
      data-embedded={isEmbedded}
    >
      <div className={css.canvas}>
        <Picture {...props} landingProgress={landingProgress} />
      </div>
      <div className={`${player.player} ${css.player}`} data-look="story">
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
