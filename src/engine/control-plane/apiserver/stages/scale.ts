import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { formatLabelSelector } from '../../../../kube/notation/labels.ts';
import { badRequest, conflict, invalid, type Status } from '../../../../kube/api/status.ts';
import { invalidValue } from '../../../../kube/api/field-error.ts';
import { isObject, type KubeObject, type LabelSelector } from '../../../../kube/json/value.ts';
import { unrecognizedBody } from '../body-text.ts';
import { customScale, withCustomReplicas } from '../custom-resources/scale.ts';
import { withCause } from '../refusal-cause.ts';
import type { Call } from '../types.ts';
import { applyPatchOfType } from './decode-patch.ts';

interface Scalable extends KubeObject {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector };
  readonly status?: { readonly replicas?: number };
}

/** autoscaling/v1 Scale of a workload. Models registry/apps/deployment/storage scaleFromDeployment. */
export function scaleOf(object: KubeObject): KubeObject {
  const { spec, status, metadata } = object as Scalable;
  const selector = formatLabelSelector(spec?.selector);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata;
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: spec?.replicas ? { replicas: spec.replicas } : {},
    status: { replicas: status?.replicas ?? 0, ...(selector === '<none>' ? {} : { selector }) },
  };
}

/** What a GET of a scale is answered with. */
export function readScale(object: KubeObject, resource: Resource): KubeObject | Status {
  return resource.custom === undefined ? scaleOf(object) : customScale(object, resource, true);
}

/** The scale of an object that was just written. */
export function writtenScale(object: KubeObject, resource: Resource): KubeObject {
  return resource.custom === undefined
    ? scaleOf(object)
    : (customScale(object, resource, false) as KubeObject);
}

/** The workload with the number of replicas that a PUT or PATCH of its scale asks for. */
export function applyScale(call: Call, old: KubeObject): KubeObject | Status {
  const resource = call.info.resource as Resource;
  const before = writtenScale(old, resource);
  const body = call.info.verb === 'patch' ? applyPatchOfType(call, before) : call.request.body;
  if (!isObject(body)) return unrecognizedBody({ ...call.request, body }, 'Scale');
  if (body['kind'] === 'Status') return body as unknown as Status;
  const next = body as unknown as Scalable;
  const { resourceVersion } = next.metadata ?? {};
  if (resourceVersion && resourceVersion !== old.metadata.resourceVersion) {
    const status = conflict({ group: resource.group, plural: resource.plural }, call.info.name);
    return withCause(status, { kind: 'conflict' });
  }
  const replicas = next.spec?.replicas ?? 0;
  if (replicas >= 2 ** 31) {
    const status = badRequest(
      `json: cannot unmarshal number ${replicas} into Go struct field ScaleSpec.spec.replicas of type int32`,
    );
    return withCause(status, { kind: 'wrongType', fields: [{ path: 'spec.replicas', type: 'number' }] });
  }
  if (resource.custom !== undefined) return withCustomReplicas(call, old, replicas);
  if (!Number.isInteger(replicas) || replicas < 0) {
    return invalid({ group: 'autoscaling', kind: 'Scale' }, call.info.name, [
      invalidValue('spec.replicas', replicas, 'must be greater than or equal to 0'),
    ]);
  }
  return { ...old, spec: { ...(old as Scalable).spec, replicas } };
}
