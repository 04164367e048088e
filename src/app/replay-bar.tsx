/** What the canvas's top row has for Replay. */
import { useSessionState } from '../ui/session/hooks.ts';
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
