/** Tells the host's observer which commands run, and how they end. Nothing here affects the run. */
import type { Destination, ProgramResult } from '../../../protocol/program-call.ts';
import type { Descriptor, Process } from './state.ts';

function destinationOf(descriptor: Descriptor | undefined, cwd: string): Destination {
  if (descriptor?.kind === 'host') return { to: 'terminal' };
  if (descriptor?.kind === 'file') {
    const { path } = descriptor;
    return { to: 'file', path: path.startsWith(`${cwd}/`) ? path.slice(cwd.length + 1) : path };
  }
  if (descriptor?.kind !== 'writer') return { to: 'file', path: '/dev/null' };
  const { pipe, capturedBy } = descriptor;
  if (capturedBy === undefined) return { to: 'pipe', pipe: String(pipe) };
  return capturedBy === 0 ? { to: 'substitution' } : { to: 'caller', id: capturedBy };
}

/** Returns the command's id, or 0 if nobody observes the shell. */
export function observeStart(process: Process, name: string, source: readonly string[] = []): number {
  const { observer } = process.machine.host;
  if (observer === undefined) return 0;
  const stdin = process.descriptors.get(0);
  return observer.start({
    name,
    source,
    jobOrigin: process.jobOrigin,
    stdin: stdin?.kind === 'reader' ? String(stdin.pipe) : undefined,
    stdout: destinationOf(process.descriptors.get(1), process.scope.cwd),
  });
}

/** An error outside any command, such as a failed redirection, is the shell's own. */
export function observeResult(process: Process, result: ProgramResult): void {
  process.command ||= observeStart(process, 'shell');
  process.machine.host.observer?.update(process.command, { results: [result] });
}

export function observeEnd(process: Process, exitCode: number): void {
  if (process.command === 0) return;
  process.machine.host.observer?.update(process.command, { exitCode });
  process.command = 0;
}
