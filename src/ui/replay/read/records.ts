/** The records that a read finds, as rows or as one large card. */
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citeMissing, citeRecord, type ReadRecord, type Source } from './sources.ts';
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped, QUIET, type Scale, TONES, word } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { type RecordLook, recordName, recordShape } from '../../shapes/things/record.ts';
import { HIDDEN, plain, statusField, usualFields } from '../../story/poses/fields.ts';
import { fullNameOf } from '../../story/poses/names.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { wrapCode } from '../parts/output.ts';
import { dataFieldsOf } from './printed-fields.ts';
import type { Room } from '../parts/answer.ts';

const NAME_LETTERS_MIN = 10;
const ROW_PADDING = 9;
export const FIELDS_MAX = 6;
export const SIZE_MIN = 14;
/** A Secret's value as it is stored. */
export const ENCODED = `base64(${HIDDEN})`;

export type RowRoom = Pick<Room, 'width' | 'size' | 'scale'>;

/** A copy in kube-apiserver has an ID of its own, so that the stored record can be drawn too. */
export const copyKeyOf = (key: string): string => `copy:${key}`;

export const lettersIn = (width: number, size: number): number =>
  Math.max(3, Math.floor(width / size / MONO_ADVANCE_IN_EM));

export const MISSING: RecordLook = { colour: TONES.bad, state: 'missing' };
export const FILTERED: RecordLook = { colour: QUIET, role: 'context', isCopy: true };

/** Stands for an object that a request has named, and that does not exist. */
export const absentRecord = (
  resource: string,
  kind: string,
  name: string,
  evidence: Evidence,
): ReadRecord => ({
  key: `${resource}/${name}`,
  object: { apiVersion: '', kind, metadata: { name } },
  evidence,
});

export const missingRecord = (name: string, source: Source): ReadRecord =>
  absentRecord(source.resource, source.kind, name, citeMissing(name, source));

export const countOfRecords = (records: readonly ReadRecord[]): Evidence => counted(records.map(citeRecord));

/** Counts the records that have no place. */
export const moreRecords = (records: readonly ReadRecord[], { label }: Scale, t: Translate): Child =>
  records.length > 0 && {
    ...word(t('replay.read.more', { n: records.length }), label, 'var(--t2)'),
    evidence: countOfRecords(records),
  };

export const addressCountOf = (object: KubeObject): number =>
  valuesAt(object, [object.kind === 'Endpoints' ? 'subsets' : 'endpoints', 'addresses']).length;

function stateOf(object: KubeObject, t: Translate): Field | undefined {
  const { kind, reason, type } = object;
  if (kind === 'Event')
    return { ...plain('reason', String(reason)), tone: type === 'Warning' ? 'warning' : 'plain' };
  if (/^Endpoint(?:s|Slice)$/.test(kind)) {
    const n = addressCountOf(object);
    return { ...plain('addresses', t('replay.read.addresses', { n })), tone: n > 0 ? 'plain' : 'warning' };
  }
  const status = statusField(object);
  // The Service itself works. Only its load balancer is pending.
  return kind === 'Service' && status?.value === 'Pending'
    ? { ...status, value: t('replay.read.noExternalIp'), tone: 'warning' }
    : status;
}

/** Its status and its main fields. An object that is not stored has none. */
export function fieldsOf(object: KubeObject, cluster: Snapshot, t: Translate): readonly Field[] {
  if (object.apiVersion === '') return [];
  const { type } = object;
  const { version = '', status: state = '' } = object.metadata.labels ?? {};
  if (type === 'helm.sh/release.v1')
    return [
      plain('labels.version', version),
      plain('labels.status', state),
      plain('data.release', t('replay.read.releaseData')),
    ];
  const data = dataFieldsOf(object);
  if (data.length > 0) return [...data, ...(typeof type === 'string' ? [plain('type', type)] : [])];
  const status = stateOf(object, t);
  const capacity =
    object.kind === 'Node' ? fieldsAt(object, ['.status.allocatable.cpu', '.status.allocatable.memory']) : [];
  const fields = [
    ...(status ? [status] : []),
    ...usualFields(object, cluster, t, FIELDS_MAX),
    ...capacity.map(({ name, value }) => plain(name.replace('.status.', ''), value)),
  ];
  return fields
    .filter((field, i) => i === 0 || field.name !== status?.name)
    .map(({ slots: _slots, ...field }) => field);
}

/** It reports that it has failed, or is not ready yet. */
export const isUnhealthy = (object: KubeObject): boolean =>
  (objectStatus(object)?.glyph ?? 'ready') !== 'ready';

