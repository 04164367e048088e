/** Replays the last action more slowly and zoomed in, then returns to the previous position. */
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { bookmarksOf } from '../../playback/bookmarks.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { browserFrames, type FrameSource } from '../../playback/frames.ts';
import type { Session } from '../../session/session.ts';
import type { PageBox } from '../../session/view-command.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { boundsOf } from '../../diagram/geometry.ts';
import { subjectSelector } from '../../kit/subject.ts';
import type { PresenterController } from './presenter-controller.ts';

/** The last thing that somebody did, from its first message to its answer. */
export interface LastAction {
  readonly fromUs: number;
  readonly toUs: number;
  /** Who had to do with it: part ids and object keys. */
  readonly about: readonly string[];
  /** Messages that a Story shows on their way, by the time at which they leave. */
  readonly moves: readonly Pick<HopEvent, 'atUs' | 'dueAtUs'>[];
}

/** What was done last before an instant; null if nothing was. It is over when who did it has the answer, or where the class is. */
export function lastActionBefore(
  trace: TraceWindow,
  storySteps: readonly StoryStep[],
  us: number,
): LastAction | null {
  const act = bookmarksOf(trace).findLast(
    ({ kind, atUs }) => (kind === 'action' || kind === 'fault') && atUs <= us,
  );
  if (act === undefined) return null;
  const fromUs = act.atUs;
  const root = trace.eventById(act.event);
  const who = root !== undefined && 'part' in root ? root.part : '';
  const hops = hopsBetween(trace, fromUs, us);
  const own = hops.filter(({ from, to }) => from === who || to === who);
  if (own.length > 0) {
    const toUs = Math.min(us, Math.max(...own.map(({ dueAtUs }) => dueAtUs)));
    // What others hear of it is another story.
    const moves = hops.filter((hop) => hop.dueAtUs <= toUs && carriesObject(hop));
    const about = new Set([...own, ...moves].flatMap(({ from, to }) => [from, to]));
    return { fromUs, toUs, about: [...about], moves };
  }
  // Nobody answers a fault: what is told of it first is what it did.
  const told = storySteps.find(({ atUs }) => atUs >= fromUs);
  const toUs = Math.min(us, Math.max(fromUs, told?.standUs ?? us));
  return { fromUs, toUs, about: told?.lights ?? [], moves: [] };
}

/** A message that has an object with it: what only asks or waits has no token in a Story. */
const carriesObject = ({ role, subject, verb }: HopEvent): boolean =>
  role !== 'event' && subject !== '' && verb !== 'GET';

function hopsBetween({ foreground }: TraceWindow, fromUs: number, toUs: number): readonly HopEvent[] {
  const atOf = ({ atUs }: TraceEvent) => atUs;
  return foreground
    .slice(countUpTo(foreground, fromUs - 1, atOf), countUpTo(foreground, toUs, atOf))
    .filter((event) => event.kind === 'hop');
}

/** Times slower than the class saw it. */
const SLOWER = 2;
/** The camera has come near before anything moves, and what came of it can be looked at. */
const BEFORE_IN_SECONDS = 0.9;
const AFTER_IN_SECONDS = 1.6;
/** Between two messages nothing can be seen. */
const BETWEEN_IN_SECONDS = 0.4;
/** A fault has no messages: that long lies between before and after. */
const WITHOUT_MOVES_IN_SECONDS = 2;
/** More of a long act would lose the class. */
const MOVES_MAX = 8;
/** Until the map has drawn its cards where they stay. */
const MAP_COMES_IN_MS = 600;
/** How long each message stands where nothing shall move. */
const STILL_IN_SECONDS = 1.8;

/** Where the playhead stands so many seconds after the beginning; null when it is over. */
type Course = (seconds: number) => number | null;

interface Piece {
  readonly fromUs: number;
  readonly toUs: number;
  readonly seconds: number;
}

