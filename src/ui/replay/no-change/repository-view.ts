/** Helm's list of chart repositories, with the one that the command adds, uses or misses. */
import { ownValue } from '../../../base/lookup.ts';
import type { ChartRepository } from '../../../protocol/local-fact.ts';
import type { Translate } from '../../kit/i18n.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import { firstOf } from '../parts/typed.ts';
import { blockedUrlOf } from './limit-view.ts';
import { type Chip, chipSheet, type Look, type Row, rowOf, tableSheet } from './table.ts';
import { type LocalRun, type Remote, UNSUPPORTED, type View, type ViewFinder } from './view.ts';

const NO_REPOSITORY = /repo (\S+) not found|no repo named "(.*)" found|no repositories found matching '(.*)'/;
const NO_CHART = /chart "(.*)" matching .* not found in (\S+) index/;

const entryOf = ({ name, url }: Pick<ChartRepository, 'name' | 'url'>, look: Look, note?: string): Row =>
  rowOf(look, note, ...[name, url].filter(Boolean));

const drawingOf = (rows: readonly Row[], t: Translate): View['draw'] =>
  tableSheet('file', t('replay.local.repositories'), rows, t);

/** The URL of an earlier `helm repo add` of this name that the model could not download. */
function blockedEarlier({ command: { trace, prompt } }: LocalRun, name: string): string | undefined {
  return commandsIn(trace.logsOf(prompt.source, prompt.atUs)).findLast(
    ({ exit, output }) =>
      exit?.local?.command === 'helm repo add' &&
      exit.local.args[0] === name &&
      output.some(({ text }) => blockedUrlOf(text) !== undefined),
  )?.exit?.local?.args[1];
}

const chartsOf = ({ charts, chartCount }: ChartRepository): readonly string[] => [
  ...charts,
  ...(chartCount > charts.length ? [`+${chartCount - charts.length}`] : []),
];

function noChartOf({ error, t }: LocalRun, all: readonly ChartRepository[]): View | undefined {
  const [, chart = '', owner] = NO_CHART.exec(error) ?? [];
  const repository = all.find(({ name }) => name === owner);
  if (repository === undefined) return undefined;
  const isLimit = UNSUPPORTED.test(error);
  const chips: readonly Chip[] = [
    { text: chart, look: isLimit ? 'limit' : 'missing' },
    ...chartsOf(repository).map((text) => ({ text })),
  ];
  return {
    what: 'local.noChart',
    why: isLimit ? 'local.builtIn' : 'local.noChart',
    params: { name: chart },
    culprit: chart,
    isLimit,
    draw: chipSheet('file', t('replay.local.indexOf', { name: repository.name }), chips, t),
  };
}

function failureOf(run: LocalRun, all: readonly ChartRepository[]): View | undefined {
  const { fact, error, t } = run;
  const listWith = (last: Row) => drawingOf([...all.map((one) => entryOf(one, 'plain')), last], t);
  const [added = '', address = ''] = fact.args;
  const blocked = blockedUrlOf(error);
  if (blocked !== undefined && fact.command === 'helm repo add')
    return {
      what: 'local.repoBlocked',
      why: 'local.repoBlocked',
      isLimit: true,
      remote: { urls: [blocked], contents: [], state: 'blocked' },
      draw: listWith(entryOf({ name: added, url: address }, 'limit', t('replay.local.notAdded'))),
    };
  const name = NO_REPOSITORY.exec(error)?.slice(1).find(Boolean);
  if (name === undefined) return undefined;
  const url = blockedEarlier(run, name);
  return {
    what: 'local.noRepo',
    why: url === undefined ? 'local.noRepo' : 'local.neverAdded',
    params: { name },
    culprit: name,
    isLimit: url !== undefined,
    draw: listWith(
      url === undefined
        ? entryOf({ name, url: '' }, 'missing', t('replay.local.absent'))
        : entryOf({ name, url }, 'limit', t('replay.local.neverAdded')),
    ),
  };
}

