/** Pairs a command's typed arguments with the parameters that its grammar expects. */
import { ownValue } from '../../../base/lookup.ts';
import { HELM_COMMANDS } from '../../../kube/cli/helm-grammar.ts';
import { type CommandSpec } from '../../../kube/cli/kubectl-grammar.ts';
import { argumentsOf, kubectlSpecOf } from '../command/arguments.ts';
import type { Run } from '../command/runs.ts';

export interface Parameter {
  /** Such as `CHART` or `--image`. Empty for an argument that is not expected. */
  readonly name: string;
  /** Empty if it is missing. */
  readonly typed: string;
}

/** By kubectl's command, or else by the kind of its arguments. */
const USAGES = {
  exec: 'POD -- COMMAND',
  'port-forward': 'POD PORTS',
  cp: 'SOURCE DESTINATION',
  label: 'TYPE NAME KEY=VALUE',
  annotate: 'TYPE NAME KEY=VALUE',
  taint: 'TYPE NAME KEY=VALUE:EFFECT',
  'set image': 'TYPE NAME CONTAINER=IMAGE',
  'auth can-i': 'VERB TYPE',
  'config rename-context': 'CONTEXT NEW_NAME',
  resource: 'TYPE NAME',
  pod: 'POD',
  node: 'NODE',
  context: 'CONTEXT',
  name: 'NAME',
  none: '',
};

export const helmSpecOf = (command: string) => HELM_COMMANDS.find(({ name }) => `helm ${name}` === command);

function kubectlArgumentsOf(run: Run, spec: CommandSpec): readonly string[] {
  const [first, ...rest] = argumentsOf(run)
    .flatMap(({ text, flag }) => (flag === undefined || flag === '--' ? text : []))
    .slice(spec.name.split(' ').length);
  return first === undefined ? [] : [...(spec.args === 'resource' ? first.split('/') : [first]), ...rest];
}

/** Unless `hasSurplus`, the last parameter takes all the arguments that are left. */
export function parametersOf(run: Run, hasSurplus: boolean): readonly Parameter[] {
  const spec = kubectlSpecOf(run.command);
  // The words of a kubectl that another program has started are not known.
  if (spec && run.typed.length === 0) return [];
  const usage = spec ? (ownValue(USAGES, spec.name) ?? USAGES[spec.args]) : helmSpecOf(run.command)?.usage;
  const rest = [...(spec ? kubectlArgumentsOf(run, spec) : run.args)];
  // A file or a selector takes the place of names.
  const names = (usage?.match(/[A-Z_=:]+|--/g) ?? []).filter(
    (name) =>
      spec?.args !== 'resource' ||
      name !== 'NAME' ||
      !['filename', 'selector', 'all'].some((flag) => flag in run.flags),
  );
  const isSkipped = (name: string, next = '') =>
    name === '--'
      ? next !== '--'
      : name === 'NAME' && (next.includes('=') || (names.includes('CHART') && rest.length === 1));
  const paired = names.map((name, i) => {
    const count = i === names.length - 1 && !hasSurplus ? rest.length : 1;
    return { name, typed: isSkipped(name, rest[0]) ? '' : rest.splice(0, count).join(' ') };
  });
  return hasSurplus && rest.length > 0 ? [...paired, { name: '', typed: rest.join(' ') }] : paired;
}
