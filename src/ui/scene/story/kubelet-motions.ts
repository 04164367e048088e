/** The motions from the kubelet's watch event to the status that says how the start went. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { arrivalAt } from './arrival.ts';
import { hasProblem, type Motion } from './motion.ts';
import { nodeOf, type PodLife, type PodWrite, requestBehind } from './pod-lives.ts';
import { podRecordOf } from './pod-record.ts';

const CALLS: ReadonlySet<string> = new Set(['RunPodSandbox', 'PullImage', 'StartContainer']);
const SIGKILL_EXIT_CODE = 137;

function wasKilled(writes: PodLife['writes'], container: string, stoppedAtUs: number): boolean {
  const { status } = writes.find(({ event }) => event.atUs > stoppedAtUs)?.pod ?? {};
  const { state, lastState } = status?.containerStatuses?.find(({ name }) => name === container) ?? {};
  return (state?.terminated ?? lastState?.terminated)?.exitCode === SIGKILL_EXIT_CODE;
}

function callMotion({ writes }: PodLife, call: HopEvent, answer: HopEvent): Motion {
  const facts = {
    fromUs: call.atUs,
    untilUs: answer.dueAtUs,
    event: call.id,
    runtime: call.to.split('/')[0] ?? '',
    hasFailed: answer.verb !== 'ok',
  };
  if (call.verb === 'RunPodSandbox') {
    const ip = writes.find(({ pod }) => pod.status?.podIP)?.pod.status?.podIP ?? '';
    return { kind: 'sandbox', ...facts, ip };
  }
  const container = call.label.split('/').at(-1) ?? '';
  if (call.verb === 'StartContainer') return { kind: 'start', ...facts, container };
  if (call.verb === 'StopContainer')
    return { kind: 'stop', ...facts, container, wasKilled: wasKilled(writes, container, answer.atUs) };
  const { containers, initContainers = [] } = writes[0].pod.spec;
  const image = [...initContainers, ...containers].find(({ name }) => name === container)?.image ?? '';
  return { kind: 'pull', ...facts, image };
}

/** The first of each CRI call. Retries show nothing new. */
export function firstCallsOf({ hops }: PodLife): readonly HopEvent[] {
  const calls = hops.filter(
    ({ wire, role, verb }) => wire === 'cri' && role === 'request' && CALLS.has(verb),
  );
  return calls.filter(
    (call) => calls.find((one) => one.verb === call.verb && one.label === call.label) === call,
  );
}

/** Empty until the runtime has answered. */
export function callMotions(trace: TraceWindow, life: PodLife, call: HopEvent): readonly Motion[] {
  const answer = trace.answerOf(call.id);
  return answer === undefined ? [] : [callMotion(life, call, answer)];
}

/** The first StopContainer among `hops`. */
export function stopMotions(trace: TraceWindow, life: PodLife, hops: readonly HopEvent[]): readonly Motion[] {
  const call = hops.find(({ verb }) => verb === 'StopContainer');
  return call === undefined ? [] : callMotions(trace, life, call);
}

/** Empty unless the Pod's kubelet made the write. */
export function statusMotions(
  trace: TraceWindow,
  life: PodLife,
  write: PodWrite | undefined,
): readonly Motion[] {
  const report = write && requestBehind(trace, write.event);
  if (write === undefined || report?.from !== `kubelet/${nodeOf(life)}`) return [];
  const span = { fromUs: report.atUs, untilUs: write.event.atUs, event: report.id };
  return [{ kind: 'status', ...span, record: podRecordOf(write.pod) }];
}

export function kubeletMotions(trace: TraceWindow, life: PodLife): readonly Motion[] {
  const node = nodeOf(life);
  const kubelet = `kubelet/${node}`;
  const reaction = life.hops.find(({ from }) => from === kubelet);
  const arrival = arrivalAt(trace, kubelet, life.hops, reaction);
  if (arrival === undefined) return [];
  const result = life.writes.find(
    ({ pod }) => pod.status?.phase !== 'Pending' || hasProblem(podRecordOf(pod)),
  );
  const report = result && requestBehind(trace, result.event);
  const calls = firstCallsOf(life).filter(({ atUs }) => atUs < (report?.atUs ?? Number.POSITIVE_INFINITY));
  return [
    { kind: 'deliver', ...arrival, node },
    ...calls.flatMap((call) => callMotions(trace, life, call)),
    ...statusMotions(trace, life, result),
  ];
}
