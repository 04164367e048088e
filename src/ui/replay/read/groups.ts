/** The contents of a read with several resources, or with one record. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citeRequests, citeResponses } from '../command/call-evidence.ts';
import { column, row, wrapped } from '../../diagram/box.ts';
import { QUIET, TONES, word } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId, recordPaint } from '../../shapes/things/record.ts';
import { plain } from '../../story/poses/fields.ts';
import { commonColourOf, type Contents, fullest, type Link, type Room } from '../parts/answer.ts';
import { absencePill } from '../parts/trails.ts';
import { cardFieldsOf, elsewhereBox, returnedRow, scopeFrame } from './list.ts';
import { emptySourceOf, hasError, namesakesOf, type Reading } from './reading.ts';
import { copyKeyOf, FIELDS_MAX, MISSING, missingRecord, moreRecords, recordCard } from './records.ts';
import { cardsBox, groupId, kindShelf, namespaceShelves, shelvesOf } from './shelves.ts';
import { callsOf, citeResponseWith, hasScopes, nameIn, type Source } from './sources.ts';

const GAP = 5;
/** `kubectl get all` asks for this many kinds or more, but not for these. */
const ALL = { kindsMin: 8, omitted: ['ConfigMap', 'Secret', 'Ingress'] } as const;

export const omittedKindsOf = ({ sources }: Reading): readonly string[] =>
  sources.length < ALL.kindsMin
    ? []
    : ALL.omitted.filter((kind) => sources.every((one) => one.kind !== kind));

const linkOf = (source: Source, { cluster }: Reading): Link => ({
  from: groupId(source),
  evidence: citeResponses(source.calls),
  keys: [source.resource, ...source.returned.map(({ key }) => key)],
  colour: source.colour ?? commonColourOf(source.returned.map(({ object }) => cluster.colourOf(object))),
});

/** In the order of their lines, so that ribbons do not cross. */
function groupsOf(sources: readonly Source[], read: Reading, room: Room): Contents {
  const { t, terminal, cluster, form } = read;
  const placeOf = (source: Source) => {
    const keys = new Set<string | undefined>(linkOf(source, read).keys);
    // A routine line is rarely shown.
    const index = terminal.lines.findIndex(({ key, rank = 0 }) => keys.has(key) && rank <= 0);
    return index < 0 ? terminal.lines.length : index;
  };
  const ordered = sources.toSorted((a, b) => placeOf(a) - placeOf(b));
  const shelves = ordered.map((source) => kindShelf(source, t, form === 'kinds' && hasScopes(sources)));
  const { box, shown } = shelvesOf(shelves, { ...room, cluster, t, isCopy: true });
  return {
    box: { ...box, grow: 1 },
    links: ordered
      .filter((source) => shown.some(({ id }) => id === groupId(source)))
      .filter(({ returned, unused = [] }) => returned.length > 0 || unused.length === 0)
      .map((source) => linkOf(source, read)),
  };
}

export function kindsContents(read: Reading, room: Room): Contents {
  const omitted = room.isNarrow ? [] : omittedKindsOf(read);
  const small = { ...room.scale, label: 13 };
  const paint = recordPaint({ colour: QUIET, state: 'gone' });
  const evidence = citeRequests(callsOf(read.sources));
  const footer =
    omitted.length > 0 &&
    wrapped(room.width, GAP, [
      absencePill(read.t('replay.read.notRequested'), small),
      ...omitted.map((kind) =>
        row({ padding: [2, 4], paint, evidence }, word(kind, small.label, 'var(--t2)')),
      ),
    ]);
  const height = room.height - (footer ? footer.height + GAP * 2 : 0);
  const { box, links } = groupsOf(read.sources, read, { ...room, height });
  return { box: column({ gap: GAP * 2 }, box, footer), links };
}

/** The names that do exist help to spot a typo, the wrong kind or the wrong namespace. */
function missingContents(read: Reading, room: Room): Contents {
  const { focus, cluster, t } = read;
  const absent = missingRecord(focus.missing[0] ?? '', focus);
  const field: Field = { ...plain('', t('replay.read.missing')), tone: 'bad' };
  const [own] = namespaceShelves(focus, cluster, t);
  const namesakes = namesakesOf(read);
  // A record with the same name says more than the absence of one.
  const isElsewhere = focus.elsewhere.some((one) => nameIn(one) === focus.missing[0]);
  const elsewhere = (isElsewhere || namesakes.length === 0) && elsewhereBox(read, room);
  const namesakeRow = (one: KeyedObject, width: number) =>
    recordCard(one, { colour: cluster.colourOf(one.object), isCopy: true }, { ...room, width }, []);
  return fullest(5, room, (level) => {
    const alike = namesakes.slice(0, Math.min(level - 1, level > 4 ? 2 : 1));
    const frame = scopeFrame(read, room, (width) =>
      column(
        { gap: GAP, grow: 1, justify: 'centre' },
        recordCard(absent, MISSING, { ...room, width }, [field]),
        alike.length > 0 && word(t('replay.read.sameName'), room.scale.label, 'var(--t2)'),
        ...alike.map((one) => namesakeRow(one, width)),
        level > 2 && own?.others[0] && word(t('replay.read.existing'), room.scale.label, 'var(--t2)'),
        level > 2 &&
          own?.others[0] &&
          cardsBox(
            { ...own, missing: [] },
            { ...room, cluster, t, width, isCopy: true },
            { size: room.scale.label, lines: Math.min(2, level - 2) },
          ),
      ),
    );
    return {
      box: column({ gap: GAP }, frame, level > 1 && elsewhere),
      links: [
        { from: recordId(absent.key), keys: [], colour: TONES.bad, evidence: citeResponses(focus.calls) },
      ],
    };
  });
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
    evidence: citeResponseWith(key, focus),
    keys: second || terminal.lines.some((line) => line.key === key) ? [key] : [],
    colour: cluster.colourOf(object),
  });
  const look = { colour: cluster.colourOf(first.object), isCopy: true };
  const groups = groupsOf(related, read, { ...room, height: room.height * 0.52 });
  return fullest(FIELDS_MAX + 1, room, (level) => {
    const spare = level - 1;
    const shown = focus.returned.slice(0, Math.max(1, Math.min(spare, 3)));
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
        // Long reports have most of their lines from the record itself.
        ...own.map((box) => ({ ...box, grow: Number(!second && related.length > 0) })),
        moreRecords(focus.returned.slice(shown.length), room.scale, read.t),
        related.length > 0 && { ...groups.box, grow: 0 },
      ),
      links:
        cause && groups.links.some(({ from }) => from === groupId(cause))
          ? [{ ...linkOf(cause, read), keys: [], colour: TONES.bad }]
          : [...shown.map(ownLink), ...groups.links],
    };
  });
}
