/** Routes output to the screen or to the shell that reads it, and logs prompts and exit codes. */
import type { LocalFact } from '../../../../protocol/local-fact.ts';
import { abbreviateHome } from '../../../../protocol/terminal.ts';
import type { LogStream } from '../../../../protocol/trace.ts';
import type { Output } from '../../../shell/host.ts';
import { withCallOutput } from '../../../shell/shell.ts';
import { changeSession, type Draft, notifyShell, sessionOf } from './draft.ts';
import type { Job, Session, Stream } from './state.ts';

const UNFINISHED_MAX = 2 ** 16;

/** Shows output that has no newline at its end yet. The trace holds whole lines, so this ends the line. */
export function flush(draft: Draft, id: string): void {
  const { unfinished } = sessionOf(draft, id);
  if (unfinished === null) return;
  changeSession(draft, id, { unfinished: null });
  draft.context.log(id, unfinished.stream, unfinished.text);
}

export function log(draft: Draft, id: string, stream: LogStream, text: string): void {
  flush(draft, id);
  draft.context.log(id, stream, text);
}

export function show(draft: Draft, id: string, { stream, text }: Output): void {
  if (text === '') return;
  if (sessionOf(draft, id).unfinished?.stream !== stream) flush(draft, id);
  const { unfinished } = sessionOf(draft, id);
  const all = (unfinished?.text ?? '') + text;
  if (!all.endsWith('\n') && all.length < UNFINISHED_MAX)
    return changeSession(draft, id, { unfinished: { stream, text: all } });
  if (unfinished !== null) changeSession(draft, id, { unfinished: null });
  draft.context.log(id, stream, all.replace(/\n$/, ''));
}

export function emit(draft: Draft, { session, caller, isVisible }: Job, output: Output): void {
  if (caller === null || isVisible[output.stream]) show(draft, session, output);
  else notifyShell(draft, caller.shell, (shell) => withCallOutput(shell, caller.call, output));
}

export function emitLine(draft: Draft, job: Job, stream: Stream, line: string): void {
  emit(draft, job, { stream, text: `${line}\n` });
}

/** As bash and BusyBox write it for root. */
function promptOf({ container, machine, cwd }: Session): string {
  if (container === null) return machine === '' ? '' : `root@${machine}:${abbreviateHome(cwd)}# `;
  if (container.clientPrompt !== undefined) return container.clientPrompt;
  return container.isBash ? `root@${container.pod}:${container.cwd}# ` : `${container.cwd} # `;
}

export function logPromptChange(draft: Draft, id: string): void {
  const session = sessionOf(draft, id);
  const prompt = promptOf(session);
  if (prompt === session.prompt) return;
  changeSession(draft, id, { prompt });
  log(draft, id, 'shell', prompt);
}

/** The exit code is the last thing that a line logs. */
export function endLine(draft: Draft, id: string, code: number, local?: LocalFact): void {
  logPromptChange(draft, id);
  flush(draft, id);
  draft.context.log(id, 'exit', String(code), local);
  changeSession(draft, id, { running: false, client: undefined, firstWrite: undefined });
}
