/** The things that kube-apiserver serves, as a column of rows. */
import type { Caption } from '../../../protocol/cited-text.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { elide, LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import {
  clipped,
  code,
  failureMark,
  GROUND,
  inkOf,
  LINE,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { listBox } from '../parts/list-box.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';
import { lettersIn, type RowRoom } from '../read/records.ts';

const ENTRIES_MAX = 7;
const INDENT = 16;
const GAP = 5;

export const API_COLOUR = 'var(--w-http)';

export interface Entry {
  readonly name: string;
  readonly detail: string;
  /** `asked` is the answer, and `missing` was asked for in vain. */
  readonly role: 'asked' | 'missing' | 'other';
  /** The key of its lines in the output. Empty for the output as a whole. */
  readonly key?: string;
  readonly depth?: number;
}

/** One kind of answer that needs no stored object. */
export interface Listing extends Caption {
  readonly title: string;
  readonly entries: readonly Entry[];
  /** The types that the client does not find among the entries. */
  readonly unknown?: readonly Entry[];
  /** Counts the entries that are left out. */
  readonly rest?: (n: number) => string;
  readonly lines: readonly OutputLine[];
}

const idOf = ({ name, depth = 0 }: Entry): string => `entry:${depth}:${name}`;
const colourOf = ({ role }: Entry): string => (role === 'missing' ? TONES.bad : API_COLOUR);

function entryRow(entry: Entry, { width, size, scale }: RowRoom, height: number): Box {
  const { name, detail, role, depth = 0 } = entry;
  const [colour, isOther] = [colourOf(entry), role === 'other'];
  const inset = Math.min(depth, 5) * INDENT;
  const inner = width - inset - 20;
  const font = name.length > lettersIn(inner, size) ? Math.min(size, scale.label) : size;
  const title = code(elide(name, lettersIn(inner, font)), font, isOther ? 'var(--t2)' : inkOf(colour));
  const rest = inner - title.width - 12;
  const isMissing = role === 'missing';
  const paint = isOther
    ? surface(GROUND, { stroke: LINE, radius: 8 })
    : surface(tint(colour), { stroke: colour, strokeWidth: 2, radius: 8, isDashed: isMissing });
  const options = { id: idOf(entry), grow: 1, padding: [1, 10], height, paint } as const;
  const [items, small] = [detail.split(', '), Math.min(size, scale.label)];
  const isBelow = items.length > 1 && height >= title.height + small * LINE_HEIGHT_IN_EM + 2;
  // What is missing says so on a line of its own, however long its name is.
  const box = isMissing
    ? column(
        { ...options, justify: 'centre', height: height * 1.9 },
        title,
        row(
          { gap: 6 },
          failureMark(scale.label),
          clipped(detail, scale.label, inner - scale.label - 6, inkOf(colour), true),
        ),
      )
    : isBelow
      ? column({ ...options, justify: 'centre' }, title, listBox(items, small, inner))
      : row(options, title, row({ grow: 1 }), listBox(items, small, rest));
  return row({}, row({ width: inset }), box);
}

export function unknownBox(unknown: readonly Entry[], room: RowRoom, max: number, t: Translate): Child {
  const n = unknown.length - max;
  const rest = n > 0 && clipped(t('replay.read.more', { n }), room.scale.label, room.width, 'var(--t2)');
  const rows = unknown.slice(0, max).map((entry) => entryRow(entry, room, room.size * 1.4));
  return rows.length > 0 && column({ gap: GAP }, ...rows, rest);
}

/** Those that the command is about keep their place when room is short. `evidence` is the responses. */
export function entryContents({ entries, rest, lines }: Listing, room: Room, evidence: Evidence): Contents {
  const ranks = { missing: 0, asked: 1, other: 2 };
  const ranked = entries.toSorted((a, b) => ranks[a.role] - ranks[b.role]);
  // Beside a table, an entry is tall enough for a cell to wrap.
  const isTall = entries.length <= 4 || lines.some(isHeader);
  const height = room.isNarrow ? room.size * 1.5 : room.scale.subject * (isTall ? 2.25 : 1.7);
  return fullest(ENTRIES_MAX, room, (count) => {
    const shown = entries.filter((entry) => ranked.indexOf(entry) < count);
    const n = entries.length - shown.length;
    const joined = shown.filter(({ key }) => key).length;
    // Without a header, a spare line above the rows would look like one.
    const linesMax = joined > 2 && !lines.some(isHeader) ? joined + 1 : Math.max(ENTRIES_MAX, joined + 2);
    return {
      ...(lines.some(({ isRow }) => isRow) && { rows: { rowHeight: height, rowGap: GAP, linesMax } }),
      box: column(
        { gap: GAP, justify: 'centre', evidence },
        ...shown.map((entry) => entryRow(entry, room, height)),
        n > 0 && rest && clipped(rest(n), room.scale.label, room.width, 'var(--t2)'),
      ),
      links: shown.flatMap((entry) =>
        entry.key === undefined
          ? []
          : { from: idOf(entry), keys: entry.key ? [entry.key] : [], colour: colourOf(entry), evidence },
      ),
    };
  });
}
