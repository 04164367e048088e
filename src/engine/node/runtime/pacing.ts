/** Gives the work of a container's shell its time, and throttles loops that overload the simulation. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Context } from '../../sim/part.ts';
import { RELIST_TIMERS } from '../../wires/cri.ts';
import { draftOfRecord } from './draft.ts';
import type { Output } from '../../shell/host.ts';
import type { CallBudget, ContainerRecord, RuntimeState } from './types.ts';

/** To fork, execute and reap a small program. It only matters in a tight loop, and is left out elsewhere. */
const PROCESS_START_IN_US = 5_000;
/** A tight loop is this many calls in a row, each within `TIGHT_IN_US` of the one before. */
const TIGHT_CALLS = 10;
const TIGHT_IN_US = 100_000;

const UNUSED: CallBudget = { spentUntilUs: 0, nextWarningUs: 0, lastCallUs: 0, callsInRow: 0 };

const STEP_IN_US = 50;
const LOG_BYTE_IN_US = 4;
const LOG_LINE_IN_US = 250;
/** An ordinary turn of a script stays below these, and its time is part of the sleep or call that follows. */
const FREE_STEPS = 100;
const FREE_LOG_IN_US = 15_000;

/** The share of a node's call budget that each takes. A sleep costs the engine far less than a request. */
const COSTS_IN_US = {
  call: 1_000_000 / LIMITS.programCallsPerSecond,
  sleep: 100_000 / LIMITS.programCallsPerSecond,
} as const;
const BURST_IN_US = 1_000_000;
const WARN_EVERY_IN_US = 600_000_000;

const lengthOf = (output: readonly Output[]): number =>
  output.reduce((sum, { text }) => sum + text.length, 0);

/** How long a turn of the shell keeps it busy, given its steps and what it logged. */
export function busyTimeInUs(steps: number, logged: readonly Output[]): number {
  const lines = logged.reduce((sum, { text }) => sum + text.split('\n').length - 1, 0);
  const loggingInUs = lengthOf(logged) * LOG_BYTE_IN_US + lines * LOG_LINE_IN_US;
  return Math.max(0, steps - FREE_STEPS) * STEP_IN_US + Math.max(0, loggingInUs - FREE_LOG_IN_US);
}

/** The start of the output, and a notice in place of the rest. Earlier output has taken `used` of the limit. */
export function truncateOutput(output: readonly Output[], lengthMax: number, used = 0): readonly Output[] {
  let room = lengthMax - used;
  if (lengthOf(output) <= room) return output;
  const kept = output.flatMap(({ stream, text }) => {
    const piece = text.slice(0, Math.max(0, room));
    room -= text.length;
    return piece === '' ? [] : [{ stream, text: room < 0 ? `${piece}\n` : piece }];
  });
  return [...kept, { stream: 'stderr', text: `(output cut off at ${describeLimit(lengthMax, 'bytes')})\n` }];
}

/**
 * Charges a call or sleep that is due after `afterInUs` to the node's budget, which the busy containers share
 * equally. `delayInUs` is the time to start the program, or the longer wait of a container that has used
 * up its share. The kubelet reports such a wait.
 */
export function throttle(
  state: RuntimeState,
  record: ContainerRecord,
  what: keyof typeof COSTS_IN_US,
  afterInUs: number,
  context: Context,
): { readonly record: ContainerRecord; readonly delayInUs: number } {
  if (what === 'sleep' && afterInUs >= TIGHT_IN_US) return { record, delayInUs: 0 };
  const { id, podUid, name } = record.info;
  const budget = { ...(record.budget ?? UNUSED) };
  const dueUs = context.nowUs + afterInUs;
  if (what === 'call') {
    budget.callsInRow = dueUs - budget.lastCallUs < TIGHT_IN_US ? budget.callsInRow + 1 : 1;
    budget.lastCallUs = dueUs;
  }
  const startInUs =
    what === 'call' && budget.callsInRow > TIGHT_CALLS ? context.work(PROCESS_START_IN_US) : 0;
  const sharers = 1 + countOthersBusy(state, id, context.nowUs);
  budget.spentUntilUs = Math.max(budget.spentUntilUs, dueUs) + Math.ceil(sharers * COSTS_IN_US[what]);
  const waitInUs = budget.spentUntilUs - dueUs - BURST_IN_US;
  if (waitInUs > startInUs && context.nowUs >= budget.nextWarningUs) {
    budget.nextWarningUs = context.nowUs + WARN_EVERY_IN_US;
    for (const kubelet of state.pollers)
      context.stir(kubelet, `${RELIST_TIMERS.throttled}/${id}`, `${podUid}/${name}`);
  }
  const next = draftOfRecord(record);
  next.budget = budget;
  return { record: next, delayInUs: Math.max(startInUs, waitInUs) };
}

function countOthersBusy(state: RuntimeState, id: string, nowUs: number): number {
  let count = 0;
  for (const { info, budget } of state.containers.values())
    if (info.id !== id && budget !== null && budget.spentUntilUs > nowUs) count += 1;
  return count;
}
