import type { Pattern } from '../../../../base/pattern/pattern.ts';
import { checkDepth, checkLength, ToolError } from '../support/invocation.ts';
import { isMatch } from '../support/patterns.ts';
import { Builtins, type Evaluator, type Place, WHOLE_RECORD } from './builtins.ts';
import type { State, Variable } from './state.ts';
import { Streams } from './streams.ts';
import type { Expression, Program, Rule, Statement, Target } from './syntax.ts';
import { calculate, compare, fromInput, isTrue, toNumber, toText, UNSET, type Value } from './values.ts';

/** How a statement ends, if not by running to its end. */
type Jump = 'break' | 'continue' | 'return' | 'next' | 'exit' | undefined;

type Of<T, Kind> = T & { readonly is: Kind };

/** Carries `next` or `exit` out of a function, and so out of the expression that called it. */
class Unwinding extends Error {
  readonly jump: Jump;

  constructor(jump: Jump) {
    super(jump);
    this.jump = jump;
  }
}

export class Interpreter implements Evaluator {
  readonly state: State;
  readonly streams: Streams;
  private readonly program: Program;
  private readonly builtins: Builtins;
  private readonly openRanges = new Set<Rule>();
  private depth = 0;
  private returned = UNSET;
  private exitCode = 0;

  constructor(state: State, program: Program) {
    this.state = state;
    this.program = program;
    this.streams = new Streams(state);
    this.builtins = new Builtins(this);
  }

  run(): number {
    const { begin, rules, end } = this.program;
    let jump = this.atTopLevel(() => this.executeAll(begin));
    while (jump !== 'exit' && rules.length + end.length > 0) {
      const record = this.streams.nextRecord();
      if (record === undefined) break;
      this.state.setField(0, record);
      jump = this.atTopLevel(() => this.applyRules());
    }
    this.atTopLevel(() => this.executeAll(end));
    this.streams.closePipes();
    return this.exitCode;
  }

