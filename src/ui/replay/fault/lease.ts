/** The Lease of the scheduler or the controller manager. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Elected } from './view.ts';
import { partsWith, shortNameOf } from './roles.ts';

interface Lease {
  /** The holder's machine. Empty once it is released. */
  readonly holder: string;
  readonly renewedUs: number;
  readonly seconds: number;
}

export function leaseAt(trace: TraceWindow, tier: Elected, us: number): Lease {
  const name = shortNameOf(partsWith(trace, tier)[0] ?? '');
  const stored = trace.objectAt(`leases.coordination.k8s.io/kube-system/${name}`, us);
  const { spec } = (stored?.object ?? {}) as {
    spec?: { holderIdentity?: string; leaseDurationSeconds?: number };
  };
  return {
    holder: spec?.holderIdentity?.split('_')[0] ?? '',
    renewedUs: stored?.atUs ?? 0,
    seconds: spec?.leaseDurationSeconds ?? 15,
  };
}
