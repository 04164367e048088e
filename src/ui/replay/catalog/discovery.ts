/** Discovery: the API groups that kube-apiserver serves, with their resources. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { type Resource, resources } from '../../../kube/kinds/kinds.ts';
import type { Definition } from '../../../kube/schema/custom-resources/definition.ts';
import type { Cited } from '../../../protocol/evidence.ts';
import { countOf, fact } from '../../../protocol/cited-text.ts';
import { resultsOf } from '../../../protocol/program-call.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Calls, citeResponses, citeResult } from '../command/call-evidence.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Run } from '../command/runs.ts';
import { firstOf } from '../parts/first-of.ts';
import type { OutputLine } from '../parts/output.ts';
import { caption } from '../parts/texts.ts';
import type { Entry, Listing } from './entries.ts';

/** These stand for their groups, in this order. */
const FAMILIAR = ['pods', 'services', 'nodes', 'deployments', 'jobs', 'ingresses', 'roles', 'storageclasses'];
const JOINED_MAX = 6;
const METRICS = 'metrics.k8s.io';

/** A custom resource cites its definition. */
type Served = Pick<Resource, 'group' | 'version' | 'plural' | 'kind'> & Partial<Cited>;

const versionOf = ({ group, version }: Served): string => apiVersionOf(group, version);

/** By API version. Custom resources come first, and then the familiar ones. */
function groupsAt(cluster: Snapshot): ReadonlyMap<string, readonly Served[]> {
  const custom = cluster.index
    .list<Definition>('customresourcedefinitions.apiextensions.k8s.io')
    .flatMap(({ key, object: { spec } }) =>
      spec.versions
        .filter(({ served }) => served)
        .map(({ name }) => ({
          group: spec.group,
          version: name,
          plural: spec.names.plural,
          kind: spec.names.kind ?? '',
          evidence: cluster.evidenceOf(key),
        })),
    );
  const rankOf = ({ plural }: Served) =>
    (FAMILIAR.indexOf(plural) + FAMILIAR.length + 1) % (FAMILIAR.length + 1);
  return groupBy<Served, string>(
    [...custom, ...resources.toSorted((a, b) => rankOf(a) - rankOf(b))],
    versionOf,
  );
}

const entriesOf = (groups: ReadonlyMap<string, readonly Served[]>): readonly Entry[] =>
  [...groups].map(([name, served]) => ({
    name,
    detail: served.map(({ plural }) => plural).join(', '),
    role: 'other',
  }));

const frameOf = (t: Translate): Pick<Listing, 'title' | 'rest'> => ({
  title: t('replay.catalog.groups'),
  rest: (n) => t('replay.catalog.moreGroups', { n }),
});

/** The row of a resource in api-resources, or the line of a group in api-versions. */
function lineOf(lines: readonly OutputLine[], served: readonly Served[]): OutputLine | undefined {
  const isAbout = (one: Served) => (line: OutputLine) => {
    const cells = line.text.split(/\s+/);
    return cells.length === 1
      ? [versionOf(one), [one.plural, one.group].filter(Boolean).join('.')].includes(line.text)
      : cells[0] === one.plural && cells.includes(versionOf(one));
  };
  return served.map((one) => lines.find(isAbout(one))).find(Boolean);
}

/** Each group is joined to one of its lines. Undefined if the output does not come from discovery. */
export function discoveryListing(
  { command }: Run,
  lines: readonly OutputLine[],
  cluster: Snapshot,
  t: Translate,
): Listing | undefined {
  if (command !== 'kubectl api-resources' && command !== 'kubectl api-versions') return undefined;
  const groups = groupsAt(cluster);
  const joined = new Map(
    [...groups]
      .flatMap(([name, served]) => {
        const line = lineOf(lines, served);
        return line ? [[line, name] as const] : [];
      })
      .slice(0, JOINED_MAX),
  );
  const names = lines.flatMap((line) => joined.get(line) ?? []);
  // The output also has the aggregated APIs, and a group's older versions.
  const printed = lines.filter(({ text }) => /^\S+\/v\d\w*$/.test(text) && !groups.has(text));
  const all = entriesOf(new Map([...groups, ...printed.map(({ text }) => [text, []] as const)]));
  return {
    ...frameOf(t),
    entries: [
      ...names.flatMap((key) =>
        all.filter(({ name }) => name === key).map((entry): Entry => ({ ...entry, role: 'asked', key })),
      ),
      ...all.filter(({ name }) => !names.includes(name)),
    ],
    lines: lines.map((line) => {
      const key = joined.get(line);
      return key === undefined ? line : { ...line, key, isRow: true };
    }),
    ...caption('catalog.discovery', 'catalog.discovery'),
  };
}

