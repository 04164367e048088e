import type { TextParams } from '../../base/template.ts';
import type { CheckFailure, CheckResult, LabCondition, ValuePattern } from '../../protocol/lab.ts';

/** Carries those parts of a failure that its test knows. `resultOf` completes them. */
export type Verdict = Pick<CheckResult, 'passed' | 'observed'> & Partial<CheckFailure>;

export const SHOWN_LENGTH_MAX = 160;

export const verdict = (passed: boolean, code: string, params: TextParams = {}): Verdict => ({
  passed,
  observed: { code, params },
});

export const expecting = (found: Verdict, code: string, params: TextParams = {}): Verdict => ({
  ...found,
  expected: { code, params },
});

const kindOf = (condition?: LabCondition): string =>
  condition?.kind === 'any' ? kindOf(condition.conditions[0]) : (condition?.kind ?? '');

/** Where a test names nothing more specific, the kind of its condition says what was tried and expected. */
export function resultOf(found: Verdict, condition?: LabCondition): Omit<CheckResult, 'id'> {
  const { passed, observed, ...known } = found;
  if (passed) return { passed, observed };
  const general = { code: kindOf(condition) };
  const failure = { tried: general, expected: general, actual: observed, ...known };
  return { passed, observed, failure };
}

/** For a place between backticks, so that each alternative is set as code. */
export const quotedPattern = (pattern: ValuePattern): string => pattern.map(quoted).join('` / `');

/** A value as it is quoted in an observation, where a backtick would end the quotation. */
export function quoted(value: string): string {
  const text = value.replaceAll('`', "'").replaceAll(/\s+/g, ' ').trim();
  return text.length > SHOWN_LENGTH_MAX ? `${text.slice(0, SHOWN_LENGTH_MAX)}…` : text;
}

/** The first verdict that fails, or else the last. Later ones are not computed after a failure. */
export function allOf(verdicts: Iterable<Verdict>, ifNone: Verdict): Verdict {
  let last = ifNone;
  for (last of verdicts) if (!last.passed) break;
  return last;
}
