/** A record that is printed whole: its top-level fields, each joined to its lines. */
import { isObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citeResponses } from '../command/call-evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { clipped, code, GROUND, LINE, surface, word } from '../../shapes/basics.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { listBox } from '../parts/list-box.ts';
import { SECTION } from './lines.ts';
import type { Reading } from './reading.ts';
import { lettersIn, recordCard } from './records.ts';

const SECTIONS_MAX = 4;
const SECTION_HEIGHT_MAX = 120;
const [OWN_METADATA, ADDED_METADATA] = [
  ['name', 'namespace', 'labels', 'annotations'],
  ['uid', 'resourceVersion', 'creationTimestamp'],
];

function fieldNamesOf(value: unknown): readonly string[] {
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  return [...new Set(items.flatMap((item) => (isObject(item) ? Object.keys(item) : [])))];
}

/** Its name and purpose, and on further lines its fields. */
function sectionBox(key: string, { object }: KeyedObject, { t }: Reading, room: Room, lines: number): Box {
  const name = key.slice(SECTION.length);
  const {
    size,
    scale: { label, padding },
  } = room;
  const width = room.width - 2 * padding - 16;
  const title = code(elide(name, lettersIn(width, size)), size);
  const rest = width - title.width - 8;
  const fields = fieldNamesOf(object[name]);
  const added = word(t('replay.read.added'), label, 'var(--t2)');
  const [beside, below] =
    name === 'metadata'
      ? [
          listBox(
            OWN_METADATA.filter((one) => fields.includes(one)),
            label,
            rest,
          ),
          row(
            { gap: 5, align: 'start' },
            added,
            listBox(ADDED_METADATA, label, width - added.width - 5, lines),
          ),
        ]
      : [
          (name === 'spec' || name === 'status') &&
            clipped(t(`replay.read.section.${name}`), label, rest, 'var(--t2)', true),
          listBox(fields, label, width, lines),
        ];
  return column(
    { id: key, grow: 1, justify: 'centre', padding: [2, 8], paint: surface(GROUND, { stroke: LINE }) },
    row({ gap: 8 }, title, beside),
    lines > 0 && below,
  );
}

export function documentContents(read: Reading, room: Room): Contents {
  const one = read.focus.returned[0] as KeyedObject;
  const colour = read.cluster.colourOf(one.object);
  const keys = [...new Set(read.terminal.lines.flatMap(({ key }) => key ?? []))].slice(0, SECTIONS_MAX);
  const evidence = citeResponses(read.focus.calls);
  const card = recordCard(one, { colour, isCopy: true }, room, []);
  const height = Math.min(room.height, card.height + keys.length * SECTION_HEIGHT_MAX);
  return fullest(SECTIONS_MAX + 2, room, (level) => {
    const shown = keys.slice(0, level);
    const titles = card.children.map((title) => ({ ...title, grow: 0 }));
    const sections = shown.map((key) => sectionBox(key, one, read, room, level - SECTIONS_MAX));
    return {
      box: column({ justify: 'centre' }, column({ ...card, height }, ...titles, ...sections)),
      links: shown.map((key) => ({ from: key, keys: [key], colour, evidence })),
    };
  });
}
