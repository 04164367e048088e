/**
 * A command's story ends at the first instant at which the command has exited or only streams on, its writes have
 * stopped, and nothing is due for any object that it touched. Each instant is judged by the trace up to that instant,
 * so computing further ahead never changes an answer.
 */
import type { EventId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { isStranded } from '../../cluster-model/objects/machines.ts';
import { WriteReader } from '../../cluster-model/objects/writes.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isAnythingDue } from './due.ts';
import type { Progress } from './progress.ts';

/** No story is followed for longer. It covers a kubelet's sync of a Pod, and a liveness probe with a slow kill. */
const HORIZON_IN_US = 120 * SECOND_IN_US;

/** Controllers react to a write within this time, and the diagnosis judges a new object after two seconds. */
export const QUIET_IN_US = 2_100_000;

interface Search {
  readonly cuts: number;
  /** The command, or the latest save or download that has continued it. */
  readonly start: NoteEvent;
  readonly reader: WriteReader;
  /** The story is known to go on after this instant. */
  checkedUs: number;
  endUs?: number;
}

const searches = new WeakMap<TraceWindow, Map<EventId, Search>>();

function searchOf(trace: TraceWindow, action: NoteEvent): Search {
  const byAction = searches.get(trace) ?? new Map<EventId, Search>();
  searches.set(trace, byAction);
  const start = notesOfCommand(trace, action.id, 'editor').at(-1) ?? action;
  const known = byAction.get(action.id);
  if (known?.cuts === trace.cuts && known.start.id === start.id) return known;
  const reader = new WriteReader(trace, action);
  const search = { cuts: trace.cuts, start, reader, checkedUs: start.atUs - 1 };
  byAction.set(action.id, search);
  return search;
}

const quietFromUs = ({ writes }: WriteReader): number =>
  (writes.at(-1)?.event.atUs ?? Number.NEGATIVE_INFINITY) + QUIET_IN_US;

function nextCheckOf({ reader, checkedUs }: Search, { exitUs }: Progress): number {
  if (quietFromUs(reader) > checkedUs) return quietFromUs(reader);
  return Math.min(checkedUs + SECOND_IN_US, exitUs > checkedUs ? exitUs : Number.POSITIVE_INFINITY);
}

/** Infinite while the trace does not reach the end. Each call goes on where the last one stopped. */
export function commandEndOf(trace: TraceWindow, action: NoteEvent, readProgress: () => Progress): number {
  const search = searchOf(trace, action);
  if (search.endUs !== undefined) return search.endUs;
  const { reader, start } = search;
  const horizonUs = start.atUs + HORIZON_IN_US;
  const progress = readProgress();
  // kubectl delete waits until the Pod is gone, which only its kubelet can bring about.
  const waitsInVain = (us: number) =>
    reader.writes.some(({ key, isOwn }) => isOwn && isStranded(trace, key, us)) && progress.isWatchingAt(us);
  const isSettledAt = (us: number) =>
    us >= quietFromUs(reader) &&
    (us >= progress.exitUs || progress.streamsOnAt(us) || waitsInVain(us)) &&
    !isAnythingDue({ trace, us, horizonUs, writes: reader.writes });
  for (;;) {
    const us = Math.min(horizonUs, nextCheckOf(search, progress));
    if (us >= trace.frontierUs) return Number.POSITIVE_INFINITY;
    reader.readTo(us);
    search.checkedUs = us;
    if (reader.takenOverAtUs !== undefined || us === horizonUs || isSettledAt(us)) {
      search.endUs = reader.takenOverAtUs ?? us;
      return search.endUs;
    }
  }
}
