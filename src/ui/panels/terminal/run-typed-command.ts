import { openTerminal } from '../../session/open-terminal.ts';
import type { Session } from '../../session/session.ts';
import { runInTerminal } from '../../widgets/kubectl/run-in-terminal.ts';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';

/** Runs a command that was typed outside the terminal. In a lesson, it waits for the lesson's own command. */
export function runTypedCommand(session: Session, line: string): void {
  if (session.state.place.kind !== 'lesson') return void runInTerminal(session, line);
  openTerminal(session, { focus: false });
  terminalInputOf(session, 't1').submit(line);
}
