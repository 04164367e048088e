/** Objects that name others follow them under their new names. Models kustomize api/filters/nameref and api/filters/namespace. */
import { isObject, type JsonObject } from '../../../../kube/json/value.ts';
import { referencesIn } from './fields.ts';
import {
  changedAt,
  hasOrHadName,
  isNamespaced,
  kindOfResource,
  nameOf,
  namespaceOf,
  renamed,
  type Resource,
  withMetadata,
} from './resource.ts';

const isBinding = (resource: Resource) =>
  ['RoleBinding', 'ClusterRoleBinding'].includes(kindOfResource(resource));

function withSubjects(resource: Resource, change: (subject: JsonObject) => JsonObject): Resource {
  const { subjects } = resource.object;
  if (!isBinding(resource) || !Array.isArray(subjects)) return resource;
  const after = (subjects as readonly unknown[]).map((subject) =>
    isObject(subject) && subject['kind'] === 'ServiceAccount' ? change(subject) : subject,
  );
  return { ...resource, object: { ...resource.object, subjects: after } };
}

/** The object in another namespace; a Namespace becomes that one. */
export function withNamespace(resource: Resource, namespace: string): Resource {
  if (kindOfResource(resource) === 'Namespace') return renamed(resource, namespace);
  const moved = isNamespaced(resource) ? withMetadata(resource, { namespace }) : resource;
  return withSubjects(moved, (subject) =>
    subject['name'] === 'default' ? { ...subject, namespace } : subject,
  );
}

function heirOf(all: readonly Resource[], kind: string, name: unknown, near: Resource): Resource | undefined {
  if (typeof name !== 'string') return undefined;
  const found = all.filter((one) => kindOfResource(one) === kind && hasOrHadName(one, name));
  return found.find((one) => namespaceOf(one) === namespaceOf(near)) ?? found[0];
}

export function withFixedReferences(resource: Resource, all: readonly Resource[]): Resource {
  let { object } = resource;
  for (const [kind, path] of referencesIn(resource)) {
    const rename = (name: unknown): unknown => {
      const heir = heirOf(all, kind, name, resource);
      return heir === undefined ? name : nameOf(heir);
    };
    const isRightRole = path[0] !== 'roleRef' || (object['roleRef'] as JsonObject)['kind'] === kind;
    if (isRightRole) object = changedAt(object, path, false, (value) => rename(value)) as JsonObject;
  }
  return withSubjects({ ...resource, object }, (subject) => {
    const heir = heirOf(all, 'ServiceAccount', subject['name'], resource);
    if (heir === undefined) return subject;
    const namespace = namespaceOf(heir);
    return { ...subject, name: nameOf(heir), ...(namespace === '' ? {} : { namespace }) };
  });
}
