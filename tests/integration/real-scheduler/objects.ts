/** Creates objects on the real control plane, in the default namespace. */
import { keyOf, type KubeObject } from '../../../src/kube/json/value.ts';
import { resources } from '../../../src/kube/kinds/kinds.ts';
import type { KeyedObject } from '../../../src/kube/relations/object-index.ts';
import type { ControlPlane } from './control-plane.ts';

export function collectionOf(kind: string | undefined) {
  const { group, version, plural, namespaced } = resources.find(
    (one) => one.kind === kind,
  ) as (typeof resources)[0];
  return {
    path: `${group ? `/apis/${group}` : '/api'}/${version}${namespaced ? '/namespaces/default' : ''}/${plural}`,
    resource: group ? `${plural}.${group}` : plural,
  };
}

/** Returns the object as it is stored, with its defaults. */
export async function createOn(plane: ControlPlane, given: KubeObject): Promise<KeyedObject> {
  const { path, resource } = collectionOf(given.kind);
  let object = await plane.call<KubeObject>('POST', path, given);
  if ('status' in given)
    object = await plane.call('PATCH', `${path}/${given.metadata.name}/status`, { status: given['status'] });
  return { key: `${resource}/${keyOf(object)}`, object };
}
