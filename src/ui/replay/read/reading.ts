/** Everything that the pictures and captions of a read are made from. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { lacksMetric } from '../../../kube/printers/workloads.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Calls, citeReports } from '../command/call-evidence.ts';
import type { Fact } from '../../../protocol/cited-text.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import { QUIET } from '../../shapes/basics.ts';
import { HIDDEN, statusField } from '../../story/poses/fields.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Run } from '../command/runs.ts';
import { commonColourOf } from '../parts/answer.ts';
import { isHeader, linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt, type Sheets } from '../parts/places.ts';
import { formatOf, searchOf, terminalOf } from '../parts/processing.ts';
import { answeredAtUs, citedClientOf } from '../parts/shot.ts';
import type { Terminal } from '../parts/terminal.ts';
import { isDocument, keyedDocument, keyedRows, keyedSections, revisionIn, withoutSecrets } from './lines.ts';
import { hasLostPods } from './ready-count.ts';
import { addressCountOf, isUnhealthy } from './records.ts';
import { rankedReport } from './report.ts';
import { selectionOf } from './selection.ts';
import { callsOf, citeRecord, isCached, nameIn, type Source, type Sources, sourcesOf } from './sources.ts';

/** Where kube-apiserver gets the answer. A watch uses the cache too, without checking its revision first. */
type Origin = 'cached' | 'direct' | 'computed' | 'watched';

export interface ReadRequest {
  readonly client: Fact<string>;
  /** The line as it was typed. */
  readonly command: string;
  readonly calls: Calls;
  readonly sources: Sources;
  readonly origin: Origin;
  readonly cluster: Snapshot;
  readonly t: Translate;
}

export interface Reading extends ReadRequest {
  /** `kinds` are independent lists. In a `report`, the first source leads to the others. */
  readonly form: 'record' | 'list' | 'kinds' | 'report';
  /** The source that the answer is mainly about. */
  readonly focus: Source;
  readonly run: Run;
  /** The reports of that program and its pipeline. */
  readonly reports: Evidence;
  /** The value of -o, up to its argument. */
  readonly format: string;
  /** The paths of the fields that a template or a filter selects. */
  readonly selection: readonly string[];
  readonly isPiped: boolean;
  /** The program prints a row for each record. */
  readonly isTabular: boolean;
  /** Those rows are revisions. */
  readonly isHistory: boolean;
  /** Something that has printed into the output is not simulated. */
  readonly isBeyondModel: boolean;
  /** The word that a grep in the pipeline looks for, or empty. */
  readonly search: string;
  /** The one revision of a workload that is printed, or 0. */
  readonly revision: number;
  /** The program is meant for something other than reading, and has sent no write. */
  readonly isPreparing: boolean;
  /** The subcommand whose own request was not sent, because the object is missing. Otherwise empty. */
  readonly unsent: string;
  /** A line that comes from one record has its key, and one that comes from several their resource. */
  readonly terminal: Terminal;
  /** The keys of the records that still look healthy, because their node or their controller cannot report. */
  readonly stale: readonly string[];
}

const LISTERS = new Set(['kubectl get', 'kubectl events', 'helm list']);
const TABLE_FORMATS = new Set(['', 'wide', 'table', 'name', 'custom-columns', 'custom-columns-file']);
const SHEETS_MAX = 6;
/** Before every line but an error. */
const SEARCHED_RANK = -1.6;
/** The kinds that people confuse, the likeliest first. */
const NAMED_RESOURCES = [
  ...['deployments', 'statefulsets', 'daemonsets', 'replicasets'].map((name) => `${name}.apps`),
  ...'cronjobs.batch jobs.batch pods services configmaps secrets persistentvolumeclaims'.split(' '),
];
const SOURCE_COLOURS = [2, 8, 1, 3].map((n) => `var(--app-${n})`);

/** The stored records of the resources that are read. Both clicks draw the same ones. */
export function sheetsOf({ sources, cluster }: ReadRequest): Sheets {
  const all = sources.flatMap(({ returned, others, elsewhere }) => [...returned, ...others, ...elsewhere]);
  // The count of the rest takes the room of two sheets.
  const count = all.length > SHEETS_MAX ? SHEETS_MAX - 2 : SHEETS_MAX;
  return {
    colours: all.slice(0, count).map(({ object }) => cluster.colourOf(object)),
    rest: all.slice(count).map(citeRecord),
  };
}