/** One value that stands for a record. */
export function summaryOf(object: KubeObject, cluster: Snapshot, t: Translate): Field | undefined {
  const fields = fieldsOf(object, cluster, t);
  const [field] = fields;
  const n = dataFieldsOf(object).length;
  return (
    fields.find(({ name }) => /^(?:(?:labels\.)?status|reason|clusterIP|addresses)$/.test(name)) ??
    (n > 0 ? plain('data', t('replay.read.keys', { n })) : undefined) ??
    (field?.look === 'text' ? { ...field, value: `${field.name}: ${field.value}` } : field)
  );
}

function valuesAt(value: unknown, [name, ...rest]: readonly string[]): readonly unknown[] {
  if (Array.isArray(value))
    return value.flatMap((item: unknown) => valuesAt(item, name ? [name, ...rest] : []));
  if (name === undefined) return [value];
  return isObject(value) && Object.hasOwn(value, name) ? valuesAt(value[name], rest) : [];
}

/** A value, and all that are nested in it. */
const descendantsOf = (value: unknown): readonly unknown[] =>
  typeof value === 'object' && value !== null
    ? [...(Array.isArray(value) ? [] : [value]), ...Object.values(value).flatMap(descendantsOf)]
    : [];

/** The fields at paths such as those of `selectionOf`. */
export function fieldsAt(object: KubeObject, paths: readonly string[]): readonly Field[] {
  return paths.flatMap((path) => {
    const names = path.split(/(?<!\\)\./).flatMap((name) => (name === '' ? [] : name.replaceAll('\\', '')));
    const values = valuesAt(path.startsWith('..') ? descendantsOf(object) : object, names);
    // An annotation may hold a copy of the data.
    const isSecret =
      object.kind === 'Secret' && !/^\.(?:kind$|type$|metadata\.(?:name|labels|creation))/.test(path);
    const texts = values.map((value) => (isObject(value) ? JSON.stringify(value) : String(value)));
    const hidden = path.startsWith('.data.') ? ENCODED : HIDDEN;
    return values.length > 0 ? plain(path, isSecret ? hidden : texts.join(' ')) : [];
  });
}

/** The field of one path, or of the JSONPath in the `--for` of kubectl wait. */
export const pickedFields = (object: KubeObject, text: string): readonly Field[] =>
  fieldsAt(object, /(?:\.(?:\\+\.|[\w/-])+)+/.exec(text.replaceAll(/\[[^\]]*\]/g, '')) ?? []);

/** A value in at most this width. */
export function fittedValue(field: Field, colour: string, width: number, size: number, scale: Scale): Box {
  const boxOf = (lettersMax: number) =>
    valueBox(field, colour, { ...scale, subject: size, lettersMax }, field.slots !== undefined);
  let letters = lettersIn(width, size);
  while (letters > 3 && boxOf(letters).width > width) letters -= 1;
  return boxOf(letters);
}

export const shapeOf = ({ key, object, ...own }: ReadRecord, look: RecordLook) => ({
  ...recordShape(look.isCopy ? copyKeyOf(key) : key, { ...look, ...citeRecord({ key, object, ...own }) }),
  ...(object.apiVersion !== '' && {
    target: { kind: 'record', id: key, label: `${object.metadata.name} (${object.kind})` } as const,
  }),
});

/** An Event's own name is that of its subject, with a timestamp. */
const shownNameOf = ({ kind, metadata: { name = '' } }: KubeObject): string =>
  kind === 'Event' ? name.replace(/\.[\da-f]+$/, '') : name;

/** The kind and the name, or the name alone if both do not fit. */
function titleOf({ object }: KeyedObject, { colour }: RecordLook, { width, size, scale }: RowRoom): Box {
  const name = shownNameOf(object);
  const kind = word(object.kind, Math.max(13, Math.min(size, scale.label) - 1), 'var(--t2)');
  const beside = Math.floor((width - kind.width - 6) / size / MONO_ADVANCE_IN_EM);
  const short = object.kind === 'Event' ? name : fullNameOf(object);
  const fitting = Math.min(size, Math.floor(width / name.length / MONO_ADVANCE_IN_EM));
  if (beside < name.length && fitting >= SIZE_MIN) return recordName({ name, colour }, fitting);
  const hasKind = beside >= Math.min(short.length, NAME_LETTERS_MIN * 2);
  const letters = hasKind ? beside : lettersIn(width, size);
  // A generated name keeps the start and the suffix that tell it from others.
  const shown = name.length <= letters ? name : short.length <= letters ? short : elide(name, letters);
  return row({ gap: 6 }, hasKind && kind, recordName({ name: shown, colour }, size));
}

/** The width that a row leaves for what follows its name. */
export const endWidthOf = (
  { object }: KeyedObject,
  { width, size }: RowRoom,
  nameLetters = NAME_LETTERS_MIN,
): number =>
  width -
  2 * ROW_PADDING -
  16 -
  Math.min(nameLetters, shownNameOf(object).length) * size * MONO_ADVANCE_IN_EM;

