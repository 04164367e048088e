/** Decides which lesson steps open the entrance, and what the camera shows then. */
import { boundsOf, inflate } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { isNodeCard } from '../layout.ts';
import { cardsOfKey } from '../model/subjects.ts';
import type { SceneContext, ShotOf } from '../model/topic.ts';
import { USERS } from '../model/topology.ts';
import { partOf } from '../packet/model/packet-step.ts';
import { entranceAt, isRoute } from './entrance.ts';
import { geometryOf, type Widths } from './geometry.ts';
import { formOf, widthsOf } from './plan.ts';

const OWN_SUBJECT = /^(?:entrance:.*|clients|service|ingress|cloud-load-balancer|dropped-packets)$/;
const TOPIC_SUBJECT = /^[a-z-]+:/;

export interface Opening {
  /** The control plane's cards among the subjects. */
  readonly others: readonly string[];
  readonly widths: Widths;
}

/** It opens for its own subjects, and for any step about the nodes while clients send requests, unless that
 * names another Service or has evidence beside it. */
export function openingOf(step: StoryStep, context: SceneContext): Opening | undefined {
  const { trace, layout, topology } = context;
  const isColumn =
    layout.arrangement === 'wide' && layout.nodesFrame === null && topology.machines.length > 0;
  if (step.subjects === undefined || step.isInside === true || !isColumn) return undefined;
  if (partOf(step) !== undefined) return undefined;
  const keys = subjectEnds(step.subjects);
  const entrance = entranceAt(trace, step.standUs, keys);
  const drawn = [entrance.service, ...(entrance.controller?.backends ?? [])].map((one) => one?.key);
  if (keys.some((key) => key.startsWith('services/') && !drawn.includes(key))) return undefined;
  const others = keys
    .filter((key) => entrance.controller === undefined || !isRoute(key))
    .flatMap((key) => cardsOfKey(context, key, step.standUs))
    .filter((card) => card !== USERS && !isNodeCard(card));
  const isAboutNodes =
    !step.hasEvidence &&
    entrance.address !== '' &&
    others.length === 0 &&
    !keys.some((key) => TOPIC_SUBJECT.test(key));
  if (!isAboutNodes && !keys.some((key) => OWN_SUBJECT.test(key))) return undefined;
  return { others, widths: widthsOf(formOf(keys), entrance, others.length > 0) };
}

export const entranceShotOf: ShotOf = (step, context) => {
  const opening = openingOf(step, context);
  if (opening === undefined) return undefined;
  const { cards, controlPlane } = context.layout;
  const { column, outside } = geometryOf(context.layout, opening.widths);
  const others = opening.others.flatMap((id) => cards.get(id) ?? []);
  const frame = controlPlane && step.subjects?.includes('control-plane') ? [controlPlane] : [];
  return {
    cards: [...opening.others, ...[...cards.keys()].filter(isNodeCard)],
    // The camera adds a margin of its own.
    area: inflate(boundsOf([column, outside, ...others, ...frame]), -6),
  };
};
