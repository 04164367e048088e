/** Chooses the wording and size of the text on a card. */
import { shortName } from '../widgets/objects/short-name.ts';
import { detailSizeOf, FONT_SIZE_MIN, sizesFrom, textWidth } from './layout/geometry.ts';

/** `textWidth` is for semibold text; details are regular. */
const REGULAR_SHARE = 0.945;
/** A card's border and padding; and the same with an icon and its gap. */
const PADDING = 10;
const ICON_ROOM = 27;

/** The first of the texts that fits as a detail, which may be one size smaller than usual. Empty if none does. */
export function fitText(
  texts: readonly string[],
  width: number,
  cardFontSize: number,
): { readonly text: string; readonly fontSize: number } {
  const largest = detailSizeOf(cardFontSize);
  const smallest = detailSizeOf(cardFontSize - 1);
  const options = [
    ...texts.flatMap((text) => sizesFrom(largest, smallest).map((fontSize) => ({ text, fontSize }))),
    ...texts.map((text) => ({ text, fontSize: detailSizeOf(0) })),
  ];
  const fitting = options.find(({ text, fontSize }) => textWidth(text, fontSize * REGULAR_SHARE) <= width);
  return fitting ?? { text: '', fontSize: largest };
}

/** A name gives up its icon first, and then its size. */
export function fitName(
  name: string,
  width: number,
  largest: number,
): { readonly fontSize: number; readonly hasIcon: boolean } {
  const fontSize = sizesFrom(largest, FONT_SIZE_MIN).find((size) => textWidth(name, size) + PADDING <= width);
  return { fontSize: fontSize ?? FONT_SIZE_MIN, hasIcon: textWidth(name, largest) + ICON_ROOM <= width };
}

/** Shortens a generated suffix so that the icon fits, but never the part of the name that a person chose. */
export function fitPodName(name: string, width: number, fontSize: number): string {
  const candidates = Array.from({ length: 20 }, (_, i) => shortName(name, 26 - i));
  const withStem = candidates.filter((short) => short === name || /-…\w/.test(short));
  const fits = (room: number, size: number) => (short: string) => textWidth(short, size) + room <= width;
  return (
    withStem.find(fits(ICON_ROOM, fontSize)) ??
    withStem.find(fits(PADDING, fontSize)) ??
    candidates.find(fits(PADDING, FONT_SIZE_MIN)) ??
    shortName(name, 7)
  );
}
