/** Helm's list of chart repositories, with the one that the command adds, uses or misses. */
import { ownValue } from '../../../base/lookup.ts';
import type { ChartRepository } from '../../../protocol/local-fact.ts';
import type { Translate } from '../../kit/i18n.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import { firstOf } from '../parts/typed.ts';
import { filledSheet } from './boxes.ts';
import { blockedUrlOf } from './limit-view.ts';
import { type Chip, chipSheet, type Look, type Row, tableBox } from './table.ts';
import { type LocalRun, type Remote, UNSUPPORTED, type View, type ViewFinder } from './view.ts';

const NO_REPOSITORY = /repo (\S+) not found|no repo named "(.*)" found|no repositories found matching '(.*)'/;
const NO_CHART = /chart "(.*)" matching .* not found in (\S+) index/;

const rowOf = ({ name, url }: Pick<ChartRepository, 'name' | 'url'>, look: Look, note?: string): Row => ({
  cells: [{ text: name }, ...(url === '' ? [] : [{ text: url }])],
  look,
  note,
});

const drawingOf =
  (rows: readonly Row[], t: Translate): View['draw'] =>
  (scale, width, height) =>
    filledSheet('file', t('replay.local.repositories'), scale, { width, height }, (inner, room) =>
      tableBox(['', ''], rows, t, scale, inner, room),
    );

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
  const listWith = (last: Row) => drawingOf([...all.map((one) => rowOf(one, 'plain')), last], t);
  const [added = '', address = ''] = fact.args;
  const blocked = blockedUrlOf(error);
  if (blocked !== undefined && fact.command === 'helm repo add')
    return {
      what: 'local.repoBlocked',
      why: 'local.repoBlocked',
      isLimit: true,
      remote: { urls: [blocked], contents: [], state: 'blocked' },
      draw: listWith(rowOf({ name: added, url: address }, 'limit', t('replay.local.notAdded'))),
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
        ? rowOf({ name, url: '' }, 'missing', t('replay.local.absent'))
        : rowOf({ name, url }, 'limit', t('replay.local.neverAdded')),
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

/** The part of a chart that Helm prints or checks. */
export const chartView: ViewFinder = ({ fact: { command, args }, lines, t }) => {
  const [, verb, section = ''] = /^helm (show|lint) ?(\w*)/.exec(command) ?? [];
  if (verb === undefined || lines.length === 0) return undefined;
  const shown = ownValue(CHART_FILES, section);
  const chips = [...new Set(['Chart.yaml', 'values.yaml', 'templates/', shown ?? 'Chart.yaml'])].map(
    (text): Chip => ({
      text,
      symbol: text.endsWith('/') ? 'folder' : 'file',
      look: text === shown ? 'active' : 'plain',
    }),
  );
  const draw = chipSheet('folder', t('replay.local.chartName', { chart: args[0] ?? '.' }), chips, t);
  return {
    what: verb === 'show' ? 'local.chart' : 'local.lint',
    why: verb === 'show' ? 'local.chart' : 'local.chartFiles',
    draw,
  };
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
      ? rowOf(one, one === added ? 'added' : 'plain')
      : rowOf(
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
    draw: drawingOf([...rows, ...removed.map((one) => rowOf(one, 'removed', t('replay.local.removed')))], t),
  };
};
