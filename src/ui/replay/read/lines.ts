/** Finds the records in a read's output: its rows, or the parts of a document. */
import { textOfBase64 } from '../../../base/encoding/base64.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { revisionOf } from '../../../kube/pods/rolling-update.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { HIDDEN } from '../../story/poses/fields.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';
import { nameIn, type Sources } from './sources.ts';

/** Begins the key of a record's top-level field. */
export const SECTION = 'section:';

const LEASES = 'leases.coordination.k8s.io';
/** The ranks of a line that names one more related record, and of a Lease's routine renewal. */
const RANKS = { named: -0.75, lease: 1 } as const;
const EVENT_LINES_MAX = 3;
const RELATED_LINES_MAX = 2;
const WRAPPED_LINES_MAX = 5;
/** A longer line of a document, such as a certificate, would push the others out. */
const WRAPPED_LETTERS_MAX = 130;

/** The lines of a report that come from another resource without naming its objects. */
const SECTIONS: Readonly<Record<string, RegExp>> = {
  'endpointslices.discovery.k8s.io': /^Endpoints:|:\w+ \((?:\)|\d+\.\d)/,
  pods: /^Used By:/,
  resourcequotas: /^(?:Resource Quotas|No resource quota)/,
  limitranges: /^(?:Resource Limits|No LimitRange)/,
  'replicasets.apps': /^NewReplicaSet:/,
  [LEASES]: /^ {2}RenewTime:/,
};

