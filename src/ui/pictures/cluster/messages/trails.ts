/** The numbered trails of the latest steps' messages, so that a still frame shows what happened. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { ease } from '../../../diagram/easing.ts';
import {
  asLessonStep,
  instantAtProgress,
  playsInside,
  rootOf,
  type StoryStep,
} from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Routes } from '../layout/routes.ts';
import { isInsideCard, pathOf } from './messages.ts';
import {
  hasOpenedInside,
  hopOf,
  type StepCards,
  type StoryFrame,
} from '../../../cluster-model/steps/story-frame.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';

const TRAILS_MAX = 3;

export interface StepTrail {
  readonly hop: HopEvent;
  /** Its place among the drawn messages of its command, from 1. */
  readonly number: number;
  readonly opacity: number;
  /** The message of the current step draws its own line and number. */
  readonly isCurrent: boolean;
}

/** Empty for a message that leaves no trail: a response, or one inside a card. */
function pathKeyIn(routes: Routes, hop: HopEvent): string {
  const path = hop.role === 'answer' || isInsideCard(routes, hop) ? [] : pathOf(routes, hop);
  // Both directions share the wire, so its end outside kube-apiserver names it.
  const isOutgoing = routes.topology.cardOf(hop.from) === APISERVER;
  return path.length < 2 ? '' : JSON.stringify(path.at(isOutgoing ? -1 : 0));
}

/** A lesson step's messages leave their trails as they arrive, and the previous step's fade. */
function lessonTrailsAt(
  trace: TraceWindow,
  { current, previous, progress }: StoryFrame,
  routes: Routes,
): readonly StepTrail[] {
  const wayOf = ({ from, to }: HopEvent) => [from, to].map(routes.topology.cardOf).join();
  const trailsOf = (one: StepCards | undefined, us: number, opacity: number) =>
    (one?.hasOwnMessages ? [] : (asLessonStep(one?.step)?.hops ?? []))
      .flatMap((id) => trace.hopById(id) ?? [])
      .filter((hop) => !isInsideCard(routes, hop) && pathOf(routes, hop).length > 1)
      // A response would cover its request's trail, so only the last one gets its own.
      .filter(
        (hop, i, all) =>
          hop.role !== 'answer' ||
          (i === all.length - 1 && (hop.wire !== 'etcd' || i === 0 || hop.id === one?.step.event)),
      )
      // A later message the same way would draw its number on top of this one's.
      .filter((hop, i, all) => !all.slice(i + 1).some((later) => wayOf(later) === wayOf(hop)))
      .map((hop, i) => ({ hop, number: i + 1, opacity, isCurrent: hop.dueAtUs > us }))
      .filter(({ hop }) => hop.atUs <= us && opacity > 0);
  return [
    ...trailsOf(
      playsInside(previous?.step) ? undefined : previous,
      Number.POSITIVE_INFINITY,
      1 - ease(progress, 0, 0.15),
    ),
    ...trailsOf(current, instantAtProgress(current.step, progress), 1),
  ];
}

/** A later trail replaces one on the same wire. */
export function trailsAt(
  trace: TraceWindow,
  steps: readonly StoryStep[],
  frame: StoryFrame,
  routes: Routes,
): readonly StepTrail[] {
  const {
    current: { step, hasOwnMessages },
    progress,
  } = frame;
  if (hasOpenedInside(frame)) return [];
  if (step.kind === 'lesson') return lessonTrailsAt(trace, frame, routes);
  if (hasOwnMessages) return [];
  const pathKeyOf = (hop: HopEvent) => pathKeyIn(routes, hop);
  const hops = steps.flatMap((one) => {
    const hop = rootOf(one) === rootOf(step) && one.atUs <= step.atUs ? hopOf(trace, one) : undefined;
    return hop && pathKeyOf(hop) !== '' ? [hop] : [];
  });
  const isMoving = hopOf(trace, step) === hops.at(-1);
  const keptOf = (all: readonly HopEvent[]) =>
    all
      .slice(-TRAILS_MAX)
      .filter((hop, i, latest) => latest.slice(i + 1).every((later) => pathKeyOf(later) !== pathKeyOf(hop)));
  const before = keptOf(isMoving ? hops.slice(0, -1) : hops);
  const after = step.ending === undefined ? keptOf(hops) : [];
  return [...new Set([...before, ...after])].map((hop) => ({
    hop,
    number: hops.indexOf(hop) + 1,
    opacity: after.includes(hop) ? 1 : 1 - ease(progress, 0, 0.3),
    isCurrent: isMoving && hop === hops.at(-1),
  }));
}
