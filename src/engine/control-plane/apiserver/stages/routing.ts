/** What no handler ever sees. Models go-restful's choice of a route: the path, then the method, then the form of the answer. */
import {
  methodNotAllowed,
  noSuchResource,
  notFound,
  serviceUnavailable,
  type Status,
} from '../../../../kube/api/status.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import type { ApiService } from '../../../../kube/types/administration.ts';
import { CUSTOM_VERBS } from '../../../../kube/schema/custom-resources/custom-resources.ts';
import { isServedGroup } from '../discovery.ts';
import { acceptRefusal } from '../negotiation.ts';
import type { Call, RequestInfo, StageWorld } from '../types.ts';

/** What Go's own multiplexer says when nobody has taken a path: text, no Status. */
export const PAGE_NOT_FOUND: Status = { ...noSuchResource(), message: '404 page not found' };

/** What the aggregator says of an API that another server has, which does not answer. */
export const UNREACHABLE: Status = serviceUnavailable('service unavailable');

/** Refusals that are text and no Status. */
export const PLAIN_TEXT_ERRORS: ReadonlySet<Status> = new Set([PAGE_NOT_FOUND, UNREACHABLE]);

/**
 * Why a path below `/apis` leads nowhere: nobody has it, or an APIService leaves it to a server behind a Service, which has none here. Models kube-aggregator
 * pkg/apiserver/handler_proxy.go.
 */
export function unknownPath(path: string, world: StageWorld): Status {
  const [, root, group, version] = path.split('/');
  if (root !== 'apis' || !version) return PAGE_NOT_FOUND;
  const found = world.classes('apiregistration.k8s.io/apiservices').get(`${version}.${group}`);
  return (found as ApiService | undefined)?.spec?.service === undefined ? PAGE_NOT_FOUND : UNREACHABLE;
}

/** Whether the path takes the verb at all: a POST names no object, a PUT or PATCH must, and nothing is created or deleted in all namespaces at once. */
function isRouted({ verb, name, subresource, namespace, resource }: RequestInfo): boolean {
  if (subresource !== '') return true;
  if (name === '' && (verb === 'update' || verb === 'patch')) return false;
  if (verb === 'create' && name !== '') return false;
  return !(resource?.namespaced && namespace === '' && (verb === 'create' || verb === 'deletecollection'));
}

function verbsOf(resource: Resource, subresource: string): readonly string[] | undefined {
  if (subresource !== '') return resource.subresources?.find(({ name }) => name === subresource)?.verbs;
  // Discovery drops the write verbs of a terminating definition, but only admission rejects a create.
  return resource.custom === undefined ? resource.verbs : CUSTOM_VERBS;
}

/** Why a request for a resource reaches no handler; undefined when one takes it. */
export function routingRefusal(call: Call, world: StageWorld): Status | undefined {
  const { info, request } = call;
  const { resource, subresource, verb } = info;
  if (resource === null) return undefined;
  if (resource.group !== '' && resource.custom === undefined && !isServedGroup(resource.group))
    return unknownPath(info.path, world);
  const served = verbsOf(resource, subresource);
  if (served === undefined && resource.custom !== undefined)
    return notFound({ group: resource.group, plural: resource.plural }, info.name);
  if (served === undefined || resource.kind === '') return noSuchResource();
  if (request.method === 'HEAD' || !served.includes(verb) || !isRouted(info)) return methodNotAllowed();
  // A log is text whatever the client takes.
  return subresource === 'log' ? undefined : acceptRefusal(request, info);
}
