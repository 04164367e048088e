/** `helm list` and `helm history`. */
import { compileRegexp } from '../../../../../base/go/regexp.ts';
import { matchesLabels, parseSelector } from '../../../../../kube/notation/labels.ts';
import { raise } from '../../results.ts';
import type { Step } from '../../types.ts';
import { HelmError } from '../errors.ts';
import { formatOf, printAs, printRows } from '../output.ts';
import { checkReachable } from '../releases/client.ts';
import { type Release, timeAs } from '../releases/release.ts';
import { historyOf, isValidName, listReleases, notFound } from '../releases/storage.ts';
import { ANSIC, GO_DEFAULT, RFC3339_NANO } from '../render/times.ts';
import { prefixed, type Run } from '../run.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];

const chartColumns = ({ info, chart: { metadata } }: Release) => ({
  status: info.status,
  chart: `${metadata.name}-${metadata.version}`,
  app_version: metadata.appVersion ?? '',
});

function chosen({ line }: Run, all: readonly Release[]): readonly Release[] {
  const [filter, selector] = [compileRegexp(line.value('filter')), parseSelector(line.value('selector'))];
  if ('error' in filter) throw new HelmError(filter.error);
  if (typeof selector === 'string') throw new HelmError(selector);
  const states = STATES.filter((state) => line.isOn(state));
  const latest = new Map(all.map((one) => [`${one.namespace}/${one.name}`, one]));
  const keyOf = ({ name, info }: Release) =>
    line.isOn('date') ? timeAs(info.last_deployed, '2006-01-02 15:04:05.000') : name;
  const found = (states.join() === 'superseded' ? all : [...latest.values()])
    .filter(({ info }) => states.length === 0 || states.some((state) => info.status.startsWith(state)))
    .filter(({ name, labels }) => filter.test(name) && matchesLabels(selector, labels))
    .sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
  return (line.isOn('reverse') ? found.toReversed() : found)
    .slice(line.integer('offset'))
    .slice(0, line.integer('max', 256) || undefined);
}

export function* list(run: Run): Step<void> {
  const { line } = run;
  yield* checkReachable();
  const releases = chosen(
    run,
    yield* prefixed('list: failed to list', listReleases(line.isOn('all-namespaces') ? '' : run.namespace)),
  );
  const names = releases.map(({ name }) => name);
  if (line.isOn('short')) return yield* printAs(run, names, () => names.map((name) => `${name}\n`).join(''));
  const rows = releases.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: timeAs(release.info.last_deployed, line.value('time-format') || GO_DEFAULT),
    ...chartColumns(release),
  }));
  yield* printRows(run, ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'], rows);
}

export function* history(run: Run): Step<void> {
  const [name = ''] = run.line.args;
  yield* checkReachable();
  if (!isValidName(name))
    throw new HelmError(raise({ kind: 'invalid-name' }, `release name is invalid: ${name}`));
  const releases = yield* historyOf(run, name);
  if (releases.length === 0) throw new HelmError(notFound());
  const rows = releases.slice(-run.line.integer('max', 256)).map((release) => ({
    revision: release.version,
    updated: timeAs(release.info.last_deployed, formatOf(run) === 'table' ? ANSIC : RFC3339_NANO),
    ...chartColumns(release),
    description: release.info.description,
  }));
  yield* printRows(run, ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'], rows);
}
