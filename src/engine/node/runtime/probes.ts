/**
 * Predicts the results of probes, and tells the kubelet only when one changes. Where a result cannot be
 * predicted, it tells the kubelet to run the probe.
 */
import { commandTimedOut } from '../../os/net/prober.ts';
import type { Context } from '../../sim/part.ts';
import type { CriFile, CriTarget, ProbeResult } from '../../wires/cri.ts';
import type { ProgramResult } from '../../wires/program.ts';
import { answer, answerDone, answerMissing, withContainer } from './answers.ts';
import { outputTextOf } from './command-cancellation.ts';
import { commandIn, EXEC_IN_US, FOR_EVER_IN_US, missingProgram } from './commands.ts';
import { draftOf, markProbesStale } from './draft.ts';
import { type Files, mountsHostPath, readFile } from './files.ts';
import { type AccessLogLine, isSelfContained, predictNetworkProbe } from './probe-connections.ts';
import { refreshPrograms, servesFiles } from './program-parts.ts';
import { logProbeRequests } from './server-logs.ts';
import { containerHostOf } from './shell/host.ts';
import { logNotices } from './execution.ts';
import { runAhead } from './shell/run-ahead.ts';
import { filesOf } from './container-env.ts';
import type { Call, ContainerRecord, ProbeWatch, Reply, RuntimeState } from './types.ts';
import { withDisk } from './volumes.ts';

const CONNECT_IN_US = 700;

interface Prediction {
  readonly result: ProbeResult;
  readonly tookInUs: number;
  /** The gaps that its command met. */
  readonly notices?: readonly string[];
  readonly accessLog?: readonly AccessLogLine[];
}

const mustRun = (rerun: 'always' | 'once'): Prediction => ({
  result: { ok: false, output: '', rerun },
  tookInUs: 0,
});

/** Commands and variables whose output changes with time or by chance. */
const VOLATILE = /\b(date|find|stat|uptime|shuf|mktemp|RANDOM|SECONDS|EPOCHSECONDS|u?random)\b/;

/** Looks at the command line, and at the scripts that it names. */
function isVolatile(command: readonly string[], files: Files): boolean {
  const line = command.join(' ');
  const paths = line.match(/\/[\w./-]+/g) ?? [];
  return VOLATILE.test(line) || paths.some((path) => VOLATILE.test(readFile(files, path) ?? ''));
}

/** Runs the command on a copy of the container's files. One that has effects has to run for real. */
function predictCommand(
  state: RuntimeState,
  record: ContainerRecord,
  command: readonly string[],
  timeoutInSeconds: number,
  context: Context,
): Prediction {
  const files = filesOf(state, record);
  const shell = commandIn(state, record, command, files, context);
  if (!shell) {
    const output = `rpc error: code = Unknown desc = ${missingProgram(command[0] ?? '')}`;
    return { result: { ok: false, output, isError: true }, tookInUs: EXEC_IN_US };
  }
  if (isVolatile(command, files)) return mustRun('always');
  const limitInUs = timeoutInSeconds > 0 ? timeoutInSeconds * 1_000_000 : FOR_EVER_IN_US;
  const host = containerHostOf(state, record, files, context, false);
  const { output, end, tookInUs, notices } = runAhead(shell, host, limitInUs);
  if (host.signals.length > 0 || files.layer !== record.layer || files.disk !== state.disk)
    return mustRun('once');
  if (end.kind === 'cut-off') return { result: commandTimedOut(command, timeoutInSeconds), tookInUs };
  if (end.kind === 'waiting') return mustRun('once');
  return {
    result: { ok: end.code === 0, output: outputTextOf(output) },
    tookInUs: EXEC_IN_US + tookInUs,
    notices,
  };
}

