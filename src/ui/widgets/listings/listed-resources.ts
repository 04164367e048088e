/** The resources that can be listed, and which of their objects a table shows. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { qualifiedResource, type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { eventView } from '../../../kube/printers/events.ts';
import { printerOf } from '../../../kube/printers/printers.ts';
import type { Printer } from '../../../kube/printers/table.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import { customPrinter } from '../../../kube/schema/custom-resources/custom-columns.ts';
import { resourcesOfDefinition } from '../../../kube/schema/custom-resources/custom-resources.ts';
import type { Definition } from '../../../kube/schema/custom-resources/definition.ts';
import { isSystemEntry } from '../../trace/system-entry.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

const objectOf = ({ object }: ObjectNow) => object as KubeObject;

/** Nodes are system objects, but nobody expects their table to be empty. */
const isFoldable = (entry: ObjectNow) => !entry.key.startsWith('nodes/') && isSystemEntry(entry);

/** Both Event APIs serve the same objects. */
const SECOND_EVENT_API = 'events.events.k8s.io';
const listedAs = (key: string) => (key.startsWith(`${SECOND_EVENT_API}/`) ? 'events' : resourceOfKey(key));

/** Every stored resource by its qualified name, in its preferred version. */
export function listedResources(definitions: readonly ObjectNow[]): ReadonlyMap<string, Resource> {
  const custom = definitions.flatMap(({ object }) => resourcesOfDefinition(object as Definition));
  const listed = new Map<string, Resource>();
  for (const resource of [...resources, ...custom]) {
    const name = qualifiedResource(resource);
    const isStored = resource.verbs.includes('watch') && name !== SECOND_EVENT_API;
    if (isStored && !listed.has(name)) listed.set(name, resource);
  }
  return listed;
}

export const printerFor = ({ group, kind, custom }: Resource): Printer =>
  custom === undefined ? printerOf(group, kind) : customPrinter(custom.version, '', '');

export interface ResourceCount {
  readonly resource: Resource;
  readonly count: number;
}

/** The resources that match a search, with their numbers of objects. Those that have objects come first. */
export function searchResources(
  listed: ReadonlyMap<string, Resource>,
  objects: readonly ObjectNow[],
  search: string,
  showSystem: boolean,
): readonly ResourceCount[] {
  const counts = new Map<string, number>();
  for (const entry of objects) {
    const name = listedAs(entry.key);
    if (showSystem || !isFoldable(entry)) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const wanted = search.toLowerCase().replaceAll(' ', '');
  return [...listed]
    .flatMap(([name, resource]) => {
      const words = [name, resource.plural, resource.kind.toLowerCase(), ...(resource.shortNames ?? [])];
      if (!words.some((word) => word.includes(wanted))) return [];
      const count = counts.get(name) ?? 0;
      return [{ resource, count, rank: words.includes(wanted) ? 0 : count > 0 ? 1 : 2 }];
    })
    .sort((a, b) => a.rank - b.rank || a.resource.kind.localeCompare(b.resource.kind, 'en'));
}

export const ALL_NAMESPACES = '*';

export interface TableScope {
  /** A namespace, or `ALL_NAMESPACES`. */
  readonly namespace: string;
  /** In the API server's order. */
  readonly shown: readonly ObjectNow[];
  /** The number of system objects in the namespace, shown or not. */
  readonly systemCount: number;
}

/** Until the user picks a namespace, the table shows `default`, or all namespaces if others have objects. */
export function tableScope(
  resource: string,
  objects: readonly ObjectNow[],
  picked: string | null,
  showSystem: boolean,
): TableScope {
  const namespaceOf = (entry: ObjectNow) => objectOf(entry).metadata.namespace;
  const isVisible = (entry: ObjectNow) => showSystem || !isFoldable(entry);
  const isIn = (namespace: string) => (entry: ObjectNow) =>
    namespace === ALL_NAMESPACES || (namespaceOf(entry) ?? namespace) === namespace;
  const own = objects.filter(({ key }) => listedAs(key) === resource);
  const namespace = picked ?? (own.filter(isVisible).every(isIn('default')) ? 'default' : ALL_NAMESPACES);
  const inScope = own.filter(isIn(namespace));
  const pathOf = ({ key }: ObjectNow) => key.slice(key.indexOf('/'));
  return {
    namespace,
    shown: inScope.filter(isVisible).sort((a, b) => (pathOf(a) < pathOf(b) ? -1 : 1)),
    systemCount: inScope.filter(isFoldable).length,
  };
}

/** The key of the object that an Event is about. */
export function eventSubject(event: KubeObject, listed: ReadonlyMap<string, Resource>): string | undefined {
  const { apiVersion = '', kind, name, namespace = 'default' } = eventView(event).object;
  const group = apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
  const found = [...listed].find(([, resource]) => resource.kind === kind && resource.group === group);
  if (found === undefined || name === undefined) return undefined;
  return found[1].namespaced ? `${found[0]}/${namespace}/${name}` : `${found[0]}/${name}`;
}
