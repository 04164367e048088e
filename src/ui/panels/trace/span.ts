import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { TranslatableText } from '../../kit/i18n.ts';

/** A stretch of time on a part's track. `work` is solid, `wait` hatched. */
export interface Span {
  readonly key: string;
  readonly event: EventId;
  /** What a click selects: the message that brought the work, or the event that told of it. */
  readonly select: 'hop' | 'event';
  readonly fromUs: number;
  readonly toUs: number;
  /** What it may say, the fullest first. */
  readonly labels: readonly TranslatableText[];
  /** A wire's name for its colour; `now` for work that no wire brings. */
  readonly wire: string;
  readonly kind: 'work' | 'wait';
}

/** Spans that stand together: a request over its stages. `row` counts from the block's first lane. */
export interface SpanBlock {
  readonly part: PartId;
  readonly height: number;
  readonly spans: readonly (Span & { readonly row: number })[];
}

export interface PlacedSpan extends Span {
  readonly lane: number;
}

export interface TimeSlice {
  readonly fromUs: number;
  readonly toUs: number;
  /** Virtual time of one pixel: what is narrower than a word is told together. */
  readonly usPerPixel: number;
  /** Heartbeats and lease renewals, too. */
  readonly all: boolean;
}
