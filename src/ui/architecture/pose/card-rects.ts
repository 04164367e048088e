/** Where each card has been placed. */
import type { Item } from '../../diagram/frame.ts';
import type { Rect } from '../../diagram/geometry.ts';
import type { CardPose } from './pose.ts';
import { itemIdOf, placeholderId } from './shapes.ts';

export class CardRects {
  readonly #rects: ReadonlyMap<string, Rect>;
  readonly cards: readonly CardPose[];

  constructor(items: readonly Item[], cards: readonly CardPose[]) {
    this.cards = cards;
    this.#rects = new Map(items.map(({ id, rect: at }) => [id, at]));
  }

  find(id: string): Rect | undefined {
    return this.#rects.get(id) ?? this.#rects.get(placeholderId(id));
  }

  /** A Pod that is only counted has its node's place. */
  of(id: string): Rect | undefined {
    const card = this.cards.find((one) => one.id === id);
    return (
      card &&
      (this.find(itemIdOf(card)) ??
        (card.node === ''
          ? undefined
          : this.find(`${itemIdOf(this.cards.find((one) => one.id === card.node) ?? card)} title`)))
    );
  }

  /** What no trail and no label may cover. */
  get solids(): readonly Rect[] {
    const ids = this.cards.flatMap((card) =>
      card.kind === 'node'
        ? [`${itemIdOf(card)} title`, `${card.id} note`, `${card.id} rest`]
        : [itemIdOf(card)],
    );
    return [...ids, 'etcd title'].flatMap((id) => this.find(id) ?? []);
  }
}
