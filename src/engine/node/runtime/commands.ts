/**
 * Commands that run beside a container's program: `kubectl exec`, hooks, and what is typed to a shell that waits in
 * it. A streamed command runs in real time. Any other is computed ahead, up to its end or its next network client.
 * Models container_execsync.go.
 */
import { quote } from '../../../base/go/quote.ts';
import { LIMITS } from '../../../base/limits.ts';
import type { Context } from '../../sim/part.ts';
import { CTRL_C, NO_STDIN_READER } from '../../wires/cri.ts';
import { answer, answerError, answerMissing, withContainer } from './answers.ts';
import { absolute } from '../../os/files/paths.ts';
import type { Output } from '../../shell/host.ts';
import {
  cwdOf,
  type Shell,
  withCallOutput,
  withCallResult,
  withCommand as withArgv,
  withScript,
  withStdinClosed,
} from '../../shell/shell.ts';
import { beginCall, dropCallers, noticesOf, programCallOf, resultOf } from './callers.ts';
import { commandKeyOf, commandTimerOf, flushTimerOf, withCommand } from './command-cancellation.ts';
import { scheduleFlush, unsentOutputOf, withOutput } from './command-output.ts';
import { filesOf, imageOfContainer, startupEnvOf } from './container-env.ts';
import { componentToolResultOf, isComponentTool } from './component-tools.ts';
import {
  endContainer,
  endOf,
  interruptProgram,
  logNotices,
  outputLinesOf,
  runProgram,
  signal,
  signalShell,
  withFiles,
  writeLog,
} from './execution.ts';
import { type Files, readScript } from './files.ts';
import { busyTimeInUs, throttle, truncateOutput } from './pacing.ts';
import { environmentOf, lookPathError } from './programs.ts';
import { scriptOfInput } from './shell/client-input.ts';
import { containerHostOf } from './shell/host.ts';
import { hasProgram } from './shell/image-programs.ts';
import { type CommandProgress, runAhead } from './shell/run-ahead.ts';
import { createContainerShell, isWrongPath } from './shell/start.ts';
import type { Call, Caller, ContainerRecord, Reply, RunningCommand, RuntimeState } from './types.ts';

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
  { stdin = '', hasTty }: Partial<Call<'ExecSync'>> = {},
): Shell | null {
  const [typed = ''] = argv;
  const name = typed.split('/').pop() ?? '';
  const cwd = record.spec.workingDir ?? '/';
  const image = imageOfContainer(state, record);
  const isScript = typed.includes('/') && readScript(files, absolute(typed, cwd)) !== undefined;
  if (!isScript && (!hasProgram(name, image, files) || isWrongPath(typed, cwd, image))) return null;
  const place = startupEnvOf(state, record, files, context);
  const env = environmentOf(record.spec, image, place, hasTty);
  return withArgv(createContainerShell(image, place, { env, cwd, stdin }), argv);
}

export function missingProgram(name: string): string {
  return `failed to exec in container: failed to start exec: OCI runtime exec failed: exec failed: unable to start container process: exec: ${quote(name)}: ${lookPathError(name)}`;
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
  const shell = commandIn(state, record, call.command, filesOf(state, record), context, call);
  if (!shell) {
    const error = { code: 'Unknown', message: missingProgram(call.command[0] ?? '') };
    answer(
      context,
      reply,
      { method: 'error', id: reply.id, ...error, failure: 'missing-program' },
      EXEC_IN_US,
    );
    return state;
  }
  const { timeoutInSeconds } = call;
  const deadlineUs = timeoutInSeconds === 0 ? 0 : context.nowUs + EXEC_IN_US + timeoutInSeconds * 1_000_000;
  const command = begun(call, shell, reply, timeoutInSeconds, deadlineUs);
  return goOn(state, call.isHook ? { ...command, isHook: true } : command, EXEC_IN_US, context);
}