function predict(
  state: RuntimeState,
  record: ContainerRecord,
  target: CriTarget,
  timeoutInSeconds: number,
  context: Context,
): Prediction {
  if (target.by === 'exec') return predictCommand(state, record, target.command, timeoutInSeconds, context);
  return {
    ...predictNetworkProbe(state, record, target, timeoutInSeconds, context),
    tookInUs: CONNECT_IN_US,
  };
}

/** Answers once, or stays and reports every change. */
export function probe(
  state: RuntimeState,
  call: Call<'Probe'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const record = state.containers.get(call.container);
  if (!record || record.info.state !== 'RUNNING') {
    answerMissing(context, reply, 'container', call.container);
    return state;
  }
  const { target, timeoutInSeconds, follow } = call;
  const {
    result,
    tookInUs,
    notices = [],
    accessLog,
  } = predict(state, record, target, timeoutInSeconds, context);
  const body = { method: 'Probe' as const, id: reply.id, ...result };
  answer(context, reply, body, context.work(tookInUs), follow ? 'event' : 'answer');
  // Nobody sees the output of a probe that passes.
  const logged = logNotices(
    state,
    record,
    notices.map((notice) => `in a probe, ${notice}`),
    context,
  );
  const told = logProbeRequests(logged === record ? state : withContainer(state, logged), accessLog, context);
  if (!follow) return told;
  const next = draftOf(told);
  const watch: ProbeWatch = { container: call.container, target, timeoutInSeconds, reply, ...result };
  next.probes = state.probes.with(`${record.info.podUid}/${reply.exchange}`, watch);
  return next;
}

/** A command's network program has ended. If that may go differently next time, its probe has to run again. */
export function noteCallResult(state: RuntimeState, container: string, result: unknown): RuntimeState {
  const record = state.containers.get(container);
  if (record === undefined || state.probes.size === 0) return state;
  const isRepeatable = (result as ProgramResult | undefined)?.isLocal && isSelfContained(state, record);
  return isRepeatable ? state : markProbesStale(state, record.info.podUid);
}

/** The kubelet wrote to a volume: whoever mounts it sees the change. */
export function writeFiles(
  state: RuntimeState,
  call: Call<'WriteFiles'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  answerDone(context, reply, 300);
  return changeNodeFiles(state, call.files, context);
}

/** Writes to the node's disk, and tells the probes and servers that depend on those files. */
export function changeNodeFiles(
  state: RuntimeState,
  files: readonly CriFile[],
  context: Context,
): RuntimeState {
  let next = withDisk(state, files);
  for (const { container } of state.probes.values()) {
    const record = state.containers.get(container);
    if (record && files.some(([path]) => mountsHostPath(record.spec.mounts ?? [], path)))
      next = markProbesStale(next, record.info.podUid);
  }
  for (const record of state.containers.values())
    if (servesFiles(record) && files.some(([path]) => mountsHostPath(record.spec.mounts ?? [], path)))
      refreshPrograms(next, record.info.podUid, context);
  return next;
}

/** Predicts the probes of Pods in which something has changed, and reports the results that differ. */
export function probeAgain(state: RuntimeState, context: Context): RuntimeState {
  if (state.touched.length === 0) return state;
  const next = draftOf(state);
  next.touched = [];
  const requests: AccessLogLine[] = [];
  for (const uid of state.touched) {
    for (const [key, watch] of state.probes.range(`${uid}/`, `${uid}/\uffff`)) {
      const record = state.containers.get(watch.container);
      if (!record) continue;
      const { container, target, timeoutInSeconds, reply } = watch;
      const { result, accessLog = [] } = predict(state, record, target, timeoutInSeconds, context);
      const isSame = result.ok === watch.ok && result.output === watch.output && result.rerun === watch.rerun;
      if (isSame && result.rerun !== 'once') continue;
      answer(context, reply, { method: 'Probe', id: reply.id, ...result }, 0, 'event');
      next.probes = next.probes.with(key, { container, target, timeoutInSeconds, reply, ...result });
      requests.push(...accessLog);
    }
  }
  return logProbeRequests(next, requests, context);
}
