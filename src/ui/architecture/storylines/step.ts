/** The steps of a storyline. */
import type { Text } from '../../../protocol/text.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Direction } from '../../narration/direction.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface Step {
  /** Its texts are `architecture.step.<id>`. */
  readonly id: string;
  readonly params: NonNullable<Text['params']>;
  /** The cards that it passes. A single one means work inside that card. */
  readonly stops: readonly string[];
  /** Other cards that it is about, which are lit too. */
  readonly about?: readonly string[];
  /** The name on the moving message. */
  readonly label: string;
  /** The key of the API object that it carries. */
  readonly record?: string;
  /** A Service whose rule it passes, in the kernel among its stops. */
  readonly service?: string;
  /** The form that plays the step. */
  readonly form?: Direction;
  /** The instant that shows its result, if that is not the present. */
  readonly heldUs?: number | undefined;
  readonly atUs: number;
  readonly dueAtUs: number;
  readonly isWatch?: boolean;
  readonly isFailure?: boolean;
}

/** Reads the latest storyline that began by `beginUs`. It has only the steps that began by `nowUs`. */
export type StorylineReader = (trace: TraceWindow, beginUs: number, nowUs: number) => readonly Step[];

/** A list with the hop's step, or an empty one if there is no such hop yet. */
export function stepOf(
  hop: HopEvent | undefined,
  id: string,
  label: string,
  more: Partial<Step> = {},
): readonly Step[] {
  if (hop === undefined) return [];
  const { from, to, atUs, dueAtUs, wire, role } = hop;
  const isWatch = wire === 'http' && role === 'event';
  return [{ id, label, params: {}, stops: [from, to].map(cardOfPart), atUs, dueAtUs, isWatch, ...more }];
}

const LAYER_COLOURS = {
  control: 'var(--now)',
  traffic: 'var(--w-packet)',
  metrics: 'var(--w-cri)',
  logs: 'var(--w-etcd)',
  federation: 'var(--w-raft)',
} as const;

export const trailColourOf = (layer: keyof typeof LAYER_COLOURS, isFailure = false): string =>
  isFailure ? 'var(--st-failed)' : LAYER_COLOURS[layer];
