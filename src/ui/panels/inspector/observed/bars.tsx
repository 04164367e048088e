/** The axis and the bars of a waterfall. Its section sets `--end`. */
import type { CSSProperties } from 'react';
import { formatDuration } from '../../../kit/template.ts';
import { useIsTight } from '../use-is-tight.ts';
import { widthInEm } from './text-width.ts';
import css from './time.module.css';

/** The least width of the bars' column. */
const TRACK_IN_EM = { tight: 15.5, wide: 20 } as const;

/** The first note that fits after the bar, inside it or before it. `from` and `to` are shares of the track. */
function placeNote(notes: readonly string[], from: number, to: number, trackInEm: number) {
  const room = { after: 1 - to, inside: to - from, before: from } as const;
  const places = ['inside', 'after', 'before'] as const;
  for (const text of notes) {
    const place = places.find(
      (one) => room[one] * trackInEm >= widthInEm(text) + (one === 'inside' ? 1.2 : 0.7),
    );
    if (place !== undefined) return { text, place };
  }
  return { text: notes.at(-1) ?? '', place: room.after >= room.before ? 'after' : 'before' };
}

interface AxisProps {
  readonly title: string;
  /** The share of the track at which the total is. */
  readonly end: number;
  readonly totalInUs: number;
}

export function Axis({ title, end, totalInUs }: AxisProps) {
  return (
    <div className={css.axis}>
      <h3>{title}</h3>
      <span className={css.track}>
        {end > 0.3 && 0}
        <span className={css.total}>{formatDuration(totalInUs)}</span>
      </span>
    </div>
  );
}

interface BarProps {
  /** Where it begins and ends on the track. Without them, there is only the note. */
  readonly shares: readonly number[] | undefined;
  readonly colour: string;
  /** The longest wording first. */
  readonly notes: readonly string[];
}

export function Bar({ shares, colour, notes }: BarProps) {
  const [from = 0, to = 0] = shares ?? [];
  const note = placeNote(notes, from, to, TRACK_IN_EM[useIsTight() ? 'tight' : 'wide']);
  return (
    <span className={css.track} style={{ '--from': from, '--to': to, '--colour': colour } as CSSProperties}>
      {shares && <i className={css.bar} />}
      <span className={css.note} data-place={note.place}>
        {note.text}
      </span>
    </span>
  );
}
