/** API objects, as paper cards. */
import type { Cited } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { type Scale, word } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { recordShape, recordTitle } from '../../shapes/things/record.ts';

export const fieldRow = (field: Field, colour: string, scale: Scale): Box =>
  row(
    { gap: scale.gap * 2, height: scale.subject * 1.4 },
    field.name !== '' && word(field.name, scale.label, 'var(--t2)'),
    field.name !== '' && SPACER,
    valueBox(field, colour, scale),
  );

export const stampedIf = (isChanged: boolean, field: Field): Field =>
  isChanged ? { ...field, look: 'stamp' } : field;

/** A field's name above its value. */
export const stackedField = (field: Field, colour: string, scale: Scale, before?: Child): Box =>
  column(
    { align: 'start' },
    word(field.name, scale.label, 'var(--t2)'),
    row({ gap: scale.gap, height: scale.subject * 1.4 }, before, valueBox(field, colour, scale)),
  );

export interface FormRecord extends Cited {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  /** It does not exist yet, or no longer. */
  readonly isAbsent?: boolean;
}

export function paper(
  { key, kind, name, colour, evidence, isAbsent = false }: FormRecord,
  scale: Scale,
  ...content: readonly Child[]
): Box {
  const look = { colour, evidence, state: isAbsent ? 'gone' : 'stored' } as const;
  // A long kind is shortened only at the smallest scale.
  const shortKind = scale.lettersMax === 16 ? elide(kind, 20) : kind;
  return column(
    {
      ...recordShape(key, look),
      gap: scale.gap - 2,
      padding: [scale.padding * 0.7, scale.padding],
      ...(!isAbsent && { target: { kind: 'record', id: key, label: `${name} (${kind})` } }),
    },
    recordTitle({ ...look, kind: shortKind, name: elide(name, scale.lettersMax * 0.7) }, scale),
    ...content,
  );
}

/** A record with its fields beside its name. They wrap if `width` is too small. */
export function widePaper(record: FormRecord, scale: Scale, width: number, ...fields: readonly Child[]): Box {
  const sheet = paper(record, scale);
  const gap = scale.padding * 2;
  return row(
    { ...sheet, gap },
    ...sheet.children,
    wrapped(
      width - sheet.width - gap,
      scale.padding * 1.8,
      fields.filter((one) => one !== false && one !== undefined),
    ),
  );
}

/** Packets pass through the kernel's rules, never through this card. */
export const servicePaper = (
  { key, evidence }: Pick<FormRecord, 'key' | 'evidence'>,
  colour: string,
  scale: Scale,
  ...content: readonly Child[]
): Box =>
  paper({ key, evidence, kind: 'Service', name: key.split('/').at(-1) ?? '', colour }, scale, ...content);
