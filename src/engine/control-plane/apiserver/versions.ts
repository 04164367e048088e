/** Objects are stored in one version and shown in many. */
import { apiVersionOf, type KubeObject } from '../../../kube/json/value.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { readCustomKinds } from '../../../kube/schema/custom-resources/read-custom-kinds.ts';
import * as events from './event-versions.ts';

/** What is stored of an object that came in the version of `resource`. */
export function fromVersion(resource: Resource, object: KubeObject): KubeObject {
  if (resource.custom === undefined) return events.fromVersion(resource, object);
  const { versions } = resource.custom.definition.spec;
  const stored = versions.find(({ storage }) => storage)?.name ?? resource.version;
  const apiVersion = apiVersionOf(resource.group, stored);
  return object.apiVersion === apiVersion ? object : { ...object, apiVersion };
}

/** A stored object in the version of `resource`. */
export function toVersion(resource: Resource, object: KubeObject): KubeObject {
  return resource.custom === undefined
    ? events.toVersion(resource, object)
    : readCustomKinds().customObjectIn(resource, object);
}
