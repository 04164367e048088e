/**
 * Reads an expression. Models generated_parser.y and parse.go of promql/parser of Prometheus: the same trees, and the same errors, several of them
 * where Prometheus goes on after the first. For that this parser recovers as one made by goyacc does: it gives up the innermost construct that has
 * words for its failure, goes on behind it, and skips what still does not fit.
 */
import { lookupTable } from '../../../../../base/lookup.ts';
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { fixedFloat, parseFloat64 } from '../../../../../base/go/float.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { quote, unquote } from '../../../../../base/go/quote.ts';
import { type Matcher, matcherProblem, type MatchOperator } from '../store/matcher.ts';
import { typeProblems } from './check.ts';
import { FUNCTIONS, type FunctionSignature } from './signatures.ts';
import type {
  Aggregation,
  Aggregator,
  Binary,
  BinaryOperator,
  Expression,
  NumberLiteral,
  Range,
  Selector,
  TimeShift,
  VectorMatching,
  ParseProblem,
} from './syntax.ts';
import { describeToken, Lexer, type Token } from './tokens.ts';

export interface ParseOptions {
  /** As behind --enable-feature=promql-experimental-functions. */
  readonly hasExperimentalFunctions?: boolean;
}

export type ParseResult =
  { readonly expr: Expression } | { readonly problems: readonly [ParseProblem, ...ParseProblem[]] };

/** A word does not fit. Caught by the innermost construct that can say so. */
class Misfit extends Error {}
/** Nothing fits any more. */
class Abandoned extends Error {}

/** Words that must fit after an error before another one counts as new. */
const RECOVERY = 3;

const PRECEDENCE: Readonly<Record<string, number>> = lookupTable({
  or: 1,
  and: 2,
  unless: 2,
  '==': 3,
  '!=': 3,
  '<': 3,
  '>': 3,
  '<=': 3,
  '>=': 3,
  '</': 3,
  '>/': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  '%': 5,
  atan2: 5,
  '^': 6,
});
const UNARY_PRECEDENCE = 6;
const WITH_PARAMETER: ReadonlySet<string> = new Set([
  'topk',
  'bottomk',
  'count_values',
  'quantile',
  'limitk',
  'limit_ratio',
]);
const EXPERIMENTAL_AGGREGATORS: ReadonlySet<string> = new Set(['limitk', 'limit_ratio']);
/** Keywords and operators that are no names of metrics. */
const NEVER_A_METRIC: ReadonlySet<string> = new Set([
  'atan2',
  'bool',
  'ignoring',
  'on',
  'group_left',
  'group_right',
]);
const IN_DURATION = 'number, duration, step(), or range()';
/** Go counts nanoseconds in 63 bits. */
const LONGEST_IN_S = 2 ** 63 / 1e9;

const NO_MATCHING: VectorMatching = { isOn: false, labels: [], include: [] };
const ONLY_SELECTORS = 'ranges only allowed for vector selectors';
const WHERE_SHIFTED = 'must be preceded by an instant vector selector or range vector selector or a subquery';
/** A duration that is not just written there. Such calculations are refused, so that its value never counts. */
function computed(start: number, end: number): NumberLiteral {
  return { kind: 'number', value: Number.NaN, isDuration: true, start, end };
}

function isComputed({ value }: NumberLiteral): boolean {
  return Number.isNaN(value);
}

/** Stands where an error has left nothing. The result is thrown away. */
const NOTHING: NumberLiteral = { kind: 'number', value: 0, isDuration: false, start: 0, end: 0 };

type Shifted = { readonly [field in keyof TimeShift]?: TimeShift[field] };

class Parser {
  readonly problems: ParseProblem[] = [];
  private readonly lexer: Lexer;
  private readonly options: ParseOptions;
  private lookahead: Token | undefined;
  private toFit = 0;
  /** Where the last closing sign, number or duration ended. */
  private lastClosing = 0;
  /** Ranges behind what is no selector. */
  private readonly misplaced = new Set<Expression>();
  private operandCount = 0;

