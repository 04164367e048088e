/** Bindings whose role or ServiceAccount does not exist. The API server accepts them, and they grant nothing. */
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Relation } from '../../../kube/relations/relation.ts';
import type { RoleBinding } from '../../../kube/types/rbac.ts';
import type { Fix } from '../../chain.ts';
import { setField } from '../../findings.ts';
import { kubectl, run, secondsSince, SETTLE_IN_SECONDS, titleOf } from '../../objects.ts';
import { relationsFrom } from '../../relations.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { referenceFinding } from '../references/broken-edges.ts';

export const RBAC = 'rbac.authorization.k8s.io';
export type KeyedBinding = KeyedObject<RoleBinding>;

/** `roleRef` is immutable, so the binding has to be replaced. */
function rebind({ object }: KeyedBinding, kind: string, name: string): Fix {
  const { apiVersion, metadata, subjects } = object;
  const fresh = {
    apiVersion,
    kind: object.kind,
    metadata: { name: metadata.name, namespace: metadata.namespace },
    roleRef: { apiGroup: RBAC, kind, name },
    subjects,
  };
  return {
    title: text('access.rebind', { role: `${kind} \`${name}\`` }),
    note: text('access.rebind.note'),
    actions: [
      run(kubectl('delete', object)),
      run('kubectl apply -f binding.json', { 'binding.json': JSON.stringify(fresh, null, 2) }),
    ],
  };
}

function missingRole(binding: KeyedBinding, edge: Relation, { objects }: Snapshot): Finding {
  const { links, rootCause } = referenceFinding(binding, edge);
  const { roleRef, metadata } = binding.object;
  const kind = roleRef.kind === 'Role' ? 'ClusterRole' : 'Role';
  const otherKey =
    kind === 'Role'
      ? `roles.${RBAC}/${metadata.namespace}/${roleRef.name}`
      : `clusterroles.${RBAC}/${roleRef.name}`;
  if (objects.get(otherKey) !== undefined) {
    const cause = text('access.role-kind.cause', {
      binding: titleOf(binding.object),
      value: roleRef.kind,
      name: roleRef.name,
      kind,
    });
    return {
      links,
      rootCause: { subject: binding.key, field: 'roleRef.kind', value: roleRef.kind, text: cause },
      fix: rebind(binding, kind, roleRef.name),
    };
  }
  const closest = edge.broken?.reason === 'not-found' ? edge.broken.closest : undefined;
  return {
    links,
    ...(rootCause && { rootCause }),
    ...(closest !== undefined && { fix: rebind(binding, roleRef.kind, closest) }),
  };
}

function missingAccount(binding: KeyedBinding, edge: Relation): Finding {
  const finding = referenceFinding(binding, edge);
  const other = edge.broken?.reason === 'not-found' ? edge.broken.otherNamespace : undefined;
  if (other === undefined || finding.fix !== undefined) return finding;
  return { ...finding, fix: setField(binding.object, edge.field.replace(/name$/, 'namespace'), other) };
}

export function bindingFindings(binding: KeyedBinding, snapshot: Snapshot): readonly Finding[] {
  return relationsFrom(binding.key, 'references', snapshot)
    .filter(({ broken }) => broken)
    .map((edge) =>
      edge.label === 'roleRef' ? missingRole(binding, edge, snapshot) : missingAccount(binding, edge),
    );
}

export const bindingRules: readonly Rule[] = [`rolebindings.${RBAC}`, `clusterrolebindings.${RBAC}`].map(
  (resource) =>
    objectRule<RoleBinding>(resource, (binding, snapshot) =>
      isSystemObject(binding.object) ||
      secondsSince(binding.object.metadata.creationTimestamp, snapshot) < SETTLE_IN_SECONDS
        ? undefined
        : bindingFindings(binding, snapshot),
    ),
);
