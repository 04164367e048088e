/** Chooses the storyline for a layer, and says how far it has played. */
import { ramp } from '../../diagram/easing.ts';
import { layerOf } from '../../session/canvas.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { lastFaultUsOf } from '../fault-story.ts';
import { podStoryline } from './control.ts';
import { federationStoryline } from './federation.ts';
import { logStoryline, scrapeStoryline } from './observability.ts';
import { dashboardStoryline, requestStoryline } from './requests.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { type Step, type StorylineReader } from './step.ts';

const READERS = {
  control: podStoryline,
  traffic: requestStoryline,
  metrics: scrapeStoryline,
  logs: logStoryline,
  dashboard: dashboardStoryline,
} as const;

export type StorylineId = keyof typeof READERS | 'federation';

/** In Live, each step gets this long on screen, and the finished trail stays for a while. */
export const STEP_IN_US = 3_000_000;
const HOLD_IN_US = 5 * SECOND_IN_US;
/** A storyline that repeats by itself is replayed once it is old enough to have ended. */
const AGES_IN_US: Partial<Record<StorylineId, number>> = {
  traffic: 2.1e6,
  metrics: 1e6,
  logs: 4e6,
};
const READ_INTERVAL_IN_US = 250_000;
/** Slow motion draws a message before it arrives, so it has to know where it will. */
const LOOK_AHEAD_IN_US = 100_000;

export interface Storyline {
  readonly id: StorylineId;
  readonly steps: readonly Step[];
  /** In Live: when its replay began. Otherwise its steps are at their true times. */
  readonly startUs: number | null;
  readonly speed: number;
}

function storylineIdOf(state: SessionState): StorylineId {
  const layer = layerOf(state);
  return layer === 'control' && state.drawerOpen && state.bottomTab === 'dashboard' ? 'dashboard' : layer;
}

function readSteps(session: Session, id: StorylineId, beginUs: number, nowUs: number): readonly Step[] {
  const { clusters } = session.state;
  const read: StorylineReader = id === 'federation' ? federationStoryline(clusters.slice(1)) : READERS[id];
  const steps = read(id === 'federation' ? session.wholeTrace : session.trace, beginUs, nowUs);
  // What began before a fault would be replayed through a broken component, and succeed.
  const isStale =
    (id in AGES_IN_US || session.trace.faultsAt(nowUs).length > 0) &&
    (steps[0]?.atUs ?? 0) < lastFaultUsOf(session.trace, nowUs);
  return isStale ? [] : steps;
}

interface Playing {
  readonly key: string;
  readonly tick: string;
  readonly beginUs: number;
  /** When it was last read. */
  readonly us: number;
  readonly storyline: Storyline;
}

const playing = new WeakMap<Session, Playing>();

const durationOf = ({ steps, speed }: Pick<Storyline, 'steps' | 'speed'>): number =>
  steps.length * STEP_IN_US * speed;

/** Whether a replay goes on: it is not over, and the user has not started a newer storyline. */
function continues({ storyline, us: lastUs }: Playing, latest: readonly Step[], us: number): boolean {
  const { id, steps, startUs, speed } = storyline;
  // After a jump ahead, it would continue in the middle.
  if (startUs === null || steps.length === 0 || us - lastUs > STEP_IN_US * speed) return false;
  const isReplaced =
    ['submit', 'click', 'template'].includes(latest[0]?.id ?? '') && latest[0]?.atUs !== steps[0]?.atUs;
  const endUs = startUs + durationOf(storyline) + HOLD_IN_US * speed;
  return us >= startUs && us < endUs && (id in AGES_IN_US || !isReplaced);
}

function play(session: Session, key: string, tick: string, last: Playing | undefined): Playing {
  const { playhead, state } = session;
  const { us, speed } = playhead;
  const id = storylineIdOf(state);
  if (playhead.pace !== 'live') {
    const aheadUs = us + LOOK_AHEAD_IN_US;
    // A Pod's storyline is found from the Pod, which exists only after its first steps.
    const steps = readSteps(session, id, id === 'control' ? aheadUs : us, aheadUs);
    return { key, tick, us, beginUs: us, storyline: { id, steps, speed, startUs: null } };
  }
  const beginUs = us - (AGES_IN_US[id] ?? 0);
  const latest = readSteps(session, id, beginUs, us);
  if (last?.key === key && continues(last, latest, us)) {
    const steps = readSteps(session, id, last.beginUs, us);
    return { ...last, tick, us, storyline: { ...last.storyline, steps } };
  }
  // While paused, the picture is the finished trail.
  const startUs = playhead.playing ? us : us - durationOf({ steps: latest, speed });
  return { key, tick, us, beginUs, storyline: { id, steps: latest, speed, startUs } };
}

/** The picture and both captions share it. It returns the same object until the storyline changes. */
export function storylineOf(session: Session): Storyline {
  const { state, playhead, trace } = session;
  const key = [
    storylineIdOf(state),
    state.cluster,
    playhead.pace,
    playhead.speed,
    trace.branch,
    lastFaultUsOf(trace, playhead.us),
  ].join();
  const isRunning = playhead.pace === 'live' && playhead.playing;
  const tick = isRunning
    ? `${Math.floor(playhead.us / READ_INTERVAL_IN_US)}`
    : `${playhead.us} ${trace.version}`;
  const last = playing.get(session);
  if (last?.key === key && last.tick === tick) return last.storyline;
  const next = play(session, key, tick, last);
  const isSame = JSON.stringify(last?.storyline) === JSON.stringify(next.storyline);
  const storyline = isSame && last ? last.storyline : next.storyline;
  playing.set(session, { ...next, storyline });
  return storyline;
}

/** How far each step has played, from 0 to 1. */
export function progressOf({ steps, startUs, speed }: Storyline, us: number): readonly number[] {
  return steps.map(({ atUs, dueAtUs }, i) =>
    startUs === null ? ramp(us, atUs - 1, dueAtUs) : ramp((us - startUs) / (STEP_IN_US * speed), i, i + 1),
  );
}
