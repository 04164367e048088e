import type { ViewState } from '../../protocol/view-state.ts';
import type { ActiveFault } from '../../protocol/fault.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { TraceEvent } from '../../protocol/trace.ts';

interface StoredObject {
  readonly key: string;
  readonly object: unknown;
}

/** What a lesson looks at: what the page knows of a branch. Events are sorted by time. */
export interface LessonTrace {
  /** Grows when something that was known is dropped. */
  readonly cuts: number;
  /** All virtual time before this instant is computed. */
  readonly frontierUs: number;
  readonly events: readonly TraceEvent[];
  readonly objectAt: (key: string, us: number) => StoredObject | undefined;
  /** Objects whose key begins with `prefix`, by key. */
  readonly objectsAt: (us: number, prefix: string) => readonly StoredObject[];
  /** Faults that are on, after all that happened at the instant. */
  readonly faultsAt: (us: number) => readonly ActiveFault[];
  readonly viewStateAt: (part: PartId, us: number) => ViewState | undefined;
}

/** How many events lie before an instant. */
export function countBefore(events: readonly TraceEvent[], us: number): number {
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle] as TraceEvent).atUs < us) low = middle + 1;
    else high = middle;
  }
  return low;
}
