import type { JournalEntry } from '../protocol/action.ts';
import { clickText } from '../protocol/addons/dashboard.ts';
import { editorRequestText } from '../protocol/terminal.ts';
import { Button } from '../ui/kit/button.tsx';
import { type Translate, useText } from '../ui/kit/i18n.ts';
import { useLeaveWarning } from '../ui/kit/use-leave-warning.ts';
import { describeFault } from '../ui/narration/fault-labels.ts';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import type { Input } from '../ui/session/input.ts';
import { usePartNames } from '../ui/session/use-part-names.ts';
import css from './shell.module.css';

function labelOf(action: Input, t: Translate, nameOf: (part: string) => string): string {
  switch (action.kind) {
    case 'kubectl':
      return action.line;
    case 'editor':
      return editorRequestText(action);
    case 'download':
      return action.url;
    case 'http':
      return `${action.request.method} ${action.request.uri}`;
    case 'interrupt':
    case 'http-cancel':
      return '^C';
    case 'traffic':
      return `${action.traffic.perSecond}/s ${action.traffic.url}`;
    case 'dashboard':
      return clickText(action.click);
    case 'fault':
      return t.say(describeFault(action.fault, nameOf));
    case 'faults':
      return action.begin.map((fault) => t.say(describeFault(fault, nameOf))).join(', ') || t('fault.heal');
    case 'heal':
      return t('fault.heal');
    case 'heal-all':
      return t('fault.healAll');
    default:
      return t(`storage.action.${action.kind}`, 'machine' in action ? { machine: action.machine } : {});
  }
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
          <code className="mono">{labelOf(action, t, nameOf)}</code>
          <span>
            {[
              t('storage.at', { atUs }),
              ...(action.retargeted ?? []).map(({ from, to }) =>
                t(to === null ? 'storage.unmatched' : 'storage.was', { from }),
              ),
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
  const isNoticeable = useSessionState((state) => state.engine !== 'ready' || state.progress !== null);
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
            <code className="mono">{labelOf(input, t, nameOf)}</code>
          </li>
        ))}
      </ol>
      <Button size="small" onClick={() => session.discardInput()}>
        {t('storage.input.discard')}
      </Button>
    </div>
  );
}
