/** Fills a template with data. Models text/template/exec.go of Go. */
import { describeLimit, LIMITS } from '../../limits.ts';
import { quote } from '../quote.ts';
import { CHARACTERS_PER_STEP, charge, OutOfSteps, type StepBudget } from '../step-budget.ts';
import {
  ANY_MAP,
  GoInt,
  GoStruct,
  type GoValue,
  isGoMap,
  STRING_MAP,
  typeName,
  valueText,
} from '../value.ts';
import { CallProblem, isTrue, type TemplateFunction } from './functions.ts';
import type { Branch, Command, Operand, Pipeline, Placed, Template, TemplateNode } from './nodes.ts';

export type Functions = Readonly<Record<string, TemplateFunction>>;

class ExecutionProblem extends Error {}
/** `{{break}}` and `{{continue}}`. */
class LeavesLoop extends Error {
  readonly goesOn: boolean;

  constructor(goesOn: boolean) {
    super();
    this.goesOn = goesOn;
  }
}

/** Created once, because an Error records its stack. */
const LOOP_EXITS = { break: new LeavesLoop(false), continue: new LeavesLoop(true) };
const LOOP_EXIT_IN_STEPS = 10;
const VARIABLES_PER_STEP = 64;

const MOST_DEPTH = 1000;

export const TOO_LARGE = `a value contains itself, or exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`;

interface Variable {
  readonly name: string;
  value: GoValue;
}

/** Go's option `missingkey`: what a field that a map lacks evaluates to. */
export type MissingKey = 'default' | 'zero' | 'error';

/** A named template, and the file that defines it. */
export interface Definition {
  readonly source: Pick<Template, 'name' | 'text'>;
  readonly nodes: readonly TemplateNode[];
}

/** For templates that are spread over several files. */
export interface TemplateSet {
  readonly find: (name: string) => Definition | undefined;
  /** A method of a value, bound to it. */
  readonly methodOf: (receiver: GoValue, name: string) => TemplateFunction | undefined;
  /** Shared by all executions, since a function may start another. */
  readonly budget: StepBudget & { depth: number };
}

/** The arguments of a command. `last` is what came through the pipe. */
interface Arguments {
  readonly node: Placed;
  readonly operands: readonly Operand[];
  readonly last: readonly GoValue[];
}

const hasArguments = ({ operands, last }: Arguments) => operands.length + last.length > 0;

/** Named map types such as Helm's `Values` are assignable to their underlying type. */
const isAssignable = (value: GoValue, type: string) =>
  type === typeName(value) || (type === ANY_MAP && isGoMap(value) && typeName(value) !== STRING_MAP);

class Executor {
  output = '';
  private variables: Variable[] = [];
  private name = '';
  private source: Definition['source'] = { name: '', text: '' };
  /** The operand that was evaluated last. Some errors are reported there. */
  private current: Placed = { at: 0, text: '' };
  /** Whether dot is an element of type `interface {}`. Errors name that type, and not the value's. */
  private isDotBoxed = false;
  private readonly missingKey: MissingKey;
  private readonly set: TemplateSet;
  private readonly functions: Functions;

  constructor(set: TemplateSet, functions: Functions, missingKey: MissingKey) {
    this.missingKey = missingKey;
    this.set = set;
    this.functions = functions;
  }

  private problem(
    { at, text }: { readonly at: number; readonly text?: string },
    message: string,
  ): ExecutionProblem {
    const before = this.source.text.slice(0, at);
    const line = before.split('\n').length;
    const column = at - (before.lastIndexOf('\n') + 1);
    const context = text === undefined ? '' : ` at <${text}>`;
    return new ExecutionProblem(
      `template: ${this.source.name}:${line}:${column}: executing ${quote(this.name)}${context}: ${message}`,
    );
  }

  private count(steps: number): void {
    const { budget } = this.set;
    budget.steps += steps;
    if (budget.steps > budget.stepsMax || this.output.length > LIMITS.shellTextInBytes)
      throw this.outOfSteps();
  }

  outOfSteps(): ExecutionProblem {
    return this.problem({ at: 0 }, `exceeded ${describeLimit(this.set.budget.stepsMax, 'template steps')}`);
  }

  run(name: string, { source, nodes }: Definition, data: GoValue): void {
    const outer = { name: this.name, source: this.source, variables: this.variables };
    Object.assign(this, { name, source, variables: [{ name: '$', value: data }] });
    this.walkWith(nodes, data);
    Object.assign(this, outer);
  }

  private walk(nodes: readonly TemplateNode[], dot: GoValue): void {
    for (const node of nodes) {
      this.count(1);
      if (node.kind === 'text') this.output += node.text;
      else if (node.kind === 'action') {
        const value = this.pipeline(node.pipeline, dot);
        if (node.pipeline.variables.length === 0)
          this.output += value === undefined ? '<no value>' : valueText(value);
      } else if (node.kind === 'template') this.call(node, dot);
      else if (node.kind === 'break' || node.kind === 'continue') throw LOOP_EXITS[node.kind];
      else this.branch(node, dot);
    }
  }

