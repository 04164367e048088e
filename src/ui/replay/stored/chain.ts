/** Draws a record between its links: from left to right, or downward on a phone. */
import { counted, isInferred } from '../../../protocol/evidence.ts';
import { type Box, column, firstFitting, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf, type Size } from '../../diagram/geometry.ts';
import { clipText } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, GROUND, icon, INK, QUIET, SMALL, surface, TONES, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { wrapCode } from '../parts/output.ts';
import { cardBox, enlargedScalesOf, type CardRoom } from './cards.ts';
import type { CitedLink } from './links.ts';
import type { Meaning } from './meaning.ts';

export const SUBJECT_ID = 'subject';
/** Begins the ID of a card that is no record. */
export const OUTSIDE_ID = 'outside:';
export const LINKS_CUE = 0.62;
const CARD_WIDTH_MAX = 520;

interface Room extends CardRoom {
  /** How many links of one card are drawn. */
  readonly count: number;
}

function labelBox({ label, state, evidence }: CitedLink, size: number, width: number): Box {
  const font = { size, isBold: true };
  const lines = wrapCode(label, font, width, 3).map((line) => clipText(line, font, width + 0.02));
  return centred(
    { evidence },
    ...lines.map((line) => bold(line, size, state === 'broken' ? TONES.bad : INK)),
  );
}

function sideBox(all: readonly CitedLink[], id: string, room: Room): Box | false {
  const { scale, width, count, t } = room;
  const links = all.slice(0, count);
  const rows = links.length > 1 ? Math.min(room.rows, 3) : room.rows;
  const labels = links.map((link) => labelBox(link, scale.label, width * 0.62));
  const cards = links.map(({ card }) => cardBox(card, { ...room, rows }));
  const widest = (boxes: readonly Box[]) => Math.max(...boxes.map((box) => box.width));
  // etcd's edge needs room beside the label.
  const margin = scale.subject * 1.4 + (links.every(({ card }) => card.look === 'outside') ? 36 : 0);
  const branches = links.map(({ next, card }, i) => {
    const parts = [
      column(
        { width: Math.max(scale.subject * 4.5, widest(labels) + margin), justify: 'centre' },
        labels[i],
        row({ id: `${id}.${i}`, height: scale.label + 5 }),
      ),
      {
        ...(cards[i] as Box),
        width: widest(cards),
        ...(card.look === 'outside' && { id: `${OUTSIDE_ID}${id}.${i}` }),
      },
      sideBox(next, `${id}.${i}`, { ...room, rows, count: links.length > 1 ? 1 : count }),
    ];
    const isLeft = id.startsWith('left');
    return row(
      { align: 'stretch', grow: 1, justify: isLeft ? 'end' : 'start' },
      ...(isLeft ? parts.toReversed() : parts),
    );
  });
  const more = all.length - links.length;
  return (
    all.length > 0 &&
    column(
      { gap: scale.gap, cue: LINKS_CUE },
      ...branches,
      more > 0 &&
        centred(
          { evidence: counted(all.slice(count)) },
          word(t('replay.stored.more', { n: more }), scale.label, 'var(--t2)'),
        ),
    )
  );
}

/** Only the first link of each card. */
function stackOf(all: readonly CitedLink[], id: string, room: Room): readonly Box[] {
  const [[link], { scale, width }] = [all, room];
  if (!link) return [];
  const label = all.length > 1 ? `${link.label} (+${all.length - 1})` : link.label;
  return [
    row(
      { gap: 6, cue: LINKS_CUE, align: 'stretch' },
      row({ id: `${id}.0`, width: 50, height: scale.subject * 1.7 }),
      labelBox({ ...link, label }, scale.label, width - 60),
    ),
    { ...cardBox(link.card, { ...room, rows: Math.min(1, room.rows) }), cue: LINKS_CUE },
    ...(room.count > 1 ? stackOf(link.next, `${id}.0`, room) : []),
  ];
}

/** How many lines a card shows, and how many of its links. */
const FORMS = [
  [8, 3],
  [6, 3],
  [4, 3],
  [3, 3],
  [2, 3],
  [3, 2],
  [2, 2],
  [1, 3],
  [1, 2],
  [2, 1],
  [1, 1],
  [0, 1],
] as const;

/** Cards get narrower first, and then show fewer lines and links. */
export function chainBox({ subject, left, right }: Meaning, size: Size, sketch: Sketch, t: Translate): Box {
  const { scale, isNarrow } = sketch;
  const own = (room: Room) => {
    const box = cardBox(subject, room);
    const width = Math.max(box.width, Math.min(room.width, scale.subject * 13));
    return row({ id: SUBJECT_ID, align: 'stretch', width }, { ...box, grow: 1 });
  };
  const across = (room: Room) =>
    row(
      { align: 'stretch', height: Math.min(size.height, room.scale.subject * 6) },
      sideBox(left, 'left', room),
      own(room),
      sideBox(right, 'right', room),
    );
  const downward = (room: Room) =>
    column(
      { width: size.width },
      ...stackOf(left, 'left', room).toReversed(),
      own(room),
      ...stackOf(right, 'right', room),
    );
  const large = enlargedScalesOf(scale)
    .map((one) => across({ scale: one, t, rows: 8, count: 3, width: size.width }))
    .find(({ width, height }) => !isNarrow && width <= size.width && height <= size.height);
  const widths = Array.from({ length: 16 }, (_, i) => CARD_WIDTH_MAX - i * 26).filter(
    (one) => one > scale.subject * 9,
  );
  return (
    large ??
    firstFitting(FORMS, size, ([rows, count]) => {
      // A smaller scale is better than cards without values.
      if (rows === 0 && scale.subject > SMALL.subject) return undefined;
      const room = { scale, t, rows, count, width: size.width };
      return isNarrow
        ? downward(room)
        : firstFitting(widths, { width: size.width }, (width) => across({ ...room, width }));
    })
  );
}

export function drawLinks(sketch: Sketch, links: readonly CitedLink[], parent: string): void {
  for (const [i, { state, card, next, evidence }] of links.entries()) {
    const id = `${parent}.${i}`;
    const place = sketch.items.find((item) => item.id === id)?.rect;
    if (!place) return;
    const centre = centreOf(place);
    const colour = state === 'broken' ? TONES.bad : state || card.look === 'absent' ? QUIET : INK;
    sketch.wire(
      `link:${id}`,
      sketch.isNarrow
        ? [point(centre.x, place.y), point(centre.x, bottomOf(place))]
        : [point(place.x, centre.y), point(rightOf(place), centre.y)],
      {
        colour,
        evidence,
        isDashed: colour !== INK && !isInferred(evidence),
        width: 2.2,
        span: [LINKS_CUE, LINKS_CUE + 0.15],
      },
    );
    const size = sketch.scale.label;
    const paint = surface(state === 'broken' ? TONES.bad : 'var(--t2)', { radius: size });
    if (state)
      sketch.label(
        `cut:${id}`,
        row({ paint, padding: 1, cue: LINKS_CUE }, icon('cross', size, GROUND)),
        centre,
      );
    drawLinks(sketch, next, id);
  }
}
