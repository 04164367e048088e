/** The records that a read finds, as rows or as one large card. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import { fieldRow } from '../../forms/parts/records.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, inkOf, QUIET, type Scale, TONES, word } from '../../shapes/basics.ts';
import { recordName, recordShape, recordTitle } from '../../shapes/things/record.ts';
import { plain, statusField, usualFields } from '../../story/poses/fields.ts';
import { fullNameOf } from '../../story/poses/names.ts';
import type { Source } from './sources.ts';

const KIND_LETTERS_MAX = 11;
const NAME_LETTERS_MIN = 12;

export const rowHeightOf = ({ subject }: Scale): number => subject * 1.6;

/** A copy in kube-apiserver has an ID of its own, so that the stored record can be drawn too. */
export const copyKeyOf = (key: string): string => `copy:${key}`;

export const summaryOf = (object: KubeObject, cluster: Snapshot, t: Translate): string => {
  const status =
    statusField(object)?.value ?? (object.kind === 'Event' ? String(object['reason']) : undefined);
  const [field] = usualFields(object, cluster, t);
  return status ?? (field ? `${field.name} ${field.value}`.trim() : '');
};

/** One line: a record that was returned, or one that was filtered out. Its name gets the width that `end` leaves. */
export function recordRow(
  { key, object }: KeyedObject,
  colour: string | undefined,
  scale: Scale,
  width: number,
  ...end: readonly Child[]
): Box {
  const look = { colour: colour ?? QUIET, isCopy: true, role: colour ? 'subject' : 'context' } as const;
  const [name, size] = [object.metadata.name ?? '', (scale.subject + scale.label) / 2];
  const kind =
    object.kind.length <= KIND_LETTERS_MAX && word(object.kind, Math.max(13, scale.label - 2), 'var(--t2)');
  const rowOf = (...start: readonly Child[]) =>
    row(
      {
        ...recordShape(copyKeyOf(key), look),
        target: { kind: 'record', id: key, label: `${name} (${object.kind})` },
        gap: scale.gap,
        padding: [2, scale.padding],
        height: rowHeightOf(scale),
      },
      ...start,
      SPACER,
      ...end,
    );
  const lettersBeside = (box: Child) =>
    Math.floor((width - rowOf(box).width - scale.gap) / size / MONO_ADVANCE_IN_EM);
  const shown = lettersBeside(kind) >= Math.min(name.length, NAME_LETTERS_MIN) && kind;
  const letters = Math.max(5, lettersBeside(shown));
  return rowOf(
    shown,
    recordName(
      { name: elide(name.length <= letters ? name : fullNameOf(object), letters), colour: look.colour },
      size,
    ),
  );
}

/** The first record of a source, or the place of the one that is missing. */
export function recordCard(
  { returned: [found], missing: [absent = ''], kind, resource }: Source,
  cluster: Snapshot,
  t: Translate,
  scale: Scale,
  isCopy: boolean,
  fieldsMax: number,
): Box {
  const key = found?.key ?? `${resource}/${absent}`;
  const look = found
    ? { colour: cluster.colourOf(found.object), isCopy }
    : { colour: TONES.bad, state: 'missing' as const };
  const { name = absent, namespace } = found?.object.metadata ?? {};
  const status = found && statusField(found.object);
  const fields = found
    ? [
        ...(status ? [status] : []),
        ...usualFields(found.object, cluster, t),
        ...(namespace ? [plain('namespace', namespace)] : []),
      ]
    : [];
  return column(
    {
      ...recordShape(isCopy ? copyKeyOf(key) : key, look),
      ...(found && { target: { kind: 'record', id: key, label: `${name} (${kind})` } }),
      gap: scale.gap - 2,
      padding: [scale.padding * 0.7, scale.padding],
      width: scale.subject * 13,
    },
    recordTitle(
      { ...look, kind: elide(kind, scale.lettersMax + 6), name: elide(name, scale.lettersMax) },
      scale,
    ),
    ...fields
      .filter((field, i) => fields.findIndex(({ value }) => value === field.value) === i)
      .slice(0, fieldsMax)
      .map((field) =>
        fieldRow(
          {
            ...field,
            look: field.look === 'stamp' ? 'text' : field.look,
            value: elide(field.value, scale.lettersMax - 4),
          },
          look.colour,
          scale,
        ),
      ),
    !found && bold(t('replay.read.missing'), scale.label, inkOf(TONES.bad)),
  );
}
