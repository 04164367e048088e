/** Models kubectl pkg/cmd/get. */
import { parseQuery, splitTarget } from '../../../../base/go/url.ts';
import { printTable, type PrintTableOptions } from '../../../../kube/printers/print-table.ts';
import { tableOf } from '../../../../kube/printers/printers.ts';
import type { Table } from '../../../../kube/printers/table.ts';
import { findJsonPath, jsonPathText, relaxedJsonPath } from '../../../../kube/notation/json-path.ts';
import { compareQuantities, tryParseQuantity } from '../../../../kube/notation/quantity.ts';
import { apiVersionOf, type KubeList, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, listOfFlag, namespaceOf, takesFiles, valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Format, formatOf, printObjects } from '../output.ts';
import { namesError } from '../path-segments.ts';
import { objectName, pathOf, subjectOf, type Target, type Targets, targetsOf } from '../resource-args.ts';
import { missingArgument, report } from '../results.ts';
import {
  ask,
  endWithErrors,
  fail,
  followStream,
  isDown,
  JSON_ONLY,
  JSON_OR_ANY,
  learnKinds,
  print,
  printNotice,
  TABLE,
} from '../script.ts';
import { bodyOf, codeOf, failureOf, listFailureOf } from '../status-text.ts';
import type { Answer, CommandRequest, Script, Shell, Step } from '../types.ts';
import { targetNamespaceOf, readManifests } from './manifests.ts';

const NO_RESOURCE = `You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.

error: Required resource not specified.
Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples`;

function query(line: CommandLine, target: Target): [string, string][] {
  if (target.name !== '') return [];
  const out: [string, string][] = [];
  const fields = valueOfFlag(line, 'field-selector');
  const labels = valueOfFlag(line, 'selector');
  if (fields !== '') out.push(['fieldSelector', fields]);
  if (valueOfFlag(line, 'sort-by') !== '') out.push(['includeObject', 'Object']);
  if (labels !== '') out.push(['labelSelector', labels]);
  if (valueOfFlag(line, 'sort-by') === '') out.push(['limit', '500']);
  return out;
}

function scopeOf(line: CommandLine): string {
  return isOn(line, 'all-namespaces') ? '' : namespaceOf(line);
}

function askFor(line: CommandLine, target: Target, accept: string): CommandRequest {
  const subject = target.name === '' ? undefined : subjectOf(target.resource, namespaceOf(line), target.name);
  return {
    method: 'GET',
    path: pathOf(target, scopeOf(line), valueOfFlag(line, 'subresource')),
    query: query(line, target),
    accept,
    ...(subject ? { subject } : {}),
  };
}

function tableOptions(line: CommandLine, target: Target, several: boolean): PrintTableOptions {
  return {
    wide: valueOfFlag(line, 'output') === 'wide',
    noHeaders: isOn(line, 'no-headers'),
    showLabels: isOn(line, 'show-labels'),
    labelColumns: listOfFlag(line, 'label-columns'),
    withNamespace: isOn(line, 'all-namespaces') && target.resource.namespaced,
    ...(several || isOn(line, 'show-kind') ? { namePrefix: objectName(target.resource, '') } : {}),
  };
}

/** The server's Table; a server that sent the bare list gets one made of it. */
function asTable(body: unknown, target: Target, nowUs: number): Table {
  const table = body as Table;
  if (table.kind === 'Table') return table;
  const list = body as KubeList;
  const objects = Array.isArray(list.items) ? list.items : [body as KubeObject];
  return tableOf(target.resource.group, target.resource.kind, objects, nowUs, {
    metadata: list.metadata,
  } as never);
}

