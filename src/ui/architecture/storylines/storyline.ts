/** Reads the path of the lit layer, and keeps it while the user steps through it. */
import { layerOf, viewOf } from '../../session/canvas.ts';
import { latestActionAt } from '../../session/latest-action.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { lastFaultUsOf } from '../fault-story.ts';
import { federationSourceOf } from '../federation-source.ts';
import { podStoryline } from './control.ts';
import { federationStoryline } from './federation.ts';
import { logStoryline } from './logs.ts';
import { scrapeStoryline } from './metrics.ts';
import { dashboardStoryline, requestStoryline } from './requests.ts';
import type { Step } from './step.ts';

const READERS = {
  overview: () => [],
  control: podStoryline,
  traffic: requestStoryline,
  metrics: scrapeStoryline,
  logs: logStoryline,
  dashboard: dashboardStoryline,
} as const;

type StorylineId = keyof typeof READERS | 'federation';

/** Of the paths that repeat by themselves, one is chosen that is old enough to have ended. */
const AGES_IN_US: Partial<Record<StorylineId, number>> = { traffic: 2.1e6, metrics: 1e6, logs: 4e6 };
/** By then, a command has begun its path, and a started Pod has been reported. */
const SETTLED_IN_US = 3 * SECOND_IN_US;
const READ_INTERVAL_IN_US = 250_000;

export interface Storyline {
  readonly steps: readonly Step[];
  /** The instant at which the map shows the cluster. */
  readonly us: number;
}

interface Known {
  readonly key: string;
  readonly tick: string;
  readonly beginUs: number;
  readonly isSettled: boolean;
  readonly storyline: Storyline;
}

const NO_STORYLINE: Storyline = { steps: [], us: 0 };

const known = new WeakMap<Session, Known>();

function storylineIdOf(state: SessionState): StorylineId {
  const layer = layerOf(state);
  return layer === 'control' && state.drawerOpen && state.bottomTab === 'dashboard' ? 'dashboard' : layer;
}

function readSteps(session: Session, id: StorylineId, beginUs: number, nowUs: number): readonly Step[] {
  if (id === 'federation') {
    const source = federationSourceOf(session);
    return source
      ? federationStoryline(source.federation.names.slice(1))(source.trace, source.us, source.us)
      : [];
  }
  const { trace } = session;
  const steps = READERS[id](trace, beginUs, nowUs);
  // What began before a fault would be shown passing a broken component.
  const isStale = trace.faultsAt(nowUs).length > 0 && (steps[0]?.atUs ?? 0) < lastFaultUsOf(trace, nowUs);
  return isStale ? [] : steps;
}

/** When the user last did something that may begin a newer path. */
const actionUsOf = ({ trace, playhead }: Session, id: StorylineId): number =>
  id in AGES_IN_US ? 0 : (latestActionAt(trace, playhead.us)?.atUs ?? 0);

function keyOf(session: Session, id: StorylineId): string {
  const { state, playhead, trace } = session;
  const hasSource = id === 'federation' && federationSourceOf(session) !== undefined;
  const faultUs = lastFaultUsOf(trace, playhead.us);
  return [id, state.world, state.cluster, trace.branch, faultUs, actionUsOf(session, id), hasSource].join();
}

function read(session: Session, id: StorylineId, last: Known | undefined): Omit<Known, 'key' | 'tick'> {
  const { us } = session.playhead;
  const ageInUs = AGES_IN_US[id];
  const hadSteps = last !== undefined && last.storyline.steps.length > 0;
  const beginUs = ageInUs !== undefined && hadSteps ? last.beginUs : us - (ageInUs ?? 0);
  const steps = readSteps(session, id, beginUs, us);
  const { atUs = 0, isLast = false } = steps.at(-1) ?? {};
  const isOld = ageInUs !== undefined || us > Math.max(actionUsOf(session, id), atUs) + SETTLED_IN_US;
  const storyline = last && !hadSteps && steps.length === 0 ? last.storyline : { steps, us };
  return { beginUs, storyline, isSettled: isLast && isOld };
}

/** The picture and the captions share it. It returns the same object until the storyline changes. */
export function storylineOf(session: Session): Storyline {
  const { state, playhead, trace } = session;
  const [id, { us }] = [storylineIdOf(state), playhead];
  if (id === 'overview') known.delete(session);
  if (id === 'overview' || viewOf(state) !== 'architecture') return NO_STORYLINE;
  const key = keyOf(session, id);
  const tick = playhead.playing ? `${Math.floor(us / READ_INTERVAL_IN_US)}` : `${us} ${trace.version}`;
  const before = known.get(session);
  const isKept = before?.key === key && before.storyline.us <= us && before.storyline.us >= trace.startUs;
  const last = isKept ? before : undefined;
  if (last && (last.isSettled || last.tick === tick)) return last.storyline;
  const next = { key, tick, ...read(session, id, last) };
  known.set(session, next);
  return next.storyline;
}
