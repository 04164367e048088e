import { apiPathOf, kindOf, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import { type KubeObject, objectKey } from '../../../kube/json/value.ts';

/** A request that kubectl makes. */
export interface ApiCall {
  readonly verb: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  readonly path: string;
}

const MANAGER = 'fieldManager=kubectl-client-side-apply';

/** Key of an object in the store, as `pods/default/web`; undefined for a kind that nobody serves, and without a name. */
export function storedKey(object: KubeObject): string | undefined {
  const resource = kindOf(object.apiVersion, object.kind);
  const { name, namespace } = object.metadata;
  if (resource === undefined || !name) return undefined;
  return `${qualifiedResource(resource)}/${objectKey(resource.namespaced ? namespace || 'default' : '', name)}`;
}

/** First it looks whether the object is there; then it creates it, or patches what differs. Models kubectl's apply.go. */
export function applyCalls(
  objects: readonly KubeObject[],
  exists: (key: string) => boolean,
): readonly ApiCall[] {
  return objects.flatMap((object): readonly ApiCall[] => {
    const resource = kindOf(object.apiVersion, object.kind);
    const name = object.metadata.name ?? '';
    if (resource === undefined || name === '') return [];
    const namespace = resource.namespaced ? (object.metadata.namespace ?? 'default') : '';
    const one = apiPathOf(resource, namespace, name);
    const write: ApiCall = exists(storedKey(object) ?? '')
      ? { verb: 'PATCH', path: `${one}?${MANAGER}` }
      : { verb: 'POST', path: `${apiPathOf(resource, namespace)}?${MANAGER}` };
    return [{ verb: 'GET', path: one }, write];
  });
}
