/** Fills a template with data. Models text/template/exec.go of Go. */
import { ownValue } from '../../../../../base/lookup.ts';
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { quote } from '../go/quote.ts';
import { GoInt, GoStruct, type GoValue, isGoMap, typeName, valueText } from '../go/value.ts';
import { CallProblem, isTrue, type TemplateFunction } from './functions.ts';
import type { Branch, Command, Operand, Pipeline, Template, TemplateNode } from './nodes.ts';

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

const LONGEST_CONTEXT = 20;
const MOST_DEPTH = 1000;

interface Variable {
  readonly name: string;
  value: GoValue;
}

/** Whether a value can be given for what a function takes; sets of results are lists of samples. */
function fits(value: GoValue, kind: TemplateFunction['takes'][number]): boolean {
  if (kind === 'any') return true;
  if (kind === 'string') return typeof value === 'string';
  return kind === 'vector' ? Array.isArray(value) : value instanceof GoStruct;
}

const KIND_NAMES = {
  any: 'interface {}',
  string: 'string',
  vector: 'template.queryResult',
  sample: '*template.sample',
};

class Executor {
  output = '';
  private variables: Variable[];
  private name: string;
  private depth = 0;
  private steps = 0;
  private readonly template: Template;
  private readonly functions: Functions;

  constructor(template: Template, functions: Functions, data: GoValue) {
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
    const context =
      text === undefined
        ? ''
        : ` at <${text.length > LONGEST_CONTEXT ? `${text.slice(0, LONGEST_CONTEXT)}...` : text}>`;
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

  private call(node: Extract<TemplateNode, { kind: 'template' }>, dot: GoValue): void {
    const nodes = this.template.definitions.get(node.name);
    if (nodes === undefined) throw this.problem(node, `template ${quote(node.name)} not defined`);
    this.depth += 1;
    if (this.depth > MOST_DEPTH) throw this.problem(node, `exceeded maximum template depth (${MOST_DEPTH})`);
    const data = node.pipeline === undefined ? undefined : this.pipeline(node.pipeline, dot);
    const { name, variables } = this;
    this.name = node.name;
    this.variables = [{ name: '$', value: data }];
    this.walk(nodes, data);
    this.name = name;
    this.variables = variables;
    this.depth -= 1;
  }

  private branch(node: Branch, dot: GoValue): void {
    const known = this.variables.length;
    const value = this.pipeline(node.pipeline, dot);
    if (node.kind === 'range') this.range(node, value, dot);
    else if (isTrue(value)) this.walk(node.body, node.kind === 'with' ? value : dot);
    else this.walk(node.otherwise, dot);
    this.variables.length = known;
  }

  private items(node: Branch, value: GoValue): readonly (readonly [GoValue, GoValue])[] {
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
    throw this.problem(node.pipeline, `range can't iterate over ${valueText(value)}`);
  }

  private range(node: Branch, value: GoValue, dot: GoValue): void {
    const items = this.items(node, value);
    if (items.length === 0) {
      this.walk(node.otherwise, dot);
      return;
    }
    const { variables } = node.pipeline;
    const known = this.variables.length;
    for (const [key, item] of items) {
      const values = variables.length === 1 ? [item] : [key, item];
      variables.forEach((name, i) => this.assign(name, values[i], true));
      try {
        this.walk(node.body, item);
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
    if (others.length + last.length > 0) {
      if (first.kind === 'constant')
        throw this.problem(command, `can't give argument to non-function ${first.text}`);
      if (first.kind !== 'pipeline')
        throw this.problem(first, `${first.text} is not a method but has arguments`);
    }
    return this.value(first, dot);
  }

  private value(operand: Operand, dot: GoValue): GoValue {
    switch (operand.kind) {
      case 'constant':
        return operand.value;
      case 'dot':
        return this.fieldsOf(dot, operand.fields, operand);
      case 'variable': {
        const variable = this.variables.findLast(({ name }) => name === operand.name);
        return this.fieldsOf(variable?.value, operand.fields, operand);
      }
      case 'function':
        return this.invoke(operand.name, operand, [], dot, []);
      case 'pipeline':
        return this.fieldsOf(this.pipeline(operand.pipeline, dot), operand.fields, operand);
    }
  }

  private fieldsOf(value: GoValue, fields: readonly string[], operand: Operand): GoValue {
    let inner = value;
    for (const field of fields) {
      if (inner === undefined) throw this.problem(operand, `nil data; no entry for key ${quote(field)}`);
      if (inner instanceof GoStruct && inner.fields.has(field)) inner = inner.fields.get(field);
      else if (isGoMap(inner))
        // As with the option missingkey=zero: the zero value of the map's type.
        inner = Object.hasOwn(inner, field)
          ? ownValue(inner, field)
          : typeName(inner) === 'map[string]string'
            ? ''
            : undefined;
      else throw this.problem(operand, `can't evaluate field ${field} in type ${typeName(inner)}`);
    }
    return inner;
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
        node,
        `wrong number of args for ${name}: want ${isVariadic === true ? 'at least ' : ''}${least} got ${count}`,
      );
    const args: GoValue[] = [];
    for (const operand of operands) {
      const value = this.value(operand, dot);
      this.checkKind(value, called, args.length, operand);
      args.push(value);
      if ((name === 'and' && !isTrue(value)) || (name === 'or' && isTrue(value))) return value;
    }
    for (const value of last) {
      this.checkKind(value, called, args.length, node);
      args.push(value);
    }
    try {
      return called.call(...args);
    } catch (error) {
      if (error instanceof CallProblem) throw this.problem(node, `error calling ${name}: ${error.message}`);
      throw error;
    }
  }

  private checkKind(
    value: GoValue,
    { takes }: TemplateFunction,
    i: number,
    node: { readonly at: number; readonly text: string },
  ): void {
    const kind = takes[Math.min(i, takes.length - 1)] ?? 'any';
    if (!fits(value, kind))
      throw this.problem(node, `wrong type for value; expected ${KIND_NAMES[kind]}; got ${typeName(value)}`);
  }
}

export function executeTemplate(
  template: Template,
  functions: Functions,
  data: GoValue,
): { readonly text: string } | { readonly error: string } {
  const executor = new Executor(template, functions, data);
  try {
    executor.walk(template.nodes, data);
    return { text: executor.output };
  } catch (error) {
    if (error instanceof ExecutionProblem) return { error: error.message };
    throw error;
  }
}
