/**
 * Who may do what, from the roles and bindings in the watch caches. Models plugin/pkg/auth/authorizer/rbac and registry/rbac/validation/rule.go, which walk all
 * bindings for each request; here they are looked up by subject, in tables that live as long as the objects they were made of.
 */
import { Memo } from '../../../../base/collections/memo.ts';
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { PolicyRule, Role, RoleBinding, Subject } from '../../../../kube/types/rbac.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { User } from '../types.ts';
import { allows, type Attributes } from '../../../../kube/api/rbac-rules.ts';

/** The watch caches. */
export interface PolicyObjects {
  /** Cached objects of a resource, by its etcd prefix. */
  objectsOf(prefix: string): SortedMap<KubeObject>;
}

/** Etcd prefixes of what the policy is made of. */
export const POLICY_PREFIXES = ['clusterrolebindings', 'clusterroles', 'rolebindings', 'roles'] as const;

/** A binding that names a subject, and what it gives. */
interface Grant {
  /** Place among the bindings, which are looked at in the order of their names. */
  readonly place: number;
  readonly binding: RoleBinding;
  readonly subject: Subject;
  readonly rules: readonly PolicyRule[];
}

type Grants = ReadonlyMap<string, readonly Grant[]>;

interface Policy {
  /** What it was made of, in the order of POLICY_PREFIXES. */
  readonly made: readonly SortedMap<KubeObject>[];
  /** Resources of which some rule names objects; `*` for all. */
  readonly named: ReadonlySet<string>;
  readonly everywhere: Grants;
  readonly inNamespace: Map<string, Grants>;
  readonly decisions: Memo<Decision>;
}

export interface Decision {
  readonly allowed: boolean;
  /** Which binding allowed it. */
  readonly reason: string;
}

const NO_OPINION: Decision = { allowed: false, reason: '' };
const SUPERUSER: Decision = { allowed: true, reason: '' };
const DECISIONS_MAX = 8192;

/** How a user is called who is meant by a subject; empty for nobody. */
function keyOf({ kind, name, namespace }: Subject, bindingNamespace: string): string {
  if (kind === 'Group') return `group ${name}`;
  if (kind === 'User') return `user ${name}`;
  const home = namespace || bindingNamespace;
  return kind === 'ServiceAccount' && home !== '' ? `user system:serviceaccount:${home}:${name}` : '';
}

/** The rules that a binding refers to; undefined when its role does not exist. */
export function rulesOfRole(
  objects: PolicyObjects,
  { kind, name }: RoleBinding['roleRef'],
  namespace: string,
): readonly PolicyRule[] | undefined {
  const key = kind === 'Role' ? `${namespace}/${name}` : name;
  const role = objects.objectsOf(kind === 'Role' ? 'roles' : 'clusterroles').get(key) as Role | undefined;
  return role === undefined ? undefined : (role.rules ?? []);
}

function grantsOf(objects: PolicyObjects, bindings: readonly KubeObject[], namespace: string): Grants {
  const grants = new Map<string, Grant[]>();
  for (const [place, object] of bindings.entries()) {
    const binding = object as RoleBinding;
    const rules = rulesOfRole(objects, binding.roleRef, namespace);
    if (rules === undefined) continue;
    for (const subject of binding.subjects ?? []) {
      const key = keyOf(subject, namespace);
      const known = grants.get(key) ?? [];
      // Only the first subject that applies is told as the reason.
      if (known.at(-1)?.binding !== binding) known.push({ place, binding, subject, rules });
      grants.set(key, known);
    }
  }
  return grants;
}

/** Resources that rules allow by the names of objects: only for these a name makes a difference. */
function namedResources(objects: PolicyObjects): ReadonlySet<string> {
  const roles = [...objects.objectsOf('clusterroles').values(), ...objects.objectsOf('roles').values()];
  const rules = roles.flatMap((role) => (role as Role).rules ?? []);
  return new Set(rules.flatMap((rule) => (rule.resourceNames?.length ? (rule.resources ?? []) : [])));
}

/** By the bindings of the cluster: each server has its own cache, and each branch of time its own objects. */
const policies = new WeakMap<SortedMap<KubeObject>, Policy>();

