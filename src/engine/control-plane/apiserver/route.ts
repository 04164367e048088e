import { lookupTable } from '../../../base/lookup.ts';
import { type Resource, resourceOf } from '../../../kube/kinds/kinds.ts';
import { queryValue, type HttpRequest } from '../../wires/http.ts';
import type { RequestInfo, Verb } from './types.ts';

const NAMELESS: Readonly<Record<string, Verb>> = lookupTable({
  GET: 'list',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'deletecollection',
});
const NAMED: Readonly<Record<string, Verb>> = lookupTable({
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
});
const PLAIN: Readonly<Record<string, Verb>> = lookupTable({
  GET: 'get',
  HEAD: 'head',
  POST: 'post',
  PUT: 'put',
  PATCH: 'patch',
  DELETE: 'delete',
});

/** Whether a query parameter says true as Go's conversion reads it: anything but 0 and false. */
export function queryFlag(request: HttpRequest, name: string): boolean {
  const pair = request.query.find(([key]) => key === name);
  if (pair === undefined) return false;
  const word = pair[1].toLowerCase();
  return word !== 'false' && word !== '0';
}

/** Where in a split path a group's resources begin, and of which group and version they are. */
function rootOf(
  parts: readonly string[],
): { readonly group: string; readonly version: string; readonly at: number } | undefined {
  if (parts[1] === 'api' && parts.length > 3) return { group: '', version: parts[2] ?? '', at: 3 };
  if (parts[1] === 'apis' && parts.length > 4)
    return { group: parts[2] ?? '', version: parts[3] ?? '', at: 4 };
  return undefined;
}

/** A resource that nobody serves: who may not ask for it is told so before anyone looks whether it is there. */
function unserved(group: string, version: string, plural: string, namespaced: boolean): Resource {
  return { group, version, kind: '', plural, singular: '', namespaced, verbs: [], etcdPrefix: '' };
}

/** Of many requests the path was asked for before: Events, Leases and lists go to the same few. The memory of a pure function. */
const known = new Map<string, Map<string, RequestInfo>>();
/** Above the number of nodes, each of which comes again and again for its Lease. */
const PATHS_KNOWN_MAX = 4096;

/** Reads path and method. Models apiserver RequestInfoFactory.NewRequestInfo: a path below a version is about a resource, whether or not there is one. */
export function routeOf(request: HttpRequest): RequestInfo {
  const { path, method } = request;
  let paths = known.get(method);
  if (paths === undefined || paths.size >= PATHS_KNOWN_MAX) known.set(method, (paths = new Map()));
  let info = paths.get(path);
  if (info === undefined) paths.set(path, (info = infoOf(method, path)));
  if (info.verb !== 'list' || !queryFlag(request, 'watch')) return info;
  const { resource, namespace, name, subresource } = info;
  return { resource, verb: 'watch', namespace, name, subresource, path };
}

function verbOf(method: string, name: string): Verb {
  return name === '' ? (NAMELESS[method] ?? 'list') : (NAMED[method] ?? 'get');
}

function infoOf(method: string, path: string): RequestInfo {
  const plain: RequestInfo = {
    resource: null,
    verb: PLAIN[method] ?? 'get',
    namespace: '',
    name: '',
    subresource: '',
    path,
  };
  const parts = path.split('/');
  const root = rootOf(parts);
  if (root === undefined) return plain;
  let { at } = root;
  // The old form of a watch: /api/v1/watch/namespaces/…
  const isWatch = parts[at] === 'watch' && parts.length > at + 1 && method === 'GET';
  if (isWatch) at += 1;
  const namespace = namespaceAt(parts, at);
  if (namespace !== '') at += 2;
  const plural = parts[at] ?? '';
  const name = parts[at + 1] ?? '';
  const served = resourceOf(root.group, root.version, plural);
  const subresource = subresourceAt(parts, at + 2);
  const resource =
    served !== undefined && isPossible(served, namespace, name, subresource)
      ? served
      : unserved(root.group, root.version, plural, namespace !== '');
  // The namespace of a Namespace is itself: that is what roles in it are asked about.
  const scope = resource.plural === 'namespaces' && resource.group === '' ? name : namespace;
  return {
    resource,
    verb: isWatch ? 'watch' : verbOf(method, name),
    namespace: scope,
    name,
    subresource,
    path,
  };
}

/** What stands behind the name; what follows a proxy is the path at the other end. */
function subresourceAt(parts: readonly string[], at: number): string {
  if (parts.length <= at + 1 || parts[at] === 'proxy') return parts[at] ?? '';
  return parts.slice(at).join('/').replace(/\/$/, '');
}

/** The namespace in a path; `namespaces/NAME` alone, or with a subresource of its own, is about the Namespace itself. */
function namespaceAt(parts: readonly string[], at: number): string {
  return parts[at] === 'namespaces' && parts.length > at + 2 && !isNamespacePart(parts[at + 2])
    ? (parts[at + 1] ?? '')
    : '';
}

function isPossible(resource: Resource, namespace: string, name: string, subresource: string): boolean {
  if (name === '' && subresource !== '') return false;
  return resource.namespaced ? name === '' || namespace !== '' : namespace === '';
}

function isNamespacePart(word: string | undefined): boolean {
  return word === 'status' || word === 'finalize';
}

/** A query parameter as a non-negative integer, or undefined when it is absent or no number. */
export function queryNumber(request: HttpRequest, name: string): number | undefined {
  const text = queryValue(request, name);
  const value = Number(text);
  return text !== '' && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}
