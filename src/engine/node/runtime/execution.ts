import { LIMITS } from '../../../base/limits.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import { type CriLogLine, RELIST_TIMERS } from '../../wires/cri.ts';
import { CLIENT_PROGRAMS, OUT_OF_MEMORY as OOM, PROGRAM_TIMERS } from '../../wires/program.ts';
import { answer, answerDone, containerSubjectOf, withContainer } from './answers.ts';
import { addressInUseSteps } from './bind-errors.ts';
import { isPortInUse } from './listeners.ts';
import { beginCall, dropCaller, dropCallers, noticesOf, programCallOf, resultOf } from './callers.ts';
import { killCommands } from './command-cancellation.ts';
import { TERMINATION_LOG } from './container-files.ts';
import { draftOf, draftOfInfo, draftOfRecord, markProbesStale } from './draft.ts';
import { type Files, isInstalled, readFile } from './files.ts';
import { forwardToOciTool } from './process-launch.ts';
import { withoutReader, onLogWritten } from './log-readers.ts';
import { busyTimeInUs, throttle, truncateOutput } from './pacing.ts';
import { saveVolumeData } from './volume-data.ts';
import { inPlaceOfStandIn, programOfArguments } from './programs.ts';
import { refreshPrograms, reportStandIn, startsAsPart, exposeProgram } from './program-parts.ts';
import { containerChart, move } from './runtime.chart.ts';
import { buildOfContainer, filesOf, imageOfContainer, startupEnvOf } from './container-env.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { ExternalCall, Output, Turn } from '../../shell/host.ts';
import {
  isWokenBy,
  runShell,
  type Shell,
  withCallOutput,
  withCallResult,
  withSignal,
} from '../../shell/shell.ts';
import { isSkippedNotice } from './program.ts';
import { startApplication, stopApplications } from './shell/applications.ts';
import { containerHostOf } from './shell/host.ts';
import { type Caller, CATALOGUE, type ContainerRecord, type RuntimeState } from './types.ts';
import { chargeForFiles, reportMemory } from './resource-limits.ts';
import { memoryLimitOf, withEnded } from './usage.ts';

/** Lines kept of a container's log; the real limit is 10 MiB a file. */
const LOG_LINES_MAX = 1000;
/** A short-lived process ends this long after its last step: recorded kubelets mostly still see it running when they look right after its start. */
const EXIT_IN_US = 14_000;
/** CPU time of a shell from one rest to the next. */
const TURN_IN_US = 1_500;
const MESSAGE_MAX = 4096;
const LAST_LINES_MAX = 80;
const LAST_TEXT_MAX = 2048;

/** `$(nginx-date)` in the texts of known programs. */
export function withTime(text: string, context: Context): string {
  if (!text.includes('$(nginx-date)')) return text;
  const time = timeText(context.nowUs, context.epochSeconds);
  return text.replaceAll('$(nginx-date)', time.slice(0, 19).replaceAll('-', '/').replace('T', ' '));
}

