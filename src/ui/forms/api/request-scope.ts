/** The resource and namespace that a request addresses, and whether RBAC allows a verb there. */
import { type Authorization, authorizationOf } from '../../trace/api-requests/authorization.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { FormReading } from '../form.ts';

export interface Scope {
  readonly group: string;
  readonly resource: string;
  /** Empty for all namespaces. */
  readonly namespace: string;
}

export const scopeOf = (uri: string): Scope => ({
  group: /^\/apis\/([^/]+)/.exec(uri)?.[1] ?? '',
  resource: resourceOf(uri),
  namespace: /\/namespaces\/([^/]+)\//.exec(uri)?.[1] ?? '',
});

export function decisionOf(
  { trace, us }: FormReading,
  user: string,
  verb: string,
  scope: Scope,
  groups: readonly string[] = [],
): Authorization {
  const attributes = { ...scope, verb, subresource: '', name: '', path: '' };
  return authorizationOf(trace, { user, groups, attributes, isNodeAuthorized: false }, us);
}
