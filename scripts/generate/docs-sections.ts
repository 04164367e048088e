/**
 * The generated sections of the manual. A page marks one with the lines `<!-- generated: NAME -->` and
 * `<!-- end generated -->`.
 */
import { posix } from 'node:path';
import { UNSUPPORTED_COMMANDS } from '../../src/engine/cli/kubectl/kubectl-unsupported.ts';
import {
  type CommandSpec,
  DIAGNOSE_COMMAND,
  FIGURE_COMMAND,
  type Flag,
  ROOT_COMMAND,
  SERVE_COMMAND,
  SIM_COMMAND,
} from '../../src/host/node/cli-commands.ts';
import { COMMANDS, type FlagSpec, GLOBAL_FLAGS } from '../../src/kube/cli/kubectl-grammar.ts';
import { SHELL_COMMANDS } from '../../src/kube/cli/shell-commands.ts';
import { INGRESS_NGINX_ANNOTATIONS, INGRESS_NGINX_PREFIX } from '../../src/kube/support/network-fields.ts';
import {
  namesAt,
  SUPPORT_LEVELS,
  type SupportLevel,
  type SupportRow,
} from '../../src/kube/support/support.ts';
import { FIELD_SUPPORT, STORED_ONLY_KINDS } from '../../src/kube/support/table.ts';
import { MANIFEST_URLS } from '../../src/protocol/addons/release-manifests.ts';
import { ADD_ONS, readPreset, withAddOn } from '../../src/protocol/presets.ts';
import { ADDONS } from '../../src/ui/addons/addons.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { baseLabel, clusterSizes } from '../../src/ui/panels/presets/choices.ts';
import { FORMS } from '../../src/ui/forms/catalog.ts';
import { registerAddons } from '../../src/ui/widgets/addon-registry.ts';
import { onePlaceDiagram, placesDiagram, playerDiagram, presentDiagram } from './chart-diagrams.ts';
import { markdownFiles, readMarkdown } from './docs-markdown.ts';

registerAddons(ADDONS);
await loadCatalog('en');
const t = translatorFor('en');

const code = (text: string): string => `\`${text}\``;
const codeList = (texts: readonly string[]): string => texts.map(code).join(', ');

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

function flagRow({ name, short, value, default: fallback, env, description }: Flag): string[] {
  const names = [...(short ? [`-${short}`] : []), value ? `--${name} ${value}` : `--${name}`];
  const defaults = [...(env ? [`$${env}`] : []), ...(fallback ? [fallback] : [])];
  return [codeList(names), defaults.map(code).join(', or else '), description];
}

const commandSection = ({ description, flags }: CommandSpec): string =>
  `${description}\n\n${table(['Flag', 'Default', 'Description'], flags.map(flagRow))}`;

const kubectlFlags = (flags: readonly FlagSpec[]): string =>
  codeList(flags.map(({ name, short }) => (short ? `-${short}/--${name}` : `--${name}`)));

function addOnTable(): string {
  const rows = ADD_ONS.map((name) => {
    const required = readPreset(`standard+${name}`).addOns.filter((other) => other !== name);
    const compatible = withAddOn(ADD_ONS, name);
    const conflicts = ADD_ONS.filter((other) => !compatible.includes(other));
    return [
      code(name),
      t.say({ code: `shell.preset.${name}`, params: {} }),
      codeList(required),
      codeList(conflicts),
    ];
  });
  return table(['Add-on', 'Label on the page', 'Also installs', 'Cannot be combined with'], rows);
}

const LEVEL_HEADINGS: Readonly<Record<SupportLevel, string>> = {
  modelled: 'Modelled',
  noEffect: 'No visible effect here',
  notModelled: 'Not modelled',
};

/** The names at the given levels. A row that has none is left out. */
function supportTable(
  heading: string,
  rows: readonly (readonly [string, SupportRow])[],
  levels: readonly SupportLevel[],
): string {
  const namesIn = (row: SupportRow, level: SupportLevel) => {
    const exceptions = Object.entries(level === 'notModelled' ? (row.exceptValues ?? {}) : {});
    const values = exceptions.flatMap(([name, list]) => list.map((value) => `${name}: ${value}`));
    return codeList([...namesAt(row, level), ...values].sort());
  };
  return table(
    [heading, ...levels.map((level) => LEVEL_HEADINGS[level])],
    rows
      .map(([name, row]) => [code(name), ...levels.map((level) => namesIn(row, level))])
      .filter(([, ...cells]) => cells.some((cell) => cell !== '')),
  );
}

const fieldSupportTable = (): string =>
  supportTable(
    'Type',
    [...FIELD_SUPPORT].map(([name, row]) => [name.slice(name.indexOf('.') + 1), row]),
    SUPPORT_LEVELS.filter((level) => level !== 'modelled'),
  );