export const nodeOf = (object: KubeObject): string =>
  (object.kind === 'Node' ? object.metadata.name : object.kind === 'Pod' && (object as Pod).spec.nodeName) ||
  '';

export const isCutOff = ({ trace, us }: Snapshot, node: string): boolean =>
  node !== '' && isKubeletUnreachable(trace, us, `kubelet/${node}`);

export const hasError = ({ run, terminal }: Reading): boolean =>
  run.hasFailed || terminal.lines.some(({ isError }) => isError);

/** Its grep has printed nothing. */
export const findsNoLine = ({ search, terminal }: Reading): boolean =>
  search !== '' && terminal.lines.length === 0;

/** It prints one value of a Secret, in plain text. */
export function isDecoded({ run, terminal: { lines } }: Reading): boolean {
  const { command, flags = {} } = run.stages.at(-1) ?? {};
  const [only, other] = lines;
  return command === 'base64' && 'd' in flags && !other && only?.hasSecret === true && only.text === HIDDEN;
}

export const lacksNamespace = ({ focus: { namespace }, cluster }: Reading): boolean =>
  namespace !== '' && cluster.get(`namespaces/${namespace}`) === undefined;

/** Records of other kinds that have the missing name. */
export const namesakesOf = ({
  focus: { missing, namespace, resource },
  cluster,
}: Reading): readonly KeyedObject[] =>
  NAMED_RESOURCES.filter((one) => one !== resource).flatMap((one) => {
    const key = `${one}/${namespace}/${missing[0]}`;
    const object = cluster.get(key);
    return object ? { key, object } : [];
  });

/** The release that Helm needs, if its namespace has no Secret for it. Otherwise empty. */
export function missingReleaseOf({ focus: { selector, returned, others }, run }: Reading): string {
  const name = (selector.includes('owner=helm') && /(?:^|,)name=([^,]+)/.exec(selector)?.[1]) || '';
  const isNeeded = resultOf(run, 'missing-release') !== undefined;
  const isStored = [...returned, ...others].some(({ object }) => object.metadata.labels?.['name'] === name);
  return isNeeded && !isStored ? name : '';
}

/** A related list that came back empty, such as the Pods of a Deployment. */
export const emptySourceOf = ({ sources: [, ...related] }: Reading): Source | undefined =>
  related.find(({ returned, selector }) => returned.length === 0 && selector !== '');

const healthyWordOf = ({ object }: KeyedObject): string | undefined =>
  /Running$|^Ready$/.exec(objectStatus(object)?.word ?? '')?.[0];

/** The READY cell of a workload whose status still counts Pods that it has lost. */
function staleCountOf(
  { key, object }: KeyedObject,
  lines: readonly OutputLine[],
  cluster: Snapshot,
): string | undefined {
  if (!hasLostPods(object, cluster)) return undefined;
  const { ready, desired } = objectStatus(object) ?? {};
  const cells = lines.find((line) => line.key === key && line.isRow)?.text.split(/ {2,}/);
  return cells?.find((cell) => cell === `${ready}/${desired}`);
}

/** Its stale records are workloads, which are on no node. */
export const hasStaleCounts = ({ stale, focus }: Reading): boolean =>
  focus.returned.some(({ key, object }) => stale.includes(key) && nodeOf(object) === '');

/** What kubectl prints for a value that the record should have, and lacks. */
function placeholderOf(object: KubeObject): string | undefined {
  if (object.kind === 'Endpoints' && addressCountOf(object) === 0) return '<none>';
  if (object.kind === 'Service' && isUnhealthy(object)) return '<pending>';
  return lacksMetric(object) ? '<unknown>' : undefined;
}

/** The cell of a row that shows what is wrong with its record: a value that is missing, its status, or else its count of ready ones. */
function problemIn({ text, isRow }: OutputLine, object: KubeObject | undefined): string | undefined {
  if (!isRow || !object) return undefined;
  const cells = text.split(/ {2,}/);
  const placeholder = placeholderOf(object);
  const absent = placeholder && cells.find((cell) => cell.includes(placeholder));
  if (absent !== undefined || !isUnhealthy(object)) return absent;
  const { word, ready, desired } = objectStatus(object) ?? {};
  const counts = ready === desired ? [] : [`${ready}/${desired}`, String(ready)];
  return [word?.split(' ')[0], ...counts].find((one) => cells.includes(one ?? ''));
}

