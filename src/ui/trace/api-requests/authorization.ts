/** Explains an authorization decision from the roles and bindings that were stored at the time. */
import { allows } from '../../../kube/api/rbac-rules.ts';
import type { PolicyRule, Role, RoleBinding, Subject } from '../../../kube/types/rbac.ts';
import type { AccessFacts } from '../../../protocol/request-facts.ts';
import type { TraceWindow } from '../trace-window.ts';

const GROUP = 'rbac.authorization.k8s.io';

export interface Grant {
  readonly binding: { readonly key: string; readonly kind: string; readonly name: string };
  readonly role: { readonly key: string; readonly kind: string; readonly name: string };
  /** The first rule that allows the request, if any. */
  readonly rule: PolicyRule | undefined;
}

export type Authorization =
  | { readonly by: 'superuser' | 'node' }
  | { readonly by: 'rbac'; readonly grant: Grant }
  /** `checked` are the bindings that apply to the user. */
  | { readonly by: 'nobody'; readonly checked: readonly Grant[] };

function appliesTo(subject: Subject, bindingNamespace: string, { user, groups }: AccessFacts): boolean {
  if (subject.kind === 'Group') return groups.includes(subject.name);
  if (subject.kind === 'User') return subject.name === user;
  return user === `system:serviceaccount:${subject.namespace || bindingNamespace}:${subject.name}`;
}

export function authorizationOf(trace: TraceWindow, facts: AccessFacts, us: number): Authorization {
  if (facts.groups.includes('system:masters')) return { by: 'superuser' };
  if (facts.isNodeAuthorized) return { by: 'node' };
  const { attributes } = facts;
  const bindings = [
    ...trace.objectsAt(us, `clusterrolebindings.${GROUP}/`),
    ...trace.objectsAt(us, `rolebindings.${GROUP}/${attributes.namespace}/`),
  ];
  const checked = bindings.flatMap(({ key, object }): Grant[] => {
    const { metadata, subjects = [], roleRef } = object as RoleBinding;
    const { namespace = '', name = '' } = metadata;
    if (!subjects.some((subject) => appliesTo(subject, namespace, facts))) return [];
    const roles = roleRef.kind === 'Role' ? `roles.${GROUP}/${namespace}` : `clusterroles.${GROUP}`;
    const role = { key: `${roles}/${roleRef.name}`, kind: roleRef.kind, name: roleRef.name };
    const rules = (trace.objectAt(role.key, us)?.object as Role | undefined)?.rules;
    const binding = { key, kind: namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding', name };
    return [{ binding, role, rule: rules?.find((rule) => allows(rule, attributes)) }];
  });
  const grant = checked.find(({ rule }) => rule !== undefined);
  return grant === undefined ? { by: 'nobody', checked } : { by: 'rbac', grant };
}
