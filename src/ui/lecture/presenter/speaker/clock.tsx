/** The speaker's clock: the time of day, the elapsed time, and how that compares with the plan. */
import { useText } from '../../../kit/i18n.ts';
import { formatElapsed, useNowInMs } from '../../../kit/wall-clock.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { minutesBehind, plannedMinutes } from '../../playlist/playlist.ts';
import { type PlaylistRun, useTimedRun } from '../../playlist/run.ts';
import css from './speaker.module.css';

/** `minutes` is the length of the running lesson, or 0. A playlist's plan takes precedence. */
export function Clock({ minutes }: { readonly minutes: number }) {
  const t = useText();
  const run = useTimedRun();
  const sinceMs = useSessionState((state) => run?.sinceMs ?? state.presenting?.sinceMs ?? 0);
  const nowMs = useNowInMs();
  const elapsedInMs = Math.max(0, nowMs - sinceMs);
  const left = Math.ceil(minutes - elapsedInMs / 60_000);
  return (
    <div className={css.clock}>
      <span>{new Intl.DateTimeFormat(t.locale, { hour: 'numeric', minute: '2-digit' }).format(nowMs)}</span>
      <strong>{formatElapsed(elapsedInMs)}</strong>
      {run !== null && <Schedule run={run} elapsedInMs={elapsedInMs} />}
      {run === null && minutes > 0 && (
        <span data-late={left < 0}>
          {left >= 0 ? t('speaker.left', { n: left, minutes }) : t('speaker.over', { n: -left, minutes })}
        </span>
      )}
    </div>
  );
}

function Schedule({ run, elapsedInMs }: { readonly run: PlaylistRun; readonly elapsedInMs: number }) {
  const t = useText();
  const behind = minutesBehind(run.playlist, run.index, elapsedInMs);
  const code = behind === 0 ? 'speaker.onTime' : behind > 0 ? 'speaker.behind' : 'speaker.ahead';
  return (
    <span data-late={behind > 0}>
      {t(code, { n: Math.abs(behind), minutes: plannedMinutes(run.playlist) })}
    </span>
  );
}
