/** Nobody may give rights that they do not have. Models registry/rbac/{role,rolebinding,…}/policybased and escalation_check.go. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { forbidden, notFound, type Status } from '../../../../kube/api/status.ts';
import type { PolicyRule, Role, RoleBinding } from '../../../../kube/types/rbac.ts';
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { isSuperuser, rulesFor, rulesOfRole } from '../rbac/policy.ts';
import { missingRights } from '../../../../kube/api/rbac-rules.ts';
import type { Call, StageWorld } from '../types.ts';
import { attributesOf, decisionOn } from './authorization.ts';

const ROLES = ['roles', 'clusterroles'];
const BINDINGS = ['rolebindings', 'clusterrolebindings'];

/** Whether an update changes nothing but what the garbage collector needs. */
function isOnlyMeta(next: KubeObject, old: KubeObject): boolean {
  const { ownerReferences: _o, finalizers: _f, ...metadata } = next.metadata;
  const { ownerReferences: _p, finalizers: _g, ...before } = old.metadata;
  return jsonEqual({ ...next, metadata }, { ...old, metadata: before });
}

/** The rules that the object would give somebody; undefined when the user may give them without having them. */
function givenRules(
  call: Call,
  object: KubeObject,
  world: StageWorld,
): readonly PolicyRule[] | Status | undefined {
  const { plural, group } = call.info.resource as Resource;
  const { namespace } = call.info;
  const wanted = { ...attributesOf(call.info), subresource: '' };
  if (ROLES.includes(plural)) {
    const old = call.current?.object as Role | undefined;
    const rules = (object as Role).rules ?? [];
    if (old !== undefined && jsonEqual(rules, old.rules ?? [])) return undefined;
    return decisionOn(world, call.user, { ...wanted, verb: 'escalate' }).allowed ? undefined : rules;
  }
  const { roleRef } = object as RoleBinding;
  const resource = roleRef.kind === 'Role' ? 'roles' : 'clusterroles';
  if (decisionOn(world, call.user, { ...wanted, verb: 'bind', resource, name: roleRef.name }).allowed)
    return undefined;
  return rulesOfRole(world, roleRef, namespace) ?? notFound({ group, plural }, roleRef.name);
}

/** The refusal of a role or binding that gives more than its author has. */
export function escalationRefusal(call: Call, object: KubeObject, world: StageWorld): Status | undefined {
  const { plural, group } = call.info.resource as Resource;
  if (group !== 'rbac.authorization.k8s.io' || !(ROLES.includes(plural) || BINDINGS.includes(plural)))
    return undefined;
  const old = call.current?.object;
  if (isSuperuser(call.user) || (old !== undefined && isOnlyMeta(object, old))) return undefined;
  const rules = givenRules(call, object, world);
  if (rules === undefined) return undefined;
  if ('kind' in rules) return rules;
  const missing = missingRights(rulesFor(world, call.user, call.info.namespace), rules);
  if (missing.length === 0) return undefined;
  const groups = call.user.groups.map((name) => JSON.stringify(name)).join(' ');
  return forbidden(
    { group, plural },
    object.metadata.name ?? '',
    `user "${call.user.name}" (groups=[${groups}]) is attempting to grant RBAC permissions not currently held:\n${missing.join('\n')}`,
  );
}
