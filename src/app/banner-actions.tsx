import type { JournalEntry, RetargetedName } from '../protocol/action.ts';
import { Button } from '../ui/kit/button.tsx';
import { type TextCode, useText } from '../ui/kit/i18n.ts';
import { useLeaveWarning } from '../ui/kit/use-leave-warning.ts';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import { usePartNames } from '../ui/session/use-part-names.ts';
import css from './shell.module.css';
import { actionLabel } from '../ui/widgets/action-label.ts';

function textCodeOf({ to, isGuess }: RetargetedName): TextCode {
  if (to === null) return 'storage.unmatched';
  return isGuess ? 'storage.guessed' : 'storage.was';
}

/** The actions that a banner is about. The list scrolls, so it takes the keyboard focus. */
export function BannerActions({ actions }: { readonly actions: readonly JournalEntry[] }) {
  const t = useText();
  const { nameOf } = usePartNames();
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <ul className={css.bannerActions} tabIndex={0} aria-label={t('storage.actions')}>
      {actions.map(({ atUs, action }, i) => (
        <li key={i}>
          <code className="mono">{actionLabel(action, t, nameOf)}</code>
          <span>
            {[
              t('storage.at', { atUs }),
              ...(action.retargeted ?? []).map((change) => t(textCodeOf(change), { from: change.from })),
            ].join(' · ')}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** Input that waits for a replay. It is not saved until it runs, so the browser asks before the page is left. */
export function WaitingInputBanner() {
  const t = useText();
  const session = useSession();
  const { nameOf } = usePartNames();
  const waiting = useSessionState((state) => state.waitingInput);
  // Input also waits for a moment after an undo or a branch switch, which needs no notice.
  const isNoticeable = useSessionState(
    (state) => state.engine !== 'ready' || state.progress !== null || state.placeStatus.kind === 'failed',
  );
  useLeaveWarning(waiting.length > 0);
  if (waiting.length === 0 || !isNoticeable) return null;
  const title = t('storage.input', { n: waiting.length });
  return (
    <div className={css.banner} data-list data-waiting-input>
      <p>{title}</p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <ol className={css.bannerActions} tabIndex={0} aria-label={title}>
        {waiting.map((input, i) => (
          <li key={i}>
            <code className="mono">{actionLabel(input, t, nameOf)}</code>
          </li>
        ))}
      </ol>
      <Button size="small" onClick={() => session.discardInput()}>
        {t('storage.input.discard')}
      </Button>
    </div>
  );
}