/** A link from `page` to the "Left out" section of a README, if it has one. */
export function leftOutLink(readme: string, markdown: string, page: string): string | undefined {
  if (!/^## Left out$/m.test(markdown)) return undefined;
  const title = /^# ([^:\n]*)/m.exec(markdown)?.[1] ?? readme;
  return `[${title}](${posix.relative(posix.dirname(page), readme)}#left-out)`;
}

/** A README belongs to the first area that contains it. */
const AREAS = [
  ['Control plane', 'src/engine/control-plane'],
  ['Nodes', 'src/engine/node'],
  ['Networking', 'src/engine/network'],
  ['Commands', 'src/engine/cli'],
  ['Shell', 'src/engine/shell'],
  ['API types and name resolution', 'src/kube'],
  ['Add-ons', 'src/engine/addons'],
  ['The simulator and its libraries', 'src/engine'],
] as const;

function leftOutIndex(page: string): string {
  const areaOf = (file: string) => AREAS.find(([, folder]) => file.startsWith(`${folder}/`))?.[0];
  const rows = AREAS.map(([area, folder]) => [
    area,
    markdownFiles(folder)
      .filter((file) => file.endsWith('/README.md') && areaOf(file) === area)
      .flatMap((file) => leftOutLink(file, readMarkdown(file), page) ?? [])
      .join(', '),
  ]);
  return table(['Area', 'Known gaps'], rows);
}

const OUTPUT_FLAGS = ['output', 'template', 'allow-missing-template-keys', 'show-managed-fields'];
const WRITE_FLAGS = [...OUTPUT_FLAGS, 'dry-run', 'field-manager'];

/** Flags that many commands share. A group comes before the groups that it contains. */
const FLAG_GROUPS = [
  ['file', ['filename', 'kustomize', 'recursive']],
  ['create', [...WRITE_FLAGS, 'validate', 'save-config']],
  ['write', WRITE_FLAGS],
  ['output', OUTPUT_FLAGS],
] as const;

function groupedFlags(flags: readonly FlagSpec[]): string {
  const groups: string[] = [];
  let rest = flags;
  for (const [group, names] of FLAG_GROUPS) {
    const others = rest.filter(({ name }) => !names.some((member) => member === name));
    if (rest.length - others.length !== names.length) continue;
    groups.push(`*${group}*`);
    rest = others;
  }
  return [...groups, ...(rest.length > 0 ? [kubectlFlags(rest)] : [])].join(', ');
}

function kubectlCommands(): string {
  const commands = COMMANDS.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const allFlags = commands.flatMap(({ flags }) => flags);
  const groups = FLAG_GROUPS.map(([group, names]) => [
    `*${group}*`,
    kubectlFlags(names.flatMap((name) => allFlags.find((flag) => flag.name === name) ?? [])),
  ]);
  return [
    `Every command accepts ${kubectlFlags(GLOBAL_FLAGS)}. A name in italics stands for a group of flags:`,
    table(['Group', 'Flags'], groups),
    table(
      ['Command', 'Flags'],
      commands.map(({ name, flags }) => [code(name), groupedFlags(flags)]),
    ),
  ].join('\n\n');
}

/** `hide:a`, `b`; `with:c` */
function optionList(options: readonly string[]): string {
  const groups = ['hide:', 'with:', 'reached:'].map((prefix) =>
    options
      .filter((one) => one.startsWith(prefix))
      .map((one, i) => (i === 0 ? one : one.slice(prefix.length))),
  );
  return groups.flatMap((group) => codeList(group) || []).join('; ');
}

const sentences = (...parts: readonly string[]): string =>
  parts.flatMap((part) => (part === '' ? [] : part.replace(/\.?$/, '.'))).join(' ');

const formTable = (): string =>
  table(
    ['Form', 'Drawn as', 'Options'],
    FORMS.map(({ name, appliesTo, summary, alsoDraws = '', options, conclusions = [] }) => [
      code(name),
      sentences(summary, `Keys: ${codeList(appliesTo)}`, alsoDraws && `Also draws: ${alsoDraws}`),
      sentences(
        optionList(options),
        conclusions.length > 0 ? `For a prediction: ${optionList(conclusions)}` : '',
      ),
    ]),
  );

const SECTIONS: Readonly<Record<string, (page: string) => string>> = {
  'cli-page': () => commandSection(ROOT_COMMAND),
  'cli-sim': () => commandSection(SIM_COMMAND),
  'cli-diagnose': () => commandSection(DIAGNOSE_COMMAND),
  'cli-serve': () => commandSection(SERVE_COMMAND),
  'cli-figure': () => commandSection(FIGURE_COMMAND),
  'preset-bases': () =>
    table(
      ['Base', 'Label on the page'],
      clusterSizes().map((base) => [code(base), baseLabel(t, base)]),
    ),
  'preset-addons': addOnTable,
  'addon-manifests': () =>
    table(
      ['Add-on', 'Manifest URL'],
      MANIFEST_URLS.map(({ addOn, url }) => [code(addOn), code(url)]),
    ),
  'kubectl-commands': kubectlCommands,
  'kubectl-unsupported': () => `${codeList(Object.keys(UNSUPPORTED_COMMANDS).sort())}.`,
  'shell-commands': () => `${codeList(SHELL_COMMANDS)}.`,
  'field-support': fieldSupportTable,
  'annotation-support': () =>
    supportTable('Prefix', [[INGRESS_NGINX_PREFIX, INGRESS_NGINX_ANNOTATIONS]], SUPPORT_LEVELS),
  'stored-only-kinds': () => `${codeList([...STORED_ONLY_KINDS])}.`,
  forms: formTable,
  places: placesDiagram,
  'one-place': onePlaceDiagram,
  present: presentDiagram,
  player: playerDiagram,
  'left-out': leftOutIndex,
};

/** Returns the page with all its generated sections up to date. */
export function regenerate(page: string, markdown: string): string {
  const section = /^<!-- generated: (\S+) -->$([\s\S]*?^<!-- end generated -->)?/gm;
  return markdown.replaceAll(section, (_, name: string, body?: string) => {
    const generate = SECTIONS[name];
    if (generate === undefined)
      throw new Error(`${page}: unknown section "${name}"; use one of ${Object.keys(SECTIONS).join(', ')}.`);
    if (body === undefined || body.includes('<!-- generated:'))
      throw new Error(`${page}: the section "${name}" has no <!-- end generated --> line.`);
    return `<!-- generated: ${name} -->\n\n${generate(page)}\n\n<!-- end generated -->`;
  });
}
