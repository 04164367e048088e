/** How a card is named, and what is wrong with it. */
import { allOf, type Cited, counted, type Evidence, stateOf } from '../../../protocol/evidence.ts';
import type { Target } from '../../diagram/frame.ts';
import type { Translate } from '../../kit/i18n.ts';
import { namedPodOf } from '../../pictures/cluster/pose/pods.ts';
import type { NamedPod } from '../../shapes/poses/cluster-pose.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { faultOn } from '../card-faults.ts';
import { type Card, selectionOf, subjectsOfCard } from '../model/inventory.ts';
import '../../cluster-model/texts.ts';
import '../../cluster-model/scene-texts.ts';
import '../texts.ts';
import type { Reading } from './reading.ts';

export const nameOf = ({ name, kind }: Card, t: Translate): string =>
  name || t.say({ code: `architecture.name.${kind}` });

export function blockOf({ world: { trace }, us, t }: Reading, card: Card): NamedPod | undefined {
  const { pod } = card;
  return pod && namedPodOf(t, pod, appColoursOf(trace)(pod.app), faultOn(trace, us, card) === 'power-off');
}

/** A fault on the card itself, or the status of a Pod that fails. */
export function troubleOf(reading: Reading, card: Card): string | undefined {
  const { world, us, t } = reading;
  const block = blockOf(reading, card);
  if (block?.state === 'failing' || (block?.state === 'off' && card.kind === 'app'))
    return block.words.at(-1);
  const fault = faultOn(world.trace, us, card);
  return fault === null ? undefined : t(`canvas.fault.${fault}`);
}

/** The first card is selected, and the shape stands for them all. */
export function targetOf(reading: Reading, cards: readonly [Card, ...Card[]], trouble?: string): Target {
  const [card] = cards;
  const { kind, id } = selectionOf(card);
  const name = card.kind === 'app' ? (blockOf(reading, card)?.label ?? '') : nameOf(card, reading.t);
  const place = cards.length === 1 && card.kind !== 'node' && card.node;
  return {
    id,
    kind,
    isBreakable: true,
    label: [name, card.kind !== 'app' && trouble, place].filter(Boolean).join(', '),
    keys: [...new Set(cards.flatMap(subjectsOfCard))],
    ...(card.kind === 'node' && { card: id }),
  };
}

const citedOf = ({ id, pod }: Card): Cited => ({ evidence: pod?.evidence ?? stateOf(id) });

/** The replicas of an app are drawn with their count. */
export function evidenceOf([card, ...others]: readonly [Card, ...Card[]]): Evidence {
  if (card.kind === 'app' && others.length > 0) return counted([card, ...others].map(citedOf));
  return allOf(citedOf(card).evidence, ...others.map((one) => citedOf(one).evidence));
}
