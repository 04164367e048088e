/** Opens an SSH shell in the terminal on the selected machine. */
import type { RosterEntry } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';
import type { Selection } from '../../session/state.ts';
import { openTerminal } from '../../session/open-terminal.ts';

/** The machine that a selected thing is, or runs on; empty where nobody can log in. */
export function sshMachineOf({ kind, id }: Selection, roster: readonly RosterEntry[]): string {
  if (kind === 'object') return id.startsWith('nodes/') ? id.slice('nodes/'.length) : '';
  return kind === 'part' ? (roster.find((entry) => entry.id === id)?.machine ?? '') : '';
}

export const sshCommand = (machine: string): string => `ssh ${machine}`;

/** Opens the terminal with a shell on a machine. */
export function openSsh(session: Session, machine: string): void {
  openTerminal(session);
  void session.kubectl(sshCommand(machine));
}
