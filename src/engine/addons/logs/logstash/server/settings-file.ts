/** logstash.yml, and the files that the pipeline stands in. */
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { parseManifest } from '../../../../../kube/manifest/manifest.ts';
import { parseDurationUs } from '../../../../../base/go/duration.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';

export interface ServerSettings {
  readonly workerCount: number;
  readonly batchMax: number;
  readonly batchDelayInUs: number;
  /** 0: a changed configuration counts with the next start. */
  readonly reloadInUs: number;
}

type Files = Readonly<Record<string, string>>;

const HOME = '/usr/share/logstash';
const DEFAULTS: ServerSettings = { workerCount: 2, batchMax: 125, batchDelayInUs: 50_000, reloadInUs: 0 };

/** `pipeline.batch.size` and `pipeline: {batch: {size: …}}` are the same. */
function valueAt(root: JsonObject, path: string): unknown {
  if (path in root) return root[path];
  const [first = '', ...rest] = path.split('.');
  const below = root[first];
  return rest.length > 0 && isObject(below) ? valueAt(below, rest.join('.')) : undefined;
}

function countOf(root: JsonObject, path: string, otherwise: number): number | string {
  const value = valueAt(root, path) ?? otherwise;
  return typeof value === 'number' && Number.isInteger(value) && value > 0
    ? value
    : `Failed to coerce value "${String(value)}" for setting "${path}" to a number above 0`;
}

export function readSettings(files: Files): ServerSettings | { readonly error: string } {
  const text = files[`${HOME}/config/logstash.yml`];
  if (text === undefined || text.trim() === '') return DEFAULTS;
  const manifest = parseManifest(text, 'logstash.yml');
  if ('error' in manifest) return { error: `Failed to read logstash.yml: ${manifest.error.message}` };
  const root = manifest.documents[0]?.value ?? {};
  const counts = [
    countOf(root, 'pipeline.workers', DEFAULTS.workerCount),
    countOf(root, 'pipeline.batch.size', DEFAULTS.batchMax),
    countOf(root, 'pipeline.batch.delay', DEFAULTS.batchDelayInUs / 1000),
  ];
  const wrong = counts.find((count) => typeof count === 'string');
  if (typeof wrong === 'string') return { error: wrong };
  const [workerCount, batchMax, delayInMs] = counts as readonly number[] as [number, number, number];
  if (workerCount > LIMITS.logstashWorkers)
    return { error: `pipeline.workers exceeds ${describeLimit(LIMITS.logstashWorkers, 'workers')}` };
  const interval = parseDurationUs(String(valueAt(root, 'config.reload.interval') ?? '3s'));
  const reloadInUs =
    valueAt(root, 'config.reload.automatic') === true
      ? Math.max(interval ?? 3_000_000, LIMITS.shortestIntervalInMs * 1000)
      : 0;
  return { workerCount, batchMax, batchDelayInUs: delayInMs * 1000, reloadInUs };
}

/** All files of the pipeline's folder, or those behind `-f`, one after the other by their names. */
export function pipelineText(files: Files, argv: readonly string[]): string | undefined {
  const at = argv.findIndex((word) => word === '-f' || word === '--path.config');
  const place = (at < 0 ? undefined : argv[at + 1]) ?? `${HOME}/pipeline`;
  const names = Object.keys(files)
    .filter((name) => name === place || name.startsWith(`${place.replace(/\/\*?(?:\.conf)?$/, '')}/`))
    .sort();
  return names.length === 0 ? undefined : names.map((name) => files[name]).join('\n');
}
