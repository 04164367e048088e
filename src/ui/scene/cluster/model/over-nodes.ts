/** For topics that draw one large card in place of the nodes. */
import { boundsOf, type Rect, rect } from '../../../diagram/geometry.ts';
import { ease } from '../../../diagram/easing.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { nodePlacesOf, PLACES } from '../../layout.ts';
import { isNodeCard } from '../layout.ts';
import type { StepCards, StoryFrame } from './story-frame.ts';
import { cardsOfKey } from './subjects.ts';
import type { SceneContext, TopicShot } from './topic.ts';

export const cardOverNodes = (width: number): Rect =>
  rect(nodePlacesOf(1)[0]?.box.x ?? 0, PLACES.controlPlane.y, width, PLACES.controlPlane.height);

/** The camera shows the card and the step's subjects in the control plane. */
export function shotOverNodes(step: StoryStep, context: SceneContext, card: Rect): TopicShot | undefined {
  const { layout } = context;
  if (layout.arrangement !== 'wide') return undefined;
  const cards = (step.subjects ?? [])
    .flatMap((key) => cardsOfKey(context, key, step.standUs))
    .filter((id) => !isNodeCard(id));
  const covered = [...layout.cards.keys()].filter(isNodeCard);
  // With no card at all, every card would be lit.
  return {
    cards: cards.length > 0 ? cards : covered,
    covered,
    area: boundsOf([card, ...cards.flatMap((id) => layout.cards.get(id) ?? [])]),
  };
}

export interface TopicPresence {
  /** The current step, or the previous one while the topic fades out. */
  readonly shown: StepCards;
  readonly opacity: number;
  /** The step's progress if it opens the topic, and else 1. */
  readonly opening: number;
}

export function presenceOf(
  frame: StoryFrame | undefined,
  isOwn: (subject: string) => boolean,
): TopicPresence | undefined {
  const [now, before] = [frame?.current, frame?.previous].map((one) =>
    one?.area && one.step.subjects?.some(isOwn) ? one : undefined,
  );
  const progress = frame?.progress ?? 1;
  if (now)
    return { shown: now, opacity: before ? 1 : ease(progress, 0, 0.3), opening: before ? 1 : progress };
  return before && progress < 0.2
    ? { shown: before, opacity: 1 - ease(progress, 0, 0.2), opening: 1 }
    : undefined;
}