/** The model has no server for its own repository, nor for one that it replaces with that. */
const remoteOf = (sources: readonly ChartRepository[], notice: string): Remote => ({
  urls: sources.map(({ url }) => `${url.replace(/\/$/, '')}/index.yaml`),
  contents: [...new Set(sources.flatMap(chartsOf))],
  state: sources.every(({ url }) => url.includes('orrery.example')) || notice !== '' ? 'builtIn' : 'fetched',
});

const CHART_FILES = {
  chart: 'Chart.yaml',
  values: 'values.yaml',
  readme: 'README.md',
  crds: 'crds/',
} as const;

const CHART_CAPTIONS = { show: 'local.chart', lint: 'local.lint', dependency: 'local.dependency' } as const;

/** The part of a chart that Helm prints or checks. */
export const chartView: ViewFinder = ({ fact: { command, args }, lines, error, t }) => {
  const [, verb = '', section = ''] = command.split(' ');
  const what = ownValue(CHART_CAPTIONS, verb);
  if (what === undefined || (lines.length === 0 && error !== '')) return undefined;
  const shown = verb === 'dependency' ? 'Chart.yaml' : ownValue(CHART_FILES, section);
  const hasError = (name: string) => lines.some(({ text }) => text.startsWith(`[ERROR] ${name}`));
  const chips = [...new Set(['Chart.yaml', 'values.yaml', 'templates/', shown ?? 'Chart.yaml'])].map(
    (text): Chip => ({
      text,
      symbol: text.endsWith('/') ? 'folder' : 'file',
      look: verb === 'lint' ? (hasError(text) ? 'missing' : 'added') : text === shown ? 'active' : 'plain',
    }),
  );
  const isEmpty = verb === 'dependency' && lines.length === 0;
  const all = isEmpty ? chips.toSpliced(1, 2, { text: 'dependencies: []' }) : chips;
  const draw = chipSheet('folder', t('replay.local.chartName', { chart: args[0] ?? '.' }), all, t);
  return { what: isEmpty ? 'local.noDependency' : what, why: what, draw };
};

export const repositoryView: ViewFinder = (run) => {
  const { fact, error, notice, t } = run;
  if (fact.repositories === undefined) return undefined;
  const { before, after } = fact.repositories;
  if (error !== '') return failureOf(run, after) ?? noChartOf(run, after);
  if (!/^helm (?:repo|search) /.test(fact.command)) return undefined;
  const isIn = (list: readonly ChartRepository[], { name, url }: ChartRepository) =>
    list.some((one) => one.name === name && one.url === url);
  const added = after.find((one) => !isIn(before, one));
  const removed = before.filter((one) => !isIn(after, one));
  const isUpdate = fact.command === 'helm repo update';
  const sources = after.filter((one) => one === added || (isUpdate && one.chartCount > 0));
  const rows = after.map((one) =>
    one.chartCount === 0
      ? entryOf(one, one === added ? 'added' : 'plain')
      : entryOf(
          one,
          one === added || isUpdate ? 'added' : 'active',
          t('replay.local.charts', { n: one.chartCount }),
        ),
  );
  const what = firstOf<View['what']>(
    [
      [added !== undefined, 'local.repoAdded'],
      [removed.length > 0, 'local.repoRemoved'],
      [isUpdate, 'local.repoUpdated'],
      [fact.command === 'helm search repo', 'local.search'],
    ],
    'local.repo',
  );
  return {
    what,
    why: what === 'local.search' ? what : 'local.repo',
    params: { name: (added ?? removed[0])?.name ?? '' },
    remote: sources.length > 0 ? remoteOf(sources, notice) : undefined,
    draw: drawingOf(
      [...rows, ...removed.map((one) => entryOf(one, 'removed', t('replay.local.removed')))],
      t,
    ),
  };
};
