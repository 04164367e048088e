/** Replay's cargo, for things that travel at their own time. Each is centred on the origin. */
import { memo } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import { observed } from '../../../protocol/evidence.ts';
import { type Box, placeAt } from '../../diagram/box.ts';
import { point, type Size } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { FrameView } from '../frame-view.tsx';
import { INK, MEDIUM } from '../../shapes/basics.ts';
import { CARGO, paperBox, tagBox } from '../../shapes/cargo.ts';

const NAME_LETTERS_MAX = 12;

export const CentredBox = ({ box, y = 0 }: { readonly box: Box; readonly y?: number }) => (
  <FrameView frame={{ items: placeAt(box, point(0, y)) }} />
);

interface RecordProps {
  /** The message that carries it. */
  readonly hop: EventId;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  readonly isCopy: boolean;
}

const recordCargoBox = ({ hop, kind, name, colour, isCopy }: RecordProps): Box =>
  paperBox(
    isCopy ? CARGO.copy : CARGO.draft,
    { kind, colour, name: elide(name, NAME_LETTERS_MAX), evidence: observed(hop) },
    { ...MEDIUM, label: 15 },
  );

export const recordSizeOf = (hop: EventId, kind: string, name: string): Size =>
  recordCargoBox({ hop, kind, name, colour: INK, isCopy: false });

export const RecordCargo = memo((props: RecordProps) => <CentredBox box={recordCargoBox(props)} />);

/** With `y`, it is a smaller label above or below a record. */
export const TagCargo = memo(
  ({ text, colour, y = 0 }: { readonly text: string; readonly colour: string; readonly y?: number }) => (
    <CentredBox box={tagBox(text, colour, y === 0 ? 18 : 15)} y={y} />
  ),
);
