import type { ToolContext } from '../../tool.ts';
import { unescapeText } from '../support/bytes.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';
import { Interpreter } from './interpreter.ts';
import { Parser } from './parser.ts';
import { State } from './state.ts';
import { assignFromArgument } from './streams.ts';
import { fromInput } from './values.ts';

function run(call: Invocation): number {
  if (!call.has('f') && call.operands.length === 0)
    throw new ToolError("usage: awk [-F SEPARATOR] [-v NAME=VALUE] 'PROGRAM' [FILE]...");
  const sources = call.has('f')
    ? call.values('f').map((name) => call.tryRead(name, 'cannot open %s'))
    : call.operands.slice(0, 1);
  if (call.exitCode !== 0) return call.exitCode;
  const program = new Parser(call, sources.join('\n')).program();
  const state = new State(call);
  const argv = ['awk', ...call.operands.slice(call.has('f') ? 0 : 1)];
  for (const [i, arg] of argv.entries()) state.array('ARGV').set(String(i), fromInput(arg));
  for (const [name, value] of call.context.env) state.array('ENVIRON').set(name, fromInput(value));
  state.set('ARGC', argv.length);
  for (const separator of call.values('F')) state.set('FS', unescapeText(separator, true));
  for (const assignment of call.values('v'))
    if (!assignFromArgument(state, assignment)) throw new ToolError(`improper assignment: -v ${assignment}`);
  return new Interpreter(state, program).run();
}

export function awk(context: ToolContext): number {
  return defineTool(
    { short: '+F:v:f:', notSimulated: 'eEW', failureCode: context.flavor === 'gnu' ? 2 : 1 },
    run,
  )(context);
}
