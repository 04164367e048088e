/** Tracks the CPU time that a server has used, and how its container's CPU limit throttles it. */

/**
 * What a server has worked, and how its container's CPU limit holds it back. Nothing ticks: times and sums are enough to know either at any instant. Models the
 * bandwidth control of Linux (CFS): a quota for each period of 100 ms, in which nothing more runs once it is used up.
 */
const PERIOD_IN_US = 100_000;

export interface CpuAccount {
  /** CPU time of all answers that were begun. */
  readonly begunInUs: number;
  /** When the quota will be whole again, if nothing more is asked. */
  readonly wholeAtUs: number;
}

export const EMPTY_CPU_ACCOUNT: CpuAccount = { begunInUs: 0, wholeAtUs: 0 };

/** How long work that is due has to wait for its quota. */
function lateBy(wholeAtUs: number, nowUs: number): number {
  return Math.max(0, wholeAtUs - nowUs - PERIOD_IN_US);
}

/** Work of `workInUs` begins; `cores` is the limit, 0 for none. `waitInUs` is what throttling adds to it. */
export function withWork(
  { begunInUs, wholeAtUs }: CpuAccount,
  workInUs: number,
  cores: number,
  nowUs: number,
): { readonly effort: CpuAccount; readonly waitInUs: number } {
  const begun = begunInUs + workInUs;
  if (cores === 0) return { effort: { begunInUs: begun, wholeAtUs }, waitInUs: 0 };
  const whole = Math.max(nowUs, wholeAtUs) + workInUs / cores;
  return { effort: { begunInUs: begun, wholeAtUs: whole }, waitInUs: lateBy(whole, nowUs) };
}

/** CPU time used up to now: what still waits for its quota has used none. */
export function usedInUs({ begunInUs, wholeAtUs }: CpuAccount, cores: number, nowUs: number): number {
  return begunInUs - lateBy(wholeAtUs, nowUs) * cores;
}
