/** Finds the custom resource that a request is about. Models pkg/apiserver/customresource_handler.go ServeHTTP. */
import { deprecationOf } from '../../../../kube/schema/custom-resources/custom-resources.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { apiVersionOf, isObject } from '../../../../kube/json/value.ts';
import { cacheFor } from '../caches.ts';
import { isServedGroup } from '../discovery.ts';
import type { Call, Env } from '../types.ts';
import { customResourcesIn, DEFINITIONS } from './definitions.ts';

/** Of a body in a version that there is not, nothing but the metadata is known. */
function strangersIn({ request, info }: Call): readonly string[] {
  const { body } = request;
  const version = info.resource === null ? '' : apiVersionOf(info.resource.group, info.resource.version);
  const isWhole = info.subresource === '' && (info.verb === 'create' || info.verb === 'update');
  if (!isWhole || !isObject(body)) return [];
  const given = body['apiVersion'];
  if (typeof given !== 'string' || given === version) return [];
  return Object.keys(body)
    .filter((name) => !['apiVersion', 'kind', 'metadata'].includes(name))
    .sort()
    .map((name) => `unknown field "${name}"`);
}

/**
 * The request with its custom resource, if there is one. Undefined: the definitions are not known yet, and it has to wait for them. Requests for built-in resources
 * come back as they are, after one look.
 */
export function withCustomResource(env: Env, call: Call): Call | undefined {
  const { resource } = call.info;
  if (resource === null || resource.kind !== '') return call;
  if (resource.group === '' || isServedGroup(resource.group)) return call;
  const cache = cacheFor(env, DEFINITIONS);
  if (cache.phase !== 'ready') return undefined;
  const found = customResourcesIn(cache.objects).find(
    ({ group, version, plural }) =>
      group === resource.group && version === resource.version && plural === resource.plural,
  );
  return found === undefined ? call : resolved(call, found);
}

/** The request is about this resource, unless it looks for it in the wrong scope. */
function resolved(call: Call, resource: Resource): Call {
  const { namespace, verb } = call.info;
  const isEverywhere = namespace === '' && (verb === 'list' || verb === 'watch');
  if (resource.namespaced !== (namespace !== '') && !isEverywhere) return call;
  const found: Call = { ...call, info: { ...call.info, resource } };
  const deprecation = deprecationOf(resource.custom as NonNullable<Resource['custom']>);
  const warnings = [...(deprecation === undefined ? [] : [deprecation]), ...strangersIn(found)];
  return warnings.length === 0 ? found : { ...found, warnings: [...call.warnings, ...warnings] };
}
