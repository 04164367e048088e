/** The records of one resource: those that are returned, and those that the selector or the namespace leaves out. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { clamp } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import {
  centred,
  clipped,
  code,
  GROUND,
  icon,
  LINE,
  QUIET,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId } from '../../shapes/things/record.ts';
import { plain } from '../../story/poses/fields.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { isHeader } from '../parts/output.ts';
import { sheetsBox } from '../parts/places.ts';
import { isHistory, revisionIn } from './lines.ts';
import type { Reading } from './reading.ts';
import {
  absentRecord,
  copyKeyOf,
  endWidthOf,
  FILTERED,
  fittedValue,
  lettersIn,
  MISSING,
  pickedFields,
  recordRow,
  type RowRoom,
  summaryOf,
} from './records.ts';
import { pluralOf } from './sources.ts';

const ROWS_MAX = 8;
const UNMATCHED_MAX = 2;
const ROW_GAP = 4;
const FRAME_PADDING = 7;
const ROW_HEIGHT_MAX = 46;
const SIDE_WIDTH = 122;
const SIDE_FROM = 420;
const FRAME_ID = 'returned';

function labelOf({ object }: KeyedObject, { focus, typed, t }: Reading): Field | undefined {
  const { labels = {} } = object.metadata;
  const key =
    /[\w./-]+/.exec(focus.selector)?.[0] ??
    (typed.text.includes('--show-labels') ? Object.keys(labels)[0] : undefined);
  if (key === undefined) return undefined;
  const short = key.split('/').at(-1) ?? '';
  return Object.hasOwn(labels, key)
    ? { name: '', value: `${short}=${labels[key]}`, look: 'label' }
    : { name: '', value: t('replay.read.noLabel', { label: short }), look: 'blank' };
}

/** What the command asks about: a revision, a label, a field, or else the status. */
function valueOf(one: KeyedObject, read: Reading): Field | undefined {
  const { cluster, t, typed, terminal, stale, focus } = read;
  const { key, object } = one;
  if (stale.includes(key)) return { ...plain('', t('replay.read.stale')), tone: 'warning' };
  if (isHistory(terminal.lines) && revisionIn(object) > 0)
    return plain('', t('stage.revision', { n: String(revisionIn(object)) }));
  const fields = (focus.calls[0].query.get('fieldSelector') ?? '').split(',').map((term) => `.${term}`);
  const picked = pickedFields(object, `${typed.text} ${fields.join(' ')}`).find(
    ({ name }) => name !== '.metadata.name',
  );
  return labelOf(one, read) ?? picked ?? summaryOf(object, cluster, t);
}

export function returnedRow(one: KeyedObject, read: Reading, room: RowRoom, height: number): Box {
  const { cluster, focus, terminal } = read;
  const isReturned = focus.returned.includes(one);
  const look = isReturned ? { colour: cluster.colourOf(one.object), isCopy: true } : FILTERED;
  const size = Math.min(room.size, room.scale.label);
  const mark =
    focus.others.length > 0 &&
    !isHistory(terminal.lines) &&
    icon(isReturned ? 'good' : 'barrier', size, isReturned ? TONES.good : QUIET);
  const value = valueOf(one, read);
  // An arbitrary field says less than the name, so it gets only the room that is left.
  const isMinor = value?.value.includes(': ') === true;
  const width = endWidthOf(one, room, isMinor ? Number.POSITIVE_INFINITY : undefined) - (mark ? size + 5 : 0);
  const end =
    value && width > size * (isMinor ? 9 : 4) && fittedValue(value, look.colour, width, size, room.scale);
  return recordRow(one, look, room, height, row({ gap: 5 }, end, mark));
}

/** Records with a row in the output get a place first, and among them those that fail. Of Events, the latest do. */
function shownOf({ focus, terminal, stale, cluster, t }: Reading, max: number): readonly KeyedObject[] {
  const places = new Map(terminal.lines.map(({ key }, i) => [key, i]));
  const placeOf = ({ key }: KeyedObject) => places.get(key) ?? places.size + terminal.lines.length;
  const ordered = focus.returned.toSorted((a, b) => placeOf(a) - placeOf(b));
  const rankOf = ({ key, object }: KeyedObject) => {
    const isFailing = stale.includes(key) || (summaryOf(object, cluster, t)?.tone ?? 'plain') !== 'plain';
    return (places.has(key) ? 0 : 2) + (isFailing ? 0 : 1);
  };
  const ranked = (focus.kind === 'Event' ? ordered.toReversed() : ordered).map(
    (one) => [one, rankOf(one)] as const,
  );
  const kept = new Set(
    ranked
      .toSorted((a, b) => a[1] - b[1])
      .slice(0, max)
      .map(([one]) => one),
  );
  return ordered.filter((one) => kept.has(one));
}

const namespacesOf = ({ focus }: Reading) => [
  ...groupBy(focus.elsewhere, ({ object }) => object.metadata.namespace ?? ''),
];

/** The other namespaces, in one line. */
export function elsewhereLine(read: Reading, { width, scale: { label } }: Room): Child {
  const counts = namespacesOf(read).map(([name, all]) => `${name} (${all.length})`);
  const text = read.t('replay.read.elsewhere', { names: counts.join(', ') });
  return (
    counts.length > 0 &&
    row({ gap: 5 }, icon('barrier', label, QUIET), clipped(text, label, width - label - 5, 'var(--t2)'))
  );
}

