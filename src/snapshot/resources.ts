/** The kinds that a snapshot keeps, and the command that gets them. */
import { isObject, type JsonObject, parseApiVersion } from '../kube/json/value.ts';
import { findResource, kindOf, type Resource } from '../kube/kinds/kinds.ts';
import { SCHEDULING_RESOURCES } from '../scheduling/cluster.ts';

const resourcesNamed = (names: readonly string[]): readonly Resource[] =>
  names.map((name) => findResource(name) as Resource);

const REQUESTED = resourcesNamed([...SCHEDULING_RESOURCES, 'events']);
/** Only the Objects view uses these. */
const DRAWN = resourcesNamed(['endpointslices', 'ingresses', 'horizontalpodautoscalers', 'networkpolicies']);

const wordOf = ({ plural, shortNames }: Resource): string => (plural.length > 6 && shortNames?.[0]) || plural;

export const SNAPSHOT_COMMAND = `kubectl get ${REQUESTED.map(wordOf).join()} -A -o json > cluster.json`;

/** Undefined for a kind that is not kept. The requested kinds have had the same shape in all their versions. */
export function keptResource(apiVersion: unknown, kind: string): Resource | undefined {
  const requested = REQUESTED.find((one) => one.kind === kind);
  if (typeof apiVersion !== 'string') return requested;
  if (requested === undefined) return DRAWN.find((one) => one === kindOf(apiVersion, kind));
  return [requested.group, 'extensions'].includes(parseApiVersion(apiVersion).group) ? requested : undefined;
}

/** Programs that use client-go write objects without their kind. */
export function kindByShape({ spec, status, involvedObject }: JsonObject): string | undefined {
  if (isObject(spec) && Array.isArray(spec['containers'])) return 'Pod';
  if (isObject(status) && 'allocatable' in status) return 'Node';
  return isObject(involvedObject) ? 'Event' : undefined;
}