  constructor(text: string, options: ParseOptions) {
    this.lexer = new Lexer(text);
    this.options = options;
  }

  whole(): Expression | undefined {
    try {
      if (this.peek().kind === 'end') {
        this.complain({ start: 0, end: 0 }, 'no expression found in input');
        return undefined;
      }
      const expr = this.expression(0);
      while (this.peek().kind !== 'end') this.misfit();
      return expr;
    } catch (error) {
      if (error instanceof Misfit) {
        this.unexpected('', '');
        // What follows is skipped, but its words are still looked at.
        while (!['end', 'error'].includes(this.peek().kind)) this.take();
      } else if (!(error instanceof Abandoned)) throw error;
      return undefined;
    }
  }

  private peek(): Token {
    if (this.lookahead === undefined) {
      this.lookahead = this.lexer.next();
      const { kind, text, start, end } = this.lookahead;
      if (kind === 'error') this.complain({ start, end }, text);
    }
    return this.lookahead;
  }

  /** Takes a word away, fitting or not. */
  private take(): Token {
    const token = this.peek();
    if (token.kind === 'end' || token.kind === 'error') throw new Abandoned();
    this.lookahead = undefined;
    if (token.kind === 'number' || token.kind === 'duration' || /^[)\]}]$/.test(token.text))
      this.lastClosing = token.end;
    return token;
  }

  private shift(): Token {
    const token = this.take();
    if (this.toFit > 0) this.toFit -= 1;
    return token;
  }

  private isSign(text: string): boolean {
    const token = this.peek();
    return token.kind === 'sign' && token.text === text;
  }

  private isWord(kind: Token['kind'], text: string): boolean {
    const token = this.peek();
    return token.kind === kind && token.text.toLowerCase() === text;
  }

  private accept(text: string): boolean {
    if (!this.isSign(text)) return false;
    this.shift();
    return true;
  }

  /** Returns only right behind another error: then the word was skipped, and the caller tries again. */
  private misfit(): void {
    if (this.toFit < RECOVERY) throw new Misfit();
    this.take();
  }

  /** The sign that must follow. */
  private expect(text: string): Token {
    while (!this.isSign(text)) this.misfit();
    return this.shift();
  }

  private complain({ start, end }: Range, message: string): void {
    this.problems.push({ start, end, message });
  }

  /** Says what does not fit, unless the lexer has already complained, and goes on from there. */
  private unexpected(context: string, expected: string): void {
    const token = this.peek();
    this.toFit = RECOVERY;
    if (token.kind === 'error') return;
    const where = context === '' ? '' : ` in ${context}`;
    const wanted = expected === '' ? '' : `, expected ${expected}`;
    this.complain(token, `unexpected ${describeToken(token)}${where}${wanted}`);
  }

  /** `read`, or what `otherwise` gives after its failure was told in these words. */
  private attempt<T>(read: () => T, context: string, expected: string, otherwise: () => T): T {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof Misfit)) throw error;
      this.unexpected(context, expected);
      return otherwise();
    }
  }

  private expression(least: number): Expression {
    let left = this.operand();
    for (;;) {
      const token = this.peek();
      const operator = token.text.toLowerCase();
      const precedence = token.kind === 'operator' ? PRECEDENCE[operator] : undefined;
      if (precedence !== undefined && precedence >= least) {
        this.shift();
        // Powers group from the right, all others from the left.
        left = this.binary(left, operator as BinaryOperator, operator === '^' ? precedence : precedence + 1);
      } else if (precedence !== undefined || this.endsExpression(token)) return left;
      else this.misfit();
    }
  }

  private endsExpression({ kind, text }: Token): boolean {
    return kind === 'end' || (kind === 'sign' && (text === ')' || text === ','));
  }

  private operand(): Expression {
    const token = this.peek();
    // Parsing and evaluation recurse once for each operand at most.
    this.operandCount += 1;
    if (this.operandCount > LIMITS.queryOperands) {
      this.complain(token, `the query exceeds ${describeLimit(LIMITS.queryOperands, 'operands')}`);
      throw new Abandoned();
    }
    if (token.kind === 'operator' && (token.text === '-' || token.text === '+')) {
      this.shift();
      const inner = this.expression(UNARY_PRECEDENCE);
      if (inner.kind === 'number')
        return { ...inner, value: token.text === '-' ? -inner.value : inner.value, start: token.start };
      return { kind: 'unary', operator: token.text, expr: inner, start: token.start, end: inner.end };
    }
    let expr = this.primary();
    for (;;) {
      if (this.isSign('[')) expr = this.range(expr);
      else if (this.isWord('keyword', 'offset')) expr = this.offset(expr);
      else if (this.isWord('operator', '@')) expr = this.atModifier(expr);
      else if (this.isWord('keyword', 'anchored') || this.isWord('keyword', 'smoothed')) {
        this.complain(expr, `${this.shift().text.toLowerCase()} modifier is experimental and not enabled`);
      } else return expr;
    }
  }

  private primary(): Expression {
    for (;;) {
      const token = this.peek();
      switch (token.kind) {
        case 'number':
        case 'duration':
          return this.number();
        case 'string':
          this.shift();
          return { kind: 'string', value: unquote(token.text), start: token.start, end: token.end };
        case 'sign':
          if (token.text === '(') return this.parenthesis();
          if (token.text === '{') return this.selector(undefined);
          break;
        case 'identifier':
        case 'preprocessor':
          this.shift();
          return this.isSign('(') ? this.call(token) : this.selector(token);
        case 'aggregator':
          this.shift();
          return this.isSign('(') || this.isWord('keyword', 'by') || this.isWord('keyword', 'without')
            ? this.aggregation(token)
            : this.selector(token);
        case 'metricIdentifier':
        case 'keyword':
        case 'operator':
          if (!/^[a-z_:]/i.test(token.text) || NEVER_A_METRIC.has(token.text.toLowerCase())) break;
          this.shift();
          return this.selector(token);
        case 'end':
        case 'error':
          break;
      }
      this.misfit();
    }
  }

  private parenthesis(): Expression {
    const { start } = this.shift();
    const expr = this.expression(0);
    return { kind: 'parenthesis', expr, start, end: this.closing().end };
  }

  private closing(): Token {
    return this.expect(')');
  }

  private number(): NumberLiteral {
    const { kind, text, start, end } = this.shift();
    if (kind === 'duration') {
      const read = parseDuration(text);
      if ('error' in read) this.complain({ start, end }, read.error);
      return {
        kind: 'number',
        value: 'error' in read ? 0 : read.milliseconds / 1000,
        isDuration: true,
        start,
        end,
      };
    }
    const value = wholeNumber(text) ?? parseFloat64(text);
    if (typeof value !== 'number') this.complain({ start, end }, `error parsing number: ${value.error}`);
    return { kind: 'number', value: typeof value === 'number' ? value : 0, isDuration: false, start, end };
  }

  /** Arguments in parentheses. */
  private args(): readonly Expression[] {
    this.expect('(');
    const args: Expression[] = [];
    if (this.accept(')')) return args;
    for (;;) {
      args.push(this.expression(0));
      if (!this.isSign(',')) break;
      const comma = this.shift();
      if (this.isSign(')')) {
        this.complain(comma, 'trailing commas not allowed in function call args');
        break;
      }
    }
    this.closing();
    return args;
  }

  private call(token: Token): Expression {
    const args = this.args();
    const signature = FUNCTIONS.get(token.text);
    if (signature === undefined) this.complain(token, `unknown function with name ${quote(token.text)}`);
    else if (signature.isExperimental && this.options.hasExperimentalFunctions !== true)
      this.complain(token, `function ${quote(token.text)} is not enabled`);
    return {
      kind: 'call',
      function: signature ?? (FUNCTIONS.get('time') as FunctionSignature),
      args,
      start: token.start,
      end: this.lastClosing,
    };
  }

  private aggregation(token: Token): Expression {
    let modifier: Pick<Aggregation, 'labels' | 'isWithout'> | undefined;
    let isWhole = true;
    const read = () => {
      modifier = this.aggregationModifier();
      return this.args();
    };
    const args = this.attempt(read, 'aggregation', '', () => {
      isWhole = false;
      return [];
    });
    const end = this.lastClosing;
    if (isWhole) modifier ??= this.aggregationModifier();
    const operator = token.text.toLowerCase() as Aggregator;
    const range = { start: token.start, end: Math.max(end, modifier === undefined ? 0 : this.lastClosing) };
    const expected = WITH_PARAMETER.has(operator) ? 2 : 1;
    const problem = this.aggregationProblem(operator, args.length, expected);
    if (problem !== undefined) this.complain(range, problem);
    return {
      kind: 'aggregation',
      operator,
      expr: args[expected - 1] ?? NOTHING,
      ...(expected === 2 && args[0] !== undefined ? { parameter: args[0] } : {}),
      labels: modifier?.labels ?? [],
      isWithout: modifier?.isWithout ?? false,
      ...range,
    };
  }

  private aggregationProblem(operator: Aggregator, count: number, expected: number): string | undefined {
    if (count === 0) return 'no arguments for aggregate expression provided';
    if (EXPERIMENTAL_AGGREGATORS.has(operator) && this.options.hasExperimentalFunctions !== true)
      return `${operator}() is experimental and must be enabled with --enable-feature=promql-experimental-functions`;
    if (count === expected) return undefined;
    return `wrong number of arguments for aggregate expression provided, expected ${expected}, got ${count}`;
  }

  private aggregationModifier(): Pick<Aggregation, 'labels' | 'isWithout'> | undefined {
    const isWithout = this.isWord('keyword', 'without');
    if (!isWithout && !this.isWord('keyword', 'by')) return undefined;
    this.shift();
    return { labels: this.groupingLabels(), isWithout };
  }

  private groupingLabels(): readonly string[] {
    const isOpen = this.attempt(
      () => {
        this.expect('(');
        return true;
      },
      'grouping opts',
      '"("',
      () => false,
    );
    if (!isOpen || this.accept(')')) return [];
    const labels: string[] = [];
    for (;;) {
      const label = this.attempt(
        () => this.groupingLabel(),
        'grouping opts',
        'label',
        () => undefined,
      );
      if (label !== undefined) labels.push(label);
      while (!this.isSign(',') && !this.isSign(')'))
        this.attempt(
          () => this.misfit(),
          'grouping opts',
          '"," or ")"',
          () => undefined,
        );
      if (this.shift().text === ')') return labels;
      if (this.accept(')')) return labels;
    }
  }

  private groupingLabel(): string {
    for (;;) {
      const { kind, text } = this.peek();
      if (kind === 'string') return unquote(this.shift().text);
      const isName = /^[a-z_:]/i.test(text) && kind !== 'number' && kind !== 'error';
      if (isName) return this.shift().text;
      this.misfit();
    }
  }

  private binary(left: Expression, operator: BinaryOperator, least: number): Binary {
    const returnsBool = this.isWord('keyword', 'bool');
    if (returnsBool) this.shift();
    const matching = this.matching();
    const isFilled = this.fills();
    const right = this.expression(least);
    const range = { start: left.start, end: right.end };
    if (isFilled) this.complain(range, 'binop fill modifiers are experimental and not enabled');
    return { kind: 'binary', operator, left, right, returnsBool, matching, ...range };
  }

  private matching(): VectorMatching {
    const isOn = this.isWord('keyword', 'on');
    if (!isOn && !this.isWord('keyword', 'ignoring')) return NO_MATCHING;
    this.shift();
    const labels = this.groupingLabels();
    const isLeft = this.isWord('keyword', 'group_left');
    if (!isLeft && !this.isWord('keyword', 'group_right')) return { isOn, labels, include: [] };
    this.shift();
    const include = this.isSign('(') ? this.groupingLabels() : [];
    return { isOn, labels, many: isLeft ? 'left' : 'right', include };
  }

  /** `fill(0)`: read, and refused by `binary`. */
  private fills(): boolean {
    let isFilled = false;
    while (this.peek().kind === 'keyword' && /^fill/i.test(this.peek().text)) {
      isFilled = true;
      this.shift();
      this.expect('(');
      while (this.isWord('operator', '-') || this.isWord('operator', '+')) this.shift();
      while (!['number', 'duration'].includes(this.peek().kind)) this.misfit();
      this.number();
      this.closing();
    }
    return isFilled;
  }

  private selector(name: Token | undefined): Selector {
    const start = name?.start ?? this.peek().start;
    const hasBraces = this.isSign('{');
    const matchers = hasBraces ? this.matchers() : [];
    const end = hasBraces ? this.lastClosing : (name?.end ?? start);
    if (name !== undefined) matchers.push({ name: '__name__', operator: '=', value: name.text });
    return { kind: 'selector', name: name?.text ?? '', matchers, offsetInMs: 0, start, end };
  }

  private matchers(): Matcher[] {
    this.shift();
    const matchers: Matcher[] = [];
    if (this.accept('}')) return matchers;
    for (;;) {
      const matcher = this.attempt(
        () => this.matcher(),
        'label matching',
        'identifier or "}"',
        () => undefined,
      );
      if (matcher !== undefined) matchers.push(matcher);
      while (!this.isSign(',') && !this.isSign('}'))
        this.attempt(
          () => this.misfit(),
          'label matching',
          '"," or "}"',
          () => undefined,
        );
      if (this.shift().text === '}') return matchers;
      if (this.accept('}')) return matchers;
    }
  }

  private matcher(): Matcher | undefined {
    while (this.peek().kind !== 'identifier' && this.peek().kind !== 'string') this.misfit();
    const label = this.shift();
    const isQuoted = label.kind === 'string';
    const name = isQuoted ? unquote(label.text) : label.text;
    if (!this.isSign('=') && this.peek().kind !== 'operator') {
      if (isQuoted) return { name: '__name__', operator: '=', value: name };
      return this.attempt(
        () => this.noMatcher(),
        'label matching',
        'label matching operator',
        () => undefined,
      );
    }
    const operator = this.shift().text as MatchOperator;
    if (this.peek().kind !== 'string')
      return this.attempt(
        () => this.noMatcher(),
        'label matching',
        'string',
        () => undefined,
      );
    const value = this.shift();
    const matcher = { name, operator, value: unquote(value.text) };
    const problem = matcherProblem(matcher);
    if (problem !== undefined) this.complain({ start: label.start, end: value.end }, problem);
    return matcher;
  }

  private noMatcher(): undefined {
    throw new Misfit();
  }

  /** `[5m]` or `[5m:1m]` behind an expression. */
  private range(expr: Expression): Expression {
    const open = this.shift();
    const attempt = <T>(read: () => T, context: string, expected: string) =>
      this.attempt<T | undefined>(read, context, expected, () => undefined);
    const range = attempt(() => this.positiveDuration(), 'subquery or range selector', IN_DURATION);
    if (range === undefined) return expr;
    const sign = attempt(() => this.colonOrEnd(), 'subquery or range', '":" or "]"');
    if (sign === undefined) return expr;
    if (sign.text === ']') return this.rangeSelector(expr, range, { start: open.start, end: sign.end });
    if (this.isSign(']')) return this.subquery(expr, range, 0, this.shift().end);
    const step = attempt(
      () => this.positiveDuration(),
      'subquery selector',
      'number, duration, step(), range(), or "]"',
    );
    if (step === undefined) return expr;
    const end = attempt(() => this.expect(']'), 'subquery selector', '"]"');
    return end === undefined ? expr : this.subquery(expr, range, step, end.end);
  }

  private colonOrEnd(): Token {
    while (!this.isSign(':') && !this.isSign(']')) this.misfit();
    return this.shift();
  }

  private rangeSelector(expr: Expression, rangeInMs: number, brackets: Range): Expression {
    if (expr.kind !== 'selector') {
      this.complain(brackets, ONLY_SELECTORS);
      const range: Expression = {
        kind: 'range',
        selector: { ...NO_SELECTOR, ...rangeOf(expr) },
        rangeInMs,
        start: expr.start,
        end: brackets.end,
      };
      this.misplaced.add(range);
      return range;
    }
    if (expr.offsetInMs !== 0) this.complain(brackets, 'no offset modifiers allowed before range');
    else if (expr.at !== undefined) this.complain(brackets, 'no @ modifiers allowed before range');
    return { kind: 'range', selector: expr, rangeInMs, start: expr.start, end: brackets.end };
  }

  private subquery(expr: Expression, rangeInMs: number, stepInMs: number, end: number): Expression {
    return { kind: 'subquery', expr, rangeInMs, stepInMs, offsetInMs: 0, start: expr.start, end };
  }

  private positiveDuration(): number {
    const literal = this.duration(0);
    if (literal.value > 0 || isComputed(literal)) return Math.round(literal.value * 1000);
    this.complain(literal, 'duration must be greater than 0');
    return 0;
  }

  /** Calculations with durations need a feature flag: they are read, and refused. */
  private duration(least: number): NumberLiteral {
    let left = this.durationOperand();
    for (;;) {
      const token = this.peek();
      const precedence = token.kind === 'operator' ? PRECEDENCE[token.text] : undefined;
      if (precedence === undefined || precedence < least || precedence < 4) return left;
      this.shift();
      const right = this.duration(token.text === '^' ? precedence : precedence + 1);
      this.refuseDuration(left);
      if (right.value === 0 && (token.text === '/' || token.text === '%'))
        this.complain(token, `${token.text === '/' ? 'division' : 'modulo'} by zero`);
      left = computed(left.start, right.end);
    }
  }

  private refuseDuration(range: Range): void {
    this.complain(range, 'experimental duration expression is not enabled');
  }

  private durationOperand(): NumberLiteral {
    for (;;) {
      const token = this.peek();
      if (token.kind === 'number' || token.kind === 'duration') {
        const literal = this.number();
        if (Math.abs(literal.value) <= LONGEST_IN_S) return literal;
        this.complain(literal, 'duration out of range');
        return computed(literal.start, literal.end);
      }
      if (token.kind === 'operator' && (token.text === '-' || token.text === '+')) {
        this.shift();
        const inner = this.duration(UNARY_PRECEDENCE);
        return { ...inner, value: token.text === '-' ? -inner.value : inner.value, start: token.start };
      }
      if (token.kind === 'preprocessor') return this.durationFunction();
      if (this.accept('(')) {
        const inner = this.duration(0);
        this.closing();
        this.refuseDuration(inner);
        return computed(isComputed(inner) ? inner.start : token.start, inner.end);
      }
      this.misfit();
    }
  }

  private durationFunction(): NumberLiteral {
    const { start, text } = this.shift();
    this.expect('(');
    if (/_of$/i.test(text)) {
      this.duration(0);
      this.expect(',');
      this.duration(0);
    }
    const { end } = this.closing();
    this.refuseDuration({ start, end });
    return computed(start, end);
  }

  private offset(expr: Expression): Expression {
    this.shift();
    const read = () => this.offsetDuration();
    const literal = this.attempt<NumberLiteral | undefined>(read, 'offset', IN_DURATION, () => undefined);
    if (literal === undefined) return expr;
    const offsetInMs = Math.round(literal.value * 1000);
    const shifted = shiftOf(expr);
    if (this.misplaced.has(expr)) this.complain(expr, ONLY_SELECTORS);
    else if (shifted === undefined) this.complain(expr, `offset modifier ${WHERE_SHIFTED}`);
    else if (shifted.offsetInMs !== 0) this.complain(expr, 'offset may not be set multiple times');
    return withShift(expr, { offsetInMs }, this.lastClosing);
  }

  /** Only what stands right behind the word: `offset 5m ^ 2` is a power of the whole. */
  private offsetDuration(): NumberLiteral {
    const sign = this.peek();
    const isSigned = sign.kind === 'operator' && (sign.text === '-' || sign.text === '+');
    if (isSigned) this.shift();
    const literal = this.durationOperand();
    if (!isSigned) return literal;
    return { ...literal, value: sign.text === '-' ? -literal.value : literal.value, start: sign.start };
  }

  private atModifier(expr: Expression): Expression {
    this.shift();
    const at = this.attempt<number | 'start' | 'end' | undefined>(
      () => this.timestamp(),
      '@',
      'timestamp',
      () => undefined,
    );
    if (at === undefined) return expr;
    // Go's milliseconds have 63 bits, its seconds here, too.
    if (typeof at === 'number' && !(Math.abs(at) < 2 ** 63))
      this.complain(expr, `timestamp out of bounds for @ modifier: ${fixedFloat(at, 6)}`);
    const shifted = shiftOf(expr);
    if (this.misplaced.has(expr)) this.complain(expr, ONLY_SELECTORS);
    else if (shifted === undefined) this.complain(expr, `@ modifier ${WHERE_SHIFTED}`);
    else if (shifted.at !== undefined) this.complain(expr, '@ <timestamp> may not be set multiple times');
    return withShift(expr, { at: typeof at === 'number' ? Math.round(at * 1000) : at }, this.lastClosing);
  }

  private timestamp(): number | 'start' | 'end' {
    const { kind, text } = this.peek();
    const edge = text.toLowerCase();
    if (kind === 'preprocessor' && (edge === 'start' || edge === 'end')) {
      this.shift();
      this.expect('(');
      this.closing();
      return edge;
    }
    const isSigned = kind === 'operator' && (text === '-' || text === '+');
    if (isSigned) this.shift();
    while (!['number', 'duration'].includes(this.peek().kind)) this.misfit();
    const { value } = this.number();
    return isSigned && text === '-' ? -value : value;
  }
}

