/**
 * Every ten seconds the kubelet looks how long the log files of its containers are. A look that would find nothing leaves no trace: the runtime's side tells when a file has
 * become too long. Models pkg/kubelet/logs/container_log_manager.go.
 */
import { timeText } from '../../../kube/notation/time.ts';
import { call } from './cri-calls.ts';
import type { Env, KubeletState } from './types.ts';

const PERIOD_IN_US = 10_000_000;

/** The next look will find a file that is too long. */
export function noteLongLog(state: KubeletState, container: string, { context }: Env): KubeletState {
  const afterInUs = PERIOD_IN_US - (context.nowUs % PERIOD_IN_US);
  context.timer({
    name: `rotate-log/${container}`,
    afterInUs,
    data: container,
    periodic: true,
    background: true,
  });
  return state;
}

/** `2026-01-05T09:00:10Z` → `20260105-090010` */
const suffixOf = (time: string): string => time.replace(/[-:Z]/g, '').replace('T', '-');

export function rotateLog(state: KubeletState, container: string, env: Env): KubeletState {
  const { nowUs, epochSeconds } = env.context;
  const rotatedAs = suffixOf(timeText(nowUs, epochSeconds));
  return call(state, { method: 'ReopenContainerLog', container, rotatedAs }, { for: 'remove' }, env);
}
