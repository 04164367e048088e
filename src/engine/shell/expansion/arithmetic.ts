/** Evaluates `$(( … ))` with 64-bit integers and the operators of C. */
import { LIMITS } from '../../../base/limits.ts';
import { lookupTable } from '../../../base/lookup.ts';
import { countSteps, FatalError, isBash } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import {
  elementsOf,
  getVariable,
  hasOption,
  nextIndexOf,
  setElement,
  setVariable,
} from '../interpreter/variables.ts';
import { isName } from '../syntax/ast.ts';

export class ArithmeticError extends FatalError {}

const TOKEN = /\d[\w#]*|[A-Za-z_]\w*(?:\[[^\]]*\])?|<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|\S/g;
const ASSIGNMENT = /^(?:[-+*/%&|^]|<<|>>)?=$/;

const PRECEDENCE: ReadonlyMap<string, number> = new Map(
  ['||', '&&', '|', '^', '&', '== !=', '< <= > >=', '<< >>', '+ -', '* / %', '**'].flatMap(
    (operators, level) => operators.split(' ').map((operator) => [operator, level] as const),
  ),
);

const wrap = (value: bigint) => BigInt.asIntN(64, value);

function power(base: bigint, exponent: bigint): bigint {
  let [result, factor] = [1n, base];
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if (rest & 1n) result = wrap(result * factor);
    factor = wrap(factor * factor);
  }
  return result;
}

const OPERATIONS = lookupTable<(a: bigint, b: bigint) => bigint | boolean>({
  '||': (a, b) => a !== 0n || b !== 0n,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': power,
});

