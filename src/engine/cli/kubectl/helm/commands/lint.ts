/** `helm lint`. Models pkg/chart/v2/lint. */
import { quote } from '../../../../../base/go/quote.ts';
import {
  dns1035LabelErrors,
  dns1123LabelErrors,
  dns1123SubdomainErrors,
} from '../../../../../kube/notation/names.ts';
import { absolute } from '../../../../os/files/paths.ts';
import { report } from '../../results.ts';
import { print, printExact } from '../../script.ts';
import type { Step } from '../../types.ts';
import type { ChartFiles } from '../charts/archive.ts';
import { type Chart, loadChart, missingDependencies, SCHEMA_FILE, type SourceFile } from '../charts/chart.ts';
import { resolveDependencies } from '../charts/dependencies.ts';
import { METADATA_FIELDS, metadataFrom, record, text } from '../charts/metadata.ts';
import { parseVersion } from '../charts/semver.ts';
import { HelmError, messageOf } from '../errors.ts';
import { checkedValues, renderOptions } from '../releases/revision.ts';
import { offlineCapabilities } from '../render/capabilities.ts';
import { renderChart } from '../render/engine.ts';
import { readLocalChart } from '../repositories/locate.ts';
import type { Run } from '../run.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { schemaProblems } from '../values/schema.ts';
import { userValues } from '../values/user-values.ts';
import { copyValue, type Dict, readDocuments, readValues, toPlain } from '../values/values.ts';

/** A rule that passes has `false` or `undefined` in place of a message. */
type Finding = readonly [severity: 'INFO' | 'WARNING' | 'ERROR', message: string | false | undefined];

const PARTS = ['Chart.yaml', 'values.yaml', 'templates/'];

const about = (path: string, findings: readonly Finding[]): readonly string[] =>
  findings.flatMap(([severity, message]) => (message ? `[${severity}] ${path}: ${message}` : []));

/** An error of `check` is its only finding. */
function guarded(path: string, prefix: string, check: () => readonly string[]): readonly string[] {
  try {
    return check();
  } catch (error) {
    return about(path, [['ERROR', prefix + messageOf(error)]]);
  }
}

function typeFinding(fields: Readonly<Record<string, unknown>>, key: string): Finding {
  const type = typeof (fields[key] ?? '');
  return [
    'ERROR',
    type !== 'string' &&
      `${key} should be of type string but it's of type ${type === 'number' ? 'float64' : type}`,
  ];
}

function versionFindings(version: string): readonly Finding[] {
  const isValid = parseVersion(version) !== undefined;
  return [
    [
      'ERROR',
      !isValid && (version === '' ? 'version is required' : `version '${version}' is not a valid SemVer`),
    ],
  ];
}

function metadataFindings(file: string): readonly string[] {
  const [fields = {}] = readDocuments(file);
  const { name, version, apiVersion, icon, type, dependencies, maintainers = [] } = metadataFrom(fields);
  const unknown = Object.keys(fields).find((key) => !METADATA_FIELDS.includes(key));
  const either = 'The value must be either "v1" or "v2"';
  const notV2 = (what: string, verb: string) =>
    apiVersion !== 'v2' && `${what} apiVersion '${apiVersion ?? ''}'. ${verb} valid in apiVersion 'v2'`;
  return about('Chart.yaml', [
    [
      'WARNING',
      unknown &&
        `failed to strictly parse chart metadata file\n\terror unmarshaling JSON: while decoding JSON: json: unknown field ${quote(unknown)}`,
    ],
    ['ERROR', name === '' && 'name is required'],
    [
      'ERROR',
      apiVersion
        ? !/^v[12]$/.test(apiVersion) && `apiVersion '${apiVersion}' is not valid. ${either}`
        : `apiVersion is required. ${either}`,
    ],
    typeFinding(fields, 'version'),
    ...versionFindings(version),
    typeFinding(fields, 'appVersion'),
    ['ERROR', maintainers.some((one) => !one.name) && 'each maintainer requires a name'],
    ['INFO', !icon && 'icon is recommended'],
    ['ERROR', type && notV2('chart type is not valid in', 'It is')],
    ['ERROR', dependencies && notV2('dependencies are not valid in the Chart file with', 'They are')],
    ['WARNING', !/^\d+\.\d+\.\d+(?:[-+]|$)/.test(version) && `version '${version}' is not a valid SemVerV2`],
  ]);
}

function valuesFindings(run: Run, files: ChartFiles, supplied: Dict): readonly string[] {
  const [file, schema] = [files.get('values.yaml'), files.get(SCHEMA_FILE)];
  if (file === undefined) return about('values.yaml', [['INFO', 'file does not exist']]);
  const values = toPlain(coalesceTables(copyValue(supplied), readValues(file)));
  const problems =
    schema === undefined || run.line.isOn('skip-schema-validation') ? [] : schemaProblems(values, schema);
  return about('values.yaml', [['ERROR', problems.map((problem) => `${problem}\n`).join('')]]);
}

function nameErrors(kind: string, name: string): readonly string[] {
  if (/Role(?:Binding)?$|^CertificateSigningRequest$/.test(kind)) return [];
  return kind === 'Service'
    ? dns1035LabelErrors(name)
    : kind === 'Namespace'
      ? dns1123LabelErrors(name)
      : dns1123SubdomainErrors(name);
}

