/** The records of one resource: those that are returned, and those that the selector or the namespace leaves out. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import { citeResponses } from '../command/call-evidence.ts';
import { allOf } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide, LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import {
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  noteBox,
  QUIET,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId } from '../../shapes/things/record.ts';
import { HIDDEN, imageOf, plain } from '../../story/poses/fields.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { isHeader } from '../parts/output.ts';
import { addressFieldsOf } from './addresses.ts';
import { revisionIn } from './lines.ts';
import { cellFieldsOf, keptFieldsOf, reportedFieldsOf, unsetFieldOf } from './printed-fields.ts';
import { findsNoLine, lacksNamespace, missingReleaseOf, type Reading } from './reading.ts';
import {
  absentRecord,
  copyKeyOf,
  countOfRecords,
  endWidthOf,
  fieldsAt,
  fieldsOf,
  FILTERED,
  fittedValue,
  isTall,
  isUnhealthy,
  lettersIn,
  MISSING,
  missingRecord,
  recordCard,
  recordRow,
  type RowRoom,
  SIZE_MIN,
  summaryOf,
} from './records.ts';
import { namespaceShelves, shelvesOf } from './shelves.ts';
import { citeResponseWith, kindsOf } from './sources.ts';

const ROWS_MAX = 8;
const FIELDS_MIN = 3;
const UNMATCHED_MAX = 2;
/** A row has room to repeat a search word of this length. */
const SEARCH_LETTERS_MAX = 10;
const ROW_GAP = 4;
const FRAME_PADDING = 7;
const ROW_HEIGHT_MAX = 66;

export const printsLabels = ({ run: { flags } }: Reading): boolean =>
  'show-labels' in flags || 'label-columns' in flags;

function labelOf({ object }: KeyedObject, read: Reading): Field | undefined {
  const { focus, form, run, t } = read;
  const { labels = {} } = object.metadata;
  const printed = run.flags['label-columns']?.split(',')[0] ?? Object.keys(labels)[0];
  const selected = /[\w./-]+/.exec(form === 'list' ? focus.selector : '')?.[0];
  const key = selected ?? (printsLabels(read) ? printed : undefined);
  if (key === undefined) return undefined;
  const short = key.split('/').at(-1) ?? '';
  return Object.hasOwn(labels, key)
    ? { name: t('replay.read.label'), value: `${short}=${labels[key]}`, look: 'label' }
    : { name: '', value: t('replay.read.noLabel', { label: short }), look: 'blank' };
}

export const changeCauseOf = ({ object }: KeyedObject): string | undefined =>
  object.metadata.annotations?.['kubernetes.io/change-cause'];

const printsCauses = ({ run, isHistory, terminal }: Reading): boolean =>
  isHistory && run.command === 'kubectl rollout history' && terminal.lines.some(({ isRow }) => isRow);

/** A Node's taints, if a grep searches its report for them. */
function taintsField({ object }: KeyedObject, { run, search, t }: Reading): Field | undefined {
  const isAsked = run.command === 'kubectl describe' && /^taints?:?$/i.test(search);
  if (object.kind !== 'Node' || !isAsked) return undefined;
  const [first, ...rest] = (object as Node).spec?.taints ?? [];
  if (first === undefined) return { name: 'taints', value: t('replay.read.noTaints'), look: 'blank' };
  const taint = `${[first.key, first.value].filter(Boolean).join('=')}:${first.effect}`;
  return plain('taints', rest.length > 0 ? `${taint} +${rest.length}` : taint);
}

/** Why a grep finds nothing in a record: the field is not set, or no field has the word. */
function searchedField({ object }: KeyedObject, read: Reading): Field | undefined {
  const { search, form, t } = read;
  if (!findsNoLine(read)) return undefined;
  const name = unsetFieldOf(object, search);
  if (name !== undefined) return { name, value: t('replay.watch.unset'), look: 'stamp', tone: 'warning' };
  // The output does not have every field, so a record may mention the word all the same.
  const isMentioned = form === 'list' || JSON.stringify(object).toLowerCase().includes(search.toLowerCase());
  const value = t(`replay.read.${isMentioned ? 'notPrinted' : 'notMentioned'}`, {
    search: elide(search, 24),
  });
  return form === 'list'
    ? {
        name: '',
        value: search.length > SEARCH_LETTERS_MAX ? t('replay.read.unfound') : value,
        look: 'blank',
      }
    : { name: '', value, look: 'stamp', tone: 'warning' };
}

