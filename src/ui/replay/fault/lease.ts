/** The Lease of the scheduler or the controller manager. */
import type { Cited } from '../../../protocol/evidence.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Elected } from './view.ts';
import { partsWith, shortNameOf } from './roles.ts';

interface Lease extends Cited {
  /** The holder's machine. Empty once it is released. */
  readonly holder: string;
  readonly renewedUs: number;
  readonly seconds: number;
}

const keyOf = (trace: TraceWindow, tier: Elected): string =>
  `leases.coordination.k8s.io/kube-system/${shortNameOf(partsWith(trace, tier)[0] ?? '')}`;

export function leaseAt(trace: TraceWindow, tier: Elected, us: number): Lease {
  const stored = trace.objectAt(keyOf(trace, tier), us);
  const { spec } = (stored?.object ?? {}) as {
    spec?: { holderIdentity?: string; leaseDurationSeconds?: number };
  };
  return {
    holder: spec?.holderIdentity?.split('_')[0] ?? '',
    renewedUs: stored?.atUs ?? 0,
    seconds: spec?.leaseDurationSeconds ?? 15,
    evidence: evidenceAt(trace, keyOf(trace, tier), us),
  };
}
