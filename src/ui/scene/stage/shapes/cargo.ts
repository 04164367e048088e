/** The things that travel: a record, a watch copy of it, and a changed value. */

import { type Box, column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { RecordView } from '../pose.ts';
import { recordName, recordPaint, recordTitle } from '../things/record.ts';
import { bold, code, type Scale, surface } from './basics.ts';

export const CARGO = { draft: 'cargo:draft', copy: 'cargo:copy', tag: 'cargo:tag' } as const;

export function paperBox(
  id: string,
  { kind, name, colour }: Pick<RecordView, 'kind' | 'name' | 'colour'>,
  scale: Scale,
  detail = '',
): Box {
  return column(
    {
      id,
      padding: [scale.gap * 0.7, scale.padding * 0.8],
      width: scale.subject * 3.4,
      paint: recordPaint({ colour, isCopy: id === CARGO.copy }),
    },
    recordTitle({ kind, name, colour }, scale),
    detail !== '' && bold(detail, scale.label),
  );
}

export const tagBox = (value: string, colour: string, size: number): Box =>
  row(
    { id: CARGO.tag, padding: [size * 0.2, size * 0.45], paint: surface(colour) },
    code(elide(value, 26), size, 'var(--nowink)'),
  );

/** A watch copy where there is room for one line only. */
export const slipBox = ({ name, colour }: Pick<RecordView, 'name' | 'colour'>, size: number): Box =>
  row(
    {
      id: CARGO.copy,
      padding: [size * 0.2, 10],
      paint: recordPaint({ colour, isCopy: true }),
    },
    recordName({ name, colour }, size),
  );