/** What the command asks about: a revision, a label or a field. */
function askedOf(one: KeyedObject, read: Reading): Field | undefined {
  const { t, format, selection, stale, focus } = read;
  const { key, object } = one;
  if (stale.includes(key)) return { ...plain('', t('replay.read.stale')), tone: 'warning' };
  if (findsNoLine(read)) return searchedField(one, read);
  if ((read.isHistory || read.revision > 0) && revisionIn(object) > 0)
    return plain('revision', t('stage.revision', { n: String(revisionIn(object)) }));
  const terms = focus.calls[0].query.get('fieldSelector')?.split(',') ?? [];
  const fields = terms.map((term) => `.${term.split(/[!=]/)[0]}`);
  const wide = format === 'wide' ? '.spec.nodeName' : '';
  const picked = fieldsAt(
    object,
    [...selection, ...fields, wide].filter((path) => path.length > 1),
  ).find(({ name }) => name !== '.metadata.name');
  const [path] = selection.filter((name) => name !== '.metadata.name');
  const unset: Field | undefined = path
    ? { name: path, value: t('replay.watch.unset'), look: 'blank' }
    : undefined;
  return picked?.name === wide
    ? (labelOf(one, read) ?? picked)
    : (picked ?? labelOf(one, read) ?? taintsField(one, read) ?? unset);
}

/** A short value, such as a count, may be that of several fields. */
const isSame = (a: Field, b: Field): boolean =>
  a.value === b.value && (a.name === b.name || (a.value.length > 5 && a.value !== HIDDEN));

const distinct = (all: readonly Field[]): readonly Field[] =>
  all.filter((field, i) => all.findIndex((other) => isSame(field, other)) === i);

/** The fields that the output shows. If they are few, others say what else the record holds. */
function printedFieldsOf(
  one: KeyedObject,
  { terminal: { lines }, selection, isPiped, isPreparing, cluster, t }: Reading,
): readonly Field[] {
  const [usual, addresses] = [fieldsOf(one.object, cluster, t), addressFieldsOf(one.object, t)];
  // The count comes first, because a card may not have room for every address.
  if (addresses.length > 0) return [...usual.slice(0, 1), ...addresses];
  const [cells, kept] = [cellFieldsOf(one, lines), isPiped || isPreparing ? keptFieldsOf(one, lines) : []];
  const marked = kept.map((field): Field => ({ ...field, tone: 'good' }));
  if (cells.length === 0 && kept.length > 0)
    return distinct([...marked, ...usual]).slice(0, Math.max(FIELDS_MIN, kept.length));
  if (fieldsAt(one.object, selection).length > 0) return cells.length > 0 ? cells : usual.slice(0, 2);
  const reported = cells.length > 0 ? [] : reportedFieldsOf(one, lines);
  // A report prints a Pod's phase as its status. The word of kubectl get is then only a reason.
  const phase = reported.filter(({ name }) => name === 'phase');
  const isProblem = ({ tone }: Field) => tone === 'warning' || tone === 'bad';
  const problems = usual
    .filter(isProblem)
    .map((field) =>
      phase[0] && field.name === 'status'
        ? { ...field, name: phase[0].value === field.value ? 'phase' : 'reason' }
        : field,
    );
  const taken = new Set([...cells.map(({ name }) => name), phase[0] && 'status']);
  const rest = usual.filter((field) => !taken.has(field.name) && !isProblem(field));
  const isPrinted = ({ name, value }: Field) =>
    name.startsWith('data.') ||
    lines.some(
      ({ text, isError }) =>
        !isError && (name === 'status' ? `${text} `.includes(` ${value} `) : text.includes(value)),
    );
  const printed = distinct([...problems, ...cells, ...phase, ...rest.filter(isPrinted), ...reported]);
  const { namespace, creationTimestamp, resourceVersion } = one.object.metadata;
  const metadata = Object.entries({ namespace, creationTimestamp, resourceVersion }).flatMap(
    ([name, value]) => (value ? plain(name, value) : []),
  );
  return distinct([...printed, ...rest, ...metadata]).slice(0, Math.max(FIELDS_MIN, printed.length));
}

/** The fields that the command selects come first, with a check mark. */
export function cardFieldsOf(one: KeyedObject, read: Reading): readonly Field[] {
  const fields = [
    ...fieldsAt(one.object, read.selection).map((field): Field => ({ ...field, tone: 'good' })),
    ...[askedOf(one, read) ?? []].flat(),
    ...(printsCauses(read)
      ? [plain('change-cause', changeCauseOf(one) ?? read.t('replay.watch.unset'))]
      : []),
  ];
  const asked = fields.filter(({ value }, i) => fields.findIndex((other) => other.value === value) === i);
  const rest = printedFieldsOf(one, read).filter(({ name, value }) =>
    asked.every((other) => other.value !== value && other.name !== `.${name}`),
  );
  return [...asked, ...rest];
}

