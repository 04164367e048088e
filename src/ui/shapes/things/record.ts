/** The definition of a record: an API object, drawn as paper. A picture only chooses its size and fields. */
import type { Cited } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, column, row } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import type { RecordView } from '../poses/pose.ts';
import { code, GROUND, inkOf, LINE, QUIET, type Scale, tint, TONES, word } from '../basics.ts';

export const recordId = (key: string): string => `record:${key}`;

/** Blank paper: a record that is too small for text, or a file. */
export const sheetSurface = (colour: string, share = 0.1): Surface => ({
  kind: 'paper',
  fill: tint(colour, share),
  stroke: colour,
  strokeWidth: 1.4,
  radius: 2,
});

/** The place of one replica. */
export const slotSurface = (colour: string, isFilled: boolean): Surface =>
  isFilled ? sheetSurface(colour, 0.5) : { ...sheetSurface(QUIET, 0), isDashed: true };

export interface RecordLook extends Partial<Pick<RecordView, 'state' | 'role' | 'isOutdated' | 'isFailing'>> {
  readonly colour: string;
  /** A watcher's copy. */
  readonly isCopy?: boolean;
}

export function recordPaint({
  colour,
  state,
  role = 'subject',
  isOutdated,
  isFailing,
  isCopy = false,
}: RecordLook): Surface {
  if (state === 'gone' || state === 'missing')
    return {
      ...sheetSurface(state === 'gone' ? QUIET : colour === TONES.warning ? colour : TONES.bad),
      fill: GROUND,
      isDashed: true,
    };
  const own = isOutdated ? tint(colour, 0.45) : colour;
  return {
    kind: 'paper',
    fill: role === 'subject' ? tint(own) : tint(QUIET, 0.04),
    stroke: isFailing ? TONES.bad : role !== 'context' || isOutdated ? own : LINE,
    strokeWidth: role === 'subject' ? 2.2 : 1.6,
    isDashed: isCopy,
    ...(state === 'terminating' && { hatch: tint(colour, 0.2) }),
  };
}

export const recordShape = (key: string, look: RecordLook & Cited): BoxOptions => ({
  id: recordId(key),
  evidence: look.evidence,
  paint: recordPaint(look),
});

export interface RecordName extends Pick<RecordLook, 'colour' | 'state'> {
  readonly kind: string;
  readonly name: string;
}

export const recordName = ({ name, colour, state }: Omit<RecordName, 'kind'>, size: number): Box => ({
  ...code(name, size, state === 'gone' ? QUIET : inkOf(colour)),
  field: 'metadata.name',
});

/** The kind above or before the name, with room for the folded corner. */
export function recordTitle(
  record: RecordName,
  { subject, label }: Pick<Scale, 'subject' | 'label'>,
  isInline = false,
): Box {
  const [kind, name] = [
    record.kind !== '' && word(record.kind, label, 'var(--t2)'),
    recordName(record, subject),
  ];
  return isInline
    ? row({ gap: 5 }, kind, name, row({ width: 3 }))
    : column({}, row({}, kind, row({ width: 12 })), name);
}
