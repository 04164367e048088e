/** Which custom resources there are, from the watch cache of their definitions. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { resourcesOfDefinition } from '../../../../kube/schema/custom-resources/custom-resources.ts';
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';

/** Where etcd keeps definitions. */
export const DEFINITIONS = 'apiextensions.k8s.io/customresourcedefinitions';
export const NO_CUSTOM: readonly Resource[] = [];

/** A cache's objects stay the same thing until one of them changes. */
const known = new WeakMap<SortedMap<KubeObject>, readonly Resource[]>();

/** All custom resources that are served, group by group. */
export function customResourcesIn(objects: SortedMap<KubeObject>): readonly Resource[] {
  if (objects.size === 0) return NO_CUSTOM;
  const before = known.get(objects);
  if (before !== undefined) return before;
  const resources = [...objects.values()]
    .flatMap((object) => resourcesOfDefinition(object as Definition))
    .sort((a, b) => (a.group < b.group ? -1 : Number(a.group > b.group)));
  known.set(objects, resources);
  return resources;
}
