/**
 * Typed results for error messages. Commands pass errors around as plain text, and drop some of them, so `raise` only
 * notes what a message means. The result is reported when the program prints that message.
 */
import type { ProgramResult } from '../../../protocol/program-call.ts';
import type { Answer, Script, Step } from './types.ts';

export interface Raised {
  readonly result: ProgramResult;
  readonly text: string;
}

/** Set only during one synchronous call of `collecting`, so nothing outlives a delivery. */
let collected: Raised[] | undefined;

/** Returns the text. */
export function raise(result: ProgramResult, text: string): string {
  collected?.push({ result, text });
  return text;
}

export const missingArgument = (text: string, name?: string): string =>
  raise({ kind: 'missing-argument', ...(name !== undefined && { name }) }, text);

export const extraArgument = (text: string): string => raise({ kind: 'extra-argument' }, text);

export const wrongNameCount = (count: number, text: string): string =>
  count === 0 ? missingArgument(text) : extraArgument(text);

export const missingFile = (path: string, text: string): string =>
  raise({ kind: 'missing-file', path }, text);

export function collecting<T>(raised: Raised[], work: () => T): T {
  const outer = collected;
  collected = raised;
  try {
    return work();
  } finally {
    collected = outer;
  }
}

/** A result that is no error. */
export function* report(result: ProgramResult): Step<void> {
  yield { do: 'report', update: { results: [result] } };
}

/** Among other errors, a message loses this. */
const PREFIX = /^(?:error: |kube-orrery: )+/;

export function* withResults(script: Script): Script {
  const raised: Raised[] = [];
  let answer: Answer | undefined;
  for (;;) {
    const step = collecting(raised, () => script.next(answer));
    if (step.done) return step.value;
    const todo = step.value;
    if (todo.do === 'print' && todo.stream === 'stderr') {
      const printed = raised.filter(({ text }) => todo.text.includes(text.replace(PREFIX, '')));
      if (printed.length > 0)
        yield { do: 'report', update: { results: printed.map(({ result }) => result) } };
    }
    answer = yield todo;
  }
}