  private atTopLevel(run: () => Jump): Jump {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof Unwinding)) throw error;
      [this.depth, this.state.locals] = [0, new Map()];
      return error.jump;
    }
  }

  private applyRules(): Jump {
    for (const rule of this.program.rules) {
      const isOpen = this.openRanges.delete(rule);
      if (!isOpen && rule.from !== undefined && !this.holds(rule.from)) continue;
      if (rule.to !== undefined && !this.holds(rule.to)) this.openRanges.add(rule);
      const jump = this.execute(rule.body);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  private executeAll(statements: readonly Statement[]): Jump {
    for (const statement of statements) {
      const jump = this.execute(statement);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  private execute(statement: Statement | undefined): Jump {
    checkDepth((this.depth += 1));
    this.state.call.spendBytes(4);
    const jump = statement && this.perform(statement);
    this.depth -= 1;
    return jump;
  }

  private perform(statement: Statement): Jump {
    const { state } = this;
    switch (statement.is) {
      case 'expression':
        this.evaluate(statement.value);
        return undefined;
      case 'block':
        return this.executeAll(statement.body);
      case 'print':
      case 'printf':
        this.print(statement);
        return undefined;
      case 'if':
        return this.execute(this.holds(statement.test) ? statement.yes : statement.no);
      case 'loop':
        return this.loop(statement.body, (round) => {
          this.execute(round === 0 ? statement.start : statement.step);
          return statement.test === undefined || this.holds(statement.test);
        });
      case 'do':
        return this.loop(statement.body, (round) => round === 0 || this.holds(statement.test));
      case 'each': {
        const keys = [...state.array(statement.name).keys()];
        state.call.spendBytes(keys.length);
        return this.loop(statement.body, (round) => {
          if (round < keys.length) state.set(statement.variable, fromInput(keys[round] as string));
          return round < keys.length;
        });
      }
      case 'delete':
        if (statement.keys === undefined) state.array(statement.name).clear();
        else state.array(statement.name).delete(this.keyOf(statement.keys));
        return undefined;
      case 'exit':
        if (statement.value !== undefined) this.exitCode = toNumber(this.evaluate(statement.value)) & 255;
        return 'exit';
      case 'return':
        this.returned = statement.value === undefined ? UNSET : this.evaluate(statement.value);
        return 'return';
      case 'nextfile':
        this.streams.skipFile();
        return 'next';
      default:
        return statement.is;
    }
  }

  private loop(body: Statement, continues: (round: number) => boolean): Jump {
    for (let round = 0; continues(round); round += 1) {
      const jump = this.execute(body);
      if (jump === 'break') break;
      if (jump !== undefined && jump !== 'continue') return jump;
    }
    return undefined;
  }

  private print({ is, args, to }: Of<Statement, 'print' | 'printf'>): void {
    const { state } = this;
    const values = (args.length === 0 ? [WHOLE_RECORD] : args).map((arg) => this.evaluate(arg));
    const text =
      is === 'printf'
        ? this.builtins.format(values)
        : state.join(
            values.map((value) => toText(value, state.setting('OFMT'))),
            state.setting('OFS'),
          ) + state.setting('ORS');
    if (to === undefined) state.call.out(text);
    else this.streams.write(to.operator, this.text(to.name), text);
  }

  private holds(expression: Expression): boolean {
    return isTrue(this.evaluate(expression));
  }

  private text(expression: Expression): string {
    return this.state.text(this.evaluate(expression));
  }

  private keyOf(keys: readonly Expression[]): string {
    return this.state.join(
      keys.map((key) => this.text(key)),
      this.state.setting('SUBSEP'),
    );
  }

  patternOf(expression: Expression): Pattern {
    return this.state.pattern(expression.is === 'regex' ? expression.source : this.text(expression));
  }

  placeOf(target: Target): Place {
    const { state } = this;
    if (target.is === 'variable')
      return { get: () => state.get(target.name), set: (value) => state.set(target.name, value) };
    if (target.is === 'field') {
      const index = Math.trunc(toNumber(this.evaluate(target.index))) || 0;
      return { get: () => state.field(index), set: (value) => state.setField(index, value) };
    }
    const [key, array] = [this.keyOf(target.keys), state.array(target.name)];
    // Reading an element creates it.
    if (!array.has(key)) array.set(key, UNSET);
    return { get: () => array.get(key) ?? UNSET, set: (value) => void array.set(key, value) };
  }

  evaluate(expression: Expression): Value {
    checkDepth((this.depth += 1));
    const value = this.compute(expression);
    this.state.call.spendBytes(typeof value === 'string' ? 4 + (value.length >> 6) : 4);
    this.depth -= 1;
    return value;
  }

  private compute(expression: Expression): Value {
    const { state } = this;
    switch (expression.is) {
      case 'constant':
        return expression.value;
      case 'regex':
        return Number(isMatch(state.call, this.patternOf(expression), this.text(WHOLE_RECORD)));
      case 'group':
        if (expression.items.length > 1) throw new ToolError('syntax error at or near ,');
        return this.evaluate(expression.items[0] as Expression);
      case 'unary': {
        const value = this.evaluate(expression.operand);
        if (expression.operator === '!') return Number(!isTrue(value));
        return expression.operator === '-' ? 0 - toNumber(value) : toNumber(value);
      }
      case 'binary':
        return this.binary(expression);
      case 'conditional':
        return this.evaluate(this.holds(expression.test) ? expression.yes : expression.no);
      case 'assignment':
        return this.assign(expression);
      case 'in':
        return Number(state.array(expression.name).has(this.keyOf(expression.keys)));
      case 'builtin':
        return this.builtins.call(expression.name, expression.args);
      case 'call':
        return this.callFunction(expression.name, expression.args);
      case 'getline':
        return this.getline(expression);
      default:
        return this.placeOf(expression).get();
    }
  }

  private binary({ operator, left, right }: Of<Expression, 'binary'>): Value {
    switch (operator) {
      case '&&':
        return Number(this.holds(left) && this.holds(right));
      case '||':
        return Number(this.holds(left) || this.holds(right));
      case '~':
      case '!~': {
        const text = this.text(left);
        return Number(isMatch(this.state.call, this.patternOf(right), text) === (operator === '~'));
      }
      case ' ': {
        const text = this.text(left) + this.text(right);
        checkLength(text.length);
        return text;
      }
      default: {
        const [a, b] = [this.evaluate(left), this.evaluate(right)];
        if ('+-*/%^'.includes(operator)) return calculate(operator, toNumber(a), toNumber(b));
        return Number(compare(operator, a, b, this.state.setting('CONVFMT')));
      }
    }
  }

  private assign({ operator, target, value, yieldsOld }: Of<Expression, 'assignment'>): Value {
    const given = this.evaluate(value);
    const place = this.placeOf(target);
    const old = operator === '' ? 0 : toNumber(place.get());
    const result = operator === '' ? given : calculate(operator, old, toNumber(given));
    place.set(result);
    return yieldsOld ? old : result;
  }

  /** Arrays are passed by reference and scalars by value. */
  private argument(arg: Expression | undefined): Variable {
    if (arg === undefined) return {};
    const source = arg.is === 'variable' && arg.name !== 'NF' ? this.state.variable(arg.name) : undefined;
    if (source?.array !== undefined) return source;
    return source === undefined || source.value !== undefined ? { value: this.evaluate(arg) } : { source };
  }

  private callFunction(name: string, args: readonly Expression[]): Value {
    const { state } = this;
    const called = this.program.functions.get(name);
    if (called === undefined) throw new ToolError(`function ${name} never defined`);
    if (args.length > called.parameters.length) throw new ToolError(`too many arguments in call to ${name}`);
    const outer = state.locals;
    state.call.spendBytes(4 * called.parameters.length);
    state.locals = new Map(called.parameters.map((parameter, i) => [parameter, this.argument(args[i])]));
    const jump = this.execute(called.body);
    state.locals = outer;
    if (jump === 'next' || jump === 'exit') throw new Unwinding(jump);
    return jump === 'return' ? this.returned : UNSET;
  }

  private getline({ target = WHOLE_RECORD, from }: Of<Expression, 'getline'>): number {
    const { streams } = this;
    const record =
      from === undefined ? (streams.nextRecord() ?? 0) : streams.read(from.operator, this.text(from.name));
    if (typeof record === 'number') return record;
    this.placeOf(target).set(fromInput(record));
    return 1;
  }
}