/** Decimal, `0x1f`, `017` or `2#101`. */
export function parseInteger(text: string): bigint | undefined {
  const [, prefix = '', digits = ''] = /^(0[xX]|\d+#|0(?=\d))?(\w{1,80})$/.exec(text) ?? [];
  const base = prefix.endsWith('#') ? Number.parseInt(prefix, 10) : ([10, 8, 16][prefix.length] ?? 0);
  let value = 0n;
  for (const character of digits) {
    const digit = Number.parseInt(character, 36);
    if (!(digit < base && base <= 36)) return undefined;
    value = wrap(value * BigInt(base) + BigInt(digit));
  }
  return digits === '' ? undefined : value;
}

class Evaluator {
  private readonly process: Process;
  private readonly source: string;
  private readonly tokens: string[];
  private depth: number;
  private at = 0;
  /** Inside the operand that `&&`, `||` or `?:` does not evaluate. */
  private isSkipping = false;

  constructor(process: Process, source: string, depth: number) {
    this.process = process;
    this.source = source;
    this.tokens = source.match(TOKEN) ?? [];
    this.depth = depth;
    countSteps(process.machine, (this.tokens.length >> 4) + Math.sign(depth));
  }

  evaluate(): bigint {
    if (this.tokens.length === 0) return 0n;
    const value = this.sequence();
    if (this.at < this.tokens.length) throw this.syntaxError();
    return value;
  }

  private error(bashMessage: string, message = bashMessage): Error {
    return new ArithmeticError(isBash(this.process) ? `${this.source.trim()}: ${bashMessage}` : message);
  }

  private syntaxError(): Error {
    return this.error('syntax error in expression', 'arithmetic syntax error');
  }

  private take(token: string): boolean {
    if (this.tokens[this.at] !== token) return false;
    this.at += 1;
    return true;
  }

  private nested(isSkipped: boolean, evaluate: () => bigint): bigint {
    if (this.depth >= LIMITS.shellSyntaxDepth) throw this.error('expression recursion level exceeded');
    const { isSkipping } = this;
    this.isSkipping ||= isSkipped;
    this.depth += 1;
    const value = evaluate();
    this.depth -= 1;
    this.isSkipping = isSkipping;
    return value;
  }

  private sequence(): bigint {
    let value = this.assignment();
    while (this.take(',')) value = this.assignment();
    return value;
  }

  private assignment(): bigint {
    const [target = '', operator = ''] = this.tokens.slice(this.at, this.at + 2);
    if (!isVariable(target) || !ASSIGNMENT.test(operator)) return this.conditional();
    this.at += 2;
    const old = operator === '=' ? 0n : this.read(target);
    const value = this.nested(false, () => this.assignment());
    return this.write(target, operator === '=' ? value : this.apply(operator.slice(0, -1), old, value));
  }

  private conditional(): bigint {
    const condition = this.binary(0);
    if (!this.take('?')) return condition;
    const first = this.nested(condition === 0n, () => this.sequence());
    if (!this.take(':')) throw this.syntaxError();
    const second = this.nested(condition !== 0n, () => this.conditional());
    return condition === 0n ? second : first;
  }

  private binary(lowest: number): bigint {
    let left = this.unary();
    for (;;) {
      this.splitSigns();
      const operator = this.tokens[this.at] ?? '';
      const level = PRECEDENCE.get(operator) ?? -1;
      if (level < lowest) return left;
      this.at += 1;
      const isDecided = operator === (left === 0n ? '&&' : '||');
      const right = this.nested(isDecided, () => this.binary(operator === '**' ? level : level + 1));
      left = this.apply(operator, left, right);
    }
  }

  /** `1--1` is a subtraction, not a decrement. */
  private splitSigns(): void {
    const token = this.tokens[this.at];
    if (token === '++' || token === '--') this.tokens.splice(this.at, 1, token.slice(1), token.slice(1));
  }

  private apply(operator: string, left: bigint, right: bigint): bigint {
    if (this.isSkipping) return 0n;
    if (right === 0n && (operator === '/' || operator === '%'))
      throw this.error('division by 0', 'divide by zero');
    if (operator === '**' && this.process.scope.dialect === 'dash') throw this.syntaxError();
    if (right < 0n && operator === '**') throw this.error('exponent less than 0');
    return wrap(BigInt(OPERATIONS[operator]?.(left, right) ?? 0));
  }

  /** Takes `++` or `--`, and returns what it adds. */
  private takeIncrement(): bigint {
    if (this.process.scope.dialect === 'dash') return 0n;
    return this.take('++') ? 1n : this.take('--') ? -1n : 0n;
  }

  private unary(): bigint {
    const target = this.tokens[this.at + 1] ?? '';
    const increment = isVariable(target) ? this.takeIncrement() : 0n;
    if (increment !== 0n) {
      this.at += 1;
      return this.write(target, wrap(this.read(target) + increment));
    }
    this.splitSigns();
    const operand = () => this.nested(false, () => this.unary());
    if (this.take('-')) return wrap(-operand());
    if (this.take('+')) return operand();
    if (this.take('!')) return BigInt(operand() === 0n);
    return this.take('~') ? ~operand() : this.primary();
  }

  private primary(): bigint {
    const token = this.tokens[this.at] ?? '';
    this.at += 1;
    if (token === '(') {
      const inner = this.nested(false, () => this.sequence());
      if (!this.take(')')) throw this.syntaxError();
      return inner;
    }
    const value = isVariable(token) ? this.read(token) : parseInteger(token);
    if (value === undefined) throw this.syntaxError();
    const increment = isVariable(token) ? this.takeIncrement() : 0n;
    if (increment !== 0n) this.write(token, wrap(value + increment));
    return value;
  }

  private element(target: string): readonly [name: string, key: string] {
    if (!isBash(this.process)) throw this.syntaxError();
    const name = target.slice(0, target.indexOf('['));
    return [name, keyOf(this.process, name, target.slice(name.length + 1, -1), this.depth + 1)];
  }

  private read(target: string): bigint {
    if (this.isSkipping) return 0n;
    const { process } = this;
    const [name, key] = isName(target) ? [target] : this.element(target);
    const text = key === undefined ? getVariable(process, name) : elementsOf(process, name).get(key);
    if (text === undefined && isBash(process) && hasOption(process, 'nounset'))
      throw new FatalError(`${name}: unbound variable`, 127);
    if (text === undefined || /^(?:0|-?[1-9]\d{0,17})$/.test(text)) return BigInt(text ?? 0);
    return this.nested(false, () => new Evaluator(process, text, this.depth).evaluate());
  }

  private write(target: string, value: bigint): bigint {
    if (this.isSkipping) return value;
    if (isName(target)) setVariable(this.process, target, String(value));
    else setElement(this.process, ...this.element(target), String(value));
    return value;
  }
}

const isVariable = (token: string) => /^[A-Za-z_]/.test(token);

export const evaluateArithmetic = (process: Process, source: string): bigint =>
  new Evaluator(process, source, 0).evaluate();

/** The key of an array element. A negative index counts from the end. */
export function keyOf(process: Process, name: string, subscript: string, depth = 0): string {
  if (process.scope.variables.get(name)?.isAssociative) return subscript;
  const index = new Evaluator(process, subscript, depth).evaluate();
  return String(index < 0n ? index + BigInt(nextIndexOf(elementsOf(process, name))) : index);
}
