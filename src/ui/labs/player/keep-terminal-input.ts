/** Keeps what waits in a task's terminals as drafts. A tablet discards a hidden tab without asking. */
import { draftsOf } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { TERMINALS } from '../../trace/terminal-commands.ts';
import { type InputState, terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import type { LabTask } from '../state/store.ts';

/** Queued commands are meant for this attempt's cluster, so they are dropped when the attempt is over. */
type Stop = (options: { readonly isOver: boolean }) => void;

const textOf = ({ queue, earlierLines, line }: InputState): string =>
  [...queue, ...earlierLines, line.text].join('\n');

function keepInput(session: Session, terminal: string, isResumed: boolean): Stop {
  const drafts = draftsOf(session);
  const input = terminalInputOf(session, terminal);
  const name = `input ${terminal}`;
  const initial = textOf(input.state);
  const write = (state: InputState) => {
    const text = textOf(state);
    if (text !== (drafts.read(name)?.text ?? ''))
      drafts.write(name, text === '' ? undefined : { base: '', text });
  };
  let isStopped = false;
  let unsubscribe: (() => void) | undefined;
  void drafts.loaded.then(() => {
    if (isStopped) return;
    const kept = drafts.read(name)?.text ?? initial;
    // Like a paste, it runs only on Enter.
    if (!isResumed && kept !== initial && textOf(input.state) === initial) input.write(kept);
    unsubscribe = input.store.subscribe(write);
  });
  return ({ isOver }) => {
    isStopped = true;
    if (unsubscribe === undefined) return;
    unsubscribe();
    if (isOver) write({ ...input.state, queue: [] });
  };
}

/** Puts back the input that the task was left with, and follows it until it is stopped. */
export function keepTerminalInput(session: Session, { typedAhead = [] }: LabTask): Stop {
  for (const input of typedAhead) terminalInputOf(session, input.terminal).resume(input);
  const stops = TERMINALS.map((terminal) => keepInput(session, terminal, typedAhead.length > 0));
  return (options) => stops.forEach((stop) => stop(options));
}
