/** The pause container of a sandbox as a process that can be seen and ended. Only where the world has those who make processes; CRI-O needs none, as pinns holds the namespaces. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import { RELIST_TIMERS } from '../../wires/cri.ts';
import type { ServerConfig } from '../../wires/program.ts';
import { draftOfSandbox, movedTo, withSandbox } from './draft.ts';
import { move, sandboxChart } from './runtime.chart.ts';
import { addressOf } from './container-env.ts';
import type { RuntimeState, Sandbox } from './types.ts';

/** Begins it for a sandbox that has its network now. */
export function withPause(state: RuntimeState, sandbox: Sandbox, context: Context): Sandbox {
  const { below, kernel, machine } = state;
  if (below === undefined || below.runtime === 'cri-o' || kernel === '') return sandbox;
  const { id: containerId, namespace, name, names } = sandbox;
  const container = `${namespace}/${name}/pause`;
  const taken = new Set([...state.sandboxes.values()].map(({ pause }) => pause));
  const first = `process/${machine}/${container}`;
  let id = first;
  for (let n = 2; taken.has(id); n += 1) id = `${first}~${n}`;
  const config: ServerConfig = {
    does: 'serve',
    container,
    containerId,
    kernel,
    machine,
    runtime: context.self,
    address: addressOf(sandbox),
    hostname: names.hostname,
    argv: ['/pause'],
    resolver: 'glibc',
    resolvConf: '',
    hosts: '',
    listeners: [],
    files: {},
    isGraceful: false,
  };
  context.launch({ id, kind: 'process', config, links: [{ peer: kernel, wire: 'syscall' }] });
  const next = draftOfSandbox(sandbox);
  next.pause = id;
  return next;
}

/** The sandbox is not ready any more; its containers run on, and its network stays until the kubelet has it taken away. */
export function loseSandbox(state: RuntimeState, sandbox: Sandbox, context: Context): RuntimeState {
  if (sandbox.value !== 'Ready') return state;
  const value = move(context, sandboxChart, `${sandbox.namespace}/${sandbox.name}`, sandbox.value, 'stop');
  for (const poller of state.pollers)
    context.stir(poller, `${RELIST_TIMERS.ended}/${sandbox.podUid}`, sandbox.podUid);
  return withSandbox(state, movedTo(sandbox, value));
}

/** A process has ended: it may have been a pause container. */
export function pauseEnded(state: RuntimeState, process: PartId, context: Context): RuntimeState {
  const sandbox = [...state.sandboxes.values()].find(({ pause }) => pause === process);
  return sandbox === undefined ? state : loseSandbox(state, sandbox, context);
}
