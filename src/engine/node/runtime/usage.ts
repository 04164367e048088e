/**
 * What containers use, read when somebody asks. Nothing is counted ahead of time: what a program does by itself follows from how long it runs, and servers are asked for
 * what they did for others. Models container_stats_list.go, and the cgroups behind it.
 */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { type Load, NODE_LOAD } from '../../os/catalogue.ts';
import { usedBytes } from '../../os/files/tree.ts';
import type { Context } from '../../sim/part.ts';
import type { CriContainerStats } from '../../wires/cri.ts';
import { OUT_OF_MEMORY, PROGRAM_TIMERS } from '../../wires/program.ts';
import { answer } from './answers.ts';
import { draftOf } from './draft.ts';
import { loadOf, loadOfPart } from './idle-load.ts';
import { argvOf } from './programs.ts';
import { imageOfContainer } from './container-env.ts';
import { CATALOGUE, type ContainerRecord, type Reply, type RuntimeState, type Usage } from './types.ts';

export const NO_USAGE: Usage = { served: SortedMap.empty(), endedInUs: 0 };

/** Servers answer at once; the files of a cgroup take this long to read. */
const READ_IN_US = 2_000;
/** A runtime, its shim and the program's own start. */
const START_IN_US = 30_000;

const isRunning = ({ info }: ContainerRecord) => info.state === 'RUNNING';

/** The view state asks for the load of every container whenever one of them changes. */
const knownLoads = new WeakMap<ContainerRecord, Load>();

/** What a container uses while idle. */
function ownLoad(state: RuntimeState, record: ContainerRecord): Load {
  let load = knownLoads.get(record);
  if (load === undefined) knownLoads.set(record, (load = lookUpLoad(state, record)));
  return load;
}

function lookUpLoad(state: RuntimeState, record: ContainerRecord): Load {
  const { part, shell, memoryInBytes } = record.program ?? {};
  if (part !== undefined) return loadOfPart(part);
  const load = loadOf(state[CATALOGUE], argvOf(record.spec, imageOfContainer(state, record)), Boolean(shell));
  return memoryInBytes === undefined ? load : { ...load, memoryInBytes };
}

/** Without the work that it does for requests. */
export function ownCoresOf(state: RuntimeState, record: ContainerRecord): number {
  const { idleInMilliCores } = ownLoad(state, record);
  const { cpuLimitInCores = Number.POSITIVE_INFINITY } = record.spec;
  return Math.min(idleInMilliCores / 1000 + (record.program?.cores ?? 0), cpuLimitInCores);
}

function cpuOf(state: RuntimeState, record: ContainerRecord, nowUs: number): number {
  const cores = ownCoresOf(state, record);
  const ran = nowUs - record.info.startedAtUs;
  const forOthers = state.usage.served.get(record.process)?.cpuInUs ?? 0;
  return Math.round(START_IN_US + ran * cores + record.cpuInUs + forOthers);
}

export function memoryOf(state: RuntimeState, record: ContainerRecord): number {
  const step = record.program?.steps[record.at];
  const taken = step?.do === 'hog' && Number.isFinite(step.bytes) ? step.bytes : 0;
  const held = state.usage.served.get(record.process)?.memoryInBytes ?? 0;
  return Math.round(ownLoad(state, record).memoryInBytes + taken + held + tmpfsBytesOf(state, record));
}

/** Files in a memory-backed emptyDir count as memory of the containers that can write there. */
export function tmpfsBytesOf({ disk }: RuntimeState, { spec }: ContainerRecord): number {
  let bytes = 0;
  for (const { capacityInBytes, hostPath, readOnly } of spec.mounts ?? [])
    if (capacityInBytes !== undefined && !readOnly) bytes += usedBytes(disk, hostPath);
  return bytes;
}

/** The container's own limit, or what the other containers leave of the Pod's. Infinite without either. */
export function memoryLimitOf(state: RuntimeState, record: ContainerRecord): number {
  const own = record.spec.memoryLimitInBytes || Number.POSITIVE_INFINITY;
  let left = record.spec.podMemoryLimitInBytes;
  if (left === undefined) return own;
  for (const other of state.containers.values()) {
    const isSibling = other.info.sandbox === record.info.sandbox && other.info.id !== record.info.id;
    if (isSibling && isRunning(other) && other.endsWith !== OUT_OF_MEMORY) left -= memoryOf(state, other);
  }
  return Math.min(own, left);
}

/** What is left for a server below its container's limit; undefined without one. */
export function memoryHeadroomOf(state: RuntimeState, record: ContainerRecord): number | undefined {
  const limit = memoryLimitOf(state, record);
  return limit === Number.POSITIVE_INFINITY
    ? undefined
    : Math.max(0, limit - ownLoad(state, record).memoryInBytes);
}

function withUsage(state: RuntimeState, usage: Usage): RuntimeState {
  const next = draftOf(state);
  next.usage = usage;
  return next;
}

/** ListContainerStats: servers are asked first. */
export function listContainerStats(state: RuntimeState, reply: Reply, context: Context): RuntimeState {
  for (const { process, program } of state.containers.values())
    if (process !== '' && program?.whole === undefined) context.stir(process, PROGRAM_TIMERS.usage, '');
  context.timer({
    name: `stats/${reply.exchange}`,
    afterInUs: context.work(READ_IN_US),
    data: { step: 'stats', reply },
  });
  return state;
}

/** A server tells what it used; `from` is its part. */
export function noteUsage(state: RuntimeState, from: string, data: string): RuntimeState {
  const [cpuInUs = 0, memoryInBytes = 0] = data.split(' ').map(Number);
  const served = state.usage.served.with(from, { cpuInUs, memoryInBytes });
  return withUsage(state, { ...state.usage, served });
}

/** Every server had the time to say what it used. */
export function answerStats(state: RuntimeState, reply: Reply, context: Context): RuntimeState {
  const { usage } = state;
  const { nowUs } = context;
  const containers: CriContainerStats[] = [];
  let cpuInUs = usage.endedInUs + Math.round((nowUs * NODE_LOAD.idleInMilliCores) / 1000);
  let { memoryInBytes } = NODE_LOAD;
  for (const record of state.containers.values()) {
    const sandbox = state.sandboxes.get(record.info.sandbox);
    if (!isRunning(record) || sandbox === undefined) continue;
    const { podUid, name, startedAtUs } = record.info;
    const used = { cpuInUs: cpuOf(state, record, nowUs), memoryInBytes: memoryOf(state, record) };
    cpuInUs += used.cpuInUs;
    memoryInBytes += used.memoryInBytes;
    containers.push({
      podUid,
      namespace: sandbox.namespace,
      pod: sandbox.name,
      name,
      startedAtUs,
      ...used,
    });
  }
  const node = { cpuInUs, memoryInBytes };
  answer(context, reply, { method: 'ListContainerStats', id: reply.id, atUs: nowUs, containers, node });
  return state;
}

/** Adds an ended container's CPU time to the node's counter, so that the counter never drops. */
export function withEnded(state: RuntimeState, record: ContainerRecord, atUs: number): Usage {
  const { usage } = state;
  if (!isRunning(record)) return usage;
  const endedInUs = usage.endedInUs + cpuOf(state, record, atUs);
  const served = record.process === '' ? usage.served : usage.served.without(record.process);
  return { served, endedInUs };
}