/** Every message slowly on its way, and quickly from one to the next. */
function piecesOf({ fromUs, toUs, moves }: LastAction, hopInSeconds: number): readonly Piece[] {
  const pieces: Piece[] = [{ fromUs, toUs: fromUs, seconds: BEFORE_IN_SECONDS }];
  let us = fromUs;
  for (const { atUs, dueAtUs } of moves.slice(0, MOVES_MAX)) {
    if (dueAtUs <= us) continue;
    const leavesUs = Math.max(us, atUs);
    pieces.push(
      { fromUs: us, toUs: leavesUs, seconds: BETWEEN_IN_SECONDS },
      { fromUs: leavesUs, toUs: dueAtUs, seconds: hopInSeconds * SLOWER },
    );
    us = dueAtUs;
  }
  const rest = moves.length === 0 ? WITHOUT_MOVES_IN_SECONDS : BETWEEN_IN_SECONDS;
  return [...pieces, { fromUs: us, toUs, seconds: rest }, { fromUs: toUs, toUs, seconds: AFTER_IN_SECONDS }];
}

function moving({ playhead }: Session, act: LastAction): Course {
  const pieces = piecesOf(act, playhead.hopInSeconds);
  return (seconds) => {
    let left = seconds;
    for (const { fromUs, toUs, seconds: length } of pieces) {
      if (left < length) return fromUs + ((toUs - fromUs) * left) / length;
      left -= length;
    }
    return null;
  };
}

/** From message to message, each in the middle of its way. */
function standing({ fromUs, toUs, moves }: LastAction): Course {
  const middles = moves.slice(0, MOVES_MAX).map(({ atUs, dueAtUs }) => (atUs + dueAtUs) / 2);
  // One that left later may be halfway sooner.
  const stands = [fromUs, ...middles.sort((one, two) => one - two), toUs];
  return (seconds) => stands[Math.floor(seconds / STILL_IN_SECONDS)] ?? null;
}

/** Moves the playhead along the last act; `onEnd` is called when that is over. Returns the way to end it at once. */
export function replayAction(
  session: Session,
  act: LastAction,
  frames: FrameSource,
  onEnd: () => void,
): () => void {
  const course = session.state.reducedMotion ? standing(act) : moving(session, act);
  const beganAtMs = frames.nowInMs();
  let stop = (): void => undefined;
  const go = (nowInMs: number): void => {
    const us = course((nowInMs - beganAtMs) / 1000);
    if (us === null) return onEnd();
    session.playhead.seek(us);
    stop = frames.request(go);
  };
  go(beganAtMs);
  return () => stop();
}

/** The bounds on the page of the cards that hold these things; null if the scene shows none. */
function boundingBoxOf(about: readonly string[]): PageBox | null {
  const cards = about.flatMap(
    (id) => document.querySelector(`#map ${subjectSelector(id)}`)?.closest('[data-card]') ?? [],
  );
  const found = cards.length > 0 ? cards : [...document.querySelectorAll('#map [aria-current="step"]')];
  return found.length === 0 ? null : boundsOf(found.map((element) => element.getBoundingClientRect()));
}

/** Shows the last act again, slower and nearer, and then the class is back where it was. Asked again meanwhile, it ends. */
export function toggleReplay(controller: PresenterController): void {
  const { session, store } = controller;
  if (store.getState().isAgain) return controller.stopAgain();
  const { playhead, state } = session;
  const { us, playing } = playhead;
  const act = lastActionBefore(session.trace, session.storySteps, us);
  if (act === null) return;
  const { inside, xray } = state;
  playhead.pause();
  playhead.seek(act.fromUs);
  session.set({ inside: null, xray: null });
  store.setState({ isAgain: true });
  // A lesson's questions are not asked again.
  const { dataset } = document.documentElement;
  dataset['again'] = 'true';
  let stop = (): void => undefined;
  const end = (): void => {
    stop();
    controller.stopAgain = () => undefined;
    store.setState({ isAgain: false });
    delete dataset['again'];
    session.view({ near: null });
    playhead.seek(us);
    session.set({ inside, xray });
    if (playing) playhead.play();
  };
  controller.stopAgain = end;
  const begin = (): void => {
    const near = boundingBoxOf(act.about);
    if (near !== null) session.view({ near });
    stop = replayAction(session, act, browserFrames, end);
  };
  // In place of what was seen from inside the map has to come first.
  const timer = setTimeout(begin, inside === null && xray === null ? 0 : MAP_COMES_IN_MS);
  stop = () => clearTimeout(timer);
}
