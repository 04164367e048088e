/** The command that the control under the pointer would run. */
import { useText } from '../../../kit/i18n.ts';
import { useSessionState } from '../../../session/hooks.ts';
import type { Gesture } from '../../../session/state.ts';
import { commentOf } from '../use-comments.ts';
import { Announcement } from './announcement.tsx';
import { CommandText } from './command-text.tsx';
import css from './prompt.module.css';
import { useLatestAction } from './use-latest-action.ts';

export function Preview({ gesture: { action, comment, trigger, hint } }: { readonly gesture: Gesture }) {
  const t = useText();
  const text = action.kind === 'kubectl' ? action.line : `# ${comment ?? commentOf(action, t) ?? ''}`;
  return (
    <>
      <span className={css.preview} data-command-preview>
        <CommandText text={text} action={action} />
        <span className={css.chip}>{t(`terminal.line.${trigger}`)}</span>
      </span>
      {hint !== undefined && <samp className={css.note}>{hint}</samp>}
    </>
  );
}

/** Covers the bottom of the open panels, so that nothing moves. */
export function PreviewOverlay() {
  const preview = useSessionState((state) => state.preview);
  // A visible terminal announces its own lines.
  const isAnnounced = useSessionState(({ bottomTab, splitTab }) =>
    [bottomTab, splitTab].includes('terminal'),
  );
  const latest = useLatestAction();
  return (
    <>
      {preview !== null && (
        <div className={`${css.line} ${css.overlay}`} data-theme="dark">
          <Preview gesture={preview} />
        </div>
      )}
      {!isAnnounced && <Announcement latest={latest} />}
    </>
  );
}
