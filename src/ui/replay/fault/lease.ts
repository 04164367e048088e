/** The Lease of the scheduler or the controller manager. */
import type { Lease as StoredLease } from '../../../kube/types/node.ts';
import type { Cited } from '../../../protocol/evidence.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Elected } from './view.ts';
import { partsWith, shortNameOf } from '../parts/roles.ts';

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

export interface Vacancy {
  /** `unheld` if the Lease did not exist, or already had the winner's name. */
  readonly cause: 'released' | 'expired' | 'unheld';
  /** When the version that the winner replaced was written. */
  readonly sinceUs: number;
}

/** Why the Lease was free for the process of a `leader.won` note. Its own writes since `fromUs` are attempts to acquire it. */
export function vacancyOf(trace: TraceWindow, tier: Elected, won: NoteEvent, fromUs: number): Vacancy {
  const holderOf = (object: unknown) => (object as StoredLease | null)?.spec?.holderIdentity ?? '';
  const isOwn = (object: unknown) => holderOf(object) === won.params['identity'];
  const replaced = trace
    .objectHistory(keyOf(trace, tier))
    .findLast(({ atUs, object }) => atUs <= won.atUs && (atUs < fromUs || !isOwn(object)));
  if (!replaced?.object || isOwn(replaced.object)) return { cause: 'unheld', sinceUs: replaced?.atUs ?? 0 };
  return { cause: holderOf(replaced.object) === '' ? 'released' : 'expired', sinceUs: replaced.atUs };
}