  private walkWith(nodes: readonly TemplateNode[], dot: GoValue, isBoxed = false): void {
    const { isDotBoxed } = this;
    this.isDotBoxed = isBoxed;
    try {
      this.walk(nodes, dot);
    } finally {
      this.isDotBoxed = isDotBoxed;
    }
  }

  private call(node: Extract<TemplateNode, { kind: 'template' }>, dot: GoValue): void {
    const { find, budget } = this.set;
    const definition = find(node.name);
    if (definition === undefined) throw this.problem(node, `template ${quote(node.name)} not defined`);
    budget.depth += 1;
    if (budget.depth > MOST_DEPTH)
      throw this.problem(node, `exceeded maximum template depth (${MOST_DEPTH})`);
    this.run(node.name, definition, node.pipeline && this.pipeline(node.pipeline, dot));
    budget.depth -= 1;
  }

  private branch(node: Branch, dot: GoValue): void {
    const known = this.variables.length;
    const value = this.pipeline(node.pipeline, dot);
    if (node.kind === 'range') this.range(node, value, dot);
    else if (!isTrue(value)) this.walk(node.otherwise, dot);
    else if (node.kind === 'with') this.walkWith(node.body, value);
    else this.walk(node.body, dot);
    this.variables.length = known;
  }

  private items(value: GoValue): readonly (readonly [GoValue, GoValue])[] {
    if (value === undefined) return [];
    if (value instanceof GoInt) {
      this.count(Math.max(0, value.value));
      return Array.from({ length: value.value }, (_, i) => [new GoInt(i), new GoInt(i)] as const);
    }
    if (Array.isArray(value)) return value.map((item, i) => [new GoInt(i), item as GoValue] as const);
    if (isGoMap(value))
      return Object.keys(value)
        .sort()
        .map((key) => [key, value[key]] as const);
    throw this.problem(this.current, `range can't iterate over ${valueText(value)}`);
  }

  private range(node: Branch, value: GoValue, dot: GoValue): void {
    const items = this.items(value);
    charge(items.length);
    if (items.length === 0) {
      this.walk(node.otherwise, dot);
      return;
    }
    const { variables } = node.pipeline;
    const known = this.variables.length;
    for (const [key, item] of items) {
      const values = variables.length === 1 ? [item] : [key, item];
      variables.forEach((name, i) => this.assign(name, values[i], !node.pipeline.isAssignment));
      try {
        this.walkWith(node.body, item, typeName(value).endsWith('interface {}'));
      } catch (error) {
        if (!(error instanceof LeavesLoop)) throw error;
        charge(LOOP_EXIT_IN_STEPS);
        if (!error.goesOn) return;
      }
      this.variables.length = known;
    }
  }

  private variableNamed(name: string): Variable | undefined {
    charge(this.variables.length / VARIABLES_PER_STEP);
    return this.variables.findLast((variable) => variable.name === name);
  }

  private assign(name: string, value: GoValue, isNew: boolean): void {
    const known = isNew ? undefined : this.variableNamed(name);
    if (known === undefined) this.variables.push({ name, value });
    else known.value = value;
  }

  private pipeline(pipeline: Pipeline, dot: GoValue): GoValue {
    let value: GoValue;
    pipeline.commands.forEach((command, i) => {
      value = this.command(command, dot, i === 0 ? [] : [value]);
    });
    if (pipeline.variables.length === 1)
      this.assign(pipeline.variables[0] as string, value, !pipeline.isAssignment);
    return value;
  }

  private command(node: Command, dot: GoValue, last: readonly GoValue[]): GoValue {
    const [first, ...operands] = node.operands;
    const args = { node, operands, last };
    if (first.kind === 'function') return this.invoke(first.name, this.functions[first.name], args, dot);
    if (first.text === 'nil') throw this.problem(first, 'nil is not a command');
    if (hasArguments(args) && (first.kind === 'constant' || first.fields.length === 0))
      throw this.problem(first, `can't give argument to non-function ${first.text}`);
    return this.value(first, dot, args);
  }

  /** `args` go to the last field, which must then be a method. */
  private value(operand: Operand, dot: GoValue, args?: Arguments): GoValue {
    this.current = operand;
    charge(('fields' in operand ? operand.fields.length + 1 : 1) / 4);
    const none = { node: operand, operands: [], last: [] };
    if (operand.kind === 'constant') return operand.value;
    if (operand.kind === 'function')
      return this.invoke(operand.name, this.functions[operand.name], none, dot);
    let value = this.receiverOf(operand, dot);
    let isBoxed = operand.kind === 'dot' && this.isDotBoxed;
    for (const [i, field] of operand.fields.entries()) {
      if (value === undefined) return this.fieldOfNil(field, isBoxed);
      const own = (i === operand.fields.length - 1 && args) || none;
      const method = this.set.methodOf(value, field);
      if (method === undefined && hasArguments(own))
        throw this.problem(operand, `${field} is not a method but has arguments`);
      [value, isBoxed] = method
        ? [this.invoke(field, method, own, dot), false]
        : this.fieldOf(value, field, isBoxed);
    }
    return value;
  }

