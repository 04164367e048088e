/** Shortens a command line to a label such as `describe pod` or `systemctl restart`. */
import { commandOf, flagOf, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';

export interface CommandLabel {
  readonly text: string;
  /** kubectl's subcommand, such as `set image`. Empty for other programs. */
  readonly verb: string;
  /** The plural of the resource that kubectl is asked about, if the line names one. */
  readonly resource: string;
}

const WORD = /(?:'[^']*'|"[^"]*"|[^\s'"|;&<>()])+|[|;&<>()]/g;
const OPERATOR = /^[|;&<>()]$/;
const KUBECTL = ['kubectl', 'k'];
const WITH_SUBCOMMAND = [
  'apt',
  'apt-get',
  'apt-mark',
  'crictl',
  'etcdctl',
  'etcdutl',
  'helm',
  'kubeadm',
  'systemctl',
];
const READ_ONLY =
  /^(get|describe|logs|events|explain|top|diff|wait|version|api-|cluster-info|auth (can-i|whoami)|rollout (status|history)|config (view|get-|current-))/;

export const isReadOnlyVerb = (verb: string): boolean => READ_ONLY.test(verb);

function untilOperator(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word) => OPERATOR.test(word) || word === '--');
  return end < 0 ? words : words.slice(0, end);
}

/** Leaves out flags, and the values that follow them. */
function operandsOf(words: readonly string[], takesValue: (name: string, isShort: boolean) => boolean) {
  const isValue = (before = '') =>
    /^-[^=]+$/.test(before) && takesValue(before.replace(/^--?/, ''), !before.startsWith('--'));
  return words.filter((word, i) => !word.startsWith('-') && !isValue(words[i - 1]));
}

function kubectlLabel(words: readonly string[]): CommandLabel {
  const front = operandsOf(words, (name) =>
    GLOBAL_FLAGS.some((flag) => flag.value === 'required' && [flag.name, flag.short].includes(name)),
  );
  const command = commandOf(front);
  if (command === undefined) return { text: `kubectl ${front[0] ?? ''}`.trim(), verb: '', resource: '' };
  const verb = command.name;
  const [, operand = ''] = operandsOf(
    words,
    (name, isShort) => flagOf(command, name, isShort)?.value === 'required',
  );
  const [type = ''] = command.args === 'resource' && !verb.includes(' ') ? operand.split('/') : [];
  return { text: `${verb} ${type}`.trim(), verb, resource: findResource(type)?.plural ?? '' };
}

export function commandLabelOf(line: string): CommandLabel {
  // The lines after a `<<` are a here-document, not commands.
  const script = line
    .replaceAll('\\\n', ' ')
    .replace(/(<<.*)\n[^]*/, '$1')
    .trim()
    .replaceAll('\n', ';');
  const words: readonly string[] = script.match(WORD) ?? [];
  // In a pipeline such as `kubectl get … | sed … | kubectl apply -f -`, the kubectl that writes says most.
  const calls = words.flatMap((word, i) =>
    KUBECTL.includes(word) && (i === 0 || /^([|;&(]|do|sudo|watch|xargs)$/.test(words[i - 1] ?? ''))
      ? [kubectlLabel(untilOperator(words.slice(i + 1)))]
      : [],
  );
  const call = calls.find(({ verb }) => !isReadOnlyVerb(verb)) ?? calls[0];
  if (call !== undefined) return call;
  const start = words.findIndex((word) => word !== 'sudo' && !/^\w+=/.test(word));
  const [program = '', ...rest] = untilOperator(words.slice(Math.max(0, start)));
  const operand =
    WITH_SUBCOMMAND.includes(program) || program === 'ssh'
      ? rest.find((word) => /^[a-z][\w-]*$/.test(word))
      : '';
  return { text: `${program} ${operand ?? ''}`.trim() || script, verb: '', resource: '' };
}
