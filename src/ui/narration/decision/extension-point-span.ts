/** The time that a scheduling cycle spent at one extension point. */
import type { EventId } from '../../../protocol/ids.ts';

/** An extension point that the cycle reached, and for how long it stayed. */
export interface ExtensionPointSpan {
  readonly point: string;
  readonly atUs: number;
  readonly untilUs: number;
  readonly event: EventId;
}
