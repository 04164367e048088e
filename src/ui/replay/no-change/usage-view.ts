/** What the client's grammar expects where the command line goes wrong, and its built-in help. */
import { editDistance } from '../../../base/edit-distance.ts';
import { flagSpecs, HELM_COMMANDS } from '../../../kube/cli/helm-grammar.ts';
import { COMMANDS, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { column } from '../../diagram/box.ts';
import { INK } from '../../shapes/basics.ts';
import { wordsOf } from './arguments.ts';
import { codeLine, filledSheet } from './boxes.ts';
import { progressOf } from './progress-view.ts';
import type { Translate } from '../../kit/i18n.ts';
import { helmSpecOf, kubectlSpecOf, type Parameter, parametersOf } from './parameters.ts';
import { type Chip, chipsBox, chipSheet, type Row, rowOf, tableSheet } from './table.ts';
import type { LocalRun, View, ViewFinder } from './view.ts';

const NO_ARGUMENT =
  /must (?:either )?(?:provide|specify)|required flag|(?:is|are) required|requires (?:at least|\d)|resource not specified|expected '|no name was|Use exec \[POD\]|must be specified/i;
const SURPLUS = /exactly one NAME|accepts (?:no|at most)|requires \d|expected at most|unexpected arg/i;

const EXAMPLES = {
  int: ['1', '2', '3'],
  bool: ['true', 'false'],
  duration: ['30s', '5m', '1h'],
} as const;

const plain = (texts: readonly string[]): readonly Chip[] => texts.map((text) => ({ text }));

const UNKNOWN_FLAG = /unknown (?:shorthand )?flag: (?:'.' in )?(\S+)/;
const lettersOf = (name: string): string => name.split('').toSorted().join('');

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

/** A flag behind `--` is only parsed if an empty variable has made that the value of another flag. */
function emptyVariableOf({ line, error, t }: LocalRun): View | undefined {
  const [, flag = '', name] = /(-[\w-]+) (\$\w+) -- /.exec(line) ?? [];
  const [, unknown = ''] = UNKNOWN_FLAG.exec(error) ?? [];
  if (name === undefined || line.indexOf(unknown) < line.indexOf(name)) return undefined;
  const rows = [
    rowOf('missing', t('replay.local.isEmpty'), name),
    rowOf('plain', t('replay.local.valueOf', { flag }), '--'),
    rowOf('plain', t('replay.local.ownFlag'), unknown),
  ];
  const draw = tableSheet('client', t('replay.local.received'), rows, t);
  return { what: 'local.emptyVariable', why: 'local.emptyVariable', params: { name }, culprit: name, draw };
}

function unknownWordOf({ fact: { command }, error, t }: LocalRun): View | undefined {
  const flag = UNKNOWN_FLAG.exec(error)?.[1];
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
  const [, unknown, ...parents] =
    /unknown command "([^" ]+).*"(?: for "(.*)"|\nSee '(.*) -h')/.exec(error) ?? [];
  const parent = parents.find(Boolean);
  if (unknown === undefined || parent === undefined) return undefined;
  const names = [
    ...COMMANDS.map(({ name }) => `kubectl ${name}`),
    ...HELM_COMMANDS.map(({ name }) => `helm ${name}`),
  ]
    .filter((name) => name.startsWith(`${parent} `))
    .map((name) => name.slice(parent.length + 1).split(' ')[0] ?? '');
  const nearest = nearestTo(unknown, names).slice(0, 12);
  const named = { params: { word: unknown }, culprit: unknown };
  const isTypo =
    nearest[0]?.look === 'active' || names.some((name) => lettersOf(name) === lettersOf(unknown));
  const rows = [
    rowOf('missing', t('replay.local.notBuiltIn'), unknown),
    rowOf('limit', t('replay.local.noPlugin'), `${parent}-${unknown}`),
  ];
  const lookup = tableSheet('search', t('replay.local.lookup', { program: parent }), rows, t);
  if (!parent.includes(' ') && !isTypo)
    return { what: 'local.plugin', why: 'local.plugin', ...named, draw: lookup };
  const draw = chipSheet('client', t('replay.local.commandsOf', { command: parent }), nearest, t);
  return { what: 'local.subcommand', why: 'local.subcommand', ...named, draw };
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