/** Before a value: the path that selects it, or the image of a revision. */
function detailBox(one: KeyedObject, read: Reading, size: number, width: number): Child {
  const path = askedOf(one, read)?.name ?? '';
  const detail = read.isHistory ? imageOf(one.object) : path.startsWith('.') && path;
  return detail && word(detail, size).width <= width ? word(detail, size, 'var(--t2)') : false;
}

/** A value that was not asked for and shows no problem gets only the room that the whole name leaves. */
function endOf(one: KeyedObject, read: Reading, room: RowRoom, colour: string, hasLine: boolean): Child {
  const [size, asked] = [Math.min(room.size, room.scale.label), askedOf(one, read)];
  const value = asked ?? summaryOf(one.object, read.cluster, read.t);
  if (value === undefined) return false;
  const isMinor = !asked && value.tone !== 'warning' && value.tone !== 'bad';
  const letters = isMinor ? Number.POSITIVE_INFINITY : undefined;
  const width = endWidthOf(one, isMinor ? { ...room, size: SIZE_MIN } : room, hasLine ? 0 : letters);
  const wholeAt = (font: number) => fittedValue(value, colour, Number.MAX_SAFE_INTEGER, font, room.scale);
  const box = isMinor
    ? wholeAt(size)
    : ([size, 13].map(wholeAt).find((own) => own.width <= width) ??
      fittedValue(value, colour, width, size, room.scale));
  return width > (isMinor ? box.width : size * 4) && box;
}

/** A revision, with its image and the annotation that its row prints. Causes differ at their ends. */
function revisionRow(one: KeyedObject, read: Reading, room: RowRoom, height: number): Box {
  const { focus, cluster, t } = read;
  const [cause, look] = [changeCauseOf(one), { colour: cluster.colourOf(one.object), isCopy: true }];
  const n = revisionIn(one.object) - 1;
  const isCopied =
    cause && focus.returned.some((old) => revisionIn(old.object) === n && changeCauseOf(old) === cause);
  const field = (name: string, value: string, colour: string) => {
    const label = word(name, 13, 'var(--t2)');
    const letters = lettersIn(room.width - label.width - 26, 13);
    const end = value.length > letters ? `…${value.slice(1 - letters).replace(/^\w*(?=[ /=])/, '')}` : value;
    return row({}, label, SPACER, code(end, 13, colour));
  };
  const own = { ...room, size: Math.min(room.size, room.scale.label) };
  const title = recordRow(one, look, own, 0, endOf(one, read, own, look.colour, false));
  const text = cause?.replace(/ --record\S*/, '') ?? t('replay.watch.unset');
  return column(
    { ...title, height, justify: 'centre', align: 'stretch' },
    row({}, ...title.children),
    field('image', imageOf(one.object) ?? '', INK),
    isCopied
      ? field('change-cause', t('replay.read.sameAs', { n }), inkOf(TONES.warning))
      : field('change-cause', text, cause ? INK : 'var(--t2)'),
  );
}

export function returnedRow(one: KeyedObject, read: Reading, room: RowRoom, height: number): Box {
  const { cluster, focus } = read;
  const revision = printsCauses(read) && imageOf(one.object) && revisionRow(one, read, room, height);
  if (revision && revision.height <= height) return revision;
  const isReturned = focus.returned.includes(one);
  const look = isReturned ? { colour: cluster.colourOf(one.object), isCopy: true } : FILTERED;
  const size = Math.min(room.size, room.scale.label);
  const mark =
    focus.others.length > 0 &&
    !read.isHistory &&
    icon(isReturned ? 'good' : 'barrier', size, isReturned ? TONES.good : QUIET);
  const end = endOf(
    one,
    read,
    { ...room, width: room.width - (mark ? size + 8 : 0) },
    look.colour,
    isTall(room, height),
  );
  const width = endWidthOf(one, room, 0) - size - 5;
  const detail = end && isTall(room, height) && detailBox(one, read, size, width - end.width - 10);
  return recordRow(one, look, room, height, row({ gap: 8 }, detail, end, mark));
}

