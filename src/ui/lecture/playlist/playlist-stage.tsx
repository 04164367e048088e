/** What a playlist adds to presenter mode: title slides, and the position with the clock. */
import { useEffect } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useNowInMs } from '../../kit/wall-clock.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { itemTitle } from './item-title.ts';
import css from './playlist-stage.module.css';
import { plannedMinutes, textIn } from './playlist.ts';
import { type PlaylistRun, reopenAfterReload } from './run.ts';

interface PlaylistStageProps {
  readonly run: PlaylistRun;
  /** A lesson's progress row shows the position itself. */
  readonly hasPosition: boolean;
}

export function PlaylistStage({ run, hasPosition }: PlaylistStageProps) {
  const session = useSession();
  const isReady = useSessionState((state) => state.engine === 'ready');
  useEffect(() => {
    if (isReady) void reopenAfterReload(session);
  }, [session, isReady]);
  return (
    hasPosition && (
      <p className={css.position}>
        <PlaylistPosition run={run} />
      </p>
    )
  );
}

export function Slide({ run: { playlist, item, isShown, problem } }: { readonly run: PlaylistRun }) {
  const t = useText();
  const title = itemTitle(item, t);
  const lecture = textIn(playlist.title, t.locale);
  return (
    <div className={css.slide} role="status" aria-busy={!isShown}>
      <div>
        <h1>{title}</h1>
        {item.kind === 'slide' && <p>{textIn(item.caption, t.locale)}</p>}
        {item.kind !== 'slide' && <p>{problem === null ? t('playlist.loading') : t.say(problem)}</p>}
      </div>
      {lecture !== title && <small>{lecture}</small>}
    </div>
  );
}

export function PlaylistPosition({ run: { playlist, index, sinceMs } }: { readonly run: PlaylistRun }) {
  const t = useText();
  // Whole minutes: in the playlist's schedule, 0:30 means half an hour.
  const elapsed = Math.max(0, Math.floor((useNowInMs() - sinceMs) / 60_000));
  return (
    <span role="timer">
      {t('playlist.position', { at: index + 1, n: playlist.items.length })}
      {' · '}
      {t('playlist.clock', { elapsed, minutes: plannedMinutes(playlist) })}
    </span>
  );
}
