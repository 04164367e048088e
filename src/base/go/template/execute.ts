/** Fills a template with data. Models text/template/exec.go of Go. */
import { describeLimit, LIMITS } from '../../limits.ts';
import { quote } from '../quote.ts';
import { GoInt, GoStruct, type GoValue, isGoMap, STRING_MAP, typeName, valueText } from '../value.ts';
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

const MOST_DEPTH = 1000;

interface Variable {
  readonly name: string;
  value: GoValue;
}

/** Go's option `missingkey`: what a field that a map lacks evaluates to. */
export type MissingKey = 'default' | 'zero' | 'error';

class Executor {
  output = '';
  private variables: Variable[];
  private name: string;
  private depth = 0;
  private steps = 0;
  /** The operand that was evaluated last. Some errors are reported there. */
  private current: Placed = { at: 0, text: '' };
  /** Whether dot is an element of type `interface {}`. Errors name that type, and not the value's. */
  private isDotBoxed = false;
  private readonly missingKey: MissingKey;
  private readonly template: Template;
  private readonly functions: Functions;

  constructor(template: Template, functions: Functions, data: GoValue, missingKey: MissingKey) {
    this.missingKey = missingKey;
    this.template = template;
    this.functions = functions;
    this.name = template.name;
    this.variables = [{ name: '$', value: data }];
  }

  private problem(
    { at, text }: { readonly at: number; readonly text?: string },
    message: string,
  ): ExecutionProblem {
    const before = this.template.text.slice(0, at);
    const line = before.split('\n').length;
    const column = at - (before.lastIndexOf('\n') + 1);
    const context = text === undefined ? '' : ` at <${text}>`;
    return new ExecutionProblem(
      `template: ${this.template.name}:${line}:${column}: executing ${quote(this.name)}${context}: ${message}`,
    );
  }

  private count(steps: number): void {
    this.steps += steps;
    if (this.steps > LIMITS.templateSteps || this.output.length > LIMITS.shellTextInBytes)
      throw this.problem({ at: 0 }, `exceeded ${describeLimit(LIMITS.templateSteps, 'template steps')}`);
  }

  walk(nodes: readonly TemplateNode[], dot: GoValue): void {
    for (const node of nodes) {
      this.count(1);
      if (node.kind === 'text') this.output += node.text;
      else if (node.kind === 'action') {
        const value = this.pipeline(node.pipeline, dot);
        if (node.pipeline.variables.length === 0)
          this.output += value === undefined ? '<no value>' : valueText(value);
      } else if (node.kind === 'template') this.call(node, dot);
      else if (node.kind === 'break' || node.kind === 'continue')
        throw new LeavesLoop(node.kind === 'continue');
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
    const nodes = this.template.definitions.get(node.name);
    if (nodes === undefined) throw this.problem(node, `template ${quote(node.name)} not defined`);
    this.depth += 1;
    if (this.depth > MOST_DEPTH) throw this.problem(node, `exceeded maximum template depth (${MOST_DEPTH})`);
    const data = node.pipeline === undefined ? undefined : this.pipeline(node.pipeline, dot);
    const { name, variables } = this;
    this.name = node.name;
    this.variables = [{ name: '$', value: data }];
    this.walkWith(nodes, data);
    this.name = name;
    this.variables = variables;
    this.depth -= 1;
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
        if (!error.goesOn) return;
      }
      this.variables.length = known;
    }
  }

  private assign(name: string, value: GoValue, isNew: boolean): void {
    const known = isNew ? undefined : this.variables.findLast((variable) => variable.name === name);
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

  /** `last`: what came through the pipe, as one more argument. */
  private command(command: Command, dot: GoValue, last: readonly GoValue[]): GoValue {
    const [first, ...others] = command.operands;
    if (first.kind === 'function') return this.invoke(first.name, command, others, dot, last);
    if (first.text === 'nil') throw this.problem(first, 'nil is not a command');
    if (others.length + last.length > 0) {
      const field = first.kind === 'constant' ? undefined : first.fields.at(-1);
      throw this.problem(
        first,
        field === undefined
          ? `can't give argument to non-function ${first.text}`
          : `${field} is not a method but has arguments`,
      );
    }
    return this.value(first, dot);
  }

  private value(operand: Operand, dot: GoValue): GoValue {
    this.current = operand;
    switch (operand.kind) {
      case 'constant':
        return operand.value;
      case 'dot':
        return this.fieldsOf(dot, operand.fields, this.isDotBoxed);
      case 'variable': {
        const variable = this.variables.findLast(({ name }) => name === operand.name);
        return this.fieldsOf(variable?.value, operand.fields);
      }
      case 'function':
        return this.invoke(operand.name, operand, [], dot, []);
      case 'pipeline':
        return this.fieldsOf(this.pipeline(operand.pipeline, dot), operand.fields);
    }
  }

  private fieldsOf(value: GoValue, fields: readonly string[], startsBoxed = false): GoValue {
    let [inner, isBoxed] = [value, startsBoxed];
    for (const field of fields) {
      if (inner === undefined) return this.fieldOfNil(field, isBoxed);
      if (inner instanceof GoStruct && inner.fields.has(field))
        [inner, isBoxed] = [inner.fields.get(field), false];
      else if (!isGoMap(inner))
        throw this.problem(
          this.current,
          `can't evaluate field ${field} in type ${isBoxed ? 'interface {}' : typeName(inner)}`,
        );
      else if (Object.hasOwn(inner, field)) [inner, isBoxed] = [inner[field], typeName(inner) !== STRING_MAP];
      else if (this.missingKey === 'error')
        throw this.problem(this.current, `map has no entry for key ${quote(field)}`);
      else if (this.missingKey === 'default') return undefined;
      else [inner, isBoxed] = typeName(inner) === STRING_MAP ? ['', false] : [undefined, true];
    }
    return inner;
  }

  private fieldOfNil(field: string, isBoxed: boolean): undefined {
    if (isBoxed) throw this.problem(this.current, `nil pointer evaluating interface {}.${field}`);
    if (this.missingKey === 'error')
      throw this.problem(this.current, `nil data; no entry for key ${quote(field)}`);
  }

  private invoke(
    name: string,
    node: { readonly at: number; readonly text: string },
    operands: readonly Operand[],
    dot: GoValue,
    last: readonly GoValue[],
  ): GoValue {
    const called = this.functions[name] as TemplateFunction;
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
    if (type === 'any' || type === typeName(value)) return;
    if ('kind' in node && node.kind === 'constant')
      throw this.problem(node, `expected ${type}; found ${node.text}`);
    if (value === undefined) throw this.problem(node, `invalid value; expected ${type}`);
    throw this.problem(node, `wrong type for value; expected ${type}; got ${typeName(value)}`);
  }
}

/** After an error, `text` is what was written before it. */
export function executeTemplate(
  template: Template,
  functions: Functions,
  data: GoValue,
  missingKey: MissingKey,
): { readonly text: string; readonly error?: string } {
  const executor = new Executor(template, functions, data, missingKey);
  try {
    executor.walk(template.nodes, data);
    return { text: executor.output };
  } catch (error) {
    if (error instanceof ExecutionProblem) return { text: executor.output, error: error.message };
    throw error;
  }
}
