import type { TextParams } from '../../base/template.ts';
import type { CheckResult } from '../../protocol/lab.ts';

export type Verdict = Pick<CheckResult, 'passed' | 'observed'>;

const SHOWN_LENGTH_MAX = 160;

export const verdict = (passed: boolean, code: string, params: TextParams = {}): Verdict => ({
  passed,
  observed: { code, params },
});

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
