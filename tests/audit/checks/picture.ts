/** A held frame as a tree, read as a person would read it: by its shapes and its words. */
import type { Evidence } from '../../../src/protocol/evidence.ts';
import { append, type History } from './history.ts';
import type { HeldFrame, Item, Problem } from './input.ts';

export type CitedItem = Item & { readonly evidence: Evidence };

export class Picture {
  readonly frame: HeldFrame;
  readonly history: History;
  readonly cited: readonly CitedItem[];
  readonly #items = new Map<string, Item>();
  readonly #children = new Map<string, Item[]>();

  constructor(frame: HeldFrame, history: History) {
    this.frame = frame;
    this.history = history;
    this.cited = frame.items.filter((item): item is CitedItem => item.evidence !== undefined);
    for (const item of frame.items) {
      if (!this.#items.has(item.id)) this.#items.set(item.id, item);
      append(this.#children, item.parent, item);
    }
  }

  childrenOf({ id }: Item): readonly Item[] {
    return this.#children.get(id) ?? [];
  }

  /** From its parent outwards. */
  ancestorsOf(item: Item): readonly Item[] {
    const parent = item.parent === item.id ? undefined : this.#items.get(item.parent);
    return parent ? [parent, ...this.ancestorsOf(parent)] : [];
  }

  /** The item itself, or the nearest one around it, that has evidence. */
  citedAround(item: Item): CitedItem | undefined {
    return [item, ...this.ancestorsOf(item)].find((one): one is CitedItem => one.evidence !== undefined);
  }

  /** The texts in an item, without those of the cards and counts inside it. */
  textsOf(item: Item): readonly Item[] {
    return [
      ...(item.paint?.kind === 'text' ? [item] : []),
      ...this.childrenOf(item).flatMap((child) => (child.evidence ? [] : this.textsOf(child))),
    ];
  }

  wordsOf(item: Item): readonly string[] {
    return this.textsOf(item).map(textOf);
  }

  /** The evidence of every item and wire, with its ID. */
  get citations(): readonly (readonly [id: string, evidence: Evidence])[] {
    return [...this.frame.items, ...this.frame.wires].flatMap(({ id, evidence }) =>
      evidence ? [[id, evidence] as const] : [],
    );
  }

  /** The pills that begin with a number in a circle. */
  get numbered(): readonly (readonly [pill: Item, number: number])[] {
    return this.frame.items.flatMap((item) => {
      const [circle, pill] = /^\d+$/.test(textOf(item)) ? this.ancestorsOf(item) : [];
      const isRound = (one: Item) => (one.paint?.radius ?? 0) >= one.rect.height / 2;
      const isCircle = circle && isRound(circle) && Math.abs(circle.rect.width - circle.rect.height) < 8;
      if (!isCircle || !pill || !isRound(pill)) return [];
      // A message in flight has its number beside it.
      return [[circle.evidence ? circle : pill, Number(textOf(item))] as const];
    });
  }
}

export const textOf = ({ paint }: Item): string => paint?.text ?? '';

/** A record on paper, or the block of a Pod. */
export const isCard = ({ id, paint, target }: Item): boolean =>
  target?.kind === 'record' || target?.kind === 'pod' || paint?.kind === 'paper' || /^pod:\S+$/.test(id);

/** Whether a text that may have lost its start, its middle or its end is a part of a value. */
export function occursIn(text: string, value: string): boolean {
  let from = 0;
  for (const piece of text.toLowerCase().split('…')) {
    from = value.toLowerCase().indexOf(piece.trim(), from);
    if (from < 0) return false;
  }
  return true;
}

export type Check = (picture: Picture) => readonly Problem[];
