import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import { defaultProfile } from '../framework/profile.ts';

/** What kube-scheduler's flags and configuration file decide. */
export interface SchedulerOptions {
  readonly profiles: readonly SchedulerProfile[];
  /** `NAME` in kube-system, or `NAMESPACE/NAME`. Null turns leader election off. */
  readonly lease: string | null;
  readonly qps: number;
  readonly burst: number;
  /** The user that it authenticates as. */
  readonly user: string;
}

export const DEFAULT_OPTIONS: SchedulerOptions = {
  profiles: [defaultProfile.config],
  lease: 'kube-scheduler',
  qps: 50,
  burst: 100,
  user: 'system:kube-scheduler',
};
