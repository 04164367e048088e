/**
 * What `perl -e`, `python -c`, `node -e` and their like do, as far as it can be told without running them: texts printed, sleeps, exits, and the digits of
 * pi that every first Job computes. Anything else takes a moment and ends well.
 */
import type { Step } from '../../../os/program-steps.ts';

/** Flags whose next word is a program: `-c`, `-e`, `-wle`, `-r`. */
const PROGRAM_FLAG = /^-[a-z]*[cer]$/;
const PI = /bpi\((\d{1,5})\)/;
const PRINT = /^(?:print|printf|puts|say|echo|console\.log)\s*\(?\s*(["'])(.*?)\1/;
const EXIT = /^(?:sys\.exit|process\.exit|os\._exit|exit|quit)\s*\(?\s*(\d{1,3})?/;
const SLEEP = /^(?:time\.)?sleep\s*\(?\s*(\d{1,6}(?:\.\d{1,6})?)/;
const THROW = /^(?:die|raise|throw)\b\s*(.*)$/;
const DIGITS_MAX = 5_000;
const MOMENT_IN_US = 40_000;

/** Machin's formula in whole numbers, with some digits to spare: π = 16 arctan(1/5) − 4 arctan(1/239). */
export function piText(digits: number): string {
  const spare = 10n;
  const scale = 10n ** (BigInt(digits) - 1n + spare);
  const arctan = (x: bigint) => {
    let term = scale / x;
    let sum = term;
    for (let n = 3n, sign = -1n; term > 0n; n += 2n, sign = -sign) {
      term /= x * x;
      sum += (sign * term) / n;
    }
    return sum;
  };
  const half = 10n ** spare / 2n;
  const pi = String((16n * arctan(5n) - 4n * arctan(239n) + half) / 10n ** spare);
  return digits === 1 ? pi : `${pi.slice(0, 1)}.${pi.slice(1)}`;
}

function stepsOf(statement: string): readonly Step[] {
  const pi = PI.exec(statement);
  if (pi !== null) {
    const digits = Math.min(DIGITS_MAX, Math.max(1, Number(pi[1])));
    // Perl's bignum needs some four seconds for 2,000 digits, and four times as long for twice as many.
    return [
      { do: 'sleep', inUs: MOMENT_IN_US + digits * digits },
      { do: 'print', stream: 'stdout', text: piText(digits) },
    ];
  }
  const printed = PRINT.exec(statement);
  if (printed !== null)
    return [{ do: 'print', stream: 'stdout', text: (printed[2] ?? '').replace(/\\n$/, '') }];
  const exit = EXIT.exec(statement);
  if (exit !== null) return [{ do: 'exit', code: Number(exit[1] ?? 0) & 255 }];
  const sleep = SLEEP.exec(statement);
  if (sleep !== null) return [{ do: 'sleep', inUs: Math.round(Number(sleep[1]) * 1_000_000) }];
  const thrown = THROW.exec(statement);
  if (thrown === null) return [];
  return [
    { do: 'print', stream: 'stderr', text: thrown[1] || 'died' },
    { do: 'exit', code: 1 },
  ];
}

/** Steps of an interpreter that was given its program as a word; undefined when it was not. The last step is its exit. */
export function readOneLiner(words: readonly string[]): readonly Step[] | undefined {
  const flag = words.findIndex((word, i) => i > 0 && PROGRAM_FLAG.test(word));
  const source = flag < 0 ? undefined : words[flag + 1];
  if (source === undefined) return undefined;
  const steps: Step[] = [{ do: 'sleep', inUs: MOMENT_IN_US }];
  for (const statement of source.split(/[;\n]/)) {
    steps.push(...stepsOf(statement.trim()));
    if (steps.at(-1)?.do === 'exit') return steps;
  }
  return [...steps, { do: 'exit', code: 0 }];
}
