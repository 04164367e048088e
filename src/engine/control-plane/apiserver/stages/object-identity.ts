/** Checks the name and namespace of an object against the URL that it was sent to. */
import { withFields } from '../../../../base/collections/copy.ts';
import { badRequest, type Status } from '../../../../kube/api/status.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { RequestInfo } from '../types.ts';

/** With `inRequestNamespace`, models rest.EnsureObjectNamespaceMatchesRequestNamespace. */
export function namespaceRefusal(info: RequestInfo, { metadata }: KubeObject): Status | undefined {
  return info.resource?.namespaced && metadata.namespace && metadata.namespace !== info.namespace
    ? badRequest('the namespace of the provided object does not match the namespace sent on the request')
    : undefined;
}

/** Fills in the URL's namespace, or clears that of a cluster-scoped object. */
export function inRequestNamespace(info: RequestInfo, object: KubeObject): KubeObject {
  const namespace = info.resource?.namespaced ? info.namespace : undefined;
  if (object.metadata.namespace === namespace) return object;
  if (namespace !== undefined)
    return withFields(object, { metadata: withFields(object.metadata, { namespace }) });
  const { namespace: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Models checkName in handlers/rest.go. */
export function nameRefusal(info: RequestInfo, name: string | undefined): Status | undefined {
  if (!name)
    return badRequest(
      `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
    );
  return name === info.name
    ? undefined
    : badRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`);
}
