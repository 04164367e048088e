/** Serves the calls of a running program on a machine: writes, other commands, and questions to the user. */
import { isYesOrNo } from '../../../../protocol/terminal.ts';
import { MACHINE_REPLY_TIMER, type MachineCall } from '../../../wires/machine.ts';
import { writeFiles } from './disks.ts';
import { type Draft, findJob, putJob } from './draft.ts';
import { startChildShell } from './new-shell.ts';
import { log } from './output.ts';
import type { Job } from './state.ts';

export function replyToProgram({ context }: Draft, { process }: Job, value: string | null = null): void {
  if (process !== null) context.stir(process, MACHINE_REPLY_TIMER, JSON.stringify(value));
}

export function serveCall(draft: Draft, job: Job, call: MachineCall): void {
  const place = { session: job.session, machine: job.invocation.machine };
  switch (call.kind) {
    case 'show':
      return replyToProgram(draft, job);
    case 'write': {
      const writes = Object.entries(call.files).map(([path, text]) => ({ path, text, makesParents: true }));
      return replyToProgram(draft, job, writeFiles(draft, place, writes));
    }
    case 'run':
      return startChildShell(draft, job, { command: call.command, isCaptured: true });
    case 'confirm':
      return putJob(draft, { ...job, awaitsConfirmation: true });
  }
}

/** Passes a typed yes or no to the program that has asked for it. Any other line interrupts it as usual. */
export function takeConfirmation(draft: Draft, session: string, line: string): boolean {
  const job = findJob(draft, (one) => one.session === session && one.awaitsConfirmation === true);
  const answer = line.trim();
  if (job === undefined || !isYesOrNo(answer)) return false;
  putJob(draft, { ...job, awaitsConfirmation: false });
  log(draft, session, 'stdout', answer);
  replyToProgram(draft, job, answer);
  return true;
}
