/** The steps of a storyline: the stops of a layer's path. */
import type { Variables } from '../../../protocol/cited-text.ts';
import { type Cited, type Evidence, observed } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Direction } from '../../narration/direction.ts';
import type { Corner } from '../../pictures/map/map-pose.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { ComponentKind } from '../model/components.ts';

export interface Step extends Cited {
  /** The message that it was read from. Unless it says otherwise, it cites that. */
  readonly hop: HopEvent;
  /** For a step with several messages: what each line between its stops cites. One without evidence stays unlit. */
  readonly legs?: readonly (Evidence | undefined)[];
  /** The response to its message, once that has been sent. */
  readonly response?: HopEvent | undefined;
  /** Its texts are `architecture.step.<id>`. */
  readonly id: string;
  readonly variables: Variables;
  /** The cards that it passes. A single one means work inside that card. */
  readonly stops: readonly string[];
  /** The card that gets its number, if that is not the last one. */
  readonly at?: string;
  /** Further cards that the first one calls in the same step. Only those with a line are lit. */
  readonly others?: readonly (Cited & { readonly card: string })[];
  /** All cards of this kind take part. */
  readonly peers?: ComponentKind;
  /** Cards that it lights without a number, with the action `architecture.step.<id>.mark` if there is one. */
  readonly marks?: readonly string[];
  /** Cards that are lit only at its own stop, with the action `architecture.step.<id>.passing`. */
  readonly passing?: readonly string[];
  /** A card with an earlier number. At this stop only, it has this one, and the action `architecture.step.<id>.by`. */
  readonly by?: string;
  /** Pods that the map leaves out at this stop. */
  readonly omitted?: readonly string[];
  /** It goes back along the path so far. */
  readonly isResponse?: boolean;
  /** The cards on nodes that the map must show for it. */
  readonly pinned?: readonly string[];
  /** The key of the API object that it carries. */
  readonly record?: string;
  /** What it finds out, with the text `architecture.fact.<name>`. */
  readonly facts?: Readonly<Record<string, string | undefined>>;
  readonly corner?: Corner | undefined;
  /** The form that shows the step from inside. */
  readonly form?: Direction;
  /** The instant that shows its result, if that is not the present. */
  readonly heldUs?: number | undefined;
  readonly atUs: number;
  readonly isFailure?: boolean;
  /** It comes before the numbered stops. */
  readonly isIntroduction?: boolean;
  /** Nothing can follow it. */
  readonly isLast?: boolean;
}

/** Reads the latest storyline that began by `beginUs`. It has only the steps that began by `nowUs`. */
export type StorylineReader = (trace: TraceWindow, beginUs: number, nowUs: number) => readonly Step[];

/** A list with the hop's step, or an empty one if there is no such hop yet. */
export function stepOf(hop: HopEvent | undefined, id: string, more: Partial<Step> = {}): readonly Step[] {
  if (hop === undefined) return [];
  const stops = [hop.from, hop.to].map(cardOfPart);
  return [{ id, hop, stops, evidence: observed(hop), variables: {}, atUs: hop.atUs, ...more }];
}
