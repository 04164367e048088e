/** The things that travel: a record, a watch copy of it, a changed value, a message and a packet. */

import type { Evidence } from '../../protocol/evidence.ts';
import { type Box, column, row } from '../diagram/box.ts';
import type { Target } from '../diagram/frame.ts';
import { clamp } from '../diagram/geometry.ts';
import { elide } from '../diagram/measure-text.ts';
import type { RecordView } from './poses/pose.ts';
import { recordName, recordPaint, recordTitle } from './things/record.ts';
import { bold, centred, code, icon, type Scale, SMALL, surface, TONES } from './basics.ts';

export const CARGO = { draft: 'cargo:draft', copy: 'cargo:copy', tag: 'cargo:tag' } as const;

/** A longer name is set smaller. */
const NAME_LETTERS = 15;

export function paperBox(
  id: string,
  { kind, name, colour, evidence }: Pick<RecordView, 'kind' | 'name' | 'colour' | 'evidence'>,
  scale: Scale,
  detail = '',
): Box {
  return column(
    {
      id,
      evidence,
      padding: [scale.gap * 0.7, scale.padding * 0.8],
      width: scale.subject * 3.4,
      paint: recordPaint({ colour, isCopy: id === CARGO.copy }),
    },
    recordTitle(
      { kind, name, colour },
      {
        ...scale,
        subject: clamp((scale.subject * NAME_LETTERS) / name.length, SMALL.subject, scale.subject),
      },
    ),
    detail !== '' && bold(detail, scale.label),
  );
}

export const copyTarget = ({ key }: Pick<RecordView, 'key'>): Target => ({
  kind: 'record',
  id: key,
  label: `Pod ${key.split('/').at(-1)}`,
});

export const tagBox = (value: string, colour: string, size: number): Box =>
  row(
    { id: CARGO.tag, padding: [size * 0.2, size * 0.45], paint: surface(colour) },
    code(elide(value, 26), size, 'var(--nowink)'),
  );

/** A message that carries no object. A response is outlined. */
export const pillBox = (text: string, colour: string, isFilled: boolean): Box =>
  row(
    {
      id: 'cargo:pill',
      height: 28,
      padding: [0, 10],
      paint: surface(isFilled ? colour : 'var(--bg)', { stroke: colour, strokeWidth: 1.6, radius: 14 }),
    },
    code(text, 15, isFilled ? 'var(--pill-ink)' : colour),
  );

/** The number of the trail that a message will leave. */
export const numberBox = (number: number, evidence: Evidence): Box =>
  centred(
    { id: 'cargo:number', evidence, width: 24, height: 24, paint: surface('var(--now)', { radius: 12 }) },
    bold(String(number), 15, 'var(--nowink)'),
  );

export const packetBox = (hasFailed: boolean): Box =>
  centred(
    {
      id: 'cargo:packet',
      width: 30,
      height: 22,
      paint: surface(hasFailed ? TONES.bad : 'var(--w-packet)', { stroke: 'var(--bg)', strokeWidth: 2 }),
    },
    icon(hasFailed ? 'cross' : 'packet', 15, 'var(--pill-ink)'),
  );

/** A watch copy where there is room for one line only. */
export const slipBox = (
  { name, colour, evidence }: Pick<RecordView, 'name' | 'colour' | 'evidence'>,
  size: number,
): Box =>
  row(
    {
      id: CARGO.copy,
      evidence,
      padding: [size * 0.2, 10],
      paint: recordPaint({ colour, isCopy: true }),
    },
    recordName({ name, colour }, size),
  );
