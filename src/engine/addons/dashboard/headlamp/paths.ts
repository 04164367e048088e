/** Objects and lists by the names that the page has for them, and where the API serves them. */
import { percentEncode } from '../../../../base/go/url.ts';
import {
  apiPathOf,
  findResource,
  qualifiedResource,
  type Resource,
  resourceOf,
} from '../../../../kube/kinds/kinds.ts';

/** Below this the server passes on what it is asked: `main` is the one cluster that it knows with `-in-cluster`. */
export const CLUSTER = '/clusters/main';

export type ServedResource = Pick<Resource, 'group' | 'version' | 'plural' | 'kind' | 'namespaced'>;

/** `gateways.v1.gateway.networking.k8s.io` */
const CUSTOM = /^(?<plural>[^.]+)\.(?<version>v\d+\w*)\.(?<group>.+)$/;

/** A resource by its name; undefined when there is none of it. Of a custom one the name says all that is needed. */
export function servedAs(word: string): ServedResource | undefined {
  const known = findResource(word);
  if (known !== undefined) return known;
  const { plural, version, group } = CUSTOM.exec(word)?.groups ?? {};
  return plural === undefined || version === undefined || group === undefined
    ? undefined
    : { group, version, plural, kind: '', namespaced: true };
}

export interface ResourceLocation {
  readonly resource: ServedResource;
  /** Empty: in all, or of the cluster. */
  readonly namespace: string;
  /** Empty for a list. */
  readonly name: string;
}

/** `pods`, `pods/default` of a list; undefined when there is no such resource. */
export function listAt(on: string): ResourceLocation | undefined {
  const [word = '', namespace = ''] = on.split('/');
  const resource = servedAs(word);
  return resource && { resource, namespace, name: '' };
}

/** `pods/default/web`, `nodes/node-1` of an object. */
export function objectAt(on: string): ResourceLocation | undefined {
  const [word = '', ...where] = on.split('/');
  const resource = servedAs(word);
  const name = where.at(-1) ?? '';
  return resource === undefined || name === '' || where.length > 2
    ? undefined
    : { resource, namespace: where.length === 2 ? (where[0] ?? '') : '', name };
}

/** Path of a request: what stands in a name is part of the name. */
export const pathOf = ({ resource, namespace, name }: ResourceLocation, subresource = ''): string =>
  apiPathOf(resource, percentEncode(namespace), percentEncode(name), subresource);

const PATH =
  /^\/(?:api|apis\/(?<group>[^/]+))\/(?<version>[^/]+)\/(?:namespaces\/(?<namespace>[^/]+)\/)?(?<plural>[^/]+)\/(?<name>[^/]+)/;

/** `pods/default/web`: the object that a path is about, as the trace names it; empty for all else. */
export function subjectOfPath(path: string): string {
  const { group = '', version = '', namespace, plural = '', name = '' } = PATH.exec(path)?.groups ?? {};
  const resource = resourceOf(group, version, plural);
  if (resource === undefined) return '';
  return [qualifiedResource(resource), ...(namespace === undefined ? [] : [namespace]), name].join('/');
}
