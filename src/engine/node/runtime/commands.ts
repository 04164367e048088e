/**
 * Commands that run beside a container's program: `kubectl exec`, hooks, and what is typed to a shell that waits in it. They are computed ahead of time up to their end or to
 * the next program that they call. Models container_execsync.go.
 */
import { LIMITS } from '../../../base/limits.ts';
import type { Context } from '../../sim/part.ts';
import { answer, answerError, answerMissing, withContainer } from './answers.ts';
import { beginCall, dropCallers } from './callers.ts';
import { commandKeyOf, outputTextOf, commandTimerOf, withCommand } from './command-cancellation.ts';
import { endContainer, endOf, outputLinesOf, signal, withFiles, writeLog } from './execution.ts';
import { type Files, isInstalled, readScript } from './files.ts';
import { truncateOutput } from './pacing.ts';
import { environmentOf } from './programs.ts';
import { type CommandProgress, type Output, type Process, processOf, runToEnd, shellOf } from './shell.ts';
import { filesOf, processEnvOf } from './container-env.ts';
import type { Call, ContainerRecord, Reply, RunningCommand, RuntimeState } from './types.ts';

export const EXEC_IN_US = 35_000;
/** A command without a time limit that is still at it after this long is taken to go on for ever. */
export const FOR_EVER_IN_US = 86_400_000_000;

/** A command as it begins; null when the image has no such program. */
export function commandIn(
  state: RuntimeState,
  record: ContainerRecord,
  argv: readonly string[],
  files: Files,
  context: Context,
  stdin = '',
): Process | null {
  const around = processEnvOf(state, record, context);
  const name = argv[0]?.split('/').pop() ?? '';
  const isScript = argv[0]?.includes('/') && readScript(files, argv[0]) !== undefined;
  if (!isScript && !around.has(name) && !isInstalled(files, name)) return null;
  return processOf(argv, environmentOf(record.spec, around.hostname), record.spec.workingDir, stdin);
}

export function missingProgram(name: string): string {
  const why = name.startsWith('/')
    ? `stat ${name}: no such file or directory`
    : 'executable file not found in $PATH';
  return `failed to exec in container: failed to start exec: OCI runtime exec failed: exec failed: unable to start container process: exec: "${name}": ${why}`;
}

export function execSync(
  state: RuntimeState,
  call: Call<'ExecSync'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const record = state.containers.get(call.container);
  if (!record) {
    answerMissing(context, reply, 'container', call.container);
    return state;
  }
  if (record.info.state !== 'RUNNING') {
    answerError(
      context,
      reply,
      'Unknown',
      `failed to exec in container: container is in CONTAINER_${record.info.state} state`,
    );
    return state;
  }
  // A shell without a script reads it from standard input.
  const reads =
    call.stdin !== '' && call.command.length === 1 && /(^|\/)(ba|a|da)?sh$/.test(call.command[0] ?? '');
  const argv = reads ? [...call.command, '-c', call.stdin] : call.command;
  const process = commandIn(state, record, argv, filesOf(state, record), context, reads ? '' : call.stdin);
  if (!process) {
    answerError(context, reply, 'Unknown', missingProgram(argv[0] ?? ''), EXEC_IN_US);
    return state;
  }
  const { timeoutInSeconds } = call;
  const deadlineUs = timeoutInSeconds === 0 ? 0 : context.nowUs + EXEC_IN_US + timeoutInSeconds * 1_000_000;
  return goOn(
    state,
    begun(call.container, process, reply, timeoutInSeconds, deadlineUs),
    EXEC_IN_US,
    context,
  );
}

function begun(
  container: string,
  process: Process,
  reply: Reply,
  timeoutInSeconds = 0,
  deadlineUs = 0,
): RunningCommand {
  const isAttached = timeoutInSeconds < 0;
  return {
    container,
    process,
    output: [],
    isOutputFull: false,
    stopsMain: false,
    leftOut: [],
    deadlineUs,
    timeoutInSeconds,
    isAttached,
    reply,
  };
}

/** Marks what was typed to the container's own shell. */
const ATTACHED = -1;

/** What is typed to the container's own shell runs there, and stands in its log. `exit` ends the container. */
export function attach(
  state: RuntimeState,
  call: Call<'Attach'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const record = state.containers.get(call.container);
  const prompt = record?.program?.prompt;
  if (!prompt || record?.info.state !== 'RUNNING') {
    answerError(
      context,
      reply,
      'Unknown',
      'failed to attach to container: nothing in it reads what is typed',
    );
    return state;
  }
  const process = shellOf(call.stdin, prompt.env, prompt.cwd);
  return goOn(state, begun(call.container, process, reply, ATTACHED), 0, context);
}

