/** `helm create`, `package`, `pull` and `show`. */
import { quote } from '../../../../../base/go/quote.ts';
import { absolute } from '../../../../os/files/paths.ts';
import { listLocalFiles, readLocalFile } from '../../local-files.ts';
import { missingFile } from '../../results.ts';
import { print, printExact } from '../../script.ts';
import type { Step } from '../../types.ts';
import { pack, unpack } from '../charts/archive.ts';
import { type Chart, crdsOf, loadChart, missingDependencies } from '../charts/chart.ts';
import { baseName } from '../charts/glob.ts';
import { parseVersion } from '../charts/semver.ts';
import { starterChart } from '../charts/starter.ts';
import { HelmError } from '../errors.ts';
import { fetchChart, locateChart, readChartDirectory } from '../repositories/locate.ts';
import { epochUsOf, type Run, writeFiles } from '../run.ts';
import { yamlText } from '../values/values.ts';
import { saveDependencies } from './dependency.ts';

export function* create(run: Run): Step<void> {
  const [path = ''] = run.line.args;
  const name = baseName(path.replace(/\/+$/, ''));
  yield* print(`Creating ${path}`);
  if (!/^[\w.-]{1,250}$/.test(name))
    throw new HelmError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
  const files = [...starterChart(name)].map(([file, text]) => [`${path}/${file}`, text] as const);
  for (const [file] of files)
    if (readLocalFile(run.shell, file) !== undefined)
      run.warn(`WARNING: File ${quote(absolute(file, run.shell.cwd))} already exists. Overwriting.`);
  yield* writeFiles(run, [...files, [`${path}/charts`, null]]);
}

function* packageOne(run: Run, path: string): Step<void> {
  const { line, shell } = run;
  const files = line.isOn('dependency-update')
    ? yield* saveDependencies(run, path)
    : readChartDirectory(run, path);
  if (files === undefined) throw new HelmError(missingFile(path, `stat ${path}: no such file or directory`));
  const chart = loadChart(files);
  const missing = missingDependencies(chart);
  if (missing.length > 0)
    throw new HelmError(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
  const version = line.value('version') || chart.metadata.version;
  if (parseVersion(version) === undefined) throw new HelmError('invalid semantic version');
  const metadata = {
    ...chart.metadata,
    version,
    appVersion: line.value('app-version') || chart.metadata.appVersion,
  };
  const file = `${metadata.name}-${version}.tgz`;
  const target = `${(line.value('destination') || shell.cwd).replace(/\/$/, '')}/${file}`;
  const archive = pack(
    metadata.name,
    new Map(files).set('Chart.yaml', yamlText(metadata)),
    Math.floor(epochUsOf(run) / 1_000_000),
  );
  yield* writeFiles(run, [[target, archive]]);
  yield* print(`Successfully packaged chart and saved it to: ${target}`);
}

export function* packageCharts(run: Run): Step<void> {
  for (const path of run.line.args) yield* packageOne(run, path);
}

export function* pull(run: Run): Step<void> {
  const { line, shell } = run;
  const destination = absolute(line.value('destination') || '.', shell.cwd);
  for (const reference of line.args) {
    const archive = yield* fetchChart(run, reference);
    const { metadata, raw } = loadChart(unpack(archive));
    if (!line.isOn('untar')) {
      yield* writeFiles(run, [[`${destination}/${metadata.name}-${metadata.version}.tgz`, archive]]);
      continue;
    }
    const directory = absolute(`${line.value('untardir') || '.'}/${metadata.name}`, destination);
    if (listLocalFiles(shell, directory, false) !== undefined)
      throw new HelmError(`failed to untar: a file or directory with the name ${directory} already exists`);
    yield* writeFiles(
      run,
      [...raw].map(([path, text]) => [`${directory}/${path}`, text]),
    );
  }
}

const fileWhere = ({ raw }: Chart, pattern: RegExp) =>
  [...raw].flatMap(([path, text]) => (pattern.test(path) ? `${text}\n` : []));

const SECTIONS = {
  chart: ({ metadata }: Chart) => [`${yamlText(metadata)}\n`],
  values: (chart: Chart) => fileWhere(chart, /^values\.yaml$/),
  readme: (chart: Chart) => fileWhere(chart, /^readme(?:\.md|\.txt)?$/i),
};

export const show = (sections: readonly (keyof typeof SECTIONS)[], showsCrds = false) =>
  function* (run: Run): Step<void> {
    const chart = loadChart(yield* locateChart(run, run.line.args[0] ?? ''));
    const crds = showsCrds ? crdsOf(chart).map(({ text }) => `---\n${text.replace(/^---\n/, '')}\n`) : [];
    yield* printExact(sections.flatMap((section) => SECTIONS[section](chart)).join('---\n') + crds.join(''));
  };
