/** Compares the simulated `helm template` with the real one, on every chart in a folder. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { parse, parseAllDocuments } from 'yaml';
import { utf8Text } from '../../src/base/encoding/utf8.ts';
import { offlineHelm } from '../../src/engine/cli/kubectl/helm/testing/offline.ts';
import { isObject } from '../../src/kube/json/value.ts';

const USAGE = `Usage: npm run helm-charts -- FOLDER [CHART...]

Renders each chart in FOLDER with the real helm ($HELM, or helm on the PATH) and with the simulated one: once with
its default values, and once with switches turned on and labels, annotations and replica counts changed.
Fields that differ between two runs of the real helm, such as passwords, are masked.`;

/** How often a set of changes that the real helm rejects is halved. */
const SPLITS_MAX = 4;

function realTemplate(directory: string, flags: readonly string[]): string | undefined {
  const options = { encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
  const { status, stdout, error } = spawnSync(
    process.env['HELM'] ?? 'helm',
    ['template', 'demo', directory, ...flags],
    options,
  );
  if (error) throw error;
  return status === 0 ? stdout : undefined;
}

function changesIn(values: unknown, path = ''): readonly string[] {
  if (!isObject(values)) return [];
  return Object.entries(values).flatMap(([key, value]) => {
    const name = path + key.replaceAll('.', '\\.');
    if (value === false && /^(?:enabled?|create)$/.test(key)) return `--set=${name}=true`;
    if (typeof value === 'number' && /^replica/i.test(key)) return `--set=${name}=${value + 2}`;
    if (isObject(value) && Object.keys(value).length === 0 && /(?:annotations|labels)$/i.test(key))
      return `--set=${name}.example\\.com/team=a-1`;
    return changesIn(value, `${name}.`);
  });
}

/** `accepted`, and as many of `changes` as the chart takes with them. */
function acceptedChanges(
  directory: string,
  changes: readonly string[],
  accepted: readonly string[] = [],
  splits = 0,
): readonly string[] {
  if (realTemplate(directory, [...accepted, ...changes]) !== undefined) return [...accepted, ...changes];
  if (splits === SPLITS_MAX || changes.length < 2) return accepted;
  const half = changes.length >> 1;
  const first = acceptedChanges(directory, changes.slice(0, half), accepted, splits + 1);
  return acceptedChanges(directory, changes.slice(half), first, splits + 1);
}

const objectsIn = (output: string): readonly unknown[] =>
  parseAllDocuments(output, { version: '1.1', uniqueKeys: false, logLevel: 'silent' })
    .map((document): unknown => JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: -1 }))))
    .filter((object) => object !== null);

const total = { charts: 0, renders: 0, objects: 0, equal: 0, masked: 0, changes: 0 };

/** The first difference, if there is one. */
function difference(real: unknown, again: unknown, own: unknown, path = ''): string | undefined {
  if (typeof real === 'string' && real !== again && typeof own === 'string') return void (total.masked += 1);
  const isNested = (value: unknown): value is Record<string, unknown> =>
    typeof value === 'object' && value !== null;
  if (!isNested(real) || !isNested(own) || Array.isArray(real) !== Array.isArray(own))
    return real === own
      ? undefined
      : `${path}\n      real: ${JSON.stringify(real)}\n      ours: ${JSON.stringify(own)}`;
  return Object.keys({ ...real, ...own })
    .map((key) => difference(real[key], isNested(again) ? again[key] : undefined, own[key], `${path}.${key}`))
    .find(Boolean);
}

function compare(directory: string, files: Record<string, string>, flags: readonly string[]): void {
  const [real, again] = [0, 1].map(() => realTemplate(directory, flags));
  const title = `${directory}, ${flags.length} changes`;
  if (real === undefined || again === undefined)
    return console.log(`${title}: skipped, because the real helm fails`);
  const { stdout, stderr, code } = offlineHelm(files).helm('template', 'demo', './chart', ...flags);
  const [wanted = [], second = [], got = []] = [real, again, stdout].map(objectsIn);
  const count = Math.max(wanted.length, got.length);
  const differences = Array.from({ length: count }, (_, i) =>
    difference(wanted[i], second[i], got[i], `#${i}`),
  ).filter(Boolean);
  total.renders += 1;
  total.changes += flags.length;
  total.objects += count;
  total.equal += count - differences.length;
  console.log(
    `${title}: ${count - differences.length} of ${count}${stdout === real ? ', byte for byte' : ''}`,
  );
  for (const line of code === 0 ? differences : [stderr]) console.log(`    ${line}`);
}

function filesIn(directory: string): Record<string, string> {
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths.map((path) => [
      `chart/${relative(directory, path).replaceAll(sep, '/')}`,
      utf8Text(readFileSync(path), (byte) => 0xdc00 + byte),
    ]),
  );
}

const [folder, ...names] = process.argv.slice(2);
if (folder === undefined || folder === '--help') console.log(USAGE);
else {
  for (const directory of (names.length > 0 ? names : readdirSync(folder)).map((name) =>
    join(folder, name),
  )) {
    if (!existsSync(join(directory, 'Chart.yaml'))) continue;
    const files = filesIn(directory);
    const changes = changesIn(
      parse(files['chart/values.yaml'] ?? '', { uniqueKeys: false, logLevel: 'silent' }),
    );
    total.charts += 1;
    compare(directory, files, []);
    compare(directory, files, acceptedChanges(directory, changes));
  }
  const { charts, renders, changes, objects, equal, masked } = total;
  console.log(`${charts} charts, ${renders} renders, ${changes} changed values, ${masked} fields masked`);
  console.log(`${equal} of ${objects} objects are equal (${((100 * equal) / objects).toFixed(1)}%)`);
  process.exitCode = equal === objects ? 0 : 1;
}
