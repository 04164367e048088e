import type { Action } from '../../../../protocol/action.ts';
import type { LogEvent } from '../../../../protocol/trace.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import { promptsAt } from '../../../session/shared-replay.ts';
import type { Prompt } from '../../../session/player/chapters.ts';
import { commandsIn, TERMINALS, type TerminalCommand } from '../../../trace/terminal-commands.ts';
import { commentOf, entryCommentOf, useJournal } from '../use-comments.ts';
import { sanitizeTerminalText } from '../../../../base/encoding/terminal-text.ts';

export interface LatestAction {
  readonly action: Action;
  /** The command, or a comment with its `#`. */
  readonly text: string;
  /** What Replay starts from, if there is anything to replay. */
  readonly prompt: Prompt | undefined;
  readonly output: readonly string[];
  /** The first error of a command that has failed. */
  readonly error: string | undefined;
  readonly isRunning: boolean;
}

/** The latest command or comment at the playhead. During a replay, the one that is replayed. */
export function useLatestAction(): LatestAction | null {
  const t = useText();
  const { wholeTrace: trace, playhead } = useSession();
  const replayedUs = useSessionState((state) => state.replay?.prompt.atUs);
  const journal = useJournal().filter(
    ({ action }) =>
      commentOf(action, t) !== null ||
      (action.kind === 'kubectl' && TERMINALS.some((id) => id === action.session)),
  );
  const entry = useAtPlayhead((_, us) => journal.findLast(({ atUs }) => atUs <= (replayedUs ?? us)));
  const terminal = entry?.action.kind === 'kubectl' ? entry.action.session : '';
  // Renders again when the action reaches the trace, and when it prints.
  useAtPlayhead(
    (_, us) => `${trace.cuts} ${trace.eventCount(entry?.atUs ?? 0)} ${trace.logCount(terminal, us)}`,
  );
  if (entry === undefined) return null;
  const { action, atUs } = entry;
  if (action.kind !== 'kubectl') {
    const prompt = promptsAt(trace, atUs).find(({ kind }) => kind === 'note');
    return {
      action,
      text: `# ${entryCommentOf(entry, trace, t)}`,
      prompt,
      output: [],
      error: undefined,
      isRunning: false,
    };
  }
  const command = commandsIn(trace.logsOf(terminal, playhead.us)).findLast(
    ({ prompt }) => prompt.atUs === atUs,
  );
  return { action, text: action.line, ...resultOf(command) };
}

const linesOf = (logs: readonly LogEvent[]): readonly string[] =>
  logs.flatMap(({ text }) => sanitizeTerminalText(text).split('\n'));

function resultOf(command: TerminalCommand | undefined): Omit<LatestAction, 'action' | 'text'> {
  const { prompt, output = [], exit } = command ?? {};
  const errors = exit && exit.text !== '0' ? linesOf(output.filter(({ stream }) => stream === 'stderr')) : [];
  return {
    prompt: exit?.atUs === prompt?.atUs ? undefined : prompt,
    output: linesOf(output),
    error: errors.find((line) => !line.startsWith('Warning')),
    isRunning: exit === null,
  };
}
