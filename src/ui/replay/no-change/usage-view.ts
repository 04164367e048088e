/** What the client's grammar expects where the command line goes wrong, and its built-in help. */
import { editDistance } from '../../../base/edit-distance.ts';
import { flagSpecs, HELM_COMMANDS } from '../../../kube/cli/helm-grammar.ts';
import { COMMANDS, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { column } from '../../diagram/box.ts';
import { INK } from '../../shapes/basics.ts';
import { codeLine, filledSheet } from './boxes.ts';
import { type Chip, chipsBox, chipSheet } from './table.ts';
import type { LocalRun, View, ViewFinder } from './view.ts';

const NO_ARGUMENT =
  /must (?:either )?(?:provide|specify)|required flag|is required|requires (?:at least|\d)|resource not specified|expected '/i;

const EXAMPLES = {
  int: ['1', '2', '3'],
  bool: ['true', 'false'],
  duration: ['30s', '5m', '1h'],
  resource: ['pods', 'deployments', 'services', 'configmaps', 'nodes', 'namespaces'],
} as const;
const ARGUMENTS = {
  resource: 'TYPE NAME',
  pod: 'POD',
  node: 'NODE',
  context: 'CONTEXT',
  name: 'NAME',
  none: '',
};

const kubectlSpecOf = (command: string) => COMMANDS.find(({ name }) => `kubectl ${name}` === command);
const helmSpecOf = (command: string) => HELM_COMMANDS.find(({ name }) => `helm ${name}` === command);
const plain = (texts: readonly string[]): readonly Chip[] => texts.map((text) => ({ text }));

/** The most similar come first, and one that is only a typing error away is pointed out. */
export function nearestTo(typed: string, names: readonly string[]): readonly Chip[] {
  return [...new Set(names)]
    .map((text) => ({ text, distance: editDistance(typed.slice(0, 40), text.slice(0, 40)) }))
    .toSorted((a, b) => a.distance - b.distance)
    .map(({ text, distance }, i) => ({
      text,
      look: i === 0 && distance <= Math.min(2, typed.length / 3) ? 'active' : 'plain',
    }));
}

function unknownWordOf({ fact: { command }, error, t }: LocalRun): View | undefined {
  const flag = /unknown (?:shorthand )?flag: (?:'.' in )?(\S+)/.exec(error)?.[1];
  if (flag !== undefined && command.includes(' ')) {
    const own = kubectlSpecOf(command)?.flags;
    const flags = own ? [...own, ...GLOBAL_FLAGS] : flagSpecs(helmSpecOf(command)?.flags ?? '');
    const chips = nearestTo(
      flag,
      flags.map(({ name }) => `--${name}`),
    ).slice(0, 12);
    const draw = chipSheet('client', t('replay.local.flagsOf', { command }), chips, t);
    return { what: 'local.flag', why: 'local.flag', params: { word: flag }, culprit: flag, draw };
  }
  const [, word, ...parents] =
    /unknown command "([^" ]+).*"(?: for "(.*)"|\nSee '(.*) -h')/.exec(error) ?? [];
  const parent = parents.find(Boolean);
  if (word === undefined || parent === undefined) return undefined;
  const names = [
    ...COMMANDS.map(({ name }) => `kubectl ${name}`),
    ...HELM_COMMANDS.map(({ name }) => `helm ${name}`),
  ]
    .filter((name) => name.startsWith(`${parent} `))
    .map((name) => name.slice(parent.length + 1).split(' ')[0] ?? '');
  const draw = chipSheet(
    'client',
    t('replay.local.commandsOf', { command: parent }),
    nearestTo(word, names).slice(0, 12),
    t,
  );
  return {
    what: 'local.subcommand',
    why: parent.includes(' ') ? 'local.subcommand' : 'local.plugin',
    params: { word },
    culprit: word,
    draw,
  };
}

function wrongValueOf({ error, t }: LocalRun): View | undefined {
  const [, value, flag = '', reason = ''] =
    /invalid argument "(.*)" for "(?:-\w, )?(\S+)" flag: (.*)/.exec(error) ?? [];
  const type = (['int', 'bool', 'duration'] as const).find((one) =>
    reason.toLowerCase().includes(one === 'duration' ? one : `parse${one}`),
  );
  if (value === undefined || type === undefined) return undefined;
  const draw = chipSheet('client', t(`replay.local.expects.${type}`), plain(EXAMPLES[type]), t);
  return { what: 'local.value', why: 'local.subcommand', params: { word: value, flag }, culprit: flag, draw };
}

function slotOf(line: string, complaint: string, usage: string): string {
  if (/type of resource|resource not specified/.test(complaint)) return 'TYPE';
  if (/ a name|NAME/.test(complaint)) return 'NAME';
  const flag = /flag\(s\) "([\w-]+)/.exec(complaint)?.[1];
  if (flag) return `--${flag}`;
  const named = complaint.match(/(?<= )--?[a-z][\w-]*/g)?.find((one) => !line.includes(one));
  return named ?? usage.match(/\b[A-Z]+\b(?!\])/g)?.at(-1) ?? '?';
}

function missingArgumentOf({ fact: { command }, line, error, t }: LocalRun): View | undefined {
  const [first = ''] = error.split('\n');
  if (command === '' || !NO_ARGUMENT.test(first) || /only|got [1-9]|cannot|both/.test(first))
    return undefined;
  const usage =
    helmSpecOf(command)?.usage.replace(' ...', '') ?? ARGUMENTS[kubectlSpecOf(command)?.args ?? 'none'];
  const slot = slotOf(line, first, usage);
  const whole = [command, usage, slot.startsWith('-') && `${slot} VALUE`].filter(Boolean).join(' ');
  const draw =
    slot === 'TYPE'
      ? chipSheet('client', t('replay.local.expects.resource'), plain(EXAMPLES.resource), t)
      : chipSheet('client', t('replay.local.expects.usage'), [{ text: whole, look: 'active' }], t);
  return { what: 'local.incomplete', why: 'local.incomplete', slot, draw };
}

export const usageView: ViewFinder = (run) =>
  unknownWordOf(run) ?? wrongValueOf(run) ?? missingArgumentOf(run);

/** Help lists one flag or command in each indented line. */
export const helpView: ViewFinder = ({ fact: { command }, lines, error, t }) => {
  const texts = lines.map(({ text }) => text);
  const isHelp = texts.some((text) => /^(?:Options|Flags|(?:Simulated c|Available C|C)ommands):$/.test(text));
  if (command === '' || error !== '' || !isHelp) return undefined;
  const usage = texts.includes('Usage:') ? texts[texts.indexOf('Usage:') + 1] : undefined;
  const entries = texts.filter((text) => text.startsWith('  ') && text !== usage);
  const chips = plain(entries.map((text) => text.trim().split(/ {2,}| VALUE/)[0] ?? ''));
  return {
    what: 'local.help',
    why: 'local.help',
    hasOutput: true,
    draw: (scale, width, height) =>
      filledSheet(
        'client',
        t('replay.local.helpOf', { program: command.split(' ')[0] ?? '' }),
        scale,
        { width, height },
        (inner, room) =>
          column(
            { gap: scale.gap * 2 },
            usage !== undefined && codeLine(`Usage: ${usage.trim()}`, scale.subject, inner, INK, true),
            chipsBox(chips, t, scale, inner, room - scale.subject * 1.4 - scale.gap * 2),
          ),
      ),
  };
};
