/** The motion of a lesson step: from the previous step's hold to its own, along the messages that caused it. */
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import { matchesWildcard } from '../../lessons/format/pattern.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { Direction } from '../narration/direction.ts';
import type { Keyframe, LessonStoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { isHandshake, isTraffic } from '../trace/traffic/traffic-log.ts';
import { detailsOf } from './old-views/convert.ts';

const HOPS_MAX = 4;
const CHANGES_MAX = 8;
/** On screen, before the motion is fitted into its limits. */
const SECONDS = { hop: 0.6, change: 0.18, rest: 0.45, min: 1, max: 3 } as const;
/** A step that only points at something else in the same inside view. */
const CUT_IN_SECONDS = 0.2;
/** Holds are whole microseconds, so a motion has room between two of them even if no time passes. */
const MARGIN_IN_US = 0.25;

const isRead = ({ verb }: HopEvent): boolean => verb === 'GET' || verb === 'Range';

/** Of earlier exchanges, only the writes and etcd's responses carry the story on. */
function isWorthShowing(trace: TraceWindow, hop: HopEvent, last: HopEvent): boolean {
  if (hop === last) return true;
  if (hop.wire === 'raft' || hop.verb === 'BOOKMARK' || (isTraffic(hop.wire) && isHandshake(hop)))
    return false;
  if (hop.role === 'event' || hop.exchange === last.exchange) return true;
  const request = trace.hopById(hop.exchange) ?? hop;
  if (isRead(request)) return isRead(trace.hopById(last.exchange) ?? last) && hop.wire === 'etcd';
  return hop.role === 'request' || hop.wire === 'etcd';
}

function causingHopsOf(
  trace: TraceWindow,
  { event, standUs }: LessonMoment,
  fromUs: number,
): readonly HopEvent[] {
  const hops = trace
    .causesOf(event)
    .filter(
      (one): one is HopEvent => one.kind === 'hop' && one.atUs >= Math.floor(fromUs) && one.atUs < standUs,
    )
    .filter(({ wire, id }) => wire !== 'raft' || id === event);
  const [last] = hops;
  // Output comes from the container. The messages before it would suggest that it comes from etcd.
  const isOutput =
    last?.id !== event && /\/(?:exec|attach|log)\b/.test(trace.hopById(last?.exchange ?? 0)?.label ?? '');
  return last === undefined || isOutput
    ? []
    : hops
        .filter((hop) => isWorthShowing(trace, hop, last))
        .slice(0, HOPS_MAX)
        .toReversed();
}

/** A sample of the instants at which Pods or nodes change, so that a rollout is seen to progress. */
function changesBetween(trace: TraceWindow, fromUs: number, toUs: number): readonly number[] {
  const all = trace.objectWrites
    .filter(({ atUs, key }) => atUs > fromUs && atUs < toUs && /^(?:pods|nodes)\//.test(key))
    .map(({ atUs }) => atUs);
  const stride = Math.ceil(all.length / CHANGES_MAX);
  return all.filter((_, i) => i % stride === 0);
}

/** Messages that have nothing to do with the subjects would only distract from them. */
const concerns = ({ from, to, subject }: HopEvent, key: string): boolean =>
  [from, to, subject].some(
    (one) => one === key || one.startsWith(`${key}/`) || one.endsWith(key.replace(/^(?:nodes|pods)/, '')),
  );

const isAboutRequests = ({ step }: LessonMoment, direction: Direction): boolean =>
  (step.until?.kind === 'requests' && direction.subjects.includes('clients')) ||
  Boolean(
    direction.form ??
      direction.timeStrip ??
      direction.schedulingStages ??
      direction.podMotion ??
      direction.playsEvent,
  );

/** The view of the user's controller moves with the step's progress. */
export const playsController = ({ step }: LessonMoment): boolean => detailsOf(step)?.part === 'js-controller';

export type StepMotion = Required<Pick<LessonStoryStep, 'atUs' | 'keyframes' | 'hops' | 'motionInSeconds'>>;

interface MotionContext {
  /** Where the playhead was before. */
  readonly heldUs: number;
  /** The camera has nothing to do. */
  readonly isCut: boolean;
  readonly direction: Direction;
  /** The picture is the overview of a federation. */
  readonly isFederation: boolean;
}

export function stepMotionOf(
  trace: TraceWindow,
  moment: LessonMoment,
  { heldUs, isCut, direction, isFederation }: MotionContext,
): StepMotion {
  const [atUs, endUs] = [heldUs + MARGIN_IN_US, moment.standUs - MARGIN_IN_US];
  // These draw their requests or their waits themselves, so time runs evenly and slowly.
  if (playsController(moment) || (!isCut && isAboutRequests(moment, direction))) {
    const keyframes = [[atUs, 0] as const, [moment.standUs, 1] as const];
    return { atUs, keyframes, hops: [], motionInSeconds: SECONDS.max };
  }
  const { subjects } = direction;
  const causes = causingHopsOf(trace, moment, atUs);
  const isRelevant = (hop: HopEvent) =>
    hop.id === moment.event ||
    moment.step.show.some(({ kind, of }) =>
      matchesWildcard(hop.subject, kind === 'events' ? 'events/*' : of),
    ) ||
    subjects.flatMap((key) => key.split('~')).some((key) => concerns(hop, key));
  const hops = subjects.length === 0 || causes.some(isRelevant) ? causes : [];
  const marks: (readonly [us: number, seconds: number])[] = [
    [atUs + MARGIN_IN_US, SECONDS.rest],
    ...changesBetween(trace, atUs, hops[0]?.atUs ?? endUs).map((us) => [us, SECONDS.change] as const),
    ...hops.flatMap((hop) => [
      [hop.atUs, 0.1] as const,
      [Math.min(hop.dueAtUs, endUs), SECONDS.hop] as const,
    ]),
    [endUs, hops.length === 0 ? SECONDS.hop : 0.1],
    [moment.standUs, SECONDS.rest],
  ];
  const elapsed: Keyframe[] = [[atUs, 0]];
  for (const [us, seconds] of marks) {
    const [lastUs, before] = elapsed.at(-1) as Keyframe;
    if (us > lastUs) elapsed.push([us, before + seconds]);
  }
  const [, total] = elapsed.at(-1) as Keyframe;
  // A federation's overview plays several phases that are not among the hops.
  const hasPhases = endUs - atUs > 1 && isFederation;
  return {
    atUs,
    keyframes: elapsed.map(([us, seconds]) => [us, seconds / total]),
    hops: hops.map(({ id }) => id),
    motionInSeconds:
      isCut && moment.standUs - heldUs <= 1
        ? CUT_IN_SECONDS
        : Math.min(SECONDS.max, Math.max(hasPhases ? SECONDS.max : SECONDS.min, total)),
  };
}