/** The other namespaces, beside the one that is read. */
function elsewhereColumn(read: Reading, { height }: Room): Box {
  const all = namespacesOf(read);
  const shown = all.slice(0, Math.max(1, Math.floor((height - 20) / 62)));
  return column(
    { width: SIDE_WIDTH, gap: 5 },
    ...shown.map(([name, records]) =>
      column(
        {
          grow: 1,
          gap: 4,
          padding: 6,
          paint: surface('none', { stroke: LINE, strokeWidth: 1.3, radius: 9 }),
        },
        row({}, code(elide(name, 11), 14, 'var(--t2)'), SPACER, icon('barrier', 14, QUIET)),
        row(
          { gap: 4, grow: 1 },
          sheetsBox(
            records.slice(0, 3).map(({ object }) => read.cluster.colourOf(object)),
            23,
            true,
          ),
          records.length > 3 && word(`+${records.length - 3}`, 14, 'var(--t2)'),
        ),
      ),
    ),
    all.length > shown.length && word(read.t('replay.read.more', { n: all.length - shown.length }), 14),
  );
}

function scopeBox({ focus: { namespace, isNamespaced }, t }: Reading, { width, scale }: RowRoom): Box {
  if (namespace === '')
    return word(
      t(isNamespaced ? 'replay.read.allNamespaces' : 'replay.read.clusterScoped'),
      scale.label,
      'var(--t2)',
    );
  const title = word(t('replay.read.namespace'), scale.label, 'var(--t2)');
  return row(
    { gap: 6 },
    title,
    code(elide(namespace, lettersIn(width - title.width - 6, scale.label)), scale.label),
  );
}

function rowsOf(read: Reading, room: RowRoom, count: number, height: number): Contents {
  const { focus, cluster, t, terminal } = read;
  const { returned, missing, resource, kind } = focus;
  const others = isHistory(terminal.lines) ? [] : focus.others;
  const spare = Math.max(count - returned.length, Math.min(UNMATCHED_MAX, Math.floor(count / 3)));
  const absent = missing.slice(0, UNMATCHED_MAX).map((name) => absentRecord(resource, kind, name));
  const unmatched = others.slice(0, Math.max(0, spare - absent.length - Number(returned.length === 0)));
  const shown = shownOf(read, Math.max(1, count - unmatched.length - absent.length));
  const counts = [
    returned.length > shown.length && t('replay.read.more', { n: returned.length - shown.length }),
    others.length > unmatched.length && t('replay.read.unmatched', { n: others.length - unmatched.length }),
  ].filter(Boolean);
  const box = column(
    { gap: ROW_GAP, grow: 1, justify: 'centre' },
    ...shown.map((one) => returnedRow(one, read, room, height)),
    ...absent.map((one) => recordRow(one, MISSING, room, height, word('404', room.size, TONES.bad))),
    returned.length + absent.length === 0 &&
      centred(
        {
          id: 'nothing',
          height,
          paint: surface('none', { stroke: QUIET, isDashed: true, strokeWidth: 1.5 }),
        },
        clipped(
          t(`replay.read.${others.length > 0 ? 'noMatch' : 'nothing'}`, { resource: pluralOf(focus) }),
          room.size,
          room.width - 12,
          'var(--t2)',
          true,
        ),
      ),
    ...unmatched.map((one) => returnedRow(one, read, room, height)),
    counts.length > 0 && clipped(counts.join(' · '), room.scale.label, room.width, 'var(--t2)'),
  );
  const [first] = shown;
  if (!terminal.lines.some(({ key }) => key)) {
    const link = first
      ? { from: FRAME_ID, colour: cluster.colourOf(first.object) }
      : { from: 'nothing', colour: QUIET };
    return { box, links: first || absent.length === 0 ? [{ ...link, keys: [] }] : [] };
  }
  const links = shown.map(({ key, object }) => ({
    from: recordId(copyKeyOf(key)),
    keys: [key],
    colour: cluster.colourOf(object),
  }));
  const extra = terminal.lines.filter((line) => isHeader(line) || line.isError).length;
  const linesMax = shown.length + extra + 1;
  const isTable = terminal.lines.some(({ isRow }) => isRow);
  return { box, links, ...(isTable && { rows: { rowHeight: height, rowGap: ROW_GAP, linesMax } }) };
}

export function listContents(read: Reading, room: Room): Contents {
  const hasSide = read.focus.elsewhere.length > 0 && room.width >= SIDE_FROM;
  const inner = { ...room, width: room.width - 2 * FRAME_PADDING - (hasSide ? SIDE_WIDTH + 7 : 0) };
  const build = (count: number, height: number): Contents => {
    const contents = rowsOf(read, inner, count, height);
    const frame = column(
      {
        id: FRAME_ID,
        grow: 1,
        gap: ROW_GAP,
        padding: [FRAME_PADDING - 2, FRAME_PADDING],
        paint: surface(GROUND, { stroke: 'var(--t2)', strokeWidth: 1.5, radius: 9 }),
      },
      scopeBox(read, inner),
      contents.box,
    );
    const needsLine = !room.isNarrow || read.focus.returned.length === 0;
    const box = hasSide
      ? row({ gap: 7, align: 'stretch' }, frame, elsewhereColumn(read, room))
      : column({ gap: ROW_GAP }, frame, needsLine && elsewhereLine(read, room));
    return { ...contents, box };
  };
  const lowest = room.size * 1.25 + 4;
  const count = Array.from({ length: ROWS_MAX }, (_, i) => ROWS_MAX - i).find(
    (one) => build(one, lowest).box.height <= room.height,
  );
  // The rows grow into the height that is left.
  const steps = Math.floor(clamp(ROW_HEIGHT_MAX - lowest, 0, 30) / 3);
  return fullest(steps + 1, room, (step) => build(count ?? 1, lowest + (step - 1) * 3));
}