/** Joins consecutive writes to a stream, so that an endless loop does not pile them up. */
function withOutput(
  command: RunningCommand,
  fresh: readonly Output[],
): Pick<RunningCommand, 'output' | 'isOutputFull'> {
  if (command.isOutputFull) return { output: command.output, isOutputFull: true };
  const all = [...command.output];
  for (const { stream, text } of fresh) {
    // Only an attached shell's log shows how the two streams interleave.
    const at = command.isAttached ? all.length - 1 : all.findIndex((earlier) => earlier.stream === stream);
    if (all[at]?.stream === stream) all[at] = { stream, text: all[at].text + text };
    else all.push({ stream, text });
  }
  const output = truncateOutput(all, LIMITS.shellTextInBytes);
  return { output, isOutputFull: output !== all };
}

/** Runs a command on. `owedInUs` of what it did before lies still ahead of the clock. */
function goOn(
  state: RuntimeState,
  command: RunningCommand,
  owedInUs: number,
  context: Context,
): RuntimeState {
  const record = state.containers.get(command.container);
  if (record === undefined) return state;
  const { deadlineUs, reply } = command;
  const files = filesOf(state, record);
  const limitInUs = deadlineUs === 0 ? FOR_EVER_IN_US : deadlineUs - context.nowUs - owedInUs;
  const done = runToEnd(command.process, files, processEnvOf(state, record, context), limitInUs);
  const next = withFiles(state, record, files, context);
  const now: RunningCommand = {
    ...command,
    process: done.process,
    ...withOutput(command, done.output),
    leftOut: [...new Set([...command.leftOut, ...done.leftOut])],
    stopsMain: command.stopsMain || done.stopsMain,
  };
  const key = commandKeyOf(reply);
  if (done.end === null || !('call' in done.end))
    return finish(next, now, done.end, owedInUs + done.tookInUs, context);
  if (deadlineUs > 0)
    context.timer({
      name: commandTimerOf(key),
      afterInUs: Math.max(0, deadlineUs - context.nowUs),
      data: { step: 'cut', command: key },
    });
  const known = next.containers.get(command.container) ?? record;
  return beginCall(withCommand(next, key, now), known, key, done.end.call, owedInUs + done.tookInUs, context);
}

/** A program that a command called has ended; `process` has its answer. */
export function resumeCommand(
  state: RuntimeState,
  key: string,
  process: (before: Process) => Process,
  context: Context,
): RuntimeState {
  const command = state.commands.get(key);
  if (command === undefined) return state;
  context.cancel(commandTimerOf(key));
  return goOn(withCommand(state, key, null), { ...command, process: process(command.process) }, 0, context);
}

/** Tells whoever waits how the command ended; null: it was cut off. */
function finish(
  state: RuntimeState,
  command: RunningCommand,
  end: Exclude<CommandProgress['end'], { call: unknown }>,
  afterInUs: number,
  context: Context,
): RuntimeState {
  const { reply, output, timeoutInSeconds, container, stopsMain, isAttached, process } = command;
  if (end === null) {
    const why = `timeout ${timeoutInSeconds}s exceeded`;
    if (timeoutInSeconds > 0) answerError(context, reply, 'DeadlineExceeded', why, afterInUs);
    return state;
  }
  const stdout = outputTextOf(output, 'stdout');
  const stderr =
    outputTextOf(output, 'stderr') + command.leftOut.map((what) => `(Kube Orrery: ${what})\n`).join('');
  const body = { method: 'ExecSync' as const, id: reply.id, stdout, stderr, exitCode: end.code };
  answer(context, reply, body, afterInUs);
  const record = state.containers.get(container);
  if (record === undefined) return state;
  if (!isAttached) return stopsMain ? withContainer(state, signal(state, record, context)) : state;
  const logged = output.length === 0 ? record : writeLog(state, record, outputLinesOf(output), context);
  const program = record.program && { ...record.program, prompt: process };
  const next = withContainer(state, { ...logged, program });
  if (end.isEnd) return next;
  const { exitCode, reason } = endOf(end.code);
  return endContainer(next, container, exitCode, reason, context, false);
}

/** The time that a command had is over while it waits for a program. */
export function timeOutCommand(state: RuntimeState, key: string, context: Context): RuntimeState {
  const command = state.commands.get(key);
  if (command === undefined) return state;
  const without = dropCallers(withCommand(state, key, null), (caller) => caller.command === key, context);
  return finish(without, command, null, 0, context);
}
