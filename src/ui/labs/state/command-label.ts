/** Shortens a command line to a label such as `describe pod` or `systemctl restart`. */
import { commandOf, flagOf, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';

export interface CommandLabel {
  readonly text: string;
  /** kubectl's subcommand, such as `set image`. Empty for other programs. */
  readonly verb: string;
  /** The plural of the resource that kubectl is asked about, if the line names one. */
  readonly resource: string;
  /** No command of the line can change anything. */
  readonly isReadOnly: boolean;
}

type Call = Omit<CommandLabel, 'isReadOnly'>;

const WORD = /\d?>&\d|\d?>>?|(?:'[^']*'|"[^"]*"|[^\s'"|;&<>()])+|[|;&<()]/g;
const SEPARATOR = /^[|;&()]$/;
const END_OF_ARGUMENTS = /^(\d?>.*|<|--)$/;
/** Words that come before a command's name. */
const PREFIX = /^(\w+=.*|sudo|do|then|else|if|while|until|watch|xargs|time|timeout|\d+s?|[!{]|-.*)$/;
const NO_COMMAND = /^(|for|done|fi|\}|\$|["'].*)$/;
const NAMES_SHOWN_MAX = 3;
const KUBECTL = ['kubectl', 'k'];
const WITH_SUBCOMMAND = [
  'apt',
  'apt-get',
  'apt-mark',
  'crictl',
  'docker',
  'etcdctl',
  'etcdutl',
  'helm',
  'kubeadm',
  'minikube',
  'systemctl',
];
const KUBECTL_READ =
  /^(get|describe|logs|events|explain|top|diff|wait|version|api-|cluster-info|auth (can-i|whoami)|rollout (status|history)|config (view|get-|current-))/;
const PROGRAM_READ =
  /^(clear|true|alias|date|which|less|cat|ls|cd|pwd|echo|printf|grep|head|tail|wc|jq|sort|uniq|cut|tr|awk|sed|base64|diff|env|export|curl|wget|nc|nslookup|dig|ps|ss|df|free|sleep|exit|journalctl|ssh \S+|systemctl (status|cat|is-.*|list-.*)|crictl (ps|logs|pods|inspect)|docker (images|history|inspect)|helm (list|ls|status|history|get|show|search|template)|\S+ version)$/;

export const isReadOnlyVerb = (verb: string): boolean => KUBECTL_READ.test(verb);

/** Leaves out flags, and the values that follow them. */
function operandsOf(words: readonly string[], takesValue: (name: string, isShort: boolean) => boolean) {
  const isValue = (before = '') =>
    /^-[^=]+$/.test(before) && takesValue(before.replace(/^--?/, ''), !before.startsWith('--'));
  return words.filter((word, i) => !word.startsWith('-') && !isValue(words[i - 1]));
}

function kubectlCall(words: readonly string[]): Call {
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

function callOf([program = '', ...rest]: readonly string[]): Call {
  if (KUBECTL.includes(program)) return kubectlCall(rest);
  const hasOperand = WITH_SUBCOMMAND.includes(program) || program === 'ssh';
  const operand = hasOperand ? rest.find((word) => /^[a-z][\w-]*$/.test(word)) : undefined;
  const editsInPlace = program === 'sed' && rest.some((word) => /^(-[a-zA-Z]*i|--in-place)/.test(word));
  return { text: `${program} ${editsInPlace ? '-i' : (operand ?? '')}`.trim(), verb: '', resource: '' };
}

/** The flag with which a kubectl command only prints something, if it has one. */
function listingFlagOf({ verb }: Call, words: readonly string[]): string {
  if (verb === '') return '';
  if (words.includes('-h') || words.includes('--help')) return '-h';
  return verb === 'set env' && words.includes('--list') ? '--list' : '';
}

/** The labels of one simple command. `ssh HOST COMMAND` has those of its command. */
function labelsOfCommand(all: readonly string[]): readonly CommandLabel[] {
  const start = all.findIndex((word) => !PREFIX.test(word));
  const words = start < 0 ? [] : all.slice(start);
  if (NO_COMMAND.test(words[0] ?? '')) return [];
  const end = words.findIndex((word) => END_OF_ARGUMENTS.test(word));
  const own = end < 0 ? words : words.slice(0, end);
  if (own[0] === 'ssh' && own.length > 2)
    return labelsOfScript(
      own
        .slice(2)
        .map((word) => word.replace(/^(['"])(.*)\1$/s, '$2'))
        .join(' '),
    );
  const call = callOf(own);
  const listing = listingFlagOf(call, own);
  const writesFile = words.some((word, i) => /^>>?$/.test(word) && words[i + 1] !== '/dev/null');
  const inContainer = call.verb === 'exec' && words[end] === '--' ? callOf(words.slice(end + 1)) : call;
  const reads = listing !== '' || isReadOnlyVerb(call.verb) || PROGRAM_READ.test(inContainer.text);
  return [{ ...call, text: `${call.text} ${listing}`.trim(), isReadOnly: reads && !writesFile }];
}

function labelsOfScript(script: string): readonly CommandLabel[] {
  const commands: string[][] = [[]];
  for (const word of script.match(WORD) ?? [])
    if (SEPARATOR.test(word)) commands.push([]);
    else commands.at(-1)?.push(word);
  return commands.flatMap(labelsOfCommand);
}

const isAboutConfig = ({ verb }: CommandLabel): boolean => verb.startsWith('config ');

/** A line with several commands is named after those that can change something, or else after a read. */
export function commandLabelOf(line: string): CommandLabel {
  // The body of a here-document is not commands.
  const script = line
    .replaceAll('\\\n', ' ')
    .replaceAll(/(<<-?\s*['"]?(\w+).*)\n[^]*?(?:^\s*\2$|(?![^]))/gm, '$1')
    .replaceAll(/\$\(\(.*?\)\)/g, '0')
    .trim()
    .replaceAll('\n', ';');
  const all = labelsOfScript(script);
  const writers = all.filter(({ isReadOnly }) => !isReadOnly);
  // A card has room for about two names, and a change of context rarely matters.
  const ordered = writers.toSorted((a, b) => Number(isAboutConfig(a)) - Number(isAboutConfig(b)));
  const names = [...new Set(ordered.map(({ text }) => text))];
  if (names.length <= 1)
    return (
      writers[0] ??
      all.find(({ verb }) => verb !== '') ??
      all[0] ?? { text: script, verb: '', resource: '', isReadOnly: true }
    );
  const text = names.slice(0, NAMES_SHOWN_MAX).join(', ') + (names.length > NAMES_SHOWN_MAX ? ', …' : '');
  return { text, verb: '', resource: '', isReadOnly: false };
}
