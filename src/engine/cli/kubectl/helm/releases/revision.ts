/** Renders a chart into a new revision of a release. Models renderResources of pkg/action. */
import { quote } from '../../../../../base/go/quote.ts';
import { LIMITS } from '../../../../../base/limits.ts';
import { ownValue } from '../../../../../base/lookup.ts';
import type { Step } from '../../types.ts';
import { type Chart, SCHEMA_FILE, type SourceFile } from '../charts/chart.ts';
import { isInRange } from '../charts/semver.ts';
import { HelmError, messageOf, notSimulated } from '../errors.ts';
import { type Capabilities, plainVersion } from '../render/capabilities.ts';
import { type LookupArguments, renderChart, type RenderOptions } from '../render/engine.ts';
import { type Sorted, sortManifests, withSource } from '../render/manifests.ts';
import { epochUsOf, type Run } from '../run.ts';
import { coalesceValues } from '../values/coalesce.ts';
import { schemaProblems } from '../values/schema.ts';
import { copyValue, type Dict, isDict, toPlain } from '../values/values.ts';
import { find, resourceOf } from './client.ts';
import { timestampOf } from './hooks.ts';
import { type Release, storedChart } from './release.ts';
import { customLabels, SYSTEM_LABELS } from './storage.ts';

export interface Draft {
  readonly release: RenderOptions['release'];
  /** With its dependencies resolved. */
  readonly chart: Chart;
  readonly supplied: Dict;
  readonly capabilities: Capabilities;
  /** Whether `lookup` asks the cluster. */
  readonly looksUp: boolean;
}

/** An error in the templates. `files` is their output, if they have any. */
export class RenderError extends HelmError {
  readonly files: readonly SourceFile[];

  constructor(message: string, files: readonly SourceFile[] = []) {
    super(message);
    this.files = files;
  }
}

function schemaErrors({ metadata, raw, subcharts }: Chart, values: Dict): string {
  const schema = raw.get(SCHEMA_FILE);
  const problems = schema === undefined ? [] : schemaProblems(toPlain(values), schema);
  const inner = subcharts.map((subchart) => {
    const own = ownValue(values, subchart.metadata.name);
    return isDict(own) ? schemaErrors(subchart, own) : '';
  });
  return (problems.length === 0 ? '' : `${metadata.name}:\n${problems.join('\n')}\n`) + inner.join('');
}

