import type { RuleSet } from '../rule.ts';
import { workloads } from './workloads/index.ts';

/** Among chains of equal length to one root cause, the one that starts in an earlier set is shown. */
export const RULE_SETS: readonly RuleSet[] = [workloads];
