/** Memory and storage limits of containers and Pods, as cgroups enforce them and as the kubelet measures them. */
import { usedBytes } from '../../os/files/tree.ts';
import type { Context } from '../../sim/part.ts';
import { type DiskUsage, RELIST_TIMERS } from '../../wires/cri.ts';
import { PROGRAM_TIMERS } from '../../wires/program.ts';
import { answerDone, answerError, answerMissing, withContainer } from './answers.ts';
import type { Call, ContainerRecord, Reply, RuntimeState } from './types.ts';
import { memoryHeadroomOf, memoryLimitOf, memoryOf, tmpfsBytesOf } from './usage.ts';

/** `runc init` runs inside the new cgroup and needs about this much. */
const RUNC_INIT_IN_BYTES = 2 * 2 ** 20;

export const runcError = (why: string): string =>
  `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ${why}`;

/** Why runc cannot start a process under a memory limit, if it cannot. */
export function tinyLimitError(limitInBytes = 0): string | undefined {
  return limitInBytes > 0 && limitInBytes < RUNC_INIT_IN_BYTES
    ? 'container init was OOM-killed (memory limit too low?)'
    : undefined;
}

/** Reports a container's memory usage to the kubelet's eviction manager. */
export function reportMemory(
  state: RuntimeState,
  { info }: ContainerRecord,
  bytes: number,
  context: Context,
): void {
  for (const poller of state.pollers)
    context.stir(poller, `${RELIST_TIMERS.memory}/${info.id}`, `${info.podUid}/${info.id}/${bytes}`);
}

/** Accounts for files that a container has just written: on disk, or in memory if they are on a tmpfs. */
export function chargeForFiles(
  before: RuntimeState,
  state: RuntimeState,
  record: ContainerRecord,
  context: Context,
): void {
  const { id, name, podUid } = record.info;
  const { measuredPaths } = record.spec;
  if (measuredPaths !== undefined) {
    const volumes = measuredPaths.map((path) => [path, usedBytes(state.disk, path)] as const);
    const usage: DiskUsage = {
      podUid,
      bytes: Object.fromEntries([[name, usedBytes(record.layer)], ...volumes]),
    };
    for (const poller of state.pollers)
      context.stir(poller, `${RELIST_TIMERS.disk}/${id}`, JSON.stringify(usage));
  }
  const growth = tmpfsBytesOf(state, record) - tmpfsBytesOf(before, record);
  if (growth === 0) return;
  const used = memoryOf(state, record);
  if (growth > 0 && used > memoryLimitOf(state, record))
    context.timer({ name: `oom/${id}`, afterInUs: 500, data: { step: 'oom', container: id } });
  else reportMemory(state, record, used, context);
}

/** The check against current usage is the kubelet's upstream, which reads the cgroups itself. */
function shrinkError(state: RuntimeState, record: ContainerRecord, call: Call<'UpdateContainerResources'>) {
  const { memoryLimitInBytes: limit = 0, podMemoryLimitInBytes: podLimit = 0 } = call.resources;
  let podUsage = 0;
  for (const other of state.containers.values())
    if (other.info.sandbox === record.info.sandbox && other.info.state === 'RUNNING')
      podUsage += memoryOf(state, other);
  if (podLimit > 0 && podLimit !== record.spec.podMemoryLimitInBytes && podUsage >= podLimit)
    return `attempting to set pod memory limit (${podLimit}) below current usage (${podUsage})`;
  const used = memoryOf(state, record);
  return limit > 0 && limit !== record.spec.memoryLimitInBytes && used >= limit
    ? `attempting to set container "${record.info.name}" memory limit (${limit}) below current usage (${used})`
    : undefined;
}

export function updateContainerResources(
  state: RuntimeState,
  call: Call<'UpdateContainerResources'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const record = state.containers.get(call.container);
  if (!record) {
    answerMissing(context, reply, 'container', call.container);
    return state;
  }
  const error = shrinkError(state, record, call);
  if (error !== undefined) {
    answerError(context, reply, 'FailedPrecondition', `cannot decrease memory limits: ${error}`);
    return state;
  }
  answerDone(context, reply, 12_000);
  const resized = { ...record, spec: { ...record.spec, ...call.resources } };
  if (resized.process !== '') {
    const limits = {
      cpuLimitInCores: resized.spec.cpuLimitInCores,
      roomInBytes: memoryHeadroomOf(state, resized),
    };
    context.stir(resized.process, PROGRAM_TIMERS.resized, JSON.stringify(limits));
  }
  return withContainer(state, resized);
}
