/** The files that a command has written, and the folder in which it has missed one. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { ownValue } from '../../../base/lookup.ts';
import { factsOf } from '../../../protocol/cited-text.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import type { ChangedFile } from '../../../protocol/local-fact.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import { abbreviateHome, HOME } from '../../../protocol/terminal.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { column } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped } from '../../shapes/basics.ts';
import type { Run } from '../command/runs.ts';
import { firstOf } from '../parts/first-of.ts';
import { outputBox } from '../parts/terminal.ts';
import { clusterAt } from '../parts/places.ts';
import { formatOf } from '../parts/processing.ts';
import { argumentsBox, type PrintedLine, printedLinesOf, renderedLinesOf } from './arguments.ts';
import { documentBox, filledSheet } from './boxes.ts';
import { documentOf } from './document.ts';
import { shellStateAt } from './local-effects.ts';
import { type Chip, chipsBox, type Row, rowOf, tableBox, tableSheet } from './table.ts';
import { nearestTo } from './usage-view.ts';
import { DONE_AT, type LocalRun, type View, type ViewFinder } from './view.ts';

const CHART_PARTS = {
  'Chart.yaml': 'chart',
  'values.yaml': 'values',
  'templates/': 'templates',
  'charts/': 'charts',
} as const;

const isAbsolute = (path: string): boolean => /^[/~]/.test(path);

function partsOf(path: string, cwd: string): readonly string[] {
  const parts: string[] = [];
  for (const part of (isAbsolute(path) ? path.replace(/^~/, HOME) : `${cwd}/${path}`).split('/'))
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return parts;
}

/** A tool may report the absolute path of its argument. */
function typedPathOf({ typed }: Run, path: string, cwd: string): string {
  const isSame = (word: string) => partsOf(word, cwd).join('/') === partsOf(path, cwd).join('/');
  return typed.slice(1).find(isSame) ?? path;
}

export const missingFileView: ViewFinder = ({ command, run, error, t }) => {
  const { path = '', isChart = false, isKubeconfig = false } = resultOf(run, 'missing-file') ?? {};
  if (path === '' || error === '' || run.caller === 'ssh') return undefined;
  const { atUs } = command.exit ?? command.prompt;
  const { cwd, files } = shellStateAt(command, atUs);
  const parts = partsOf(path, cwd);
  const folderAt = (depth: number) => ['', ...parts.slice(0, depth), ''].join('/');
  const depth = Math.max(
    0,
    parts.findLastIndex((_, i) => folderAt(i) in files),
  );
  const [folder, absent] = [folderAt(depth), parts.slice(depth).join('/')];
  const names = Object.keys(files)
    .filter((one) => one.startsWith(folder))
    .map((one) => one.slice(folder.length))
    .filter((name) => /^[^./][^/]*\/?$/.test(name));
  const name = absent + (path.endsWith('/') ? '/' : '');
  const chips = nearestTo(absent, names).map(
    (chip): Chip => ({ ...chip, symbol: chip.text.endsWith('/') ? 'folder' : 'file' }),
  );
  const title = t(folder === `${cwd}/` ? 'replay.local.cwd' : 'replay.local.folder', {
    path: abbreviateHome(folder),
  });
  const typed = typedPathOf(run, path, cwd);
  return {
    what: 'local.noFile',
    why: firstOf<View['why']>(
      [
        [isChart, 'local.noChartPath'],
        [isKubeconfig, 'local.noKubeconfigFile'],
        [isAbsolute(typed), 'local.noAbsolutePath'],
      ],
      'local.noFile',
    ),
    culprit: typed,
    evidence: stateOf(KUBECTL, atUs),
    draw: (scale, width, height) =>
      filledSheet('folder', title, scale, { width, height }, (inner, room) => {
        const rows = [rowOf('missing', t('replay.local.absent'), name)];
        const missing = tableBox([''], rows, t, scale, inner, room);
        const label = clipped(
          t(names.length > 0 ? 'replay.local.present' : 'replay.local.empty'),
          scale.label,
          inner,
          'var(--t2)',
        );
        const rest = room - missing.height - label.height - 2 * scale.gap;
        return column(
          { gap: scale.gap },
          missing,
          label,
          names.length > 0 && chipsBox(chips, t, scale, inner, Math.min(rest, scale.subject * 4.5)),
        );
      }),
  };
};

/** The parser counts lines within a document, so a line is marked only in a file that has one. */
export const syntaxView: ViewFinder = ({ fact: { inputs = [] }, run }) => {
  const { path, line: number = Number.NaN } = resultOf(run, 'bad-manifest') ?? {};
  const input = inputs.find((one) => one.lines.length > 0 && one.path === path);
  if (!input || !(number <= input.lines.length) || input.lines.includes('---')) return undefined;
  const lines = input.lines.map((text, i) => ({
    path: String(i),
    indent: 0,
    text: `${String(i + 1).padEnd(3)}${text}`.replaceAll(' ', '\u00a0'),
    isMarked: i + 1 === number,
  }));
  return {
    what: 'local.syntax',
    why: 'local.syntax',
    draw: (scale, width, height) => documentBox(input.path, lines, scale, width, height),
  };
};

export const kustomizeView: ViewFinder = ({ run: { command }, lines, t }) => {
  const printed = command === 'kubectl kustomize' ? renderedLinesOf(lines, 'kustomization.yaml') : [];
  if (printed.length === 0) return undefined;
  const titles = [t('replay.local.builtFrom'), t('replay.local.printed')] as const;
  const draw: View['draw'] = (scale, width, height) =>
    argumentsBox(printed, titles, false, scale, width, height);
  return { what: 'local.kustomize', why: 'local.kustomize', hasOutput: true, culprit: '', draw };
};