/** The tables for these objects. A pure function with a memory: roles change seldom, and are asked about with every request. */
function policyOf(objects: PolicyObjects): Policy {
  const bindings = objects.objectsOf(POLICY_PREFIXES[0]);
  const known = policies.get(bindings);
  if (
    known !== undefined &&
    POLICY_PREFIXES.every((prefix, i) => objects.objectsOf(prefix) === known.made[i])
  )
    return known;
  const policy: Policy = {
    made: POLICY_PREFIXES.map((prefix) => objects.objectsOf(prefix)),
    named: namedResources(objects),
    everywhere: grantsOf(objects, [...bindings.values()], ''),
    inNamespace: new Map(),
    decisions: new Memo(DECISIONS_MAX),
  };
  policies.set(bindings, policy);
  return policy;
}

function inNamespace(objects: PolicyObjects, policy: Policy, namespace: string): Grants {
  const known = policy.inNamespace.get(namespace);
  if (known !== undefined) return known;
  const all = objects.objectsOf('rolebindings').range(`${namespace}/`, `${namespace}0`);
  const grants = grantsOf(
    objects,
    all.map(([, binding]) => binding),
    namespace,
  );
  policy.inNamespace.set(namespace, grants);
  return grants;
}

/** What bindings give a user, in their order, each once. */
function grantsFor(grants: Grants, user: User): readonly Grant[] {
  const found = new Map<number, Grant>();
  for (const key of [`user ${user.name}`, ...user.groups.map((group) => `group ${group}`)])
    for (const grant of grants.get(key) ?? []) if (!found.has(grant.place)) found.set(grant.place, grant);
  return [...found.values()].sort((a, b) => a.place - b.place);
}

function allGrants(objects: PolicyObjects, user: User, namespace: string): readonly Grant[] {
  const policy = policyOf(objects);
  const everywhere = grantsFor(policy.everywhere, user);
  return namespace === ''
    ? everywhere
    : [...everywhere, ...grantsFor(inNamespace(objects, policy, namespace), user)];
}

/** All rules that apply to a user in a namespace. */
export function rulesFor(objects: PolicyObjects, user: User, namespace: string): readonly PolicyRule[] {
  return allGrants(objects, user, namespace).flatMap(({ rules }) => rules);
}

function reasonOf({ binding, subject }: Grant): string {
  const { name = '', namespace } = binding.metadata;
  const what = namespace ? `RoleBinding "${name}/${namespace}"` : `ClusterRoleBinding "${name}"`;
  const who =
    subject.kind === 'ServiceAccount' ? `${subject.name}/${subject.namespace || namespace}` : subject.name;
  return `RBAC: allowed by ${what} of ${binding.roleRef.kind} "${binding.roleRef.name}" to ${subject.kind} "${who}"`;
}

function decide(objects: PolicyObjects, user: User, wanted: Attributes): Decision {
  const grant = allGrants(objects, user, wanted.resource === null ? '' : wanted.namespace).find(({ rules }) =>
    rules.some((rule) => allows(rule, wanted)),
  );
  return grant === undefined ? NO_OPINION : { allowed: true, reason: reasonOf(grant) };
}

/** Members of this group may do anything, whatever the roles say. */
export const isSuperuser = (user: User) => user.groups.includes('system:masters');

/** Whether the roles let a user do it. The answer hangs on nothing but these words and the objects, so it is remembered with them. */
export function rbacDecision(objects: PolicyObjects, user: User, wanted: Attributes): Decision {
  if (isSuperuser(user)) return SUPERUSER;
  const { decisions, named } = policyOf(objects);
  const { verb, group, resource, subresource, namespace, path } = wanted;
  const word = subresource === '' ? resource : `${resource}/${subresource}`;
  const name = resource !== null && (named.has(word as string) || named.has('*')) ? wanted.name : '';
  // Certificates give the same user each time.
  const what = decisions
    .start()
    .at(resource ?? path)
    .at(resource === null)
    .at(subresource)
    .at(group)
    .at(verb);
  const asked = what.at(namespace).at(name).at(user);
  return asked.value ?? decisions.keep(asked, decide(objects, user, wanted));
}