export const wordsOf = ({ text, isError }: OutputLine): readonly string[] =>
  isError ? [] : text.split(/[\s,/()"']+/).filter(Boolean);

/** Of a ReplicaSet, a ControllerRevision or the Secret of a Helm release. Otherwise 0. */
export const revisionIn = (object: KubeObject): number =>
  object.kind === 'Secret'
    ? Number(object.metadata.labels?.['version']) || 0
    : Number(object.kind === 'ReplicaSet' ? revisionOf(object) : object['revision']) || 0;

export const isAnswer = ({ stderrOf }: OutputLine): boolean => stderrOf === undefined;

/** What kubectl describe prints in place of a Secret's value. */
export const isSize = ({ text }: OutputLine): boolean => /^\S+: +\d+ bytes$/.test(text);

export const isDocument = (lines: readonly OutputLine[]): boolean =>
  /^\s*(?:[{[]|(?:- )?"?[\w-]+"?:(?:\s|$))/.test(lines.find(isAnswer)?.text ?? '');

/** An Event's row does not have its name, and its message may be empty. */
function isRowOfEvent({ text }: OutputLine, object: KubeObject): boolean {
  const { message = '', reason = '', involvedObject } = object;
  return (
    typeof message === 'string' &&
    text.endsWith(message.trim()) &&
    text.includes(String(reason)) &&
    isObject(involvedObject) &&
    `${text} `.includes(`/${String(involvedObject['name'])} `)
  );
}

/** Returns a function that lists the records that a row may stand for, the likeliest first. */
function candidatesIn(
  records: readonly KeyedObject[],
  isByRevision: boolean,
): (line: OutputLine) => readonly KeyedObject[] {
  const releaseOf = ({ object: { metadata } }: KeyedObject) =>
    metadata.labels?.['owner'] === 'helm' ? metadata.labels['name'] : undefined;
  const [byName, byRelease] = [groupBy(records, nameIn), groupBy(records, releaseOf)];
  const events = records.filter(({ object }) => object.kind === 'Event');
  return (line) => {
    const cells = line.text.replaceAll('"', '').split(/\s+/);
    if (isByRevision) return records.filter(({ object }) => revisionIn(object) === (Number(cells[0]) || -1));
    const named = cells.flatMap((cell) => {
      const [name = '', prefix] = cell.split('/').toReversed();
      return (byName.get(name) ?? []).filter(
        ({ object }) => !prefix || prefix.split('.')[0] === object.kind.split('.')[0]?.toLowerCase(),
      );
    });
    return [
      ...named.filter(({ object }) => object.metadata.namespace === cells[0]),
      ...named,
      ...(byRelease.get(cells[0]) ?? [])
        .toSorted((a, b) => revisionIn(b.object) - revisionIn(a.object))
        .slice(0, 1),
      ...events.filter(({ object }) => isRowOfEvent(line, object)),
    ];
  };
}

/** Gives each row the key of its record. A line that lists several records belongs to none. */
export function keyedRows(
  lines: readonly OutputLine[],
  sources: Sources,
  isHistory: boolean,
): readonly OutputLine[] {
  const candidatesOf = candidatesIn(
    sources.flatMap(({ returned }) => returned),
    isHistory,
  );
  const taken = new Set<string>();
  return lines.map((line) => {
    const isTabular = / {2}/.test(line.text);
    const found = isAnswer(line) && !isHeader(line) ? candidatesOf(line) : [];
    const key = found.find((one) => !taken.has(one.key))?.key;
    if (key === undefined || (!isTabular && new Set(found.map(nameIn)).size > 1))
      return { ...line, isWrapped: !isTabular && lines.length <= WRAPPED_LINES_MAX };
    taken.add(key);
    return { ...line, key, isRow: true };
  });
}

/** The latest Events of a report's last object, and warnings first, as their reason and message. */
function eventLinesOf(lines: readonly OutputLine[]): ReadonlyMap<OutputLine, OutputLine> {
  const start = lines.findLastIndex(({ text }) => text.startsWith('Events:'));
  const heading = lines[start];
  if (heading === undefined) return new Map();
  const rows = lines.slice(start + 3);
  const isWarning = ({ text }: OutputLine) => Number(/^\s*Warning/.test(text));
  const latest = rows.toSorted((a, b) => isWarning(a) - isWarning(b)).slice(-EVENT_LINES_MAX);
  return new Map<OutputLine, OutputLine>([
    [heading, { ...heading, key: 'events' }],
    ...latest.map((line, i) => {
      const [, reason, ...rest] = line.text.trim().split(/ {2,}/);
      const message = rest.at(-1)?.replaceAll(/^spec\.\w+\{[^}]*\}: | in [\d.]+m?s \(.*/g, '');
      const isLast = i === latest.length - 1;
      const brief = { text: `  ${reason}: ${message}`, key: 'events', rank: isLast ? -1 : -0.7 };
      return [line, { ...brief, isWrapped: true }] as const;
    }),
  ]);
}

/** The lines of a document that come from a related record, or name one of several, get its key. */
export function keyedDocument(lines: readonly OutputLine[], sources: Sources): readonly OutputLine[] {
  const keyed = new Map(eventLinesOf(lines));
  const [events] = keyed.keys();
  const body = events ? lines.slice(0, lines.indexOf(events)) : lines;
  const claim = (key: string, test: (line: OutputLine) => boolean, rank?: number) => {
    const line = body.find((one) => !keyed.has(one) && test(one));
    // A row of an indented table has no header here, so only its namespace and name are of use.
    const text = line?.text.replace(/^( +[\w-]+ {2,}[\w.-]+) {2,}\S.* {2}.*/, '$1') ?? '';
    if (line) keyed.set(line, { ...line, text, key, isWrapped: true, ...(rank && { rank }) });
  };
  const [{ returned }, ...related] = sources;
  const isName = (name: string) => (line: OutputLine) =>
    /^\s*"?name"?:/i.test(line.text) && wordsOf(line).at(-1) === name;
  for (const one of returned.length > 1 ? returned.slice(0, 10) : []) claim(one.key, isName(nameIn(one)));
  const own = new Set(returned.map(nameIn));
  for (const { resource, returned: records } of related) {
    const section = Object.hasOwn(SECTIONS, resource) ? SECTIONS[resource] : undefined;
    if (section)
      claim(resource, ({ text }) => section.test(text), resource === LEASES ? RANKS.lease : undefined);
    for (const name of records
      .map(nameIn)
      .filter((one) => !own.has(one))
      .slice(0, RELATED_LINES_MAX))
      claim(
        resource,
        (line) => !/^name(?:space)?:/i.test(line.text) && wordsOf(line).includes(name),
        section && RANKS.named,
      );
  }
  // What comes before them is from the only record. A Node's own sections go on after its Lease.
  const key = returned.length === 1 ? returned[0]?.key : undefined;
  const first = lines.findIndex((line) => keyed.has(line) && keyed.get(line)?.key !== LEASES);
  const end = first < 0 ? lines.length : first;
  let section: string | undefined;
  return lines.flatMap((line, i) => {
    // An indented line continues the related record above it.
    section = keyed.get(line)?.key ?? (line.text.startsWith(' ') && related.length > 0 ? section : undefined);
    const source = i < end && isAnswer(line) ? key : section;
    // Events are shortened to two of their columns.
    if (section === 'events' && /^ +(?:Type +Reason|-+ +-)/.test(line.text)) return [];
    const look = source && { key: source, isFaint: !isSize(line) };
    return keyed.get(line) ?? { ...line, isWrapped: line.text.length < WRAPPED_LETTERS_MAX, ...look };
  });
}

/** The lines of one record in YAML or JSON get the key of their top-level field, if that has fields of its own. */
export function keyedSections(lines: readonly OutputLine[], object: KubeObject): readonly OutputLine[] {
  const isJson = lines.some(({ text }) => text === '{');
  let name = '';
  return lines.map((line) => {
    const heading = (isJson ? /^ {4}"(\w+)":/ : /^(\w+):/).exec(line.text)?.[1];
    name = heading ?? name;
    return {
      ...line,
      isWrapped: line.text.length < WRAPPED_LETTERS_MAX,
      ...(typeof object[name] === 'object' && { key: SECTION + name, isFaint: heading === undefined }),
    };
  });
}

/** Pictures end up on slides, so the values of a Secret are never drawn. */
export function withoutSecrets(lines: readonly OutputLine[], sources: Sources): readonly OutputLine[] {
  const encoded = sources
    .flatMap(({ resource, returned }) => (resource === 'secrets' ? returned : []))
    .flatMap(({ object: { data } }) => (isObject(data) ? Object.values(data).map(String) : []));
  const values = new Set(
    [...encoded, ...encoded.flatMap((value) => textOfBase64(value).split('\n'))].map((value) => value.trim()),
  );
  values.delete('');
  // A ServiceAccount's Secret holds its own namespace, which is also metadata.
  for (const { namespace } of sources) values.delete(namespace);
  // A short value could be any part of a word.
  const long = [...values].filter((value) => value.length > 3).toSorted((a, b) => b.length - a.length);
  const hidden = (text: string) =>
    long
      .reduce((rest, value) => rest.replaceAll(value, HIDDEN), text)
      .replaceAll(/[^\s"',:{}[\]]+/g, (word) => (values.has(word) ? HIDDEN : word));
  if (values.size === 0) return lines;
  return lines.map((line) => {
    const text = hidden(line.text);
    return text === line.text ? line : { ...line, text, hasSecret: true };
  });
}