/** A row of this height has a line for its name, and one for what follows. */
export const isTall = ({ size }: RowRoom, height: number): boolean => height >= size * 2.5 + 4;

/** Its name gets the width that `end` leaves. */
export function recordRow(
  one: ReadRecord,
  look: RecordLook,
  room: RowRoom,
  height: number,
  end?: Child,
): Box {
  const options = { ...shapeOf(one, look), padding: [1, ROW_PADDING], height } as const;
  const title = (taken: number) =>
    titleOf(one, look, { ...room, width: room.width - 2 * ROW_PADDING - 15 - taken });
  const [name, inner] = [shownNameOf(one.object), room.width - 2 * ROW_PADDING - 15];
  if (isTall(room, height) && name.length > lettersIn(inner, SIZE_MIN)) {
    const [first = '', rest = ''] = wrapCode(name, { size: SIZE_MIN, isMono: true }, inner, 2);
    const line = (part: string) =>
      recordName({ ...look, name: elide(part, lettersIn(inner, SIZE_MIN)) }, SIZE_MIN);
    const isBeside = end && line(rest).width + end.width <= inner;
    const isBelow = end && !isBeside && line(rest).height * 2 + end.height + 2 <= height;
    const ending = row({ grow: 1 }, SPACER, end, row({ width: 6 }));
    return column(
      { ...options, justify: 'centre' },
      line(first),
      row({}, line(rest), isBeside && ending),
      isBelow && ending,
    );
  }
  const [whole, beside] = [title(0), title(end ? end.width : 0)];
  return end &&
    isTall(room, height) &&
    (beside.width !== whole.width || whole.width + end.width > room.width - 2 * ROW_PADDING - 15)
    ? column({ ...options, justify: 'centre' }, whole, row({}, SPACER, end, row({ width: 6 })))
    : row(options, beside, SPACER, end, row({ width: 6 }));
}

/** A long value gets a line of its own. If it would still be cut, it is left out, unless it is marked. */
function fieldRow(field: Field, colour: string, { width, size, scale }: RowRoom): Child {
  const small = Math.min(size, scale.label);
  const isPicked = field.name.startsWith('.');
  const name = clipped(elide(field.name, 44), small, isPicked ? width : width * 0.7, 'var(--t2)');
  const valueAt = (own: number) => fittedValue(field, colour, Number.MAX_SAFE_INTEGER, own, scale);
  const beside = (isPicked ? [size] : [size, small])
    .map(valueAt)
    .find((box) => box.width <= width - name.width - 8);
  if (beside) return row({ height: size * 1.4, grow: 1 }, name, SPACER, beside);
  const below = [size, (size + small) / 2, small, Math.min(small, SIZE_MIN)]
    .map(valueAt)
    .find((box) => box.width <= width);
  const isMarked = isPicked || field.tone !== undefined || field.look !== 'text' || field.was !== undefined;
  const value = below ?? (isMarked && fittedValue(field, colour, width, small, scale));
  return value && column({ grow: 1, justify: 'centre' }, name, row({}, SPACER, value));
}

/** It grows toward `height`, as far as its fields can fill that. */
export function recordCard(
  one: ReadRecord,
  look: RecordLook,
  { width, size, scale }: RowRoom,
  fields: readonly Field[],
  height = 0,
): Box {
  const inner = width - 2 * scale.padding;
  // The fields that a path selects are the largest.
  const isMinor = (field: Field) =>
    !field.name.startsWith('.') && fields.some((other) => other.name.startsWith('.'));
  const rows = fields
    .map((field) =>
      fieldRow(field, look.colour, {
        width: inner,
        size: isMinor(field) ? Math.min(size, scale.label) : size,
        scale,
      }),
    )
    .filter(Boolean);
  const { kind, metadata } = one.object;
  const kindBox = clipped(kind, Math.min(size, scale.label), inner - 12, 'var(--t2)');
  const { name = '' } = metadata;
  const own =
    [size, Math.min(size, scale.label)].find((font) => name.length <= lettersIn(inner, font)) ??
    Math.min(size, SIZE_MIN);
  const nameBox = column(
    {},
    ...wrapCode(name, { size: own, isMono: true }, inner, 2).map((line) =>
      recordName({ name: elide(line, lettersIn(inner, own)), colour: look.colour }, own),
    ),
  );
  return column(
    {
      ...shapeOf(one, look),
      gap: scale.gap - 2,
      padding: [scale.padding * 0.6, scale.padding],
      width,
      justify: 'centre',
      height: Math.min(height, (rows.length + 1) * size * 2.4),
    },
    kindBox.width + nameBox.width + 20 <= inner
      ? row({ gap: 8, grow: 1 }, kindBox, nameBox)
      : column({}, kindBox, nameBox),
    ...rows,
  );
}
