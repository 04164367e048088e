/**
 * The operations that the page offers on an object: the request for each, and the RBAC rule that an account
 * needs for it.
 */
import { percentEncode } from '../../../../../base/go/url.ts';
import {
  type DashboardClick,
  type DashboardOperation,
  isScalable,
  type MissingRule,
} from '../../../../../protocol/addons/dashboard.ts';
import { type ResourceLocation, pathOf, type ServedResource } from '../paths.ts';
import type { PageRequest } from './connections.ts';

/** How the authorizer calls it. */
interface Right {
  readonly verb: string;
  readonly subresource: string;
  /** Asked for as well, once the first is allowed. */
  readonly besides?: string;
}

const RIGHTS: Readonly<Partial<Record<DashboardOperation, Right>>> = {
  list: { verb: 'list', subresource: '' },
  open: { verb: 'get', subresource: '' },
  scale: { verb: 'patch', subresource: 'scale' },
  edit: { verb: 'patch', subresource: '' },
  delete: { verb: 'delete', subresource: '' },
  logs: { verb: 'get', subresource: 'log' },
  // A WebSocket begins as a GET, and opening one to a container takes the right to create, too.
  exec: { verb: 'create', subresource: 'exec', besides: 'get' },
};

/** What there is to be done with an object of a kind, in the order of the page's buttons. */
export function operationsFor({ group, plural }: ServedResource): readonly DashboardOperation[] {
  return [
    ...(isScalable(`${plural}.${group}`) ? (['scale'] as const) : []),
    ...(group === '' && plural === 'pods' ? (['logs', 'exec'] as const) : []),
    'edit',
    'delete',
  ];
}

/** The rule that allows it. */
export function ruleFor(deed: DashboardOperation, { group, plural }: ServedResource): MissingRule {
  const { verb = '', subresource = '', besides } = RIGHTS[deed] ?? {};
  return {
    apiGroups: [group],
    resources: [subresource === '' ? plural : `${plural}/${subresource}`],
    verbs: besides === undefined ? [verb] : [verb, besides],
  };
}

/** Asks kube-apiserver whether the account may do it; the page offers only that. */
export function reviewOf(
  deed: DashboardOperation,
  { resource, namespace, name }: ResourceLocation,
): PageRequest {
  const { verb = '', subresource = '' } = RIGHTS[deed] ?? {};
  const { group, version, plural } = resource;
  return {
    method: 'POST',
    uri: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    purpose: { for: 'access', deed },
    body: {
      kind: 'SelfSubjectAccessReview',
      apiVersion: 'authorization.k8s.io/v1',
      spec: {
        resourceAttributes: {
          ...(namespace === '' ? {} : { namespace }),
          name,
          verb,
          ...(group === '' ? {} : { group }),
          version,
          resource: plural,
          ...(subresource === '' ? {} : { subresource }),
        },
      },
    },
  };
}

/** So much of a log is asked for at first. */
const LINES = 100;

const queryText = (pairs: readonly (readonly [string, string])[]): string =>
  pairs.map(([name, value]) => `${name}=${percentEncode(value)}`).join('&');

/** `nginx ls -l /` → the container and the line. */
export function parseExecLine(value: string): readonly [container: string, line: string] {
  const at = value.indexOf(' ');
  return at < 0 ? [value, ''] : [value.slice(0, at), value.slice(at + 1)];
}

/** The request of a click that does something with an object; a text says why there is none. */
export function operationRequestOf(
  { do: deed, value }: DashboardClick,
  place: ResourceLocation,
  click: string,
): PageRequest | string {
  const purpose = { for: 'change', click } as const;
  const patch = { method: 'PATCH', contentType: 'application/merge-patch+json', purpose } as const;
  switch (deed) {
    case 'scale':
      return /^\d{1,9}$/.test(value)
        ? { ...patch, uri: pathOf(place, 'scale'), body: { spec: { replicas: Number(value) } } }
        : `replicas must be a non-negative integer, not "${value}"`;
    case 'edit': {
      const body = objectIn(value);
      return body === undefined
        ? 'the change must be a JSON merge patch: a single JSON object'
        : { ...patch, uri: pathOf(place), body };
    }
    case 'delete':
      return { method: 'DELETE', uri: pathOf(place), purpose };
    case 'logs': {
      const query = queryText([
        ...(value === '' ? [] : [['container', value] as const]),
        ['tailLines', String(LINES)],
        ['follow', 'true'],
      ]);
      return { method: 'GET', uri: `${pathOf(place, 'log')}?${query}`, purpose: { for: 'logs' } };
    }
    case 'exec': {
      const [container, line] = parseExecLine(value);
      const query = queryText([
        ['command', 'sh'],
        ['command', '-c'],
        ['command', line],
        ['container', container],
        ['stderr', 'true'],
        ['stdout', 'true'],
      ]);
      return { method: 'GET', uri: `${pathOf(place, 'exec')}?${query}`, purpose: { for: 'exec' } };
    }
    default:
      return `"${deed}" is not an operation on an object`;
  }
}

function objectIn(text: string): object | undefined {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