/** Each source of a report gets a colour that no earlier one has. */
function coloured(sources: Sources, cluster: Snapshot): Sources {
  const taken = new Set<string>();
  return sources.map((source) => {
    const own = commonColourOf(source.returned.map(({ object }) => cluster.colourOf(object)));
    const colour = own !== QUIET && taken.has(own) && SOURCE_COLOURS.find((one) => !taken.has(one));
    taken.add(colour || own);
    return colour ? { ...source, colour } : source;
  }) as [Source];
}

/** To find the users of a claim, kubectl lists every Pod in its namespace. */
function withClaimUsers(sources: Sources): Sources {
  const [{ kind, returned: claims }] = sources;
  if (kind !== 'PersistentVolumeClaim') return sources;
  const names = new Set<string | undefined>(claims.map(nameIn));
  const isUser = ({ object }: KeyedObject) =>
    (object as Pod).spec.volumes?.some(({ persistentVolumeClaim }) =>
      names.has((persistentVolumeClaim as { claimName?: string } | undefined)?.claimName),
    );
  return sources.map((one) =>
    one.kind === 'Pod'
      ? { ...one, returned: one.returned.filter(isUser), unused: one.returned.filter((pod) => !isUser(pod)) }
      : one,
  ) as [Source];
}

export function originOf(source: Source): Origin {
  const [{ attributes, phases }] = source.calls;
  if (source.resource === 'componentstatuses') return 'computed';
  if (attributes.verb === 'list') return isCached(source) ? 'cached' : 'direct';
  return phases.some(({ to }) => to === 'etcd') ? 'direct' : 'computed';
}

function formOf({ program }: Exchange, [first, second]: Sources): Reading['form'] {
  if (second) return program === 'kubectl get' ? 'kinds' : 'report';
  const isByName = originOf(first) === 'direct' && first.calls[0].attributes.verb === 'get';
  return isByName && first.returned.length + first.missing.length === 1 ? 'record' : 'list';
}

const revisionOf = ({ command, flags }: Run): number =>
  command === 'kubectl rollout history' ? Number(flags['revision']) || 0 : 0;

const listsRevisions = (run: Run): boolean =>
  (run.command === 'kubectl rollout history' || run.command === 'helm history') &&
  revisionOf(run) === 0 &&
  TABLE_FORMATS.has(formatOf(run));

const printsRows = (run: Run): boolean =>
  listsRevisions(run) ||
  (LISTERS.has(run.command) && TABLE_FORMATS.has(formatOf(run)) && !('raw' in run.flags));

/** Unless it asks for one object by name. A loop's earlier turns do not count. */
function printsList(run: Run, sources: Sources): boolean {
  const own = callsOf(sources).filter(({ request }) => request.programs?.by === run.id);
  return own.length > 1 || own.some(({ attributes }) => attributes.verb === 'list');
}

function keyedLines(printed: readonly OutputLine[], sources: Sources, run: Run): readonly OutputLine[] {
  const format = formatOf(run);
  const isTable = format === '' && printsRows(run);
  // What grep picks from a document may be indented deeply.
  const margin = Math.min(...printed.map(({ text }) => text.length - text.trimStart().length));
  const lines = (isTable ? printed : withoutSecrets(printed, sources)).map((line) => ({
    ...line,
    text: line.text.slice(margin),
    ...(format === 'custom-columns' && isHeader(line) && { isKept: true }),
  }));
  const [
    {
      returned: [only, other],
      calls,
    },
    related,
  ] = sources;
  const isWhole =
    /^(?:yaml|json)$/.test(format) && run.stages.length === 0 && calls[0].attributes.verb === 'get';
  if (isWhole && only && !other && !related && isDocument(lines)) return keyedSections(lines, only.object);
  return !printsRows(run) && isDocument(lines)
    ? keyedDocument(lines, sources)
    : keyedRows(lines, sources, listsRevisions(run));
}

