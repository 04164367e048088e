/**
 * Which priority level a request belongs to and how many seats the level has, from the FlowSchemas and PriorityLevelConfigurations in the watch caches.
 * Models util/flowcontrol apf_controller.go and rule.go; lending between levels is left out.
 */
import { Memo } from '../../../base/collections/memo.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import { initialObjects } from '../../../kube/kinds/first-objects.ts';
import type {
  FlowResourceRule,
  FlowRules,
  FlowSchema,
  FlowSubject,
  PriorityLevel,
} from '../../../kube/types/flowcontrol.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { RequestInfo, User } from './types.ts';

/** --max-requests-inflight 400 plus --max-mutating-requests-inflight 200. */
const SERVER_SEATS = 600;
const CATCH_ALL = 'catch-all';
/** Requests of one user. */
const REMEMBERED_MAX = 32_768;

export const FLOW_PREFIXES = ['flowschemas', 'prioritylevelconfigurations'] as const;

interface Objects {
  /** Cached objects of a resource, by its etcd prefix. */
  objectsOf(prefix: string): SortedMap<KubeObject>;
}

interface Limit {
  readonly seats: number;
  /** Requests that may wait for one; 0: whoever finds none is refused. */
  readonly queued: number;
}

interface Levels {
  readonly configurations: SortedMap<KubeObject> | undefined;
  readonly schemas: readonly FlowSchema[];
  readonly limits: ReadonlyMap<string, Limit>;
  /** Levels of requests that were looked at, by who asks: certificates give the same user each time, tokens a new one. */
  readonly found: Memo<string>;
}

function limitOf({ spec }: PriorityLevel, allShares: number): Limit {
  if (spec.type === 'Exempt') return { seats: Number.POSITIVE_INFINITY, queued: 0 };
  const { nominalConcurrencyShares = 0, limitResponse } = spec.limited ?? {};
  const { queues = 0, queueLengthLimit = 0 } = limitResponse?.queuing ?? {};
  return {
    seats: Math.ceil((SERVER_SEATS * nominalConcurrencyShares) / allShares),
    queued: queues * queueLengthLimit,
  };
}

function levelsFrom(
  schemas: readonly KubeObject[],
  configurations: readonly KubeObject[],
  source: Levels['configurations'],
): Levels {
  const levels = configurations as readonly PriorityLevel[];
  const sharesOf = ({ spec }: PriorityLevel) => (spec.limited ?? spec.exempt)?.nominalConcurrencyShares ?? 0;
  const all = levels.reduce((sum, level) => sum + sharesOf(level), 0);
  const limits = new Map(levels.map((level) => [level.metadata.name ?? '', limitOf(level, all)]));
  const precedence = ({ spec }: FlowSchema) => spec.matchingPrecedence ?? 0;
  // Equals stand in the order of their names, as the cache has them. A schema whose level is missing counts for nothing.
  const sorted = (schemas as readonly FlowSchema[])
    .filter(({ spec }) => limits.has(spec.priorityLevelConfiguration?.name ?? ''))
    .sort((a, b) => precedence(a) - precedence(b));
  return { configurations: source, schemas: sorted, limits, found: new Memo(REMEMBERED_MAX) };
}

function firstOf(plural: (typeof FLOW_PREFIXES)[number]): readonly KubeObject[] {
  return initialObjects()
    .filter(({ resource }) => resource.plural === plural)
    .map(({ object }) => object);
}

/** What a server goes by before its caches are filled. */
const FIRST = levelsFrom(firstOf(FLOW_PREFIXES[0]), firstOf(FLOW_PREFIXES[1]), undefined);

/** Names of the levels that every cluster has. */
export const DEFAULT_LEVELS: readonly string[] = [...FIRST.limits.keys()];

const known = new WeakMap<SortedMap<KubeObject>, Levels>();

/** A pure function with a memory: these objects change seldom, and are asked about with every request. */
function levelsOf(objects: Objects): Levels {
  const schemas = objects.objectsOf(FLOW_PREFIXES[0]);
  const configurations = objects.objectsOf(FLOW_PREFIXES[1]);
  if (schemas.size === 0 || configurations.size === 0) return FIRST;
  const found = known.get(schemas);
  if (found?.configurations === configurations) return found;
  const levels = levelsFrom([...schemas.values()], [...configurations.values()], configurations);
  known.set(schemas, levels);
  return levels;
}

const has = (list: readonly string[] | undefined, word: string) =>
  list?.includes(word) === true || list?.includes('*') === true;

function means({ kind, user, group, serviceAccount }: FlowSubject, who: User): boolean {
  if (kind === 'User') return user?.name === '*' || user?.name === who.name;
  if (kind === 'Group') return group?.name === '*' || who.groups.includes(group?.name ?? '');
  const account = `system:serviceaccount:${serviceAccount?.namespace ?? ''}:`;
  return serviceAccount?.name === '*'
    ? who.name.startsWith(account)
    : who.name === account + (serviceAccount?.name ?? '');
}

function coversResource(rule: FlowResourceRule, info: RequestInfo, group: string, word: string): boolean {
  if (!has(rule.verbs, info.verb) || !has(rule.apiGroups, group) || !has(rule.resources, word)) return false;
  return info.namespace === '' ? rule.clusterScope === true : has(rule.namespaces, info.namespace);
}

function coversPath(urls: readonly string[] | undefined, path: string): boolean {
  return (
    urls?.some(
      (url) => url === '*' || url === path || path.startsWith(url.replace(/\*$/, '').replace(/\/?$/, '/')),
    ) === true
  );
}

function covers({ subjects, resourceRules, nonResourceRules }: FlowRules, user: User, info: RequestInfo) {
  if (subjects?.some((subject) => means(subject, user)) !== true) return false;
  const { resource, subresource, verb, path } = info;
  if (resource === null)
    return nonResourceRules?.some((rule) => has(rule.verbs, verb) && coversPath(rule.nonResourceURLs, path));
  const word = subresource === '' ? resource.plural : `${resource.plural}/${subresource}`;
  return resourceRules?.some((rule) => coversResource(rule, info, resource.group, word));
}

/** The priority level of a request: that of the first schema that matches. */
export function levelOf(objects: Objects, user: User, info: RequestInfo): string {
  const { schemas, found } = levelsOf(objects);
  const { resource, subresource, verb, namespace, path } = info;
  const asked = found
    .start()
    .at(resource ?? path)
    .at(subresource)
    .at(verb)
    .at(namespace)
    .at(user);
  if (asked.value !== undefined) return asked.value;
  const schema = schemas.find(({ spec }) => spec.rules?.some((rules) => covers(rules, user, info)));
  return found.keep(asked, schema?.spec.priorityLevelConfiguration?.name ?? CATCH_ALL);
}

/** Seats of a level; an exempt one has no limit. */
export function seatsOf(objects: Objects, level: string): number {
  return levelsOf(objects).limits.get(level)?.seats ?? Number.POSITIVE_INFINITY;
}

/** How many requests of a level may wait. */
export function queueLimitOf(objects: Objects, level: string): number {
  return levelsOf(objects).limits.get(level)?.queued ?? 0;
}
