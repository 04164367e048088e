/** Chooses which commands get a card above the time axis, and places the cards without overlap. Sizes are in px. */

export interface CardRequest {
  /** The command's position on the axis. */
  readonly x: number;
  readonly width: number;
  /** Cards with a lower rank are placed first. Those of rank 0 are always shown. */
  readonly rank: number;
}

export interface PlacedCard {
  /** The index of its request. */
  readonly index: number;
  readonly left: number;
  readonly width: number;
  /** Where its stem leaves the card. */
  readonly stemX: number;
}

const GAP = 6;
const STEM_INSET = 14;
/** Room for the time, which is written to the right of the stem. */
const TIME_WIDTH = 34;
/** An optional card is left out if it would push any card further than this from its command. */
const SLANT_MAX = 80;

function place(requests: readonly CardRequest[], indexes: readonly number[], axisWidth: number) {
  const chosen = indexes
    .toSorted((a, b) => a - b)
    .map((index) => ({ index, ...(requests[index] as CardRequest) }));
  const room = axisWidth - GAP * (chosen.length - 1);
  const scale = Math.min(1, room / chosen.reduce((sum, { width }) => sum + width, 0));
  const cards = chosen.map(({ index, x, width }) => ({
    index,
    x,
    width: width * scale,
    left: x - STEM_INSET,
  }));
  // Overlapping neighbours become one block, which sits at the mean of the positions that its cards want.
  const blocks: { count: number; width: number; leftSum: number }[] = [];
  const leftOf = ({ count, width, leftSum }: (typeof blocks)[number]) =>
    Math.max(0, Math.min(leftSum / count, axisWidth + GAP - width));
  for (const card of cards) {
    let block = { count: 1, width: card.width + GAP, leftSum: card.left };
    for (let last = blocks.at(-1); last && leftOf(last) + last.width > leftOf(block); last = blocks.at(-1)) {
      blocks.pop();
      const leftSum = last.leftSum + block.leftSum - block.count * last.width;
      block = { count: last.count + block.count, width: last.width + block.width, leftSum };
    }
    blocks.push(block);
  }
  const placed = blocks.flatMap((block) => {
    let next = leftOf(block);
    return cards.splice(0, block.count).map(({ index, x, width }) => {
      const left = next;
      next += width + GAP;
      return {
        index,
        left,
        width,
        stemX: Math.max(left + STEM_INSET, Math.min(x, left + width - TIME_WIDTH)),
      };
    });
  });
  const slant = Math.max(0, ...placed.map(({ index, stemX }) => Math.abs(stemX - (requests[index]?.x ?? 0))));
  return { placed, slant, isSqueezed: scale < 1 };
}

/** `requests` are in time order, and so is the result. */
export function layOutCards(requests: readonly CardRequest[], axisWidth: number): readonly PlacedCard[] {
  const byRank = [...requests.entries()].sort(([, a], [, b]) => a.rank - b.rank);
  let shown = byRank.filter(([, { rank }]) => rank === 0).map(([index]) => index);
  let best = place(requests, shown, axisWidth);
  for (const [index] of byRank.slice(shown.length)) {
    const tried = place(requests, [...shown, index], axisWidth);
    if (tried.isSqueezed || tried.slant > Math.max(SLANT_MAX, best.slant)) continue;
    shown = [...shown, index];
    best = tried;
  }
  return best.placed;
}
