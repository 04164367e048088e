/** `echo` and `printf`. */
import {
  CONVERSION,
  type Conversion,
  conversionOf,
  formatFloat,
  formatInteger,
  formatText,
} from '../../../base/printf.ts';
import { parseInteger } from '../expansion/arithmetic.ts';
import { checkLength, CommandError, countBytes, isBash } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import { complain, print } from '../interpreter/streams.ts';
import { setVariable } from '../interpreter/variables.ts';
import { decodeEscapes } from '../syntax/escapes.ts';
import type { Builtin } from './options.ts';

function printWords(
  process: Process,
  words: readonly string[],
  hasEscapes: boolean,
  hasNewline: boolean,
): number {
  const source = words.join(' ');
  const { text, isCutOff } = hasEscapes
    ? decodeEscapes(source, isBash(process) ? 'echo' : 'argument')
    : { text: source, isCutOff: false };
  print(process, hasNewline && !isCutOff ? `${text}\n` : text);
  return 0;
}

export const echo: Builtin = (process, args) => {
  let count = 0;
  while (/^-[neE]+$/.test(args[count] ?? '')) count += 1;
  const flags = args.slice(0, count).join('');
  return printWords(
    process,
    args.slice(count),
    flags.lastIndexOf('e') > flags.lastIndexOf('E'),
    !flags.includes('n'),
  );
};

/** dash's own `echo` always interprets escapes, and prints `-e`. */
export const echoBuiltin: Builtin = (process, args, name) => {
  if (process.scope.dialect !== 'dash') return echo(process, args, name);
  return printWords(process, args.slice(Number(args[0] === '-n')), true, args[0] !== '-n');
};

class Printer {
  text = '';
  status = 0;
  isCutOff = false;
  used = 0;
  private readonly process: Process;
  private readonly args: readonly string[];

  constructor(process: Process, args: readonly string[]) {
    this.process = process;
    this.args = args;
  }

  printOnce(format: string): void {
    countBytes(this.process.machine, 8 + format.length);
    let copiedUpTo = 0;
    for (const match of format.matchAll(CONVERSION)) {
      this.text += decodeEscapes(format.slice(copiedUpTo, match.index), 'string').text;
      copiedUpTo = match.index + match[0].length;
      const conversion = conversionOf(match, () => Number(this.integer()));
      checkLength(Math.max(conversion.width, conversion.precision ?? 0));
      this.text += match[0] === '%%' ? '%' : this.convert(conversion);
      checkLength(this.text.length);
      if (this.isCutOff) return;
    }
    this.text += decodeEscapes(format.slice(copiedUpTo), 'string').text;
  }

  private next(): string {
    this.used += 1;
    return this.args[this.used - 1] ?? '';
  }

  private rejectNumber(text: string): void {
    complain(this.process, `printf: ${text}: invalid number`);
    this.status = 1;
  }

  private integer(): bigint {
    const text = this.next().trimStart();
    if (/^['"]/.test(text)) return BigInt(text.codePointAt(1) ?? 0);
    const [prefix = '', sign, digits = '0'] = /^([-+]?)(0[xX][\da-fA-F]+|0[0-7]*|\d+)/.exec(text) ?? [];
    if (prefix !== text) this.rejectNumber(text);
    const isUsable = prefix === text || this.process.scope.dialect !== 'ash';
    return isUsable ? (parseInteger(digits) ?? 0n) * (sign === '-' ? -1n : 1n) : 0n;
  }

  private float(): number {
    const text = this.next();
    if (!Number.isNaN(Number(text))) return Number(text);
    this.rejectNumber(text);
    return 0;
  }

  private convert(conversion: Conversion): string {
    const { letter } = conversion;
    if (/[diouxX]/.test(letter)) return formatInteger(conversion, this.integer());
    if (/[eEfFgG]/.test(letter)) return formatFloat(conversion, this.float());
    if (letter === 's') return formatText(conversion, this.next());
    if (letter === 'c') return formatText(conversion, this.next().charAt(0) || '\0');
    if (letter === 'q' && isBash(this.process))
      return formatText(
        conversion,
        this.next().replace(/[^\w@%+=:./-]/gu, (c) => (c === '\n' ? "$'\\n'" : `\\${c}`)) || "''",
      );
    if (letter === 'b') {
      const { text, isCutOff } = decodeEscapes(this.next(), 'argument');
      this.isCutOff = isCutOff;
      return formatText(conversion, text);
    }
    complain(this.process, `printf: %${letter}: invalid format, or not simulated`);
    this.status = 1;
    this.isCutOff = true;
    return '';
  }
}

export const printf: Builtin = (process, args) => {
  const variable = isBash(process) && args[0] === '-v' ? args[1] : undefined;
  const operands = args.slice(variable === undefined ? 0 : 2);
  const [format, ...values] = operands.slice(Number(operands[0] === '--'));
  if (format === undefined) throw new CommandError('printf: usage: printf format [arguments]', 2);
  const printer = new Printer(process, values);
  do printer.printOnce(format);
  while (printer.used > 0 && printer.used < values.length && !printer.isCutOff);
  if (variable === undefined) print(process, printer.text);
  else setVariable(process, variable, printer.text);
  return printer.status;
};
