/** The labels that a message can show on the map at each depth. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { hopGroupLabel, isAnswer } from '../../../narration/hop-labels.ts';

/** What a Story calls a message that carries no thing: a read, and what comes back. In the reader's language. */
export interface ReadLabels {
  readonly question: string;
  readonly answer: string;
}

/** What a token may say, the fullest first; a short lane takes the first that it has room for. */
export function messageLabelsOf(
  hop: HopEvent,
  depth: 'story' | 'components' | 'wire',
  reads: ReadLabels,
): readonly string[] {
  if (depth === 'story') return storyLabels(hop, reads);
  if (depth === 'components') return [hopGroupLabel(hop)];
  return [
    ...new Set([`${hop.verb} ${hop.exchange > 0 ? hop.exchange : hop.id}`, hop.verb, hopGroupLabel(hop)]),
  ];
}

const NAME_MAX = 12;

/** "Pod web", the name alone, or the kind alone: a Story's token carries a thing and never a verb. */
function storyLabels(hop: HopEvent, reads: ReadLabels): readonly string[] {
  if (hop.wire === 'packet' || hop.wire === 'syscall') return [hop.verb];
  const thing = carriedObjectOf(hop);
  if (thing === null) return [isAnswer(hop) ? reads.answer : reads.question];
  const kind = kindLabel(thing.resource);
  const { name } = thing;
  return [...(name.length <= NAME_MAX ? [`${kind} ${name}`, name] : []), kind];
}

interface CarriedObject {
  readonly resource: string;
  readonly name: string;
}

/** What goes on in the background of every thing: a Story tells of it only when it speaks of it. */
const ASIDE: ReadonlySet<string> = new Set([
  'events',
  'leases',
  'serviceaccounts',
  'configmaps',
  'endpointslices',
]);
const READS: ReadonlySet<string> = new Set(['GET', 'LIST', 'Range', 'BOOKMARK']);

/** The object that a message brings, or null if it only asks or acknowledges. */
export function carriedObjectOf(hop: HopEvent): CarriedObject | null {
  if (READS.has(hop.verb) || hop.role === 'answer') return null;
  const key = hop.subject === '' ? keyWritten(hop.label) : hop.subject;
  const [resource = '', ...names] = key.split('/');
  const name = names.at(-1);
  return name ? { resource: resource.split('.')[0] ?? resource, name } : null;
}

/** `put /registry/pods/default/web` → `pods/default/web`. */
const keyWritten = (label: string): string => /^\w+ \/registry\/(.+)$/.exec(label)?.[1] ?? '';

/** True for a message that a Story shows by itself: it brings a thing that a person asked for. */
export function carriesObject(hop: HopEvent): boolean {
  const thing = carriedObjectOf(hop);
  return thing !== null && !ASIDE.has(thing.resource);
}

/** `pods` → `Pod`, `deployments` → `Deployment`, as a reader says it. */
export function kindLabel(plural: string): string {
  const known = KIND_WORDS.get(plural);
  if (known) return known;
  const single = plural.endsWith('s') ? plural.slice(0, -1) : plural;
  return single.charAt(0).toUpperCase() + single.slice(1);
}

const KIND_WORDS: ReadonlyMap<string, string> = new Map([
  ['replicasets', 'ReplicaSet'],
  ['endpointslices', 'EndpointSlice'],
  ['daemonsets', 'DaemonSet'],
  ['statefulsets', 'StatefulSet'],
  ['cronjobs', 'CronJob'],
  ['configmaps', 'ConfigMap'],
  ['serviceaccounts', 'ServiceAccount'],
  ['endpoints', 'Endpoints'],
]);
