/** awk's built-in functions. */
import type { Match, Pattern } from '../../../../base/pattern/pattern.ts';
import { checkLength, notSimulated, ToolError } from '../support/invocation.ts';
import { exponential, logarithm } from '../support/math.ts';
import { search, searchToReplace } from '../support/patterns.ts';
import { epochSecondsOf, formatTime } from '../support/time.ts';
import type { State } from './state.ts';
import type { Streams } from './streams.ts';
import { type Expression, isTarget, type Target } from './syntax.ts';
import { fromInput, sprintf, toNumber, type Value } from './values.ts';

/** A variable, field or array element whose subscripts have been evaluated. */
export interface Place {
  get(): Value;
  set(value: Value): void;
}

export interface Evaluator {
  readonly state: State;
  readonly streams: Streams;
  evaluate(expression: Expression): Value;
  placeOf(target: Target): Place;
  patternOf(expression: Expression): Pattern;
}

export const WHOLE_RECORD: Target = { is: 'field', index: { is: 'constant', value: 0 } };

export class Builtins {
  private readonly evaluator: Evaluator;
  private readonly state: State;
  private seed = 0;
  private randomState = 1;

  constructor(evaluator: Evaluator) {
    this.evaluator = evaluator;
    this.state = evaluator.state;
  }

  call(name: string, args: readonly Expression[]): Value {
    const { evaluator, state } = this;
    const [first = WHOLE_RECORD, second = WHOLE_RECORD, third] = args;
    switch (name) {
      case 'length':
        return (
          (first.is === 'variable' ? state.variable(first.name).array?.size : undefined) ??
          this.text(first).length
        );
      case 'split':
        return this.split(this.text(first), second, third);
      case 'sub':
      case 'gsub':
        return this.substitute(
          evaluator.patternOf(first),
          this.text(second),
          third ?? WHOLE_RECORD,
          name === 'gsub',
        );
      case 'gensub': {
        const [pattern, template, which] = [evaluator.patternOf(first), this.text(second), this.text(third)];
        const text = this.text(args[3]);
        const [all, index] = [searchToReplace(state.call, pattern, text), Math.max(1, toNumber(which))];
        return this.replaced(text, /^g/i.test(which) ? all : all.slice(index - 1, index), template, true);
      }
      case 'match': {
        const text = this.text(first);
        const [{ start, end } = { start: -1, end: -2 }] = search(
          state.call,
          evaluator.patternOf(second),
          text,
          1,
        );
        state.set('RSTART', start + 1);
        state.set('RLENGTH', end - start);
        return start + 1;
      }
      default:
        return this.onValues(
          name,
          args.map((arg) => evaluator.evaluate(arg)),
        );
    }
  }

  private text(expression: Expression = WHOLE_RECORD): string {
    return this.state.text(this.evaluator.evaluate(expression));
  }

  private onValues(name: string, values: readonly Value[]): Value {
    const { state } = this;
    const [text = '', other = ''] = values.slice(0, 2).map((value) => state.text(value));
    const [, from = 1, length = Number.POSITIVE_INFINITY] = values.map((value) =>
      Math.trunc(toNumber(value)),
    );
    state.call.spendBytes(text.length >> 2);
    switch (name) {
      case 'substr':
        return text.slice(Math.max(0, from - 1)).slice(0, Math.max(0, length));
      case 'index':
        return text.indexOf(other) + 1;
      case 'sprintf':
        return this.format(values);
      case 'toupper':
        return text.toUpperCase();
      case 'tolower':
        return text.toLowerCase();
      case 'system':
        return state.call.run(['sh', '-c', text], { stdin: '' });
      case 'close':
        return this.evaluator.streams.close(text);
      case 'fflush':
        return 0;
      case 'strftime':
        return formatTime(
          values.length === 0 ? '%a %b %e %T %Z %Y' : text,
          values.length > 1 ? from : state.call.context.nowEpochSeconds,
        );
      case 'mktime':
        return /^\s*(?:-?\d+(?:\s+|$)){6,7}$/.test(text)
          ? epochSecondsOf(text.trim().split(/\s+/).map(Number))
          : -1;
      default:
        return this.onNumber(name, values[0] === undefined ? undefined : toNumber(values[0]));
    }
  }

  format([format = '', ...values]: readonly Value[]): string {
    const { state } = this;
    const text = sprintf(state.text(format), values);
    state.call.spendBytes(text.length + 32 * values.length);
    return text;
  }

  /** Without an argument, `srand` takes the time. */
  private onNumber(name: string, x = Math.floor(this.state.call.context.nowEpochSeconds)): number {
    switch (name) {
      case 'int':
      case 'systime':
        return Math.trunc(x);
      case 'sqrt':
        return Math.sqrt(x);
      case 'exp':
        return exponential(x);
      case 'log':
        return logarithm(x);
      case 'rand':
        // The constants are those of the linear congruential generator in Numerical Recipes.
        this.randomState = (Math.imul(this.randomState, 1_664_525) + 1_013_904_223) >>> 0;
        return this.randomState / 2 ** 32;
      case 'srand': {
        const previous = this.seed;
        [this.seed, this.randomState] = [x, Math.imul(x, 0x9e3779b1)];
        return previous;
      }
      default:
        throw notSimulated(`the function ${name}`);
    }
  }

  private split(
    text: string,
    target: Expression,
    separator: Expression = { is: 'variable', name: 'FS' },
  ): number {
    if (target.is !== 'variable') throw new ToolError('the second argument of split is not an array');
    const pieces = this.state.split(
      text,
      separator.is === 'regex' ? this.evaluator.patternOf(separator) : this.text(separator),
    );
    const array = this.state.array(target.name);
    array.clear();
    this.state.call.spendBytes(16 * pieces.length);
    for (const [i, piece] of pieces.entries()) array.set(String(i + 1), fromInput(piece));
    return pieces.length;
  }

  private substitute(pattern: Pattern, template: string, target: Expression, isGlobal: boolean): number {
    if (!isTarget(target)) throw new ToolError('the third argument of sub or gsub is not a variable');
    const { call } = this.state;
    const place = this.evaluator.placeOf(target);
    const text = this.state.text(place.get());
    const matches = isGlobal ? searchToReplace(call, pattern, text) : search(call, pattern, text, 1);
    if (matches.length > 0) place.set(this.replaced(text, matches, template, false));
    return matches.length;
  }

  /** `&` in the template is the match. Only `gensub` has `\1`. */
  private replaced(text: string, matches: readonly Match[], template: string, hasGroups: boolean): string {
    const pieces = template.split(hasGroups ? /(\\[\\&\d]|&)/ : /(\\[\\&]|&)/);
    let [out, copiedUpTo] = ['', 0];
    for (const { start, end, groups } of matches) {
      this.state.call.spendBytes(4 * pieces.length + template.length);
      out += text.slice(copiedUpTo, start);
      for (const [i, piece] of pieces.entries()) {
        if (i % 2 === 0) out += piece;
        else out += /^&|\d/.test(piece) ? (groups[Number(piece.slice(1))] ?? '') : piece.slice(1);
        checkLength(out.length);
      }
      copiedUpTo = end;
    }
    return out + text.slice(copiedUpTo);
  }
}