/** Numbers and quantities by their size, all else as text; a missing or null field comes first (sorter.go, isLess). */
function compare(a: unknown, b: unknown): number {
  if (a === undefined || b === undefined) return a === b ? 0 : a === undefined ? -1 : 1;
  if (typeof a === 'string' && typeof b === 'string') {
    const first = tryParseQuantity(a);
    const second = tryParseQuantity(b);
    if (typeof first !== 'string' && typeof second !== 'string') return compareQuantities(first, second);
  }
  const [x, y] = typeof a === 'number' && typeof b === 'number' ? [a, b] : [jsonPathText(a), jsonPathText(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

function sortedBy<T>(items: readonly T[], text: string, objectOf: (item: T) => unknown): readonly T[] {
  const path = text === '' ? '' : relaxedJsonPath(text);
  if (typeof path === 'string') return items;
  const valueOf = (item: T) => {
    const found = findJsonPath(path, objectOf(item));
    return typeof found === 'string' ? undefined : (found[0]?.[0] ?? undefined);
  };
  return items.toSorted((a, b) => compare(valueOf(a), valueOf(b)));
}

const sorted = (table: Table, text: string): Table => ({
  ...table,
  rows: sortedBy(table.rows, text, (row) => row.object ?? {}),
});

interface Group {
  readonly target: Target;
  readonly table: Table;
}

/** Names of one resource after another share one table. */
function joined(groups: readonly Group[]): readonly Group[] {
  const out: Group[] = [];
  for (const group of groups) {
    const last = out.at(-1);
    if (last && last.target.resource === group.target.resource)
      out[out.length - 1] = {
        ...last,
        table: { ...last.table, rows: [...last.table.rows, ...group.table.rows] },
      };
    else out.push(group);
  }
  return out;
}

function* printGroups(line: CommandLine, groups: readonly Group[], several: boolean): Step<void> {
  const filled = joined(groups).filter((group) => group.table.rows.length > 0);
  for (const [i, { target, table }] of filled.entries()) {
    const resource = [target.resource.plural, target.resource.group].filter(Boolean).join('.');
    if (several) yield* report({ kind: 'table', resource, rows: table.rows.length });
    yield* print(
      `${printTable(sorted(table, valueOfFlag(line, 'sort-by')), tableOptions(line, target, several))}${i < filled.length - 1 ? '\n' : ''}`,
    );
  }
}

function noneFound(line: CommandLine, targets: Targets): string {
  if (isOn(line, 'ignore-not-found')) return '';
  const namespaced = targets.targets.some((t) => t.resource.namespaced);
  return namespaced && !isOn(line, 'all-namespaces')
    ? `No resources found in ${namespaceOf(line)} namespace.`
    : 'No resources found';
}

function failureFor(line: CommandLine, target: Target, answer: Answer): string | undefined {
  return target.name === '' ? listFailureOf(answer, target, line) : failureOf(answer);
}

function* getTables(line: CommandLine, targets: Targets, shell: Shell): Script {
  const groups: Group[] = [];
  const errors: string[] = [];
  for (const target of targets.targets) {
    const answer = yield* ask(askFor(line, target, TABLE));
    const failure = failureFor(line, target, answer);
    if (failure !== undefined && !(codeOf(answer) === 404 && isOn(line, 'ignore-not-found')))
      errors.push(failure);
    if (failure !== undefined && answer.kind !== 'http') break;
    if (failure === undefined)
      groups.push({
        target,
        table: asTable(bodyOf(answer), target, shell.epochSeconds * 1_000_000 + answer.atUs),
      });
  }
  yield* printGroups(line, groups, targets.several);
  if (errors.length === 0 && groups.every((group) => group.table.rows.length === 0))
    yield* printNotice(noneFound(line, targets));
  return yield* endWithErrors(errors);
}

function withKind(item: KubeObject, target: Target): KubeObject {
  const { resource } = target;
  return {
    ...item,
    apiVersion: item.apiVersion ?? apiVersionOf(resource.group, resource.version),
    kind: item.kind ?? resource.kind,
  };
}

function namesOf(objects: readonly KubeObject[], targets: Targets): string {
  return objects
    .map((object) =>
      objectName(
        (targets.targets.find((t) => t.resource.kind === object.kind) as Target).resource,
        object.metadata.name ?? '',
      ),
    )
    .join('\n');
}

function* getObjects(line: CommandLine, targets: Targets, format: Exclude<Format, { kind: 'text' }>): Script {
  const objects: KubeObject[] = [];
  const errors: string[] = [];
  for (const target of targets.targets) {
    const answer = yield* ask(askFor(line, target, JSON_ONLY));
    const failure = failureFor(line, target, answer);
    const isFine = codeOf(answer) === 404 && isOn(line, 'ignore-not-found');
    if (failure !== undefined && !isFine) errors.push(failure);
    else if (failure === undefined && target.name === '')
      objects.push(...bodyOf<KubeList>(answer).items.map((item) => withKind(item, target)));
    else if (failure === undefined) objects.push(withKind(bodyOf<KubeObject>(answer), target));
  }
  const single = targets.targets.length === 1 && targets.targets[0]?.name !== '';
  const ordered = sortedBy(objects, valueOfFlag(line, 'sort-by'), (object) => object);
  if (format.kind === 'name') yield* print(namesOf(ordered, targets));
  else if (objects.length > 0 || (errors.length === 0 && !single))
    yield* printObjects(line, format, ordered, !single);
  return yield* endWithErrors(errors);
}

function sortWarningOf(line: CommandLine): string {
  if (valueOfFlag(line, 'sort-by') === '') return '';
  return isOn(line, 'watch')
    ? 'warning: --watch requested, --sort-by will be ignored for watch events received'
    : 'warning: --watch-only requested, --sort-by will be ignored';
}

/** `-w`: the list, then every change until Ctrl-C. */
function* watch(line: CommandLine, target: Target, shell: Shell): Script {
  yield* printNotice(sortWarningOf(line));
  const list = yield* ask(askFor(line, target, TABLE));
  const failure = failureFor(line, target, list);
  if (failure !== undefined) return yield* fail(failure);
  const table = asTable(bodyOf(list), target, shell.epochSeconds * 1_000_000 + list.atUs);
  const options = tableOptions(line, target, false);
  const only = isOn(line, 'watch-only');
  if (!only && table.rows.length > 0)
    yield* print(printTable(sorted(table, valueOfFlag(line, 'sort-by')), options));
  const version = (bodyOf<KubeList>(list).metadata?.resourceVersion ?? '0') as string;
  const selectors = query(line, target).filter(([key]) => key.endsWith('Selector'));
  const named: [string, string][] =
    target.name === '' ? selectors : [['fieldSelector', `metadata.name=${target.name}`]];
  const follow = {
    kind: 'table' as const,
    wide: options.wide ?? false,
    showLabels: options.showLabels ?? false,
    withNamespace: options.withNamespace ?? false,
    noHeaders: options.noHeaders ?? false,
    labelColumns: options.labelColumns ?? [],
    ...(options.namePrefix === undefined ? {} : { namePrefix: options.namePrefix }),
    seen: only || table.rows.length === 0 ? null : table,
  };
  const ended = yield* followStream(
    {
      method: 'GET',
      path: pathOf({ ...target, name: '' }, scopeOf(line)),
      query: [...named, ['resourceVersion', version], ['watch', 'true']],
      accept: TABLE,
    },
    follow,
  );
  const broken = failureOf(ended);
  return broken === undefined ? 0 : yield* fail(broken);
}

/** `--raw`: the body of a path, as the server sent it. */
function* getRaw(line: CommandLine): Script {
  const path = valueOfFlag(line, 'raw');
  if (line.args.length > 0) return yield* fail('error: arguments may not be passed when --raw is specified');
  if (!path.startsWith('/'))
    return yield* fail(
      `error: --raw must be a valid URL path: parse ${JSON.stringify(path)}: invalid URI for request`,
    );
  const [plain, search] = splitTarget(path);
  const answer = yield* ask({ method: 'GET', path: plain, query: parseQuery(search), accept: JSON_OR_ANY });
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const body = bodyOf<unknown>(answer);
  yield* print(typeof body === 'string' ? body : JSON.stringify(body));
  return 0;
}

/** Resources by the line's words, or what its files name. */
function wantedOf(line: CommandLine, shell: Shell): Targets | string {
  if (!takesFiles(line)) return targetsOf(line.args, shell.custom);
  const { items, errors } = readManifests(line, shell);
  if (errors.length > 0) return errors.join('\n');
  const targets = items.map((item) => ({
    resource: item.resource,
    name: item.object.metadata.name ?? '',
    namespace: targetNamespaceOf(item, namespaceOf(line)),
  }));
  const several = new Set(items.map((item) => item.resource)).size > 1;
  return namesError(targets.map(({ name }) => name)) ?? { targets, several };
}

/** kubectl get. */
export function* get(line: CommandLine, shell: Shell): Script {
  if (valueOfFlag(line, 'raw') !== '') return yield* getRaw(line);
  if (line.args.length === 0 && !takesFiles(line)) return yield* fail(missingArgument(NO_RESOURCE, 'TYPE'));
  const format = formatOf(line);
  if (typeof format === 'string') return yield* fail(format);
  const known = yield* learnKinds(shell);
  if (isDown(known)) return yield* fail(failureOf(known) ?? '');
  const targets = wantedOf(line, known);
  if (typeof targets === 'string') return yield* fail(targets);
  const [first] = targets.targets;
  if (first && (isOn(line, 'watch') || isOn(line, 'watch-only'))) {
    if (targets.targets.length > 1) return yield* fail('error: you may only specify a single resource type');
    if (format.kind !== 'text')
      return yield* fail(`kube-orrery: --watch with -o ${format.kind} is not simulated yet`);
    return yield* watch(line, first, shell);
  }
  return format.kind === 'text'
    ? yield* getTables(line, targets, shell)
    : yield* getObjects(line, targets, format);
}