export function checkedValues(run: Run, chart: Chart, supplied: Dict): Dict {
  const values = coalesceValues(chart, supplied, { warn: run.warn });
  const errors = run.line.isOn('skip-schema-validation') ? '' : schemaErrors(chart, values);
  if (errors !== '')
    throw new HelmError(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${errors}`,
    );
  return values;
}

export const renderOptions = (
  run: Run,
  { release, capabilities }: Pick<Draft, 'release' | 'capabilities'>,
): RenderOptions => ({
  release,
  capabilities,
  seed: run.shell.seed ?? 0,
  nowEpochUs: epochUsOf(run),
  warn: run.warn,
  budget: { steps: 0, depth: 0, stepsMax: LIMITS.helmTemplateSteps },
});

function* lookUp(run: Run, [apiVersion, kind, namespace, name]: LookupArguments): Step<unknown> {
  const resource = yield* resourceOf(run, apiVersion, kind);
  if (resource === undefined)
    return `unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}: the server could not find the requested resource`;
  try {
    return yield* find({ resource, namespace, name });
  } catch (error) {
    return messageOf(error);
  }
}

const LOOKUP_ROUNDS_MAX = 50;

/** A template cannot wait. It sees nothing at first, and runs again if a lookup then finds something. */
function* renderFiles(run: Run, draft: Draft, values: Dict): Step<readonly SourceFile[]> {
  const options = renderOptions(run, draft);
  const known = new Map<string, unknown>();
  for (let round = 1; ; round += 1) {
    const wanted = new Map<string, LookupArguments>();
    const lookup = (...args: LookupArguments) => {
      const key = JSON.stringify(args);
      if (draft.looksUp && !known.has(key)) wanted.set(key, args);
      return known.get(key);
    };
    let result: readonly SourceFile[] | string;
    try {
      result = renderChart(draft.chart, copyValue(values), { ...options, lookup });
    } catch (error) {
      result = messageOf(error);
    }
    for (const [key, args] of wanted) known.set(key, yield* lookUp(run, args));
    if (round > LOOKUP_ROUNDS_MAX) throw notSimulated(`a chain of more than ${LOOKUP_ROUNDS_MAX} lookups`);
    if ([...wanted.keys()].some((key) => known.get(key) !== undefined)) continue;
    if (typeof result === 'string') throw new RenderError(result);
    return result;
  }
}

export interface Rendered extends Sorted {
  readonly notes: string;
}

export function* render(run: Run, draft: Draft): Step<Rendered> {
  const { name, kubeVersion: wanted } = draft.chart.metadata;
  const { kubeVersion } = draft.capabilities;
  const values = checkedValues(run, draft.chart, draft.supplied);
  if (wanted !== undefined && !isInRange(wanted, plainVersion(kubeVersion)))
    throw new RenderError(
      `chart requires kubeVersion: ${wanted} which is incompatible with Kubernetes ${kubeVersion}`,
    );
  const files = yield* renderFiles(run, draft, values);
  const isNotes = ({ path }: SourceFile) => path.endsWith('NOTES.txt');
  const notes = files.filter((file) =>
    run.line.isOn('render-subchart-notes') ? isNotes(file) : file.path === `${name}/templates/NOTES.txt`,
  );
  const manifests = files.filter((file) => !isNotes(file));
  try {
    return { ...sortManifests(manifests, run.warn), notes: notes.map(({ text }) => text).join('\n') };
  } catch (error) {
    throw new RenderError(messageOf(error), manifests);
  }
}

/** `--labels a=b`. The value `null` removes a label. */
function labelsOf({ line }: Run, previous: Release['labels'] = {}): Release['labels'] {
  const given = line.list('labels').map((pair) => {
    if (!pair.includes('='))
      throw new HelmError(
        `invalid argument ${quote(pair)} for "-l, --labels" flag: ${pair} must be formatted as key=value`,
      );
    return [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const;
  });
  if (given.some(([key]) => SYSTEM_LABELS.includes(key)))
    throw new HelmError(
      `user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS.join(' ')}]`,
    );
  const all = new Map([...Object.entries(customLabels(previous)), ...given]);
  return Object.fromEntries([...all].filter(([, value]) => value !== 'null'));
}

/** `--server-side`, whose default `auto` keeps the method of an earlier revision. */
export function applyMethodOf({ line }: Run, previous?: Release): string {
  const mode = line.value('server-side') || 'auto';
  if (previous === undefined) return mode === 'auto' || line.isOn('server-side') ? 'ssa' : 'csa';
  if (!['auto', 'true', 'false'].includes(mode))
    throw new HelmError(`invalid/unknown release server-side apply method: ${mode}`);
  return mode === 'true' || (mode === 'auto' && previous.apply_method === 'ssa') ? 'ssa' : 'csa';
}

export function newRevision(
  run: Run,
  { release, chart, supplied }: Draft,
  { documents, hooks, notes }: Rendered,
  last?: Release,
): Release {
  const now = timestampOf(run);
  const [status, description] = last
    ? ['pending-upgrade', 'Preparing upgrade']
    : ['pending-install', 'Initial install underway'];
  const shown = documents.map((one) =>
    one.kind === 'Secret' && run.line.isOn('hide-secret')
      ? { ...one, text: '# HIDDEN: The Secret output has been suppressed' }
      : one,
  );
  return {
    name: release.name,
    info: {
      first_deployed: last?.info.first_deployed ?? now,
      last_deployed: now,
      description,
      status,
      notes: notes || undefined,
    },
    chart: storedChart(chart),
    ...(Object.keys(supplied).length > 0 && { config: toPlain(supplied) }),
    manifest: shown.map(withSource).join(''),
    ...(hooks.length > 0 && { hooks }),
    version: release.revision,
    namespace: release.namespace,
    apply_method: applyMethodOf(run, last),
    labels: labelsOf(run, last?.labels),
  };
}