/** Records with a row in the output get a place first, and among them those that fail, and one of each namespace. Of Events, the latest do. */
function shownOf({ focus, terminal, stale, cluster, t }: Reading, max: number): readonly KeyedObject[] {
  const places = new Map(terminal.lines.map(({ key }, i) => [key, i]));
  const placeOf = ({ key }: KeyedObject) => places.get(key) ?? places.size + terminal.lines.length;
  const ordered = focus.returned.toSorted((a, b) => placeOf(a) - placeOf(b));
  const firsts = new Map(ordered.toReversed().map(({ key, object }) => [object.metadata.namespace, key]));
  const rankOf = ({ key, object }: KeyedObject) => {
    const isFirst = firsts.size > 1 && firsts.get(object.metadata.namespace) === key;
    const isFailing =
      stale.includes(key) ||
      isUnhealthy(object) ||
      (summaryOf(object, cluster, t)?.tone ?? 'plain') !== 'plain';
    return (places.has(key) ? 0 : 2) + (isFailing ? 0 : 1) - Number(isFirst) / 2;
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

function scopeBox(read: Reading, { width, scale }: RowRoom): Box {
  const {
    focus: { namespace, isNamespaced },
    t,
  } = read;
  if (namespace === '')
    return word(
      t(isNamespaced ? 'replay.read.allNamespaces' : 'replay.read.clusterScoped'),
      scale.label,
      'var(--t2)',
    );
  const title = word(t('replay.read.namespace'), scale.label, 'var(--t2)');
  const colour = lacksNamespace(read) ? inkOf(TONES.bad) : INK;
  const name = code(elide(namespace, lettersIn(width - title.width - 6, scale.label)), scale.label, colour);
  const line = row({ gap: 6 }, title, name);
  if (!lacksNamespace(read) || read.focus.missing.length === 0) return line;
  return wrapped(width, 6, [
    line,
    noteBox({ text: t('replay.read.noSuchNamespace'), tone: 'bad' }, scale.label),
  ]);
}

function nothingBox(read: Reading, room: RowRoom, height: number): Box {
  const [{ focus, t }, { size, width }, release] = [read, room, missingReleaseOf(read)];
  if (release !== '') {
    const secret = absentRecord(
      'secrets',
      'Secret',
      `sh.helm.release.v1.${release}.v*`,
      citeResponses(focus.calls),
    );
    const field: Field = { ...plain(`release ${release}`, t('replay.read.missing')), tone: 'bad' };
    return { ...recordCard(secret, MISSING, room, [field]), id: 'nothing' };
  }
  if (lacksNamespace(read))
    return centred(
      { id: 'nothing', height, paint: surface(GROUND) },
      noteBox({ text: t('replay.read.noSuchNamespace'), tone: 'bad' }, size),
    );
  const text = t(`replay.read.${focus.others.length > 0 ? 'noMatch' : 'nothing'}`, {
    resource: kindsOf(focus),
  });
  return centred(
    { id: 'nothing', height, paint: surface('none', { stroke: QUIET, isDashed: true, strokeWidth: 1.5 }) },
    clipped(text, size, width - 12, 'var(--t2)', true),
  );
}

/** Each record is joined to its row. Without rows, they are all joined to the output as a whole. */
function linksOf(shown: readonly KeyedObject[], { cluster, terminal, focus }: Reading): Contents['links'] {
  const isKeyed = terminal.lines.some(({ key }) => key);
  if (shown.length + focus.missing.length === 0)
    return [{ from: 'nothing', colour: QUIET, keys: [], evidence: citeResponses(focus.calls) }];
  return shown.map(({ key, object }) => ({
    from: recordId(copyKeyOf(key)),
    evidence: citeResponseWith(key, focus),
    keys: isKeyed ? [key] : [],
    colour: cluster.colourOf(object),
  }));
}

function rowsOf(read: Reading, room: RowRoom, count: number, height: number): Contents {
  const { focus, cluster, t, terminal } = read;
  const { returned, missing } = focus;
  const others = read.isHistory ? [] : focus.others;
  // The only record opens, and its fields take the place of further rows.
  const isOpen = returned.length === 1 && missing.length === 0 && count > 2;
  // Records that are filtered out displace none of a list that fits.
  const spare =
    !isOpen && returned.length <= count
      ? count - returned.length
      : Math.min(UNMATCHED_MAX, Math.floor(count / 3));
  const absent = missing.slice(0, UNMATCHED_MAX).map((name) => missingRecord(name, focus));
  const unmatched = others.slice(0, Math.max(0, spare - absent.length - Number(returned.length === 0)));
  const shown = shownOf(read, Math.max(1, count - unmatched.length - absent.length));
  const counts = [
    returned.length > shown.length && t('replay.read.more', { n: returned.length - shown.length }),
    others.length > unmatched.length && t('replay.read.unmatched', { n: others.length - unmatched.length }),
  ].filter(Boolean);
  const evidence = allOf(
    countOfRecords(returned.filter((one) => !shown.includes(one))),
    countOfRecords(others.slice(unmatched.length)),
  );
  const card = (one: KeyedObject) => {
    const fields = cardFieldsOf(one, read).slice(0, count - unmatched.length - 1);
    return recordCard(
      one,
      { colour: cluster.colourOf(one.object), isCopy: true },
      room,
      fields,
      height * (fields.length + 1),
    );
  };
  const box = column(
    { gap: ROW_GAP, grow: 1, justify: 'centre' },
    ...shown.map((one) => (isOpen ? card(one) : returnedRow(one, read, room, height))),
    ...absent.map((one) => recordRow(one, MISSING, room, height, word('404', room.size, TONES.bad))),
    returned.length + absent.length === 0 && nothingBox(read, room, height * (others.length > 0 ? 1 : 2)),
    ...unmatched.map((one) => returnedRow(one, read, room, height)),
    counts.length > 0 && {
      ...clipped(counts.join(' · '), room.scale.label, room.width, 'var(--t2)'),
      evidence,
    },
  );
  const linesMax = shown.length + terminal.lines.filter((line) => isHeader(line) || line.isError).length + 1;
  const isTable = !isOpen && terminal.lines.some(({ isRow }) => isRow);
  return {
    box,
    links: linksOf(shown, read),
    ...(isTable && { rows: { rowHeight: height, rowGap: ROW_GAP, linesMax } }),
  };
}

/** Around the records of the namespace that is read. */
export const scopeFrame = (read: Reading, room: RowRoom, build: (inner: number) => Box): Box =>
  column(
    {
      id: `namespace:${read.focus.namespace}`,
      grow: 1,
      gap: ROW_GAP,
      padding: [FRAME_PADDING - 2, FRAME_PADDING],
      paint: lacksNamespace(read)
        ? surface('none', { stroke: TONES.bad, strokeWidth: 1.5, radius: 9, isDashed: true })
        : surface(GROUND, { stroke: 'var(--t2)', strokeWidth: 1.5, radius: 9 }),
    },
    scopeBox(read, { ...room, width: room.width - 2 * FRAME_PADDING }),
    build(room.width - 2 * FRAME_PADDING),
  );

/** For a read that finds nothing: what the other namespaces have of its kind, or with its name. */
export function elsewhereBox({ focus, cluster, t }: Reading, room: Room): Child {
  if (focus.namespace === '' || focus.returned.length > 0) return false;
  const isByName = focus.missing.length > 0;
  const shelves = namespaceShelves(focus, cluster, t)
    .slice(1)
    .flatMap((shelf) => (!isByName ? shelf : shelf.chosen.length > 0 ? { ...shelf, others: [] } : []));
  const height = room.height * (focus.others.length > 0 && !isByName ? 0.3 : 0.5);
  if (shelves.length > 0) return shelvesOf(shelves, { ...room, cluster, t, height, isCopy: true }).box;
  return clipped(
    t(`replay.read.${isByName ? 'noNamesake' : 'nowhereElse'}`),
    room.scale.label,
    room.width,
    'var(--t2)',
  );
}

export function listContents(read: Reading, room: Room): Contents {
  const inner = { ...room, width: room.width - 2 * FRAME_PADDING };
  const elsewhere = elsewhereBox(read, room);
  const build = (count: number, height: number): Contents => {
    const contents = rowsOf(read, inner, count, height);
    const frame = scopeFrame(read, room, () => contents.box);
    return { ...contents, box: column({ gap: ROW_GAP }, frame, elsewhere) };
  };
  const lowest = room.size * LINE_HEIGHT_IN_EM * (read.focus.returned.length > 1 ? room.depth : 1) + 4;
  const count = Array.from({ length: ROWS_MAX }, (_, i) => ROWS_MAX - i).find(
    (one) => build(one, lowest).box.height <= room.height,
  );
  // The rows grow into the height that is left.
  const steps = Math.floor(Math.max(0, ROW_HEIGHT_MAX - lowest) / 3);
  return fullest(steps + 1, room, (step) => build(count ?? 1, lowest + (step - 1) * 3));
}
