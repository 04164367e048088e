/** Makes a past scheduling decision again with another request, or with tainted or cordoned nodes, or without a plugin. */
import type { Container, Pod } from '../../kube/types/pod.ts';
import type { Comparison, ComparisonQuery } from '../../protocol/addons/scheduler-plugins.ts';
import type { Decision } from '../../protocol/view-state.ts';
import type { SchedulingChanges, WhatIfRequest } from '../../protocol/what-if.ts';
import { schedulePod } from '../../scheduling/framework/cycle.ts';
import { decisionOf } from '../../scheduling/framework/decision.ts';
import { type NodeInfo, withNode } from '../../scheduling/framework/node-info.ts';
import { podInfoOf } from '../../scheduling/framework/pod-info.ts';
import { profileOf } from '../../scheduling/framework/profile.ts';
import type { SchedulerState } from '../control-plane/scheduler/types.ts';
import { comparePlugin } from '../control-plane/scheduler/user-plugins/compare.ts';
import { scheduleWithPlugins } from '../control-plane/scheduler/user-plugins/user-plugins.ts';
import type { Simulator } from '../sim/simulator.ts';

const TAINT = { key: 'what-if', effect: 'NoSchedule' } as const;

function withCpu<T extends Pick<Container, 'resources'>>(owner: T, milliCpu: number): T {
  const { cpu: _cpu, ...others } = owner.resources?.requests ?? {};
  const requests = milliCpu > 0 ? { ...others, cpu: `${milliCpu}m` } : others;
  return { ...owner, resources: { ...owner.resources, requests } };
}

/** The first container gets the whole request. */
function podWithCpu(pod: Pod, milliCpu: number): Pod {
  const { containers, initContainers = [], overhead: { cpu: _cpu, ...overhead } = {} } = pod.spec;
  const spec = {
    ...withCpu(pod.spec, 0),
    overhead,
    containers: containers.map((container, i) => withCpu(container, i === 0 ? milliCpu : 0)),
    initContainers: initContainers.map((container) => withCpu(container, 0)),
  };
  return { ...pod, spec };
}

function changedNode(info: NodeInfo, { tainted, cordoned }: SchedulingChanges): NodeInfo {
  const [isTainted, isCordoned] = [tainted.includes(info.name), cordoned.includes(info.name)];
  if (info.node === null || !(isTainted || isCordoned)) return info;
  const { taints = [], unschedulable = false } = info.node.spec;
  const spec = {
    ...info.node.spec,
    taints: isTainted ? [...taints, TAINT] : taints,
    unschedulable: unschedulable || isCordoned,
  };
  return withNode(info, { ...info.node, spec });
}

export type PastDecision = SchedulerState['decision'];

/** `simulator` is at the start of the decision. Null if the scheduler has made none. */
export function pastDecisionOf(simulator: Simulator, scheduler: WhatIfRequest['scheduler']): PastDecision {
  const state = simulator.states[simulator.indexOf(scheduler)] as SchedulerState;
  return state.cycle?.decision ?? state.decision;
}

/** Null if that scheduler is not running, or does not have the plugin. */
export function pluginComparisonOf(simulator: Simulator, query: ComparisonQuery): Comparison | null {
  const state =
    simulator.kindOf(query.scheduler) === 'kube-scheduler'
      ? simulator.states[simulator.indexOf(query.scheduler)]
      : undefined;
  const nowInMs = simulator.config.epochSeconds * 1000 + Math.floor(query.atUs / 1000);
  return state ? comparePlugin(state as SchedulerState, query, nowInMs) : null;
}

export function whatIfDecisionOf(original: PastDecision, request: SchedulingChanges): Decision | null {
  if (original === null) return null;
  const { pod, snapshot, attempt, startedAtUs, tied, chosen, looked, user } = original;
  const input = {
    pod: request.milliCpu === pod.requests.milliCpu ? pod : podInfoOf(podWithCpu(pod.pod, request.milliCpu)),
    attempt,
    snapshot: { ...snapshot, nodes: snapshot.nodes.map((node) => changedNode(node, request)) },
    profile: profileOf(original.profile),
    startIndex: looked[0] ?? 0,
    nowUs: startedAtUs,
    // The same draw as before, so that an unchanged tie has the same winner.
    draw: () => (Math.max(0, tied.indexOf(chosen)) + 0.5) / Math.max(1, tied.length),
  };
  return decisionOf(user === undefined ? schedulePod(input) : scheduleWithPlugins(input, user.env));
}