/** What processes wrote, as lines: pieces of one stream that follow each other belong together. */
export function outputLinesOf(output: readonly Output[]): readonly Output[] {
  const texts: { stream: Output['stream']; text: string }[] = [];
  for (const { stream, text } of output) {
    const last = texts.at(-1);
    if (last?.stream === stream) last.text += text;
    else texts.push({ stream, text });
  }
  return texts.flatMap(({ stream, text }) =>
    (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n').map((line) => ({ stream, text: line })),
  );
}

/** A container's log as its file has it. */
export const logOf = ({ log }: ContainerRecord): readonly CriLogLine[] => log.slice(log.end - LOG_LINES_MAX);

/** Writes lines to a container's log, to the trace and to whoever follows. */
export function writeLog(
  state: RuntimeState,
  record: ContainerRecord,
  lines: readonly { readonly stream: 'stdout' | 'stderr'; readonly text: string }[],
  context: Context,
): ContainerRecord {
  if (lines.length === 0) return record;
  const source = `pods/${containerSubjectOf(state, record)}`;
  const fresh: CriLogLine[] = lines.map(({ stream, text }) => ({ atUs: context.nowUs, stream, text }));
  if (lines.some(isSkippedNotice)) {
    const { id, podUid, name } = record.info;
    for (const kubelet of state.pollers)
      context.stir(kubelet, `${RELIST_TIMERS.skipped}/${id}`, `${podUid}/${name}`);
  }
  // One trace event for lines of one stream that are written together.
  for (let i = 0; i < fresh.length;) {
    const { stream } = fresh[i] as CriLogLine;
    const from = i;
    while (fresh[i]?.stream === stream) i += 1;
    context.log(
      source,
      stream,
      fresh
        .slice(from, i)
        .map((line) => line.text)
        .join('\n'),
    );
  }
  for (const reply of record.followers)
    answer(context, reply, { method: 'ReadLog', id: reply.id, lines: fresh, ended: false }, 0, 'event');
  const next = draftOfRecord(record);
  for (const line of fresh) next.log = next.log.append(line);
  if (record.logFiles !== null) next.logFiles = onLogWritten(record.logFiles, state, fresh, context);
  // Cut rarely, as a cut copies what is left.
  if (next.log.size > 2 * LOG_LINES_MAX) next.log = next.log.dropBefore(next.log.end - LOG_LINES_MAX);
  return next;
}

function pastIt(record: ContainerRecord): ContainerRecord {
  const next = draftOfRecord(record);
  next.at = record.at + 1;
  return next;
}

function waitFor(record: ContainerRecord, inUs: number, endsWith: number, context: Context): ContainerRecord {
  context.timer({
    name: `run/${record.info.id}`,
    afterInUs: inUs,
    data: { step: 'run', container: record.info.id },
  });
  const next = draftOfRecord(record);
  next.wakesAtUs = context.nowUs + inUs;
  next.endsWith = endsWith;
  return next;
}

/** Goes through everything up to the next step that takes time. */
function throughSteps(state: RuntimeState, from: ContainerRecord, context: Context): ContainerRecord {
  const lines: Output[] = [];
  let record = from;
  for (let step = record.program?.steps[record.at]; step; step = record.program?.steps[record.at]) {
    if (step.do === 'print')
      lines.push({ stream: step.stream, text: step.isLiteral ? step.text : withTime(step.text, context) });
    else if (step.do === 'listen') {
      const { on, server = '' } = step;
      if (isPortInUse(state, record, on.port)) {
        // A server announces that it is ready only once it has its port.
        const stream = lines.at(-1)?.stream;
        const before = lines.slice(0, lines.findLastIndex((line) => line.stream !== stream) + 1);
        const failing = draftOfRecord(writeLog(state, record, before, context));
        const steps = addressInUseSteps(server, on.isLoopback ? '127.0.0.1' : '0.0.0.0', on.port);
        failing.program = { steps, onTerm: null, shell: null };
        failing.at = 0;
        failing.listening = from.listening;
        return throughSteps(state, failing, context);
      }
      const open = draftOfRecord(record);
      open.listening = [...record.listening.filter((other) => other.port !== on.port), on];
      record = open;
    } else if (step.do !== 'look-up' || state.kernel !== '') break;
    record = pastIt(record);
  }
  return writeLog(state, record, lines, context);
}

function rest(record: ContainerRecord): ContainerRecord {
  const resting = draftOfRecord(record);
  resting.wakesAtUs = 0;
  return resting;
}

/** Above its own limit a process is killed at once; one that never has enough is, when the whole machine has no more. */
function hog(state: RuntimeState, record: ContainerRecord, bytes: number, context: Context): ContainerRecord {
  if (bytes > memoryLimitOf(state, record)) return waitFor(record, context.work(180_000), OOM, context);
  if (bytes === Number.POSITIVE_INFINITY) return waitFor(record, context.work(4_000_000), OOM, context);
  reportMemory(state, record, bytes, context);
  return rest(record);
}

function resize(
  state: RuntimeState,
  record: ContainerRecord,
  bytes: number,
  context: Context,
): ContainerRecord {
  if (record.program === null || bytes > memoryLimitOf(state, record))
    return hog(state, record, bytes, context);
  reportMemory(state, record, bytes, context);
  const next = draftOfRecord(record);
  next.program = { ...record.program, memoryInBytes: bytes };
  return waitFor(pastIt(next), 1_000, -1, context);
}

/** Enters the next step: how long it takes, and whether the container ends with it. */
function nextStep(state: RuntimeState, record: ContainerRecord, context: Context): ContainerRecord {
  const step = record.program?.steps[record.at];
  if (step?.do === 'exit') return waitFor(record, context.work(EXIT_IN_US), step.code, context);
  if (step?.do === 'sleep') return waitFor(pastIt(record), Math.max(1_000, step.inUs), -1, context);
  if (step?.do === 'resize') return resize(state, record, step.bytes, context);
  return step?.do === 'hog' ? hog(state, record, step.bytes, context) : rest(record);
}

const nameOf = ({ argv }: ExternalCall) => argv[0]?.split('/').pop() ?? '';

/** Writes what the model has left out to the log, unless the log has said so recently. */
export function logNotices(
  state: RuntimeState,
  record: ContainerRecord,
  notices: readonly string[],
  context: Context,
): ContainerRecord {
  if (notices.length === 0) return record;
  const recent = new Set(logOf(record).map(({ text }) => text));
  const fresh = notices.map(noticeText).filter((text) => !recent.has(text));
  return writeLog(
    state,
    record,
    fresh.map((text) => ({ stream: 'stderr', text })),
    context,
  );
}

export const noticeText = (notice: string): string => `(Kube Orrery: ${notice})`;

/** Starts an application that the shell has called: in the shell's place, or beside it. */
function startFromShell(
  state: RuntimeState,
  record: ContainerRecord & { readonly shell: Shell },
  call: ExternalCall,
  context: Context,
): RuntimeState {
  const { argv, env, cwd } = call;
  const next = draftOfRecord(record);
  next.shell = null;
  if (nameOf(call) === 'tail')
    return withContainer(state, hog(state, next, Number.POSITIVE_INFINITY, context));
  const files = filesOf(state, record);
  const image = isInstalled(files, nameOf(call)) ? undefined : imageOfContainer(state, record);
  // With `servers`, other applications are running, and the shell stays to keep track of them.
  const isPid1 = call.replacesShell && !record.program?.servers?.length;
  const startup = { ...startupEnvOf(state, record, files, context), isPid1 };
  const program = programOfArguments(state[CATALOGUE], argv, image, env, cwd, startup);
  if ('error' in program) return withContainer(state, waitFor(next, context.work(EXIT_IN_US), 127, context));
  if (isPid1) {
    next.program = inPlaceOfStandIn(
      record.spec,
      program,
      argv[0] ?? '',
      env,
      buildOfContainer(state, record),
    );
    next.shell = program.shell;
    next.at = 0;
    return runProgram(withFiles(state, next, files, context), record.info.id, context);
  }
  const greedy = program.steps.find((step) => step.do === 'hog' && step.bytes > memoryLimitOf(state, record));
  if (greedy?.do === 'hog') return withContainer(state, hog(state, next, greedy.bytes, context));
  const written = withFiles(state, record, files, context);
  const current = { ...record, layer: files.layer };
  const started = startApplication(
    written,
    current,
    call,
    program,
    (text) => withTime(text, context),
    context,
  );
  const told = logNotices(written, started.record, started.notices ?? [], context);
  return markProbesStale(withContainer(written, wakeShell(written, told, 0, context)), record.info.podUid);
}

/** Runs the shell again after `inUs`, or later if it loops too fast. */
function wakeShell(
  state: RuntimeState,
  record: ContainerRecord,
  inUs: number,
  context: Context,
): ContainerRecord {
  if (inUs === Number.POSITIVE_INFINITY) {
    if (record.wakesAtUs > context.nowUs) context.cancel(`run/${record.info.id}`);
    return rest(record);
  }
  const atLeastInUs = Math.max(1_000, inUs);
  const paced = throttle(state, record, 'sleep', atLeastInUs, context);
  return waitFor(paced.record, atLeastInUs + paced.delayInUs, -1, context);
}

function startCalls(
  from: RuntimeState,
  id: string,
  { calls }: Turn,
  busyInUs: number,
  context: Context,
): RuntimeState {
  let state = from;
  for (const call of calls) {
    const record = state.containers.get(id);
    if (!record?.shell) break;
    state = CLIENT_PROGRAMS.has(nameOf(call))
      ? beginCall(state, record, '', programCallOf(call), busyInUs, context)
      : startFromShell(state, { ...record, shell: record.shell }, call, context);
  }
  return state;
}

/** Ends the clients and applications that the shell no longer waits for. */
function endCalls(
  state: RuntimeState,
  record: ContainerRecord,
  calls: readonly number[],
  context: Context,
): RuntimeState {
  if (calls.length === 0) return state;
  const { id, podUid } = record.info;
  const isEnded = ({ container, command, call }: Caller) =>
    container === id && command === '' && calls.includes(call.id);
  const next = withContainer(state, stopApplications(state, record, calls, context));
  return markProbesStale(dropCallers(next, isEnded, context), podUid);
}

/** Runs the container's own shell for one turn. */
function runInShell(
  before: RuntimeState,
  record: ContainerRecord,
  shell: Shell,
  context: Context,
): RuntimeState {
  const { id } = record.info;
  const files = filesOf(before, record);
  const host = containerHostOf(before, record, files, context, true);
  const turn = runShell(shell, host);
  const { pause } = turn;
  const output = truncateOutput(turn.output, LIMITS.logBurstInBytes);
  const logged = output.length === 0 ? record : writeLog(before, record, outputLinesOf(output), context);
  const next = draftOfRecord(logNotices(before, logged, turn.notices, context));
  next.shell = turn.shell;
  const { cpuLimitInCores = 1 } = record.spec;
  next.cpuInUs +=
    pause.kind === 'busy' ? (pause.wakeAtUs - context.nowUs) * Math.min(1, cpuLimitInCores) : TURN_IN_US;
  const written = withFiles(before, next, files, context);
  const quit = host.signals.includes('TERM') ? (record.program?.servers ?? []).map(({ call }) => call) : [];
  const state = endCalls(
    written,
    written.containers.get(id) ?? next,
    [...turn.cancelledCalls, ...quit],
    context,
  );
  const now = state.containers.get(id) ?? next;
  if (pause.kind === 'exit')
    return withContainer(state, waitFor(now, context.work(EXIT_IN_US), pause.code, context));
  const busyInUs = busyTimeInUs(turn.steps, output);
  const inUs = quit.length > 0 ? 0 : Math.max(pause.wakeAtUs - context.nowUs, busyInUs);
  return startCalls(withContainer(state, wakeShell(state, now, inUs, context)), id, turn, busyInUs, context);
}

/** Passes on what a client prints while it runs, if the shell has redirected its output. */
export function shellCallPrinted(
  state: RuntimeState,
  record: ContainerRecord,
  { call }: Caller,
  output: Output,
  context: Context,
): RuntimeState {
  return record.shell
    ? runInShell(state, record, withCallOutput(record.shell, call.id, output), context)
    : state;
}

/** Takes over what a process of this container did to files. */
export function withFiles(
  state: RuntimeState,
  record: ContainerRecord,
  files: Files,
  context: Context,
): RuntimeState {
  const isSame = files.layer === record.layer && files.disk === state.disk;
  if (isSame) return withContainer(state, record);
  const changed = draftOfRecord(record);
  changed.layer = files.layer;
  const next = draftOf(withContainer(state, changed));
  next.disk = files.disk;
  chargeForFiles(state, next, changed, context);
  refreshPrograms(next, record.info.podUid, context);
  return markProbesStale(next, record.info.podUid);
}

/** Runs a container's program until it sleeps, ends, or has nothing more to do. */
export function runProgram(state: RuntimeState, id: string, context: Context): RuntimeState {
  const record = state.containers.get(id);
  if (!record || record.program === null || record.value === 'Exited') return state;
  if (record.shell) return runInShell(state, record, record.shell, context);
  const done = throughSteps(state, record, context);
  const step = done.program?.steps[done.at];
  if (step?.do === 'look-up') {
    const argv = ['getent', 'ahosts', step.name];
    const call = { id: 0, argv, stdin: '', env: new Map<string, string>(), cwd: '/', isShown: false };
    const waiting = rest(done);
    return beginCall(withContainer(state, waiting), waiting, '', call, 0, context);
  }
  if (done.listening === record.listening && !startsAsPart(done))
    return withContainer(state, nextStep(state, done, context));
  reportStandIn(state, record, done, context);
  const shown = nextStep(state, exposeProgram(state, done, context), context);
  return markProbesStale(withContainer(state, shown), record.info.podUid);
}

/** SIGTERM for a container's first process: what it does is up to the program. */
export function signal(state: RuntimeState, record: ContainerRecord, context: Context): ContainerRecord {
  const { onTerm = null, part } = record.program ?? {};
  // A paused process hears no signal but SIGKILL.
  if (state.troubles.get(record.process)?.isPaused) return record;
  if (record.shell) return signalShell(record, record.shell, 'TERM', context);
  if (record.process !== '') context.stir(record.process, PROGRAM_TIMERS.term, '');
  if (part !== undefined) context.signalProcess(part, 'SIGTERM');
  if (!onTerm) return record;
  const endsItself = record.program?.isGraceful === true && record.process !== '';
  const lines = onTerm.lines.map((text) => ({ stream: 'stderr' as const, text: withTime(text, context) }));
  const told = writeLog(state, record, lines, context);
  if (endsItself) return told;
  return waitFor(told, context.work(onTerm.afterInUs), onTerm.exitCode, context);
}

/** Ctrl-C on the container's terminal. Unlike a signal to PID 1, it also reaches a shell's children. */
export function interruptProgram(
  state: RuntimeState,
  record: ContainerRecord,
  context: Context,
): ContainerRecord {
  if (!record.shell) return signal(state, record, context);
  const next = draftOfRecord(record);
  next.shell = withSignal(record.shell, 'interrupt');
  return waitFor(next, 1_000, -1, context);
}

/** A shell does not pass signals on to the applications that it has started. */
export function signalShell(
  record: ContainerRecord,
  shell: Shell,
  name: string,
  context: Context,
): ContainerRecord {
  const next = draftOfRecord(record);
  next.shell = withSignal(shell, name);
  return isWokenBy(shell, name) ? waitFor(next, 1_000, -1, context) : next;
}

/** A program that the container's own shell called has ended: the shell goes on. */
export function shellAnswered(
  state: RuntimeState,
  caller: PartId,
  exitCode: number,
  result: unknown,
  context: Context,
): RuntimeState {
  const { container = '', call } = state.callers.get(caller) ?? {};
  const next = dropCaller(state, caller, context);
  const record = next.containers.get(container);
  const step = record?.program?.steps[record.at];
  if (record && step?.do === 'look-up') {
    const found = pastIt(record);
    if (exitCode === 0) return runProgram(withContainer(next, found), container, context);
    const lines = step.otherwise.map((text) => ({
      stream: 'stderr' as const,
      text: withTime(text, context),
    }));
    const told = writeLog(next, found, lines, context);
    return withContainer(next, waitFor(told, context.work(EXIT_IN_US), 1, context));
  }
  if (!record?.shell || call === undefined) return next;
  const files = filesOf(next, record);
  const going = draftOfRecord(logNotices(next, record, noticesOf(result), context));
  going.shell = withCallResult(record.shell, call.id, resultOf(call, files, result, exitCode));
  return runProgram(withFiles(next, going, files, context), container, context);
}

/** What a process that ends with `endsWith` leaves: exit code and the reason containerd gives. */
export function endOf(endsWith: number): { readonly exitCode: number; readonly reason: string } {
  if (endsWith === OOM) return { exitCode: 137, reason: 'OOMKilled' };
  return { exitCode: endsWith, reason: endsWith === 0 ? 'Completed' : 'Error' };
}

/** A part that runs in a container has ended. */
export function processEnded(
  state: RuntimeState,
  part: PartId,
  exitCode: number,
  context: Context,
): RuntimeState {
  let next = state;
  // A kubelet that has lost sight of a container may have started a second one for the same process.
  for (const { info, value, program, process } of state.containers.values())
    if ((program?.part === part || process === part) && (value === 'Running' || value === 'Stopping'))
      next = endContainer(next, info.id, endOf(exitCode).exitCode, endOf(exitCode).reason, context, false);
  return next;
}

/** The timer of a step: go on, or end with the code it was given. */
export function wake(state: RuntimeState, id: string, context: Context): RuntimeState {
  const record = state.containers.get(id);
  if (!record || (record.value !== 'Running' && record.value !== 'Stopping')) return state;
  if (record.endsWith < 0) return runProgram(state, id, context);
  const { exitCode, reason } = endOf(record.endsWith);
  return endContainer(state, id, exitCode, reason, context, false);
}

/** What the container left for whoever asks why it ended. */
function terminationMessage(state: RuntimeState, record: ContainerRecord, exitCode: number): string {
  const { terminationMessagePath: path = TERMINATION_LOG, logIsTerminationMessage } = record.spec;
  const text = readFile(filesOf(state, record), path) ?? '';
  if (text !== '' || exitCode === 0 || !logIsTerminationMessage) return text.slice(0, MESSAGE_MAX);
  const lines = record.log.slice(record.log.end - LAST_LINES_MAX).map((line) => `${line.text}\n`);
  return lines.join('').slice(-LAST_TEXT_MAX);
}

/** A container's process is over. `quiet`: whoever ended it knows. */
export function endContainer(
  before: RuntimeState,
  id: string,
  exitCode: number,
  reason: string,
  context: Context,
  quiet: boolean,
  atUs = context.nowUs,
): RuntimeState {
  const record = before.containers.get(id);
  if (!record || record.value === 'Exited') return before;
  const state = saveVolumeData(before, record, context);
  context.cancel(`run/${id}`);
  context.cancel(`kill/${id}`);
  const { part } = record.program ?? {};
  if (part !== undefined && context.exitCodeOf(part) === null) context.signalProcess(part, 'SIGKILL');
  if (record.process !== '') context.dismiss(record.process);
  forwardToOciTool(state, id, 'delete', context);
  const { troubles } = state;
  const value = move(context, containerChart, containerSubjectOf(state, record), record.value, 'exit');
  const info = draftOfInfo(record.info);
  info.state = 'EXITED';
  info.finishedAtUs = atUs;
  info.exitCode = exitCode;
  info.reason = reason;
  const message = terminationMessage(state, record, exitCode);
  if (message !== '') info.message = message;
  for (const reply of record.stopping) answerDone(context, reply, 8_000);
  for (const reply of record.followers)
    answer(context, reply, { method: 'ReadLog', id: reply.id, lines: [], ended: true }, 0, 'event');
  if (!quiet)
    // Who had it stopped knows.
    for (const poller of state.pollers)
      if (record.stopping.every(({ to }) => to !== poller))
        context.stir(poller, `${RELIST_TIMERS.ended}/${info.podUid}`, info.podUid);
  const over = draftOfRecord(record);
  over.info = info;
  over.value = value;
  over.shell = null;
  over.listening = [];
  over.process = '';
  over.wakesAtUs = 0;
  over.endsWith = -1;
  over.stopping = [];
  over.followers = [];
  const alone = dropCallers(killCommands(state, id, context), ({ container }) => container === id, context);
  const next = draftOf(withContainer(alone, over));
  next.usage = withEnded(state, record, atUs);
  if (troubles.size > 0) next.troubles = troubles.without(record.process);
  return withoutReader(markProbesStale(withoutProbes(next, id), info.podUid), record.process);
}

/** Nobody probes a container that has ended. */
function withoutProbes(state: RuntimeState, container: string): RuntimeState {
  let { probes } = state;
  for (const [key, probe] of state.probes) if (probe.container === container) probes = probes.without(key);
  if (probes === state.probes) return state;
  const next = draftOf(state);
  next.probes = probes;
  return next;
}