function begun(
  { container, isStreamed }: Call<'ExecSync'> | Call<'Attach'>,
  shell: Shell,
  reply: Reply,
  timeoutInSeconds = 0,
  deadlineUs = 0,
): RunningCommand {
  const isAttached = timeoutInSeconds < 0;
  return {
    container,
    shell,
    output: [],
    isOutputFull: false,
    signals: [],
    notices: [],
    deadlineUs,
    timeoutInSeconds,
    isAttached,
    reply,
    ...(isStreamed && { sent: { length: 0, noticeCount: 0 } }),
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
  const reader = call.closesStdin && record?.shell && withStdinClosed(record.shell, call.stdin);
  if (reader) {
    answer(context, reply, { method: 'ExecSync', id: reply.id, stdout: '', stderr: '', exitCode: 0 });
    return runProgram(withContainer(state, { ...record, shell: reader }), call.container, context);
  }
  if (call.stdin === CTRL_C && record?.info.state === 'RUNNING') {
    answer(context, reply, { method: 'ExecSync', id: reply.id, stdout: '', stderr: '', exitCode: 0 });
    return withContainer(state, interruptProgram(state, record, context));
  }
  const prompt = record?.program?.prompt;
  if (!prompt || record?.info.state !== 'RUNNING') {
    const why = record?.info.state === 'EXITED' ? 'container is in CONTAINER_EXITED state' : NO_STDIN_READER;
    answerError(context, reply, 'Unknown', `failed to attach to container: ${why}`);
    return state;
  }
  const typed = withScript(prompt, scriptOfInput(record.program, call.stdin));
  const command = begun(call, typed, reply, ATTACHED);
  if (!call.closesStdin) return goOn(state, command, 0, context);
  return goOn(state, { ...command, shell: withScript(typed, 'exit'), isLastInput: true }, 0, context);
}

/** Nobody sees the output of a hook or a probe that succeeds. Only a probe has a time limit. */
function noticesForLog({ isHook, timeoutInSeconds }: RunningCommand, notices: readonly string[]) {
  if (!isHook && timeoutInSeconds <= 0) return [];
  return notices.map((notice) => `in a ${isHook ? 'lifecycle hook' : 'probe'}, ${notice}`);
}

/** Continues a command. `owedInUs` of what it did before is still ahead of the clock. */
function goOn(
  state: RuntimeState,
  command: RunningCommand,
  owedInUs: number,
  context: Context,
): RuntimeState {
  const record = state.containers.get(command.container);
  if (record === undefined) return state;
  const { deadlineUs, reply, isAttached } = command;
  const key = commandKeyOf(reply);
  const files = filesOf(state, record);
  const host = containerHostOf(state, record, files, context, false);
  const done = runAhead(
    command.shell,
    host,
    deadlineUs === 0 ? FOR_EVER_IN_US : deadlineUs - context.nowUs - owedInUs,
    command.sent !== undefined,
  );
  const { end } = done;
  const isForLog = ({ isForPid1 }: Output) => isForPid1 === true && !isAttached;
  const forLog = truncateOutput(done.output.filter(isForLog), LIMITS.logBurstInBytes);
  const isOver = (caller: Caller) =>
    caller.command === key && (end.kind !== 'waiting' || done.cancelledCalls.includes(caller.call.id));
  const notices = [...new Set([...command.notices, ...done.notices])];
  const written = writeLog(state, record, outputLinesOf(forLog), context);
  const logged = logNotices(state, written, noticesForLog(command, notices), context);
  let next = dropCallers(withFiles(state, logged, files, context), isOver, context);
  const now: RunningCommand = {
    ...command,
    shell: done.shell,
    ...withOutput(
      command,
      done.output.filter((piece) => !isForLog(piece)),
    ),
    notices,
    signals: [...new Set([...command.signals, ...host.signals])],
  };
  const aheadInUs = owedInUs + done.tookInUs;
  if (end.kind !== 'waiting') return finish(next, now, end, aheadInUs, context);
  const dueUs = Math.min(deadlineUs || Number.POSITIVE_INFINITY, end.wakeAtUs + owedInUs);
  if (dueUs < Number.POSITIVE_INFINITY) next = wakeAt(next, now, dueUs, done.steps, context);
  next = withCommand(next, key, scheduleFlush(now, context));
  for (const call of done.calls)
    next = beginCall(
      next,
      next.containers.get(command.container) ?? record,
      key,
      programCallOf(call),
      aheadInUs,
      context,
    );
  return next;
}

/** A command that runs in real time may loop forever, so it is paced like the container's own shell. */
function wakeAt(
  state: RuntimeState,
  { container, reply, sent }: RunningCommand,
  dueUs: number,
  steps: number,
  context: Context,
): RuntimeState {
  const key = commandKeyOf(reply);
  const setTimer = (afterInUs: number) =>
    context.timer({ name: commandTimerOf(key), afterInUs, data: { step: 'cut', command: key } });
  const record = state.containers.get(container);
  if (sent === undefined || record === undefined) {
    setTimer(Math.max(0, dueUs - context.nowUs));
    return state;
  }
  const inUs = Math.max(dueUs - context.nowUs, busyTimeInUs(steps, []), 1);
  const paced = throttle(state, record, 'sleep', inUs, context);
  setTimer(inUs + paced.delayInUs);
  return withContainer(state, paced.record);
}

/** A program that a command called has printed something, and is still running. */
export function commandCallPrinted(
  state: RuntimeState,
  { command: key, call }: Caller,
  output: Output,
  context: Context,
): RuntimeState {
  const command = state.commands.get(key);
  if (command === undefined) return state;
  context.cancel(commandTimerOf(key));
  const shell = withCallOutput(command.shell, call.id, output);
  return goOn(withCommand(state, key, null), { ...command, shell }, 0, context);
}

/** A program that a command called has ended. */
export function resumeCommand(
  state: RuntimeState,
  caller: Caller,
  exitCode: number,
  result: unknown,
  context: Context,
): RuntimeState {
  const command = state.commands.get(caller.command);
  const record = state.containers.get(caller.container);
  if (command === undefined || record === undefined) return state;
  context.cancel(commandTimerOf(caller.command));
  const files = filesOf(state, record);
  const outcome = isComponentTool(record, caller.call.argv[0] ?? '')
    ? componentToolResultOf(files, result, exitCode)
    : resultOf(caller.call, files, result, exitCode);
  const shell = withCallResult(command.shell, caller.call.id, outcome);
  const next = withCommand(withFiles(state, record, files, context), caller.command, null);
  return goOn(next, { ...command, shell, notices: [...command.notices, ...noticesOf(result)] }, 0, context);
}

/** The signals on which a server shuts down. Others, such as SIGHUP, make it reload or do nothing. */
const STOP_SIGNALS = new Set(['TERM', 'INT', 'QUIT', '15', '2', '3']);

function signalMain(
  state: RuntimeState,
  record: ContainerRecord,
  name: string,
  context: Context,
): ContainerRecord {
  if (record.shell) return signalShell(record, record.shell, name, context);
  return STOP_SIGNALS.has(name) ? signal(state, record, context) : record;
}

/** Reports how the command ended. */
function finish(
  state: RuntimeState,
  command: RunningCommand,
  end: Exclude<CommandProgress['end'], { kind: 'waiting' }>,
  afterInUs: number,
  context: Context,
): RuntimeState {
  const { reply, output, timeoutInSeconds, container, signals, isAttached, shell } = command;
  if (end.kind === 'cut-off') {
    const why = `timeout ${timeoutInSeconds}s exceeded`;
    if (timeoutInSeconds > 0) answerError(context, reply, 'DeadlineExceeded', why, afterInUs);
    return state;
  }
  context.cancel(flushTimerOf(commandKeyOf(reply)));
  const body = { method: 'ExecSync' as const, id: reply.id, ...unsentOutputOf(command), exitCode: end.code };
  answer(
    context,
    reply,
    end.kind === 'prompt' && isAttached ? { ...body, cwd: cwdOf(shell) } : body,
    afterInUs,
  );
  const record = state.containers.get(container);
  if (record === undefined || (!isAttached && signals.length === 0)) return state;
  if (!isAttached)
    return withContainer(
      state,
      signals.reduce((main, name) => signalMain(state, main, name, context), record),
    );
  const logged = output.length === 0 ? record : writeLog(state, record, outputLinesOf(output), context);
  const program = record.program && { ...record.program, prompt: shell };
  const next = withContainer(state, { ...logged, program });
  // A syntax error discards the rest of the input, including the final `exit`.
  if (end.kind === 'prompt' && !command.isLastInput) return next;
  const { exitCode, reason } = endOf(end.code);
  return endContainer(next, container, exitCode, reason, context, false);
}

/** A command's time limit has passed or one of its sleeps has ended. */
export function wakeCommand(state: RuntimeState, key: string, context: Context): RuntimeState {
  const command = state.commands.get(key);
  if (command === undefined) return state;
  const next = withCommand(state, key, null);
  if (command.deadlineUs === 0 || context.nowUs < command.deadlineUs) return goOn(next, command, 0, context);
  const without = dropCallers(next, (caller) => caller.command === key, context);
  return finish(without, command, { kind: 'cut-off' }, 0, context);
}
