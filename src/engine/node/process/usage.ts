import type { Context } from '../../sim/part.ts';
import { type ServerConfig, USAGE_TIMER } from '../../wires/program.ts';
import { usedInUs } from './cpu-quota.ts';
import type { ServerState } from './types.ts';

/** A request that waits for another server, with its buffers. */
const REQUEST_IN_BYTES = 65_536;

/** Tells what a look at the cgroup of this process would show. */
export function reportUsage(config: ServerConfig, state: ServerState, context: Context): void {
  const cpuInUs = usedInUs(state.effort, config.cpuLimitInCores ?? 0, context.nowUs);
  const memoryInBytes = state.storeInBytes + state.open.size * REQUEST_IN_BYTES;
  context.stir(config.runtime, `${USAGE_TIMER}/${context.self}`, `${Math.round(cpuInUs)} ${memoryInBytes}`);
}
