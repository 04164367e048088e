/** Decides which lesson steps open the entrance, and which room it needs. */
import { boundsOf, inflate } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { COLUMN_NODES_MAX } from '../../layout.ts';
import { cardsOfKey } from '../model/subjects.ts';
import type { SceneContext, Topic } from '../model/topic.ts';
import { cardOfNode, isNodeCard, USERS } from '../model/topology.ts';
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
  const { trace, topology, isNarrow } = context;
  const isColumn = !isNarrow && topology.machines.length <= COLUMN_NODES_MAX && topology.machines.length > 0;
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

export const entrancePlanOf: Topic['planOf'] = (step, context) => {
  const opening = openingOf(step, context);
  if (opening === undefined) return undefined;
  const { nodes, column, outside } = geometryOf(context.topology, opening.widths);
  const slots = Object.fromEntries([...nodes].map(([name, box]) => [cardOfNode(name), box]));
  return {
    cards: [...opening.others, ...Object.keys(slots)],
    slots,
    area: inflate(boundsOf([column, outside]), 14),
    side: opening.others.length > 0 ? 'plane' : 'left',
  };
};
