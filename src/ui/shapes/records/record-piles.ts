/** Many records of several kinds: one card for each kind, with its count and as many names as fit. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { counted } from '../../../protocol/evidence.ts';
import { countWord } from '../count.ts';
import { type Box, column, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, INK, inkOf, noteBox, QUIET, type Scale } from '../basics.ts';
import type { RecordView } from '../poses/pose.ts';
import { weightOf } from './record-board.ts';
import { shapeOf, valueBox, withPurpose } from './record.ts';

/** How many records of a kind keep their names, and the zoom, in the order to try. */
export const PILE_FOLDS = [
  [5, 1.15],
  [5, 1],
  [3, 1],
  [2, 1],
  [1, 1],
  [0, 1.2],
  [0, 1],
] as const;

function pileBox(records: readonly RecordView[], namesMax: number, scale: Scale, cue: number): Box {
  const [first, ...rest] = records as readonly [RecordView, ...RecordView[]];
  const { subject, label, gap, padding, lettersMax } = scale;
  const stamp = first.state !== 'stored' && first.fields[0];
  const named = records.slice(0, namesMax);
  const lock = namesMax > 1 && first.notes.find(({ icon }) => icon === 'lock');
  const more = records.slice(namesMax);
  const nameOf = (record: RecordView) =>
    row(
      { gap },
      text(elide(record.wholeName ?? record.fullName, lettersMax), {
        size: label,
        colour: record.state === 'gone' ? 'var(--t2)' : inkOf(record.colour),
        isMono: true,
        isBold: record.state !== 'gone',
      }),
      more.length > 0 && record === named.at(-1) && countWord('+', more, label, QUIET),
    );
  return column(
    {
      ...shapeOf({ ...first, aliases: rest.map(({ key }) => key) }, cue),
      ...(rest.length > 0 && { evidence: counted(records) }),
      grow: 1,
      padding: [gap - 1, padding],
    },
    row(
      { gap },
      bold(
        withPurpose(
          elide(first.kind, lettersMax),
          rest.every(({ purpose }) => purpose === first.purpose) ? first : { ...first, purpose: undefined },
          scale,
        ),
        (subject + label) / 2,
        INK,
      ),
      rest.length > 0 && bold(`×${records.length}`, subject, INK),
      SPACER,
      stamp && valueBox(stamp, first.colour, { ...scale, subject: Math.max(13, label - 2) }),
      row({ width: 5 }),
    ),
    ...named.map(nameOf),
    lock && row({}, noteBox(lock, Math.max(13, label - 2))),
  );
}

export function recordPiles(
  records: readonly RecordView[],
  namesMax: number,
  scale: Scale,
  cue: number,
  width: number,
): Box {
  const sorted = records.toSorted((a, b) => weightOf(b) - weightOf(a));
  const piles = [...groupBy(sorted, ({ kind, state }) => `${kind} ${state}`).values()];
  return wrapped(
    width,
    scale.gap + 2,
    piles.map((pile) => pileBox(pile, namesMax, scale, cue)),
  );
}
