/** Returns a short span of a branch in full, including the events and view states that sampling left out. */
import { jsonChange } from '../../base/encoding/json-change.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { UnsampledSpan, ViewStateChangeAt } from '../../protocol/update.ts';
import type { Simulator } from '../../engine/world/world.ts';
import { timelineOfEvent, timelineOfSpan } from './branch-window.ts';
import type { Branch } from './branches.ts';
import { isThrottledKind } from './view-state-throttle.ts';
import { viewStateOf } from './view-state-of.ts';

/** A longer span is cut: of a second with a thousand requests there is more to tell than a page can take at once. */
const SPAN_MAX_IN_US = 250_000;
/** A request that is on its way at an end of the span began and ends so near to it, if it waits for nothing. */
const MARGIN_IN_US = 5_000;
/** For one request so many events behind its beginning are looked at: two seconds of a thousand requests a second. */
const SEARCHED_MAX = 20_000;

interface Wanted {
  readonly fromUs: number;
  readonly toUs: number;
  readonly about: EventId;
}

/** A span of a branch in full: its view states are computed again. Null when the branch does not reach so far. */
export function unsampledSpanOf(branch: Branch, { fromUs, toUs, about }: Wanted): UnsampledSpan | null {
  const { recorder } = branch;
  if (fromUs < 0 || fromUs >= branch.timeline.frontierUs) return null;
  const endUs = Math.min(toUs, fromUs + SPAN_MAX_IN_US, branch.timeline.frontierUs);
  const timeline = timelineOfSpan(branch.timeline, fromUs - MARGIN_IN_US, endUs + MARGIN_IN_US);
  const { simulator } = timeline;
  const acts = timeline.journal.filter(({ atUs }) => atUs > fromUs && atUs <= endUs);
  const first = eventIndexAt(simulator, fromUs - MARGIN_IN_US);
  const last = eventIndexAt(simulator, endUs + MARGIN_IN_US);
  const events = recorder.leftOut(simulator, first, last);
  const chosen = requestOf(branch, about).filter(({ id }) => id <= first || id > last);
  const viewStates = timeline.at(fromUs, (there) => viewStatesUntil(there, endUs, acts));
  return {
    branch: branch.id,
    fromUs,
    toUs: endUs,
    events: [...events, ...chosen].sort((one, two) => one.id - two.id),
    viewStates,
  };
}

/** Place of the first event at or behind an instant. */
function eventIndexAt({ trace }: Simulator, us: number): number {
  let low = trace.first;
  let high = trace.size;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (trace.eventOf(middle + 1).atUs < us) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** What was left out of the request that an event belongs to, from its beginning on. */
function requestOf(branch: Branch, about: EventId): UnsampledSpan['events'] {
  if (about === 0) return [];
  const { recorder } = branch;
  const timeline = timelineOfEvent(branch.timeline, about);
  const { trace } = timeline.simulator;
  const event = trace.at(about - 1);
  if (event === undefined) return [];
  const exchange = event.kind === 'hop' ? event.exchange : event.cause;
  const opener = trace.at(exchange - 1);
  if (opener?.kind !== 'hop') return [];
  const from = opener.cause === 0 ? opener.id : opener.cause;
  const own = new Set([from]);
  return recorder
    .leftOut(timeline.simulator, from - 1, Math.min(trace.size, exchange + SEARCHED_MAX))
    .filter((one) => {
      const isOwn =
        one.id === from || (one.kind === 'hop' && one.exchange === exchange) || own.has(one.cause);
      if (isOwn) own.add(one.id);
      return isOwn;
    });
}

/** Runs a simulator to an instant, with the actions on the way, and returns every view state change. */
function viewStatesUntil(
  simulator: Simulator,
  untilUs: number,
  acts: readonly JournalEntry[],
): readonly ViewStateChangeAt[] {
  const told: ViewStateChangeAt[] = [];
  const known = new Map<string, ViewState>();
  const draw = (index: number): void => {
    const { id, kind } = simulator.partAt(index);
    if (!isThrottledKind(kind) || !simulator.hasPart(id)) return;
    const before = known.get(id);
    const viewState = viewStateOf(simulator, index);
    const change = before === undefined ? { set: viewState } : jsonChange(before, viewState);
    known.set(id, viewState);
    if (change !== undefined) told.push({ atUs: simulator.nowUs, part: id, json: JSON.stringify(change) });
  };
  for (const [index] of simulator.present()) draw(index);
  simulator.touched.clear();
  const stepTo = (us: number): void => {
    while (simulator.nextDueUs() <= us) {
      simulator.step();
      for (const index of simulator.touched) draw(index);
      simulator.touched.clear();
    }
    simulator.nowUs = us;
  };
  for (const { atUs, action } of acts) {
    stepTo(atUs);
    simulator.inject(action);
  }
  stepTo(untilUs);
  return told;
}
