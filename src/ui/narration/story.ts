import type { NarratedStep } from './story-step.ts';
import type { Depth } from './depth.ts';
import { Narrator } from './story/narrator.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

const narrators = new WeakMap<TraceWindow, Map<Depth, Narrator>>();

export function narratorOf(trace: TraceWindow, depth: Depth): Narrator {
  const known = narrators.get(trace) ?? new Map<Depth, Narrator>();
  narrators.set(trace, known);
  const narrator = known.get(depth) ?? new Narrator(trace, depth);
  known.set(depth, narrator);
  return narrator;
}

/** The free story: the chosen moments of everything that was done, at a depth. Only what is new of the trace is read. */
export function storyOf(trace: TraceWindow, depth: Depth): readonly NarratedStep[] {
  return narratorOf(trace, depth).storySteps();
}
