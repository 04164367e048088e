/** The object that a message carries, and the name of its kind. */
import type { HopEvent } from '../../../protocol/trace.ts';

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
  return thing !== null && (!ASIDE.has(thing.resource) || hop.label.includes('fieldManager=helm'));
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