function objectFindings(object: Readonly<Record<string, unknown>>, source: string): readonly Finding[] {
  const [kind, name] = [text(object['kind']), text(record(object['metadata'])['name'])];
  const [invalid] = nameErrors(kind, name);
  const lacksSelector =
    /^(?:Deployment|(?:Replica|Daemon|Stateful)Set)$/.test(kind) &&
    !/matchLabels|matchExpressions/.test(source);
  return [
    [
      'WARNING',
      invalid &&
        `object name does not conform to Kubernetes naming requirements: ${quote(name)}: metadata.name: Invalid value: ${quote(name)}: ${invalid}`,
    ],
    [
      'ERROR',
      lacksSelector && `a ${kind} must contain matchLabels or matchExpressions, and ${quote(name)} does not`,
    ],
  ];
}

function fileFindings(path: string, rendered: SourceFile | undefined): readonly string[] {
  const extension = /\.[^./]*$/.exec(path)?.[0] ?? '';
  if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
    return about(path, [
      ['ERROR', `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`],
    ]);
  if (rendered === undefined || !extension.startsWith('.y')) return [];
  const first = rendered.text.split('\n').find((line) => line.trim() !== '') ?? '';
  return [
    ...about(path, [
      [
        'WARNING',
        /^\s/.test(first) &&
          `document starts with an illegal indent: ${quote(first)}, which may cause parsing problems`,
      ],
    ]),
    ...guarded(path, 'unable to parse YAML: ', () =>
      about(
        path,
        readDocuments(rendered.text).flatMap((object) => objectFindings(object, rendered.text)),
      ),
    ),
  ];
}

function templateFindings(run: Run, loaded: Chart, supplied: Dict): readonly string[] {
  const chart = resolveDependencies(loaded, supplied);
  const release = { name: 'test-release', namespace: run.namespace, revision: 0, isUpgrade: false };
  const options = renderOptions(run, {
    release,
    capabilities: offlineCapabilities(run.line.value('kube-version')),
  });
  const output = renderChart(chart, checkedValues(run, chart, supplied), { ...options, isLint: true });
  return [...chart.templates.keys()].flatMap((path) =>
    fileFindings(
      path,
      output.find((file) => file.path === `${chart.metadata.name}/${path}`),
    ),
  );
}

function dependencyFindings(directory: string, chart: Chart): readonly string[] {
  const listed = (chart.metadata.dependencies ?? []).map(({ name }) => name);
  const unlisted = chart.subcharts
    .map(({ metadata }) => metadata.name)
    .filter((name) => !listed.includes(name))
    .join(',');
  const missing = missingDependencies(chart).join(',');
  return about(directory, [
    ['ERROR', unlisted && `chart metadata is missing these dependencies: ${unlisted}`],
    ['WARNING', missing && `chart directory is missing these dependencies: ${missing}`],
  ]);
}

function findingsOf(run: Run, path: string, supplied: Dict): readonly string[] {
  let files: ChartFiles | undefined;
  try {
    files = readLocalChart(run, path);
  } catch (error) {
    if (!messageOf(error).includes('unable to detect')) return [`Error ${messageOf(error)}`];
  }
  if (files === undefined)
    return [
      `Error unable to check Chart.yaml file in chart: stat ${path.replace(/\/?$/, '/').replace(/^\.\//, '')}Chart.yaml: no such file or directory`,
    ];
  const hasTemplates = [...files.keys()].some((name) => name.startsWith('templates/'));
  return [
    ...guarded('Chart.yaml', 'unable to parse YAML\n\t', () =>
      metadataFindings(files.get('Chart.yaml') ?? ''),
    ),
    ...guarded('values.yaml', 'unable to parse YAML: ', () => valuesFindings(run, files, supplied)),
    ...(hasTemplates
      ? guarded('templates/', '', () => templateFindings(run, loadChart(files), supplied))
      : about('templates/', [['WARNING', 'directory does not exist']])),
    ...guarded('', 'unable to load chart\n\t', () =>
      dependencyFindings(absolute(path, run.shell.cwd), loadChart(files)),
    ),
  ];
}

export function* lint(run: Run): Step<void> {
  const { line } = run;
  const supplied = yield* userValues(run);
  const paths = line.args.length === 0 ? ['.'] : line.args;
  const failing = line.isOn('strict') ? /^(?:Error|\[ERROR|\[WARNING)/ : /^(?:Error|\[ERROR)/;
  let [failed, reported] = [0, 0];
  for (const path of paths) {
    const findings = findingsOf(run, path, supplied).filter(
      (finding) => !(line.isOn('quiet') && finding.startsWith('[INFO')),
    );
    if (line.isOn('quiet') && findings.length === 0) continue;
    reported += 1;
    failed += Number(findings.some((finding) => failing.test(finding)));
    for (const part of PARTS)
      if (findings.some((finding) => finding.startsWith(`[ERROR] ${part}`)))
        yield* report({ kind: 'lint-error', part });
    yield* printExact(`${[`==> Linting ${path}`, ...findings].join('\n')}\n\n`);
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) throw new HelmError(summary);
  if (reported > 0) yield* print(summary);
}