/** The selector or the image that the client has copied from the record that it read. */
function copyOf({ command: { trace, exchanges, prompt }, t }: LocalRun, printed: readonly PrintedLine[]) {
  const cluster = clusterAt(trace, prompt.atUs);
  const subjects = exchanges.flatMap(({ allCalls }) => allCalls.map(({ request }) => request.subject));
  const subject = subjects.find((one) => cluster.get(one)) ?? '';
  const object = cluster.get(subject);
  const stored = documentOf(object, object?.kind);
  const sourcesOf = (line: PrintedLine) => stored.filter(({ text }) => text === line.text.replace(/^- /, ''));
  const line = printed.find(
    (one, i) =>
      one.argument === undefined &&
      (printed[i - 1]?.text === 'selector:' ? /: ./ : /^(?:- )?image: /).test(one.text) &&
      sourcesOf(one).length > 0,
  );
  if (!object || !line) return undefined;
  const [, key = '', value = ''] = /^(?:- )?(.*?): (.*)/.exec(line.text) ?? [];
  const name = sourcesOf(line).some(({ path }) => path.includes('.selector.'))
    ? 'selector'
    : t('replay.read.label');
  const copied = key === 'image' ? { name: key, value } : { name, value: `${key}=${value}` };
  const marked = { ...line, origin: cluster.colourOf(object) };
  return {
    copied,
    variables: factsOf({ kind: object.kind, field: copied.name }, cluster.evidenceOf(subject)),
    lines: printed.with(printed.indexOf(line), marked),
  };
}

/** The objects that the command prints or saves instead of sending them, joined to what they come from. */
export const generatedView: ViewFinder = (local) => {
  const { fact, run, lines, error, t } = local;
  const file = fact.files.find((one) => lines.length === 0 && one.lines.length > 0);
  const source = file?.lines.map((text) => ({ text })) ?? lines;
  const isHelm = /^helm (?:template|install|upgrade)$/.test(run.command);
  const isGenerated = run.purpose === 'write' && formatOf(run) === 'yaml';
  const printed = isHelm ? renderedLinesOf(source) : printedLinesOf(run, isGenerated ? source : []);
  if (error !== '' || printed.length === 0) return undefined;
  const titles = [
    t(isHelm ? 'replay.local.templates' : 'replay.local.arguments'),
    file ? abbreviateHome(file.path) : t('replay.local.printed'),
  ] as const;
  const name = run.command === 'helm template' ? 'local.template' : 'local.dryRun';
  const isSecret = printed.some(({ note }) => note !== undefined);
  const copy = copyOf(local, printed);
  return {
    ...(copy && { copied: copy.copied, variables: copy.variables }),
    what: file && !isHelm ? 'local.saved' : name,
    why: firstOf<View['why']>(
      [
        [isSecret, 'local.encoded'],
        [copy !== undefined, 'local.copied'],
        [file !== undefined, 'local.files'],
      ],
      name,
    ),
    hasOutput: true,
    showsReads: true,
    draw: (scale, width, height) =>
      argumentsBox(copy?.lines ?? printed, titles, file !== undefined, scale, width, height),
  };
};

/** One row for each entry of the folder that has all the files. */
function listingOf(
  files: readonly ChangedFile[],
  overwrites: boolean,
  t: Translate,
): readonly [string, readonly Row[]] {
  const [first = ''] = files.map(({ path }) => path);
  const folders = [...first.matchAll(/\/(?=.)/g)].map(({ index }) => first.slice(0, index + 1));
  const inner = files.filter(
    ({ path }) =>
      !files.some((other) => other.path !== path && other.path.startsWith(path) && path.endsWith('/')),
  );
  const folder =
    [...folders, first].findLast(
      (one) => one.endsWith('/') && inner.every(({ path }) => path.startsWith(one) && path !== one),
    ) ?? '/';
  const entries = groupBy(inner, ({ path }) => /^[^/]*\/?/.exec(path.slice(folder.length))?.[0] ?? '');
  const isChart = entries.has('Chart.yaml');
  const rows = [...entries]
    .filter(([name]) => !isChart || !name.startsWith('.'))
    .map(([name, [{ change } = { change: 'created' as const }]]): Row => {
      const part = isChart ? ownValue(CHART_PARTS, name) : undefined;
      const look = change === 'removed' ? 'removed' : isChart && !part ? 'plain' : 'added';
      const note = t(part ? `replay.local.part.${part}` : `replay.local.${change}`);
      if (!overwrites || change !== 'changed') return rowOf(look, note, name);
      return rowOf('replaced', `${note} · ${t('replay.local.overwritten')}`, name);
    });
  return [abbreviateHome(folder), rows];
}

export const filesView: ViewFinder = ({ run: { command }, fact: { files }, lines: output, error, t }) => {
  const [first] = files;
  if (first === undefined || error !== '') return undefined;
  const [folder, rows] = listingOf(files, command === 'helm create', t);
  const lines = first.lines.map((text) => ({ text }));
  const title = `${abbreviateHome(first.path)} (${t(`replay.local.${first.change}`)})`;
  const draw: View['draw'] = (scale, width, height) =>
    files.length === 1 && lines.length > 0
      ? filledSheet('file', title, scale, { width, height }, (inner, room) =>
          outputBox({ lines, t }, scale, { width: inner, height: room, cue: DONE_AT }),
        )
      : tableSheet('folder', t('replay.local.folder', { path: folder }), rows, t)(scale, width, height);
  const name = /^helm (?:create|pull|package|dependency)/.test(command) ? 'local.chartFiles' : 'local.files';
  return { what: name, why: name, hasOutput: lines.length > 0 && output.length === 0, draw };
};
