import { useText } from '../kit/i18n.ts';
import { useSessionState } from '../session/hooks.ts';
import css from './replay-progress.module.css';

interface Props {
  readonly className: string | undefined;
  readonly hasBar?: boolean;
}

/** `1:02:03` */
function formatHours(us: number): string {
  const seconds = Math.floor(us / 1_000_000);
  const parts = [Math.floor(seconds / 60) % 60, seconds % 60].map((part) => String(part).padStart(2, '0'));
  return [Math.floor(seconds / 3_600), ...parts].join(':');
}

/** Shown while the engine recomputes a long stretch of the run. */
export function ReplayProgressBar({ className, hasBar = true }: Props) {
  const t = useText();
  const progress = useSessionState((state) => state.progress);
  if (progress === null) return null;
  const [doneInUs, totalInUs] = [progress.atUs - progress.fromUs, progress.toUs - progress.fromUs];
  const done = t('storage.replay.done', { done: formatHours(doneInUs), total: formatHours(totalInUs) });
  return (
    <div className={className}>
      <div className={css.progress}>
        {t('storage.replay')}
        {hasBar && (
          <progress max={totalInUs} value={doneInUs} aria-label={t('storage.replay')} aria-valuetext={done} />
        )}
        {/* Hidden, or the surrounding live region would announce every change. */}
        <span className="numbers" aria-hidden="true">
          {done}
        </span>
      </div>
    </div>
  );
}
