/** A record that is printed whole: its top-level fields, each joined to its lines. */
import { isObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { clipped, code, GROUND, LINE, surface } from '../../shapes/basics.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { listBox } from '../parts/list-box.ts';
import { SECTION } from './lines.ts';
import type { Reading } from './reading.ts';
import { lettersIn, recordCard } from './records.ts';

const SECTIONS_MAX = 4;
/** The first ones are written by the user, and the others by kube-apiserver. */
const METADATA = ['name', 'namespace', 'labels', 'uid', 'resourceVersion', 'creationTimestamp'];

function fieldNamesOf(name: string, value: unknown): readonly string[] {
  const items: readonly unknown[] = Array.isArray(value) ? value : [value];
  const names = new Set(items.flatMap((item) => (isObject(item) ? Object.keys(item) : [])));
  return name === 'metadata' ? METADATA.filter((one) => names.has(one)) : [...names];
}

function sectionBox(key: string, { object }: KeyedObject, { t }: Reading, room: Room, lines: number): Box {
  const name = key.slice(SECTION.length);
  const { size, scale } = room;
  const width = room.width - 2 * scale.padding - 16;
  const title = code(elide(name, lettersIn(width, size)), size);
  const isKnown = name === 'metadata' || name === 'spec' || name === 'status';
  return column(
    { id: key, grow: 1, justify: 'centre', padding: [2, 8], paint: surface(GROUND, { stroke: LINE }) },
    row(
      { gap: 8 },
      title,
      isKnown &&
        clipped(t(`replay.read.section.${name}`), scale.label, width - title.width - 8, 'var(--t2)', true),
    ),
    lines > 0 && listBox(fieldNamesOf(name, object[name]), scale.label, width, lines),
  );
}

export function documentContents(read: Reading, room: Room): Contents {
  const one = read.focus.returned[0] as KeyedObject;
  const colour = read.cluster.colourOf(one.object);
  const keys = [...new Set(read.terminal.lines.flatMap(({ key }) => key ?? []))].slice(0, SECTIONS_MAX);
  const card = recordCard(one, { colour, isCopy: true }, room, []);
  return fullest(SECTIONS_MAX + 2, room, (level) => {
    const shown = keys.slice(0, level);
    const sections = shown.map((key) => sectionBox(key, one, read, room, level - SECTIONS_MAX));
    return {
      box: column(
        { ...card, height: 0 },
        ...card.children.map((title) => ({ ...title, grow: 0 })),
        ...sections,
      ),
      links: shown.map((key) => ({ from: key, keys: [key], colour })),
    };
  });
}
