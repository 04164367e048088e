/** `jq`, as of version 1.7. */
import type { Tool } from '../../tool.ts';
import { defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { Evaluator } from './evaluator.ts';
import { FUNCTIONS } from './functions.ts';
import { GENERATORS } from './generators.ts';
import { JsonReader, parseJson } from './json-reader.ts';
import { Parser } from './parser.ts';
import { preludeDefinition } from './prelude.ts';
import type { Filter } from './syntax.ts';
import { isTrue, JqError, type Layout, toJson, type Value } from './values.ts';

const RUNTIME_ERROR = 5;
const NO_RESULT = 4;
const NAMED_ARGUMENTS = ['--arg', '--argjson', '--slurpfile', '--rawfile'];
const NOT_SIMULATED = new Set(
  `$__loc__ @base32 @base32d JOIN acos asin atan atan2 bsearch builtins cbrt cos exp10 exp2 finites fmax fmin fmod fromstream gamma input_filename
  input_line_number isfinite isnormal log10 log2 normals significand sin strptime tan tostream truncate_stream`.split(
    /\s+/,
  ),
);

/** Turns an error of the filter's language into one that ends the tool. */
function orFail<T>(prefix: string, exitCode: number, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof JqError ? new ToolError(`${prefix}: ${error.message}`, exitCode) : error;
  }
}

function readAll(next: () => Value | undefined): Value[] {
  const values: Value[] = [];
  for (let value = next(); value !== undefined; value = next()) values.push(value);
  return values;
}

function argumentValue(call: Invocation, option: string, text: string): Value {
  if (option === '--arg') return text;
  if (option === '--argjson')
    return orFail('invalid JSON text passed to --argjson', 2, () => parseJson(call, text));
  const contents = call.tryRead(text, 'Could not open %s');
  if (contents === undefined) throw new ToolError('');
  const reader = new JsonReader(call, contents);
  return option === '--rawfile'
    ? contents
    : orFail(`Bad JSON in ${text}`, 2, () => readAll(() => reader.next()));
}

function variablesOf(
  call: Invocation,
  triples: readonly (readonly string[])[],
  positional: readonly string[],
): ReadonlyMap<string, Value> {
  const named = new Map(
    triples.map(([option = '', name = '', text]) => {
      if (text === undefined)
        throw new ToolError(`${option} takes two parameters (e.g. ${option} varname value)`);
      return [name, argumentValue(call, option, text)];
    }),
  );
  const values = positional.map((text) =>
    argumentValue(call, call.has('jsonargs') ? '--argjson' : '--arg', text),
  );
  return new Map<string, Value>([
    ['$ENV', new Map(call.context.env)],
    [
      '$ARGS',
      new Map<string, Value>([
        ['positional', values],
        ['named', named],
      ]),
    ],
    ...Array.from(named, ([name, value]) => [`$${name}`, value] as const),
  ]);
}

function compile(call: Invocation, source: string, variables: ReadonlyMap<string, Value>): Filter {
  const isGlobal = (name: string) => {
    if (NOT_SIMULATED.has(name.replace(/\/\d+$/, ''))) throw notSimulated(name);
    return (
      variables.has(name) || name in FUNCTIONS || name in GENERATORS || preludeDefinition(name) !== undefined
    );
  };
  return new Parser(call, source, isGlobal).program();
}

/** The inputs, which are read only when the filter needs them. */
class Inputs {
  private readonly call: Invocation;
  private readonly names: readonly string[];
  private reader: JsonReader | undefined;
  private queue: Value[] | undefined;

  constructor(call: Invocation, names: readonly string[]) {
    this.call = call;
    this.names = names;
  }

  get place(): string {
    return this.reader === undefined
      ? '<unknown>'
      : `${this.names.at(-1) ?? '<stdin>'}:${this.reader.lineNumber}`;
  }

  next(): Value | undefined {
    const { call } = this;
    if (call.has('R', 's')) return (this.queue ??= this.whole().reverse()).pop();
    return this.nextJson();
  }

  private text(): string {
    let text = '';
    for (const input of this.call.inputs(this.names, 'error: Could not open %s')) text += input.text;
    return text;
  }

  private nextJson(): Value | undefined {
    return orFail('parse error', RUNTIME_ERROR, () =>
      (this.reader ??= new JsonReader(this.call, this.text())).next(),
    );
  }

  private whole(): Value[] {
    const { call } = this;
    if (!call.has('R')) return [readAll(() => this.nextJson())];
    return call.has('s') ? [this.text()] : call.lines(this.text());
  }
}

function layoutOf(call: Invocation): Layout {
  const width = call.has('c') ? 0 : (call.count('indent') ?? 2);
  if (width > 7) throw new ToolError('Cannot indent more than 7 characters');
  return {
    indent: call.has('tab') && !call.has('c') ? '\t' : ' '.repeat(width),
    sortsKeys: call.has('S'),
    isAscii: call.has('a'),
  };
}

function run(call: Invocation, triples: readonly (readonly string[])[]): number {
  const [first = '.', ...rest] = call.operands;
  const source = call.has('f') ? call.tryRead(first, 'Could not open %s') : first;
  if (source === undefined) return call.exitCode;
  const hasPositional = call.has('args', 'jsonargs');
  const variables = variablesOf(call, triples, hasPositional ? rest : []);
  const [filter, layout, inputs] = [
    compile(call, source, variables),
    layoutOf(call),
    new Inputs(call, hasPositional ? [] : rest),
  ];
  const evaluator = new Evaluator({ call, variables, nextInput: () => inputs.next() });
  let lastCode = NO_RESULT;
  /** As in jq, only the last input decides the exit code. */
  const process = (input: Value) => {
    if (lastCode === RUNTIME_ERROR) lastCode = NO_RESULT;
    try {
      for (const { value } of evaluator.evaluate(filter, { value: input })) {
        const isRaw = typeof value === 'string' && call.has('r', 'j') && !call.has('a');
        call.out((isRaw ? value : toJson(call, value, layout)) + (call.has('j') ? '' : '\n'));
        lastCode = Number(!isTrue(value));
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      const text =
        typeof error.value === 'string'
          ? `: ${error.value}`
          : ` (not a string): ${toJson(call, error.value)}`;
      call.spend();
      call.write('/dev/stderr', `jq: error (at ${inputs.place})${text}\n`);
      lastCode = RUNTIME_ERROR;
    }
  };
  if (call.has('n')) process(null);
  else for (let input = inputs.next(); input !== undefined; input = inputs.next()) process(input);
  return call.exitCode || (call.has('e') || lastCode === RUNTIME_ERROR ? lastCode : 0);
}

const OPTIONS = {
  short: 'rjacnsRSefM',
  long: `raw-output=r join-output=j ascii-output=a compact-output=c null-input=n slurp=s raw-input=R sort-keys=S
    exit-status=e from-file=f monochrome-output=M tab indent: args jsonargs unbuffered`,
  notSimulated: 'CLV',
  failureCode: 2,
};

/** Options such as `--arg` take two values, which getopt cannot express. jq is no BusyBox applet. */
export const jq: Tool = (context) => {
  const args = [...context.args];
  const triples: string[][] = [];
  for (let at = 0; at < args.length && args[at] !== '--';) {
    if (NAMED_ARGUMENTS.includes(args[at] as string)) triples.push(args.splice(at, 3));
    else at += 1;
  }
  return defineTool(OPTIONS, (call) => run(call, triples))({ ...context, args, flavor: 'gnu' });
};