/** What the user has searched for stays longest. Without a filter, a report keeps its telling sections. */
function ranked(
  lines: readonly OutputLine[],
  { program, run }: Exchange,
  [{ returned }]: Sources,
): readonly OutputLine[] {
  const search = searchOf(run).toLowerCase();
  const isFound = ({ text }: OutputLine) => text.toLowerCase().includes(search);
  if (!lines.every(isFound))
    return lines.map((line) => (isFound(line) ? { ...line, rank: SEARCHED_RANK } : line));
  const [only, other] = returned;
  return program === 'kubectl describe' && run.stages.length === 0 && only && !other
    ? rankedReport(lines, only.object)
    : lines;
}

function unsentOf({ program, calls }: Exchange, { missing, returned }: Source): string {
  const isLookup = calls.every(({ attributes }) => attributes.subresource === '');
  const [, verb = ''] =
    /^kubectl (?!get|describe|events|rollout (?:history|status)|cluster-info|wait)(.*)/.exec(program) ?? [];
  return isLookup && missing.length > 0 && returned.length === 0 ? verb : '';
}

/** The details of a revision come from its own record, and not from the workload's. */
function withRevision(sources: Sources, revision: number): Sources {
  for (const source of revision > 0 ? sources.slice(1) : []) {
    const returned = source.returned.filter(({ object }) => revisionIn(object) === revision);
    if (returned.length === 1)
      return [{ ...source, returned, unused: source.returned.filter((one) => one !== returned[0]) }];
  }
  return sources;
}

export function readingOf(exchange: Exchange, command: Command, t: Translate): Reading {
  const cluster = clusterAt(
    command.trace,
    exchange.calls.at(-1)?.response?.atUs ?? answeredAtUs(exchange, command),
  );
  const { run } = exchange;
  const printed = linesOf(exchange.output);
  const revision = run.hasFailed ? 0 : revisionOf(run);
  const sources = withRevision(sourcesOf(exchange.calls, cluster), revision);
  const lines = ranked(keyedLines(printed, sources, run), exchange, sources).map((line) =>
    revision > 0 ? { ...line, isWrapped: true } : line,
  );
  const first = listsRevisions(run) && lines.find(({ isRow }) => isRow)?.key;
  const history = sources.find(({ returned }) => returned.some(({ key }) => key === first));
  const focus = history ?? sources[0];
  const stale = new Map(
    focus.returned.flatMap((one) => {
      const text = isCutOff(cluster, nodeOf(one.object))
        ? healthyWordOf(one)
        : staleCountOf(one, lines, cluster);
      return text && lines.some(({ key }) => key === one.key) ? [[one.key, text] as const] : [];
    }),
  );
  const stamped = lines.map((line): OutputLine => {
    const object = cluster.get(line.key ?? '');
    const text = stale.get(line.key ?? '') ?? problemIn(line, object);
    const tone = object && statusField(object)?.tone === 'bad' ? 'bad' : 'warning';
    return text ? { ...line, stamp: { text, tone } } : line;
  });
  const terminal = terminalOf(exchange, command, stamped, t);
  const shownCalls = callsOf(sources);
  const form = history ? 'list' : revision > 0 && sources.length === 1 ? 'record' : formOf(exchange, sources);
  return {
    client: citedClientOf(exchange, command),
    command: terminal.command,
    // A count includes the requests that have no card, such as kubectl's check of the namespace after a 404.
    calls: shownCalls.length > 1 ? (exchange.calls as Calls) : shownCalls,
    sources: form === 'report' ? coloured(withClaimUsers(sources), cluster) : sources,
    origin: originOf(sources[0]),
    cluster,
    t,
    form,
    focus,
    run,
    reports: citeReports(command, run, answeredAtUs(exchange, command)),
    format: formatOf(run),
    selection: selectionOf(run, printsList(run, sources)),
    isPiped: run.stages.length > 0,
    isTabular: printsRows(run),
    isHistory: listsRevisions(run),
    isBeyondModel: command.runs.some(
      (one) =>
        (one.id === run.id || exchange.output.some(({ by }) => by === one.id)) &&
        resultOf(one, 'not-simulated'),
    ),
    search: searchOf(run),
    revision,
    isPreparing: /^kubectl (?!get|logs|describe|events|rollout history|cluster-info)/.test(exchange.program),
    unsent: run.hasFailed ? unsentOf(exchange, focus) : '',
    terminal,
    stale: [...stale.keys()],
  };
}