const NO_MATCH = /no matches for kind "[^"]*" in (?:version|group) "[^"]*"/;

/** One error for each missing kind, without the names of its objects and files. The advice comes once, at the end. */
function briefErrorsOf(lines: readonly OutputLine[]): readonly OutputLine[] {
  const isAdvice = ({ text }: OutputLine) => text.startsWith('ensure CRDs');
  const brief = lines.flatMap((line) => {
    const reason = NO_MATCH.exec(line.text)?.[0];
    if (reason !== undefined) return { ...line, text: `… ${reason}` };
    return isAdvice(line) ? [] : line;
  });
  const advice = lines.filter(isAdvice).map(({ text }) => ({ text }));
  return [...new Map([...brief, ...advice].map((line) => [line.text, line])).values()];
}

/** Undefined unless the client has looked for a kind that the server does not have. */
export function unknownKindListing(
  { run, calls }: Exchange,
  command: Command,
  lines: readonly OutputLine[],
  cluster: Snapshot,
  t: Translate,
): Listing | undefined {
  const unknown = resultsOf(run, 'unknown-kind');
  const [first] = unknown;
  if (first === undefined) return undefined;
  const { name, version = '' } = first;
  const kind = first.version === undefined ? undefined : name;
  const groups = groupsAt(cluster);
  const namesakeOf = (own = '') =>
    [...groups.values()].flat().find((one) => one.kind.toLowerCase() === own.toLowerCase());
  const namesake = kind === undefined ? undefined : namesakeOf(kind);
  const served = namesake ? versionOf(namesake) : '';
  const distinct = [...new Map(unknown.map((one) => [one.name, one])).values()];
  // Only a manifest's kind has a version.
  const isSeveral = distinct.length > 1 && distinct.every((one) => one.version !== undefined);
  const why = firstOf<'metrics' | 'moved' | 'noDefinition' | 'unknown'>(
    [
      [name === METRICS, 'metrics'],
      [namesake !== undefined && !isSeveral, 'moved'],
      [kind !== undefined, 'noDefinition'],
    ],
    'unknown',
  );
  const missing = distinct.map(
    ({ name: one, version: own = '' }): Entry => ({
      name: one,
      detail: t(own && namesakeOf(one) ? 'replay.catalog.notIn' : 'replay.catalog.notServed', {
        version: own,
      }),
      role: 'missing',
    }),
  );
  const report = citeResult(command, first);
  const definition = namesake?.evidence ?? citeResponses(calls as Calls);
  const what = version ? 'catalog.unknownVersion' : 'catalog.unknown';
  return {
    ...frameOf(t),
    unknown: missing,
    entries: entriesOf(groups).map(
      (entry): Entry => ({
        ...entry,
        key: '',
        ...(entry.name === served && { detail: namesake?.kind ?? '', role: 'asked' }),
      }),
    ),
    lines: briefErrorsOf(lines),
    ...caption(isSeveral ? 'catalog.unknownKinds' : what, `catalog.${why}`, {
      n: countOf(distinct.map((one) => citeResult(command, one))),
      name: fact(name, report),
      version: fact(version, report),
      served: fact(served, definition),
      kind: fact(namesake?.kind ?? '', definition),
    }),
  };
}

/** The client has only checked which kinds exist, and has done the rest itself. */
export const preliminaryListing = (
  lines: readonly OutputLine[],
  cluster: Snapshot,
  t: Translate,
): Omit<Listing, 'what' | 'why'> => ({
  ...frameOf(t),
  entries: entriesOf(groupsAt(cluster)),
  lines,
});
