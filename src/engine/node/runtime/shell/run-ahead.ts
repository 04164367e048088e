/** Runs the shell of a command: ahead of the clock for hooks and probes, and turn by turn for `kubectl exec`. */
import { LIMITS } from '../../../../base/limits.ts';
import type { ExternalCall, Output, ShellHost } from '../../../shell/host.ts';
import { runShell, type Shell, statusOf } from '../../../shell/shell.ts';

export interface CommandProgress {
  readonly shell: Shell;
  readonly output: readonly Output[];
  readonly notices: readonly string[];
  readonly calls: readonly ExternalCall[];
  readonly cancelledCalls: readonly number[];
  readonly tookInUs: number;
  readonly steps: number;
  readonly end:
    | { readonly kind: 'exit' | 'prompt'; readonly code: number }
    /** It waits in simulated time: for a call, or until `wakeAtUs`. */
    | { readonly kind: 'waiting'; readonly wakeAtUs: number }
    | { readonly kind: 'cut-off' };
}

const TURNS_MAX = 1000;
const WRITES_MAX = 1000;

/**
 * Runs until the shell ends or waits for a call, and cuts it off after `limitInUs`. With `isRealTime` it stops at
 * its first pause instead, so that it sees what other processes do meanwhile.
 */
export function runAhead(
  from: Shell,
  host: ShellHost,
  limitInUs: number,
  isRealTime = false,
): CommandProgress {
  const output: Output[] = [];
  const notices: string[] = [];
  const cancelledCalls: number[] = [];
  let [shell, tookInUs, steps] = [from, 0, 0];
  for (
    let turns = 0;
    turns < TURNS_MAX && output.length < WRITES_MAX && steps < LIMITS.shellSteps;
    turns += 1
  ) {
    const turn = runShell(shell, { ...host, nowUs: host.nowUs + tookInUs });
    const { pause, calls } = turn;
    shell = turn.shell;
    steps += turn.steps;
    for (const piece of turn.output) output.push(piece);
    notices.push(...turn.notices);
    cancelledCalls.push(...turn.cancelledCalls);
    const progress = { shell, output, notices, calls, cancelledCalls, tookInUs, steps };
    if (pause.kind === 'exit' && pause.endedJobs)
      notices.push('background jobs end with the command that started them');
    if (pause.kind === 'exit') return { ...progress, end: { kind: 'exit', code: pause.code } };
    if (pause.kind === 'prompt') {
      if (shell.tasks.some(({ job, isDone }) => job && !isDone))
        notices.push('background jobs run only while a command is running, and cannot use the network');
      return { ...progress, end: { kind: 'prompt', code: statusOf(shell) } };
    }
    if (isRealTime || shell.calls.size > 0)
      return { ...progress, end: { kind: 'waiting', wakeAtUs: pause.wakeAtUs } };
    tookInUs = pause.wakeAtUs - host.nowUs;
    if (tookInUs > limitInUs) break;
  }
  const end = { kind: 'cut-off' } as const;
  return {
    shell,
    output,
    notices,
    calls: [],
    cancelledCalls,
    steps,
    tookInUs: Math.min(tookInUs, limitInUs),
    end,
  };
}