/** The flag that the error asks for. */
const missingFlagOf = (line: string, complaint: string): string | undefined =>
  complaint
    .replace(/flag\(s\) "/, '--')
    .match(/(?<= )--?[a-z][\w-]*/g)
    ?.find((one) => !line.includes(one) && !/^--(?:generate-name|filename|current)$/.test(one));

function parameterRow({ name, typed }: Parameter, isWrong: boolean, t: Translate): Row {
  if (name === '') return rowOf('missing', t('replay.local.surplus'), '–', typed);
  if (typed !== '')
    return rowOf(isWrong ? 'missing' : 'plain', isWrong ? t('replay.local.isEmpty') : undefined, name, typed);
  return rowOf(
    'missing',
    name === 'TYPE' ? t('replay.local.types') : undefined,
    name,
    t('replay.local.needed'),
  );
}

function wrongCountOf(run: LocalRun): View | undefined {
  const { fact, line, error, t } = run;
  const [first = ''] = fact.command.includes(' ') ? error.split('\n') : [];
  const [hasSurplus, flag] = [SURPLUS.test(first), missingFlagOf(line, first)];
  if (!(hasSurplus || NO_ARGUMENT.test(first)) || /only|cannot|both/.test(first)) return undefined;
  // Commands that ask for a type need no name.
  const own = parametersOf(run, hasSurplus).slice(0, /type of resource/.test(first) ? 1 : undefined);
  const all = flag ? [...own.filter(({ typed }) => typed !== ''), { name: flag, typed: '' }] : own;
  const wrong =
    all.find(({ name, typed }) => name === '' || typed === '') ??
    all.find(({ typed }) => /^\$\w+$/.test(typed) && /name|pod/i.test(first));
  if (wrong === undefined) return undefined;
  const n = all.filter(({ name }) => name !== '').length;
  const given = all.flatMap((one) =>
    one === wrong ? (one.name ? [] : wordsOf(one.typed)) : one.typed || [],
  ).length;
  const title = t('replay.local.expects.count', { command: fact.command, n, given });
  const rows = all.map((one) => parameterRow(one, one === wrong, t));
  const draw = tableSheet('client', title, rows, t, [t('replay.local.readAs'), t('replay.local.typed')]);
  const what = wrong.name === '' ? 'local.surplus' : 'local.incomplete';
  return { what, why: 'local.incomplete', params: { name: wrong.name }, culprit: wrong.typed, draw };
}

export const usageView: ViewFinder = (run) =>
  emptyVariableOf(run) ?? unknownWordOf(run) ?? wrongValueOf(run) ?? wrongCountOf(run);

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

/** What a client prints about itself: its version, and its script for tab completion. */
export const programView: ViewFinder = ({ fact: { command }, line, lines, error, t }) => {
  const [program = '', verb] = error === '' ? command.split(' ') : [];
  if (verb === 'completion') {
    const draw = progressOf(['script', 'load', 'tab'], /^(?:source|\.|eval) /.test(line) ? 3 : 1, 'later', t);
    return { what: 'local.completion', why: 'local.completion', params: { program }, culprit: '', draw };
  }
  const version = /v\d+\.[\d.]+/.exec(lines.map(({ text }) => text).join(' '))?.[0];
  if (verb !== 'version' || version === undefined) return undefined;
  const rows = [
    rowOf('active', t('replay.local.compiled'), program, version),
    rowOf('plain', t('replay.local.unasked'), 'kube-apiserver', '?'),
  ];
  const draw = tableSheet('program', t('replay.local.versions'), rows, t);
  return { what: 'local.version', why: 'local.version', draw };
};