const NO_SELECTOR: Selector = { kind: 'selector', name: '', matchers: [], offsetInMs: 0, start: 0, end: 0 };

function rangeOf({ start, end }: Range): Range {
  return { start, end };
}

/** Like strconv.ParseInt with base 0: `0x1F`, `0o17`, `017`, `0b11`. */
function wholeNumber(text: string): number | undefined {
  const digits = text.replaceAll('_', '').toLowerCase();
  if (/^0x[0-9a-f]+$/.test(digits)) return Number(digits);
  if (/^0[0-7]+$/.test(digits)) return Number.parseInt(digits, 8);
  return undefined;
}

function shiftOf(expr: Expression): TimeShift | undefined {
  if (expr.kind === 'selector' || expr.kind === 'subquery') return expr;
  return expr.kind === 'range' ? expr.selector : undefined;
}

function withShift(expr: Expression, shift: Shifted, end: number): Expression {
  if (expr.kind === 'range') return { ...expr, selector: { ...expr.selector, ...shift }, end };
  return expr.kind === 'selector' || expr.kind === 'subquery' ? { ...expr, ...shift, end } : expr;
}

/** The tree of an expression, or all that is wrong with it, in the order in which Prometheus finds it. */
export function parseExpression(text: string, options: ParseOptions = {}): ParseResult {
  const parser = new Parser(text, options);
  const expr = parser.whole();
  const problems =
    parser.problems.length > 0 || expr === undefined ? parser.problems : typeProblems(expr, text);
  const [first, ...others] = problems;
  if (first !== undefined) return { problems: [first, ...others] };
  return expr === undefined ? { problems: [{ start: 0, end: 0, message: 'unexpected error' }] } : { expr };
}
