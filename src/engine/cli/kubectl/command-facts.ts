/** What kubectl reports about its parsed command line. */
import { commandOf, flagOf } from '../../../kube/cli/kubectl-grammar.ts';
import { withoutLogin } from '../../../protocol/local-fact.ts';
import type { CallScope, ProgramCall, ProgramUpdate } from '../../../protocol/program-call.ts';
import {
  type CommandLine,
  isOn,
  listOfFlag,
  namespaceOf,
  parseCommand,
  positionalArgs,
  valueOfFlag,
} from './command-line.ts';
import { contextOf } from './kubeconfig.ts';
import { dryRunOf } from './output.ts';
import type { Kubeconfig } from './types.ts';

/** Other flags may hold a token or a Secret's value. */
const PUBLIC_FLAGS = new Set(['output', 'template', 'for', 'timeout', 'label-columns', 'revision', 'type']);
const WRITERS =
  /^(?:apply|create|run|expose|label|annotate|taint|set|scale|autoscale|patch|replace|delete|edit|cordon|uncordon|drain|diff|rollout (?:undo|pause|resume|restart))\b/;
const CONNECTORS = new Set(['logs', 'exec', 'attach', 'cp', 'port-forward', 'debug']);

/** Undefined for a switch that is turned off. */
function reportedValueOf(line: CommandLine, name: string): string | undefined {
  if (name === 'dry-run') return dryRunOf(line) === 'none' ? undefined : dryRunOf(line);
  if (name === 'filename' || name === 'kustomize') return listOfFlag(line, name).map(withoutLogin).join();
  if (PUBLIC_FLAGS.has(name)) return valueOfFlag(line, name);
  return flagOf(line.command, name, false)?.value === 'required' || isOn(line, name) ? '' : undefined;
}

function purposeOf(line: CommandLine): Pick<ProgramCall, 'purpose'> {
  if (CONNECTORS.has(line.command.name)) return { purpose: 'connect' };
  // With --list, `label`, `annotate` and `set env` only print.
  return WRITERS.test(line.command.name) && !isOn(line, 'list') ? { purpose: 'write' } : {};
}

function scopeOf(line: CommandLine): CallScope {
  const hasPod = CONNECTORS.has(line.command.name) || line.command.name === 'run';
  const name = hasPod ? line.args[0]?.split('/').at(-1) : undefined;
  const container = valueOfFlag(line, 'container');
  return { namespace: namespaceOf(line), ...(name && { name }), ...(container && { container }) };
}

export function commandFactsOf(words: readonly string[], kubeconfig: Kubeconfig): ProgramUpdate {
  const name = commandOf(positionalArgs(words))?.name ?? '';
  const command = `kubectl ${name}`.trim();
  const line = parseCommand(words, contextOf(words, kubeconfig)?.namespace || 'default');
  if (typeof line !== 'object') return { command };
  const flags: Record<string, string> = {};
  for (const flag of line.flags.keys()) {
    const value = reportedValueOf(line, flag);
    if (value !== undefined) flags[flag] = value;
  }
  const args = name === 'explain' || name.startsWith('config ') ? line.args : [];
  return { command, args, flags, scope: scopeOf(line), ...purposeOf(line) };
}
