import { kindOf, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

/** The same of an object of a custom kind, which only the key knows under which it is stored: `/registry/cluster.karmada.io/clusters/east`. */
export function keyOfStored(etcdKey: string, object: KubeObject): string {
  if (kindOf(object.apiVersion, object.kind) !== undefined) return keyOfObject(object);
  const [, , group = '', plural = '', ...place] = etcdKey.split('/');
  return [`${plural}.${group}`, ...place].join('/');
}

/** Name of an object across the product: `pods/default/web`, `nodes/node-1`, `deployments.apps/default/shop`. */
export function keyOfObject(object: KubeObject): string {
  const resource = kindOf(object.apiVersion, object.kind);
  const plural = resource ? qualifiedResource(resource) : object.kind.toLowerCase();
  const { namespace, name = '' } = object.metadata;
  return namespace ? `${plural}/${namespace}/${name}` : `${plural}/${name}`;
}
