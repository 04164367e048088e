/** What the canvas's top row has for Replay. */
import { Play } from 'lucide-react';
import { Button } from '../ui/kit/button.tsx';
import { useText } from '../ui/kit/i18n.ts';
import { useAtPlayhead, usePermits, useSession, useSessionState } from '../ui/session/hooks.ts';
import { latestPromptAt } from '../ui/session/latest-action.ts';
import css from './stage.module.css';
import { showsPrompt } from '../ui/session/open-terminal.ts';

/** The terminal is hidden during a replay, so its command is repeated here. */
export function ReplayedCommand() {
  const line = useSessionState((state) =>
    state.replay?.prompt.kind === 'log' && !showsPrompt(state) ? state.replay.prompt.text : null,
  );
  return (
    line !== null && (
      <p className={css.command} title={line} data-replayed-command>
        <span aria-hidden>$ </span>
        {line}
      </p>
    )
  );
}

/** A fault and the editor's Apply have no visible row in the terminal, where commands have their button. */
export function ReplayLatestButton() {
  const t = useText();
  const session = useSession();
  const action = useAtPlayhead(latestPromptAt);
  const canReplay = usePermits('rewind');
  const isOffered = useSessionState(
    ({ replay, bottomTab }) => replay === null && (action?.kind === 'note' || bottomTab === 'manifest'),
  );
  const hasPrompt = useSessionState(showsPrompt);
  if (action === undefined || hasPrompt || !canReplay || !isOffered) return null;
  const start = async () =>
    (await import('../ui/panels/transport/start-replay.ts')).startReplay(session, action);
  return (
    <Button look="quiet" icon={Play} onClick={() => void start()}>
      {t('transport.replay')}
    </Button>
  );
}
