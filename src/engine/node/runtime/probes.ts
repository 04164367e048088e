/** Probes: commands in a container and connections to it, of which only what changes is told. */
import type { Context } from '../../sim/part.ts';
import type { Clock } from '../../os/http-servers/http-text.ts';
import type { CriTarget } from '../../wires/cri.ts';
import { WORK_IN_US } from '../../wires/program.ts';
import { answer, answerDone, answerMissing } from './answers.ts';
import { outputTextOf } from './command-cancellation.ts';
import { commandIn, EXEC_IN_US, FOR_EVER_IN_US, missingProgram } from './commands.ts';
import { draftOf, markProbesStale } from './draft.ts';
import { mountsHostPath } from './files.ts';
import { refreshPrograms, servesFiles } from './program-parts.ts';
import { runToEnd } from './shell.ts';
import { filesOf, listenerOf, requestPodPort, processEnvOf } from './container-env.ts';
import type { Call, ContainerRecord, ProbeWatch, Reply, RuntimeState } from './types.ts';
import { withDisk } from './volumes.ts';

const CONNECT_IN_US = 700;

const address = (host: string, port: number) => `${host}:${port}`;

/** Whether what listens on a port needs longer than the time given, because a person paused or slowed it. The kernel below it takes connections all the same. */
function answersLate(
  state: RuntimeState,
  record: ContainerRecord,
  port: number,
  timeoutInSeconds: number,
): boolean {
  const found = state.troubles.size === 0 ? undefined : listenerOf(state, record, port);
  const trouble = state.troubles.get(found?.container.process ?? '');
  if (found === undefined || trouble === undefined) return false;
  const workInUs = WORK_IN_US[found.listener.site.kind] * trouble.slow;
  return trouble.isPaused || (timeoutInSeconds > 0 && workInUs > timeoutInSeconds * 1_000_000);
}

/** What a connection finds, in the words of Go's http and net packages. */
function connect(
  state: RuntimeState,
  record: ContainerRecord,
  target: Exclude<CriTarget, { by: 'exec' }>,
  timeoutInSeconds: number,
  clock: Clock,
): string {
  const { host, port } = target;
  const answered = requestPodPort(state, record, port, target.by === 'http' ? target.path : '/', clock);
  const isLate = answersLate(state, record, port, timeoutInSeconds);
  const refused = `dial tcp ${address(host, port)}: connect: connection refused`;
  if (target.by === 'tcp') return answered ? '' : refused;
  if (target.by === 'grpc')
    return answered && !isLate
      ? ''
      : `timeout: failed to connect service "${address(host, port)}" within ${timeoutInSeconds}s: context deadline exceeded`;
  const scheme = target.scheme.toLowerCase();
  const url = `Get "${scheme}://${address(host, port)}${target.path}": `;
  if (!answered) return url + refused;
  if (isLate) return `${url}context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
  if (answered.code === 0) return `${url}EOF`;
  return answered.code >= 400 ? `HTTP probe failed with statuscode: ${answered.code}` : '';
}

/** One try. What a probing command writes to files is not kept. */
function tryTarget(
  state: RuntimeState,
  record: ContainerRecord,
  target: CriTarget,
  timeoutInSeconds: number,
  context: Context,
): { readonly ok: boolean; readonly output: string; readonly tookInUs: number } {
  if (target.by !== 'exec') {
    const output = connect(state, record, target, timeoutInSeconds, {
      nowUs: context.nowUs,
      epochSeconds: context.epochSeconds,
    });
    return { ok: output === '', output, tookInUs: CONNECT_IN_US };
  }
  const files = filesOf(state, record);
  const process = commandIn(state, record, target.command, files, context);
  if (!process) return { ok: false, output: missingProgram(target.command[0] ?? ''), tookInUs: EXEC_IN_US };
  const own = processEnvOf(state, record, context);
  let waitsInVain = false;
  const get = (port: number, path: string) => {
    waitsInVain ||= answersLate(state, record, port, timeoutInSeconds);
    return own.get(port, path);
  };
  const around = { ...own, get, canCall: false };
  const limitInUs = timeoutInSeconds > 0 ? timeoutInSeconds * 1_000_000 : FOR_EVER_IN_US;
  const { output, end, tookInUs } = runToEnd(process, files, around, limitInUs);
  if (end === null || 'call' in end || waitsInVain)
    return {
      ok: false,
      output: `command timed out: "${target.command.join(' ')}" timed out after ${timeoutInSeconds}s`,
      tookInUs,
    };
  return { ok: end.code === 0, output: outputTextOf(output), tookInUs: EXEC_IN_US + tookInUs };
}

/** Tries once, or stays and tells of every change. */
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
  const { ok, output, tookInUs } = tryTarget(state, record, target, timeoutInSeconds, context);
  const body = { method: 'Probe' as const, id: reply.id, ok, output };
  answer(context, reply, body, context.work(tookInUs), follow ? 'event' : 'answer');
  if (!follow) return state;
  const next = draftOf(state);
  const watch: ProbeWatch = { container: call.container, target, timeoutInSeconds, reply, ok, output };
  next.probes = state.probes.with(`${record.info.podUid}/${reply.exchange}`, watch);
  return next;
}

/** The kubelet wrote to a volume: whoever mounts it sees the change. */
export function writeFiles(
  state: RuntimeState,
  call: Call<'WriteFiles'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  answerDone(context, reply, 300);
  let next = withDisk(state, call.files);
  for (const { container } of state.probes.values()) {
    const record = state.containers.get(container);
    if (record && call.files.some(([path]) => mountsHostPath(record.spec.mounts ?? [], path)))
      next = markProbesStale(next, record.info.podUid);
  }
  for (const record of state.containers.values())
    if (servesFiles(record) && call.files.some(([path]) => mountsHostPath(record.spec.mounts ?? [], path)))
      refreshPrograms(next, record.info.podUid, context);
  return next;
}

/** Tries the probes of Pods in which something changed, and tells whoever waits for another answer. */
export function probeAgain(state: RuntimeState, context: Context): RuntimeState {
  if (state.touched.length === 0) return state;
  const next = draftOf(state);
  next.touched = [];
  for (const uid of state.touched) {
    for (const [key, watch] of state.probes.range(`${uid}/`, `${uid}/\uffff`)) {
      const record = state.containers.get(watch.container);
      if (!record) continue;
      const { ok, output } = tryTarget(state, record, watch.target, watch.timeoutInSeconds, context);
      if (ok === watch.ok && output === watch.output) continue;
      answer(context, watch.reply, { method: 'Probe', id: watch.reply.id, ok, output }, 0, 'event');
      next.probes = next.probes.with(key, { ...watch, ok, output });
    }
  }
  return next;
}
