/** What the engine reports about a terminal session's shell. */
import { type FileListing, HOME, NO_HISTORY, type ShellHistory } from '../../../protocol/terminal.ts';
import type { Session } from '../../session/session.ts';

export interface TerminalContext {
  readonly cwd: string;
  /** The files of the machine that the session is on. */
  readonly files: FileListing;
  /** The user's aliases and functions. */
  readonly commands: readonly string[];
  /** The machine that the session is logged in to, or empty. */
  readonly machine: string;
  /** What `!` refers to, unless history expansion is off. */
  readonly history?: ShellHistory | null;
  readonly isEditing?: boolean;
}

export function terminalContextAt(session: Session, id: string): TerminalContext {
  const us = session.player.nowUs;
  const detail = session.trace.viewStateAt('kubectl', us)?.detail;
  const { sessions = [], files = {} } = detail?.kind === 'kubectl' ? detail : {};
  const {
    cwd = HOME,
    commands = [],
    machine = '',
    history = NO_HISTORY,
    editor,
  } = sessions.find((one) => one.id === id) ?? {};
  return { cwd, commands, machine, history, isEditing: editor !== undefined, files: files[machine] ?? {} };
}
