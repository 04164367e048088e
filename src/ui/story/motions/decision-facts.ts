/** Cites the variables of a scheduling decision's captions. */
import { countOf, fact, type Fact } from '../../../protocol/cited-text.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Attempt } from '../poses/motion.ts';

export interface DecisionFacts {
  /** A value from the scheduler's record of the decision. */
  readonly recorded: (value: string | number) => Fact;
  /** A number of objects, as they were when the decision began. */
  readonly count: (resource: 'nodes' | 'pods', names: readonly string[]) => Fact<number>;
}

export const decisionFactsOf = (
  trace: TraceWindow,
  { scheduler, decision: { startedAtUs } }: Attempt,
): DecisionFacts => ({
  recorded: (value) => fact(value, stateOf(scheduler, startedAtUs)),
  count: (resource, names) =>
    countOf(names.map((name) => evidenceAt(trace, `${resource}/${name}`, startedAtUs))),
});
