/** The motions from the kubelet's watch event to the status that says how the start went. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { hasProblem, type Motion } from './motion.ts';
import { type PodLife, requestBehind } from './pod-lives.ts';
import { podRecordOf } from './pod-record.ts';

const CALLS: ReadonlySet<string> = new Set(['RunPodSandbox', 'PullImage', 'StartContainer']);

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

export function kubeletMotions(trace: TraceWindow, life: PodLife): readonly Motion[] {
  const delivery = life.hops.find(({ role, to }) => role === 'event' && to.startsWith('kubelet/'));
  if (delivery === undefined) return [];
  const node = delivery.to.slice('kubelet/'.length);
  const motions: Motion[] = [
    { kind: 'deliver', fromUs: delivery.atUs, untilUs: delivery.dueAtUs, event: delivery.id, node },
  ];
  const result = life.writes.find(
    ({ pod }) => pod.status?.phase !== 'Pending' || hasProblem(podRecordOf(pod)),
  );
  const report = result && requestBehind(trace, result.event);
  for (const call of firstCallsOf(life)) {
    const answer = trace.answerOf(call.id);
    if (answer !== undefined && call.atUs < (report?.atUs ?? Number.POSITIVE_INFINITY))
      motions.push(callMotion(life, call, answer));
  }
  if (result === undefined || report?.from !== delivery.to) return motions;
  const span = { fromUs: report.atUs, untilUs: result.event.atUs, event: report.id };
  return [...motions, { kind: 'status', ...span, record: podRecordOf(result.pod) }];
}
