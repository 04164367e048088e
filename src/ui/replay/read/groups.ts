/** The contents of a read with several resources, or with one record. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { type Box, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { clamp } from '../../diagram/geometry.ts';
import { clipped, GROUND, INK, LINE, QUIET, surface, TONES, word } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId, recordPaint } from '../../shapes/things/record.ts';
import { plain } from '../../story/poses/fields.ts';
import { commonColourOf, type Contents, fullest, type Link, type Room } from '../parts/answer.ts';
import { sheetsBox } from '../parts/places.ts';
import { absencePill } from '../parts/trails.ts';
import { cardFieldsOf, elsewhereLine, returnedRow } from './list.ts';
import { emptySourceOf, hasError, lacksNamespace, type Reading } from './reading.ts';
import { absentRecord, copyKeyOf, FILTERED, MISSING, recordCard, recordRow } from './records.ts';
import { nameIn, type Source } from './sources.ts';

const SHEETS_MAX = 4;
const ENTRIES_MAX = 8;
const GAP = 5;
/** `kubectl get all` asks for this many kinds or more, but not for these. */
const ALL = { kindsMin: 8, omitted: ['ConfigMap', 'Secret', 'Ingress'] } as const;

const groupId = ({ resource }: Source): string => `source:${resource}`;

export const omittedKindsOf = ({ sources }: Reading): readonly string[] =>
  sources.length < ALL.kindsMin
    ? []
    : ALL.omitted.filter((kind) => sources.every((one) => one.kind !== kind));

/** One row, with a sheet for each record. */
function groupRow(
  source: Source,
  { cluster, form, sources, t }: Reading,
  { width, height, size, scale, isNarrow }: Room,
): Box {
  const share = form === 'kinds' ? height / sources.length - GAP - 1 : 0;
  const { returned, kind, selector } = source;
  const sheets = row(
    { gap: 6 },
    sheetsBox(
      returned.slice(0, SHEETS_MAX).map(({ object }) => cluster.colourOf(object)),
      size * 1.15,
      true,
    ),
    word(returned.length > 0 ? `×${returned.length}` : t('replay.read.none'), scale.label, 'var(--t2)'),
  );
  const room = width - 2 * scale.padding - sheets.width - 8;
  const title = clipped(kind, size, room, INK, true);
  const rest = room - title.width - 8;
  return row(
    {
      id: groupId(source),
      padding: [2, scale.padding],
      height: isNarrow ? size * 1.5 : clamp(share, scale.subject * 1.9, scale.subject * 3.4),
      paint: surface(GROUND, { stroke: LINE, radius: 8, isDashed: returned.length === 0 }),
    },
    row(
      { gap: 8 },
      title,
      returned.length === 0 && rest > 60 && selector !== '' && clipped(selector, scale.label, rest),
    ),
    SPACER,
    sheets,
  );
}

const linkOf = (source: Source, { cluster }: Reading): Link => ({
  from: groupId(source),
  keys: [source.resource, ...source.returned.map(({ key }) => key)],
  colour: commonColourOf(source.returned.map(({ object }) => cluster.colourOf(object))),
});

/** In the order of their lines, so that ribbons do not cross. Empty ones are the first to be counted instead. */
function groupsOf(sources: readonly Source[], read: Reading, room: Room, max: number): Contents {
  const { t, terminal } = read;
  const filled = sources.filter(({ returned }) => returned.length > 0 || sources.length <= max);
  const placeOf = (source: Source) => {
    const keys = new Set<string | undefined>(linkOf(source, read).keys);
    const index = terminal.lines.findIndex(({ key }) => keys.has(key));
    return index < 0 ? terminal.lines.length : index;
  };
  const shown = filled.toSorted((a, b) => placeOf(a) - placeOf(b)).slice(0, max);
  const n = sources.length - shown.length;
  const rest = t(filled.length > shown.length ? 'replay.read.otherKinds' : 'replay.read.emptyKinds', { n });
  return {
    box: column(
      { gap: GAP },
      ...shown.map((source) => groupRow(source, read, room)),
      n > 0 && row({ padding: [0, room.scale.padding] }, word(rest, room.scale.label, 'var(--t2)')),
    ),
    links: shown.map((source) => linkOf(source, read)),
  };
}

