/** Objects are stored in one version and shown in many. */
import { apiVersionOf, type KubeObject } from '../../../kube/json/value.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { readCustomKinds } from '../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { fromV1, isV1Autoscaler, toV1 } from './autoscaler-versions.ts';
import * as events from './event-versions.ts';
import type { ResponseForm } from './negotiation.ts';

/** What is stored of an object that came in the version of `resource`. A patch passes the object that it changes. */
export function fromVersion(resource: Resource, object: KubeObject, patched?: KubeObject): KubeObject {
  if (isV1Autoscaler(resource)) return fromV1(object, patched);
  if (resource.custom === undefined) return events.fromVersion(resource, object);
  const { versions } = resource.custom.definition.spec;
  const stored = versions.find(({ storage }) => storage)?.name ?? resource.version;
  const apiVersion = apiVersionOf(resource.group, stored);
  return object.apiVersion === apiVersion ? object : { ...object, apiVersion };
}

/** A stored object in the version of `resource`. */
export function toVersion(resource: Resource, object: KubeObject, form: ResponseForm = 'object'): KubeObject {
  // The printer reads the stored version.
  if (isV1Autoscaler(resource)) return form === 'table' ? object : toV1(object);
  return resource.custom === undefined
    ? events.toVersion(resource, object)
    : readCustomKinds().customObjectIn(resource, object);
}
