/** What the client's grammar expects where the command line goes wrong, and its built-in help. */
import { editDistance } from '../../../base/edit-distance.ts';
import { flagSpecs, HELM_COMMANDS } from '../../../kube/cli/helm-grammar.ts';
import { COMMANDS, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { fact, factsOf } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { type ProgramResult, resultOf } from '../../../protocol/program-call.ts';
import { column } from '../../diagram/box.ts';
import { INK } from '../../shapes/basics.ts';
import { codeLine, filledSheet } from './boxes.ts';
import { progressOf } from './progress-view.ts';
import type { Translate } from '../../kit/i18n.ts';
import { kubectlSpecOf } from '../command/arguments.ts';
import { citeResult, citeRun } from '../command/call-evidence.ts';
import { helmSpecOf, type Parameter, parametersOf } from './parameters.ts';
import { type Chip, chipsBox, chipSheet, type Row, rowOf, tableSheet } from './table.ts';
import type { LocalRun, View, ViewFinder } from './view.ts';

const EXAMPLES = {
  int: ['1', '2', '3'],
  bool: ['true', 'false'],
  duration: ['30s', '5m', '1h'],
} as const;

const plain = (texts: readonly string[]): readonly Chip[] => texts.map((text) => ({ text }));

const VARIABLE = /^\$\w+$/;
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
function emptyVariableOf({ command, run, t }: LocalRun): View | undefined {
  const unknown = resultOf(run, 'unknown-flag')?.name;
  const end = run.typed.indexOf('--');
  const [flag = '', name = ''] = run.typed.slice(Math.max(0, end - 2), Math.max(0, end));
  const isBehind = run.typed.findIndex((word) => word.split('=')[0] === unknown) > end;
  if (unknown === undefined || !flag.startsWith('-') || !VARIABLE.test(name) || !isBehind) return undefined;
  const rows = [
    rowOf('missing', t('replay.local.isEmpty'), name),
    rowOf('plain', t('replay.local.valueOf', { flag }), '--'),
    rowOf('plain', t('replay.local.ownFlag'), unknown),
  ];
  const draw = tableSheet('client', t('replay.local.received'), rows, t);
  const variables = { name: fact(name, observed(command.prompt)) };
  return { what: 'local.emptyVariable', why: 'local.emptyVariable', variables, culprit: name, draw };
}

function unknownWordOf({ command: line, run, t }: LocalRun): View | undefined {
  const { command } = run;
  const naming = (result: ProgramResult & { readonly name: string }) => ({
    variables: { word: fact(result.name, citeResult(line, result)) },
    culprit: result.name,
  });
  const flag = resultOf(run, 'unknown-flag');
  const result = resultOf(run, 'unknown-command');
  if (flag !== undefined && result === undefined && command.includes(' ')) {
    const own = kubectlSpecOf(command)?.flags;
    const flags = own ? [...own, ...GLOBAL_FLAGS] : flagSpecs(helmSpecOf(command)?.flags ?? '');
    const chips = nearestTo(
      flag.name,
      flags.map(({ name }) => `--${name}`),
    ).slice(0, 12);
    const draw = chipSheet('client', t('replay.local.flagsOf', { command }), chips, t);
    return { what: 'local.flag', why: 'local.flag', ...naming(flag), draw };
  }
  if (result === undefined) return undefined;
  const { name: unknown, parent } = result;
  const names = [
    ...COMMANDS.map(({ name }) => `kubectl ${name}`),
    ...HELM_COMMANDS.map(({ name }) => `helm ${name}`),
  ]
    .filter((name) => name.startsWith(`${parent} `))
    .map((name) => name.slice(parent.length + 1).split(' ')[0] ?? '');
  const nearest = nearestTo(unknown, names).slice(0, 12);
  const named = naming(result);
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

function wrongValueOf({ command, run, t }: LocalRun): View | undefined {
  const wrong = resultOf(run, 'bad-value');
  if (wrong === undefined) return undefined;
  const { value, flag, type } = wrong;
  const draw = chipSheet('client', t(`replay.local.expects.${type}`), plain(EXAMPLES[type]), t);
  const variables = factsOf({ word: value, flag }, citeResult(command, wrong));
  return { what: 'local.value', why: 'local.subcommand', variables, culprit: flag, draw };
}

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

function wrongCountOf({ command, run, t }: LocalRun): View | undefined {
  const missing = resultOf(run, 'missing-argument');
  const hasSurplus = resultOf(run, 'extra-argument') !== undefined;
  if (missing === undefined && !hasSurplus) return undefined;
  const flag = missing?.name?.startsWith('-') ? missing.name : undefined;
  // The flag is there, but its value is of no use.
  if (flag !== undefined && flag.slice(2) in run.flags) return undefined;
  // Commands that ask for a type need no name.
  const own = parametersOf(run, hasSurplus).slice(0, missing?.name === 'TYPE' ? 1 : undefined);
  const all = flag ? [...own.filter(({ typed }) => typed !== ''), { name: flag, typed: '' }] : own;
  const wrong =
    all.find(({ name, typed }) => name === '' || typed === '') ??
    all.find(({ typed }) => VARIABLE.test(typed) && !hasSurplus);
  if (wrong === undefined) return undefined;
  const n = all.filter(({ name }) => name !== '').length;
  const given = all.flatMap((one) =>
    one === wrong ? (one.name ? [] : one.typed.split(' ')) : one.typed || [],
  ).length;
  const title = t('replay.local.expects.count', { command: run.command, n, given });
  const rows = all.map((one) => parameterRow(one, one === wrong, t));
  const draw = tableSheet('client', title, rows, t, [t('replay.local.readAs'), t('replay.local.typed')]);
  const what = wrong.name === '' ? 'local.surplus' : 'local.incomplete';
  const variables = {
    name: fact(wrong.name, missing ? citeResult(command, missing) : citeRun(command, run)),
  };
  return { what, why: 'local.incomplete', variables, culprit: wrong.typed, draw };
}

export const usageView: ViewFinder = (run) =>
  emptyVariableOf(run) ?? unknownWordOf(run) ?? wrongValueOf(run) ?? wrongCountOf(run);

/** Help lists one flag or command in each indented line. */
export const helpView: ViewFinder = ({ run, lines, t }) => {
  if (resultOf(run, 'help') === undefined || run.stages.length > 0 || lines.length === 0) return undefined;
  const { command } = run;
  const texts = lines.map(({ text }) => text);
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
export const programView: ViewFinder = ({ run, error, t }) => {
  const { command, isSubstituted } = run;
  const [program = '', verb] = error === '' ? command.split(' ') : [];
  if (verb === 'completion') {
    const draw = progressOf(['script', 'load', 'tab'], isSubstituted ? 3 : 1, 'later', t);
    return { what: 'local.completion', why: 'local.completion', culprit: '', draw };
  }
  const version = resultOf(run, 'version')?.client;
  if (verb !== 'version' || version === undefined) return undefined;
  const rows = [
    rowOf('active', t('replay.local.compiled'), program, version),
    rowOf('plain', t('replay.local.unasked'), 'kube-apiserver', '?'),
  ];
  const draw = tableSheet('program', t('replay.local.versions'), rows, t);
  return { what: 'local.version', why: 'local.version', draw };
};
