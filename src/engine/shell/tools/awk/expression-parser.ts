import { unescapeText } from '../support/bytes.ts';
import { ToolError } from '../support/invocation.ts';
import { Scanner } from '../support/scanner.ts';
import { ARITIES, type Expression, isTarget, type Target } from './syntax.ts';

const PATTERNS = {
  gap: /(?:[ \t\r]|\\\n|#.*)*/y,
  token:
    /[A-Za-z_]\w*|0x[\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|"(?:\\[^]|[^"\\\n])*"|\*\*=?|\+\+|--|&&|\|\||>>|!~|[-+*/%^<>=!]=|[^]/y,
};
const KEYWORDS = new Set(
  'BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf'.split(
    ' ',
  ),
);
const CONCATENATION = 7;
const UNARY = 10;
/** How tightly each binary operator binds. */
const PRECEDENCE: ReadonlyMap<string, number> = new Map(
  ['||', '&&', 'in', '~ !~', '< <= > >= == !=', '|', '', '+ -', '* / %', '', '^ **'].flatMap((operators, i) =>
    (operators.match(/\S+/g) ?? []).map((operator) => [operator, i + 1] as const),
  ),
);
const ONE: Expression = { is: 'constant', value: 1 };

const isName = (token: string) => /^[A-Za-z_]/.test(token) && !KEYWORDS.has(token);

export class ExpressionParser extends Scanner {
  /** In the arguments of `print`, `>` and `|` redirect. */
  protected isPrinting = false;

  protected get patterns(): typeof PATTERNS {
    return PATTERNS;
  }

  protected fail(): never {
    const token = this.peek();
    const place = token === '' ? 'end of file' : token === '\n' ? 'end of line' : token;
    throw new ToolError(`line ${this.lineNumber}: syntax error at or near ${place}`);
  }

  protected skipNewlines(): void {
    while (this.accept('\n'));
  }

  protected name(): string {
    return isName(this.peek()) && !ARITIES.has(this.peek()) ? this.next() : this.fail();
  }

  protected expression(): Expression {
    return this.nested(() => {
      const test = this.binary(1);
      if (!this.accept('?')) return test;
      this.skipNewlines();
      const yes = this.expression();
      this.expect(':');
      this.skipNewlines();
      return { is: 'conditional', test, yes, no: this.expression() };
    });
  }

  protected list(): readonly Expression[] {
    const items = [this.expression()];
    while (this.accept(',')) {
      this.skipNewlines();
      items.push(this.expression());
    }
    return items;
  }

  /** A list after its opening bracket. */
  protected enclosed(closing: string, mayBeEmpty = false): readonly Expression[] {
    const { isPrinting } = this;
    this.isPrinting = false;
    const items = mayBeEmpty && this.peek() === closing ? [] : this.list();
    this.expect(closing);
    this.isPrinting = isPrinting;
    return items;
  }

  protected concatenation(): Expression {
    return this.binary(CONCATENATION);
  }

  private precedenceOf(token: string): number {
    if (this.isPrinting && (token === '>' || token === '|')) return 0;
    const startsOperand = isName(token) || /^(?:[\d$(!]|[".].|\+\+|--)/.test(token);
    return PRECEDENCE.get(token) ?? (startsOperand ? CONCATENATION : 0);
  }

  private binary(min: number): Expression {
    let left = this.unary();
    for (let level = this.precedenceOf(this.peek()); level >= min; level = this.precedenceOf(this.peek())) {
      const operator = level === CONCATENATION ? ' ' : this.next().replace('**', '^');
      if (operator === 'in')
        left = { is: 'in', keys: left.is === 'group' ? left.items : [left], name: this.name() };
      else if (operator === '|') {
        this.expect('getline');
        left = { is: 'getline', target: this.getlineTarget(), from: { operator, name: left } };
      } else {
        if (level <= 2) this.skipNewlines();
        left = {
          is: 'binary',
          operator,
          left,
          right: this.nested(() => this.binary(operator === '^' ? level : level + 1)),
        };
      }
    }
    return left;
  }

  private unary(): Expression {
    if (['-', '+', '!'].includes(this.peek()))
      return { is: 'unary', operator: this.next(), operand: this.nested(() => this.binary(UNARY)) };
    const target = this.primary();
    if (!isTarget(target)) return target;
    if (['++', '--'].includes(this.peek()))
      return { is: 'assignment', operator: this.next().charAt(0), target, value: ONE, yieldsOld: true };
    if (!/^(?:[-+*/%^]|\*\*)?=$/.test(this.peek())) return target;
    const operator = this.next().slice(0, -1).replace('**', '^');
    this.skipNewlines();
    return { is: 'assignment', operator, target, value: this.expression() };
  }

  private target(): Target {
    const target = this.nested(() => this.primary());
    return isTarget(target) ? target : this.fail();
  }

  private getlineTarget(): Target | undefined {
    return this.peek() === '$' || isName(this.peek()) ? this.target() : undefined;
  }

  private primary(): Expression {
    const token = this.peek();
    if (/^\.?\d/.test(token)) return { is: 'constant', value: Number(this.next()) };
    if (/^"./.test(token)) return { is: 'constant', value: unescapeText(this.next().slice(1, -1), true) };
    if (token.startsWith('/')) {
      const [, source = ''] =
        this.take(/\/((?:\\.|\[\^?\]?(?:\[:[a-z]+:\]|\\.|[^\]\\\n])*\]|[^/\\\n[])*)\//y) ?? this.fail();
      return { is: 'regex', source };
    }
    if (token === '++' || token === '--')
      return { is: 'assignment', operator: this.next().charAt(0), target: this.target(), value: ONE };
    if (this.accept('$'))
      return { is: 'field', index: this.nested(() => (this.peek() === '-' ? this.unary() : this.primary())) };
    if (this.accept('(')) return { is: 'group', items: this.enclosed(')') };
    if (!this.accept('getline')) return this.named();
    const target = this.getlineTarget();
    return {
      is: 'getline',
      target,
      from: this.accept('<') ? { operator: '<', name: this.nested(() => this.primary()) } : undefined,
    };
  }

  private named(): Expression {
    const arity = ARITIES.get(this.peek());
    if (arity !== undefined) {
      const name = this.next();
      const args = this.accept('(') ? this.enclosed(')', true) : name === 'length' ? [] : this.fail();
      if (args.length < arity[0] || args.length > arity[1])
        throw new ToolError(`line ${this.lineNumber}: wrong number of arguments in call to ${name}`);
      return { is: 'builtin', name, args };
    }
    const name = this.name();
    // A call has no space before its parenthesis; with one, this is a concatenation.
    if (this.take(/\(/y)) return { is: 'call', name, args: this.enclosed(')', true) };
    return this.accept('[') ? { is: 'element', name, keys: this.enclosed(']') } : { is: 'variable', name };
  }
}