  private receiverOf(operand: Extract<Operand, { fields: unknown }>, dot: GoValue): GoValue {
    if (operand.kind === 'dot') return dot;
    return operand.kind === 'pipeline'
      ? this.pipeline(operand.pipeline, dot)
      : this.variableNamed(operand.name)?.value;
  }

  private fieldOf(value: GoValue, field: string, isBoxed: boolean): readonly [GoValue, isBoxed: boolean] {
    if (value instanceof GoStruct && value.fields.has(field)) return [value.fields.get(field), false];
    if (!isGoMap(value))
      throw this.problem(
        this.current,
        `can't evaluate field ${field} in type ${isBoxed ? 'interface {}' : typeName(value)}`,
      );
    const isOfStrings = typeName(value) === STRING_MAP;
    if (Object.hasOwn(value, field)) return [value[field], !isOfStrings];
    if (this.missingKey === 'error')
      throw this.problem(this.current, `map has no entry for key ${quote(field)}`);
    if (this.missingKey === 'default') return [undefined, false];
    return isOfStrings ? ['', false] : [undefined, true];
  }

  private fieldOfNil(field: string, isBoxed: boolean): undefined {
    if (isBoxed) throw this.problem(this.current, `nil pointer evaluating interface {}.${field}`);
    if (this.missingKey === 'error')
      throw this.problem(this.current, `nil data; no entry for key ${quote(field)}`);
  }

  private invoke(
    name: string,
    found: TemplateFunction | undefined,
    { node, operands, last }: Arguments,
    dot: GoValue,
  ): GoValue {
    const called = found as TemplateFunction;
    const { takes, isVariadic } = called;
    const count = operands.length + last.length;
    const least = isVariadic === true ? takes.length - 1 : takes.length;
    if (count < least || (isVariadic !== true && count > least))
      throw this.problem(
        { at: node.at, text: name },
        `wrong number of args for ${name}: want ${isVariadic === true ? 'at least ' : ''}${least} got ${count}`,
      );
    const args: GoValue[] = [];
    for (const operand of operands) {
      const value = this.value(operand, dot);
      this.checkType(value, called, args.length, operand);
      args.push(value);
      if ((name === 'and' && !isTrue(value)) || (name === 'or' && isTrue(value))) return value;
    }
    for (const value of last) {
      this.checkType(value, called, args.length, { at: node.at, text: node.text });
      args.push(value);
    }
    try {
      return called.call(...args);
    } catch (error) {
      if (error instanceof CallProblem) throw this.problem(node, `error calling ${name}: ${error.message}`);
      throw error;
    }
  }

  private checkType(value: GoValue, { takes }: TemplateFunction, i: number, node: Placed | Operand): void {
    const type = takes[Math.min(i, takes.length - 1)] ?? 'any';
    if (type === 'any' || isAssignable(value, type)) return;
    if ('kind' in node && node.kind === 'constant')
      throw this.problem(node, `expected ${type}; found ${node.text}`);
    // A missing field is a nil `interface {}`. Any other nil has no type, and passes for an empty map.
    const isBoxed = this.missingKey === 'zero' && 'fields' in node && node.fields.length > 0;
    if (value === undefined && !isBoxed) {
      if (type === ANY_MAP) return;
      throw this.problem(node, `invalid value; expected ${type}`);
    }
    const found = value === undefined ? 'interface {}' : typeName(value);
    throw this.problem(node, `wrong type for value; expected ${type}; got ${found}`);
  }
}

/** After an error, `text` is what was written before it. */
interface Result {
  readonly text: string;
  readonly error?: string;
}

/** Executes one template of a set. A RangeError means that a value is too large or contains itself. */
export function executeInSet(
  name: string,
  definition: Definition,
  data: GoValue,
  options: { readonly set: TemplateSet; readonly functions: Functions; readonly missingKey: MissingKey },
): Result {
  const executor = new Executor(options.set, options.functions, options.missingKey);
  try {
    executor.run(name, definition, data);
    charge(executor.output.length / CHARACTERS_PER_STEP);
    return { text: executor.output };
  } catch (thrown) {
    const error = thrown instanceof OutOfSteps ? executor.outOfSteps() : thrown;
    if (error instanceof ExecutionProblem) return { text: executor.output, error: error.message };
    throw error;
  }
}

export function executeTemplate(
  source: Template,
  functions: Functions,
  data: GoValue,
  missingKey: MissingKey,
): Result {
  const set: TemplateSet = {
    find: (name) => {
      const nodes = source.definitions.get(name);
      return nodes && { source, nodes };
    },
    methodOf: () => undefined,
    budget: { steps: 0, depth: 0, stepsMax: LIMITS.templateSteps },
  };
  try {
    return executeInSet(source.name, { source, nodes: source.nodes }, data, { set, functions, missingKey });
  } catch (error) {
    if (error instanceof RangeError) return { text: '', error: `template: ${source.name}: ${TOO_LARGE}` };
    throw error;
  }
}
