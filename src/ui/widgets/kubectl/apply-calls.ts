import { apiPathOf, kindOf, qualifiedResource, type Resource } from '../../../kube/kinds/kinds.ts';
import { type KubeObject, objectKey } from '../../../kube/json/value.ts';

/** A request that kubectl makes. */
export interface ApiCall {
  readonly verb: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  readonly path: string;
}

const MANAGER = 'fieldManager=kubectl-client-side-apply';

export const resourceOf = (
  { apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>,
  customs: readonly Resource[],
): Resource | undefined =>
  kindOf(apiVersion, kind) ??
  customs.find((one) => one.kind === kind && apiVersion === `${one.group}/${one.version}`);

/** Key of an object in the store, as `pods/default/web`; undefined for a kind that nobody serves, and without a name. */
export function storedKey(
  object: KubeObject,
  contextNamespace: string,
  customs: readonly Resource[] = [],
): string | undefined {
  const resource = resourceOf(object, customs);
  const { name, namespace } = object.metadata;
  if (resource === undefined || !name) return undefined;
  return `${qualifiedResource(resource)}/${objectKey(resource.namespaced ? namespace || contextNamespace : '', name)}`;
}

/** First it looks whether the object is there; then it creates it, or patches what differs. Models kubectl's apply.go. */
export function applyCalls(
  objects: readonly KubeObject[],
  exists: (key: string) => boolean,
  contextNamespace: string | undefined,
  customs: readonly Resource[] = [],
): readonly ApiCall[] {
  return objects.flatMap((object): readonly ApiCall[] => {
    const resource = resourceOf(object, customs);
    const name = object.metadata.name ?? '';
    if (resource === undefined || name === '') return [];
    const namespace = resource.namespaced ? object.metadata.namespace || contextNamespace || 'default' : '';
    const one = apiPathOf(resource, namespace, name);
    const write: ApiCall = exists(storedKey(object, namespace, customs) ?? '')
      ? { verb: 'PATCH', path: `${one}?${MANAGER}` }
      : { verb: 'POST', path: `${apiPathOf(resource, namespace)}?${MANAGER}` };
    return [{ verb: 'GET', path: one }, write];
  });
}
