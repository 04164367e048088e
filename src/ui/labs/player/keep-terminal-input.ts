/** Keeps what waits in a task's terminals as drafts. A tablet discards a hidden tab without asking. */
import { draftsOf } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { TERMINALS } from '../../trace/terminal-commands.ts';
import { type InputState, terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import type { LabTask } from '../state/store.ts';

/** Queued commands are meant for this attempt's cluster, so they are dropped when the attempt is over. */
type Stop = (options: { readonly isOver: boolean }) => void;

const typingIn = ({ earlierLines, line }: InputState): string => [...earlierLines, line.text].join('\n');

function keepInput(session: Session, terminal: string, isResumed: boolean): Stop {
  const drafts = draftsOf(session);
  const input = terminalInputOf(session, terminal);
  const name = `input ${terminal}`;
  const initial = typingIn(input.state);
  const write = (text: string) => {
    if (text !== (drafts.read(name)?.text ?? ''))
      drafts.write(name, text === '' ? undefined : { base: '', text });
  };
  const writeAll = () =>
    write([...input.state.queue, ...input.heldCommands(), typingIn(input.state)].join('\n'));
  let isStopped = false;
  let subscriptions: readonly (() => void)[] | undefined;
  // On a busy machine, the student may be typing by then.
  void drafts.arrived.then(() => {
    if (isStopped) return;
    const kept = drafts.read(name)?.text ?? initial;
    if (!isResumed && kept !== initial) {
      // Like a paste, it runs only on Enter.
      if (typingIn(input.state) === initial && input.state.heldKeys === null) input.write(kept);
      else input.remember(kept.trimEnd());
    }
    writeAll();
    subscriptions = [input.store.subscribe(writeAll), session.store.subscribe(writeAll)];
  });
  return ({ isOver }) => {
    isStopped = true;
    if (subscriptions === undefined) return;
    for (const unsubscribe of subscriptions) unsubscribe();
    if (isOver) write(typingIn(input.state));
  };
}

/** Puts back the input that the task was left with, and follows it until it is stopped. */
export function keepTerminalInput(session: Session, { typedAhead = [] }: LabTask): Stop {
  for (const input of typedAhead) terminalInputOf(session, input.terminal).resume(input);
  const stops = TERMINALS.map((terminal) => keepInput(session, terminal, typedAhead.length > 0));
  return (options) => stops.forEach((stop) => stop(options));
}