export function kindsContents(read: Reading, room: Room): Contents {
  const omitted = room.isNarrow ? [] : omittedKindsOf(read);
  const small = { ...room.scale, label: 13 };
  const paint = recordPaint({ colour: QUIET, state: 'gone' });
  const footer =
    omitted.length > 0 &&
    wrapped(room.width, GAP, [
      absencePill(read.t('replay.read.notRequested'), small),
      ...omitted.map((kind) => row({ padding: [2, 6], paint }, word(kind, small.label, 'var(--t2)'))),
    ]);
  return fullest(ENTRIES_MAX, room, (count) => {
    const { box, links } = groupsOf(read.sources, read, room, count);
    return { box: column({ gap: GAP * 2, justify: 'centre' }, box, footer), links };
  });
}

/** The names that do exist help to spot a typo. */
function missingContents(read: Reading, room: Room): Contents {
  const { resource, kind, missing, others } = read.focus;
  const name = missing[0] ?? '';
  const absent = absentRecord(resource, kind, name);
  const text = read.t(lacksNamespace(read) ? 'replay.read.noSuchNamespace' : 'replay.read.missing');
  const field: Field = { ...plain(lacksNamespace(read) ? read.focus.namespace : '', text), tone: 'bad' };
  const card = recordCard(absent, MISSING, room, [field], room.height * 0.35);
  const isAlike = (one: KeyedObject) => Number(nameIn(one).startsWith(name.slice(0, 3)));
  const similar = others.toSorted((a, b) => isAlike(b) - isAlike(a));
  const small = { ...room, size: room.scale.label };
  return fullest(4, room, (count) => ({
    box: column(
      { gap: GAP, justify: 'centre' },
      card,
      count > 1 &&
        similar.length > 0 &&
        clipped(
          read.t('replay.read.existing', { n: others.length }),
          room.scale.label,
          room.width,
          'var(--t2)',
        ),
      ...similar
        .slice(0, count - 1)
        .map((one) => recordRow(one, { ...FILTERED, isCopy: false }, small, small.size * 1.6)),
      elsewhereLine(read, room),
    ),
    links: [{ from: recordId(absent.key), keys: [], colour: TONES.bad }],
  }));
}

/** One record as a card, or several as rows, and below them the related resources. */
export function reportContents(read: Reading, room: Room): Contents {
  const { focus, sources, cluster, terminal } = read;
  const [first, second] = focus.returned;
  if (first === undefined)
    return focus.missing.length > 0 ? missingContents(read, room) : kindsContents(read, room);
  const related = sources.filter((source) => source !== focus);
  const cause = hasError(read) && emptySourceOf(read);
  const ownLink = ({ key, object }: KeyedObject): Link => ({
    from: recordId(copyKeyOf(key)),
    keys: second || terminal.lines.some((line) => line.key === key && related.length === 0) ? [key] : [],
    colour: cluster.colourOf(object),
  });
  const look = { colour: cluster.colourOf(first.object), isCopy: true };
  return fullest(ENTRIES_MAX, room, (count) => {
    const groups = groupsOf(related, read, room, Math.ceil(count * 0.6));
    const spare = count - groups.links.length;
    const shown = focus.returned.slice(0, Math.max(1, Math.min(spare, 3)));
    const n = focus.returned.length - shown.length;
    const own = second
      ? shown.map((one) => returnedRow(one, read, room, room.size * 1.6))
      : [
          recordCard(
            first,
            look,
            room,
            cardFieldsOf(first, read).slice(0, spare),
            room.height - groups.box.height - GAP,
          ),
        ];
    return {
      box: column(
        { gap: GAP, justify: 'centre' },
        ...own,
        n > 0 && word(read.t('replay.read.more', { n }), room.scale.label, 'var(--t2)'),
        related.length > 0 && groups.box,
      ),
      links:
        cause && groups.links.some(({ from }) => from === groupId(cause))
          ? [{ from: groupId(cause), keys: [], colour: TONES.bad }]
          : [...shown.map(ownLink), ...groups.links],
    };
  });
}
