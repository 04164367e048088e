/** The working context for handling one delivery: the fixed inputs, and the traffic state as it changes. */
import type { EventId } from '../../../../../protocol/ids.ts';
import type { Context } from '../../../../sim/part.ts';
import type { ContainerInfo } from '../container-info.ts';
import type { Syscall } from '../../../../wires/syscall.ts';
import type { Flags } from '../flags.ts';
import type { RoutingTable } from '../table/types.ts';
import type { Phase, Traffic } from './types.ts';

export interface Dispatch {
  readonly config: ContainerInfo;
  readonly flags: Flags;
  readonly table: RoutingTable;
  readonly context: Context;
  readonly phase: Phase;
  /** Its fields are set anew; what they refer to is never edited. */
  readonly traffic: { -readonly [F in keyof Traffic]: Traffic[F] };
}

/** Written out, since that is the fast way to copy. */
export function draftOf(traffic: Traffic): Dispatch['traffic'] {
  const { passages, askers, pool, turns, answers, shares, opened, latest, counts } = traffic;
  return { passages, askers, pool, turns, answers, shares, opened, latest, counts };
}

/** Asks the kernel below for something. `exchange`: the client's request that it answers. */
export function call(
  { kernel }: ContainerInfo,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
  { exchange = 0, afterInUs = 0 }: { readonly exchange?: EventId; readonly afterInUs?: number } = {},
): void {
  context.send({ to: kernel, wire: 'syscall', verb, label, body, role: 'event', exchange, afterInUs });
}

export function closeSocket({ config, context }: Dispatch, socket: string): void {
  call(config, { call: 'close', socket }, 'close', socket, context);
}
