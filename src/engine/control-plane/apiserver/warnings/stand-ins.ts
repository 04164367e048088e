/** Warnings about operators that run as stand-ins. They become Ready, so an install would look like a success. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import {
  type Grant,
  grantsOf,
  isControllerOf,
  mayChangeObjects,
} from '../../../../kube/support/stand-ins.ts';
import type { PodTemplateSpec } from '../../../../kube/types/pod.ts';
import { NO_STAGE_OUTPUT, type Stage, type StageWorld } from '../types.ts';

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'jobs'];

/** Undefined unless the workload runs only stand-ins, with permissions that pass the test. */
function noticeOf(
  workload: KubeObject,
  world: StageWorld,
  test: (grants: readonly Grant[]) => boolean,
): string | undefined {
  const { kind, metadata } = workload;
  const { spec } = (workload['spec'] as { readonly template: PodTemplateSpec }).template;
  const grants = grantsOf(metadata.namespace, spec, (plural) => [...world.objectsOf(plural).values()]);
  return test(grants) && spec.containers.every((container) => world.runsStandIn(container))
    ? `${spec.containers[0]?.image} is not simulated by Kube Orrery; ${kind} "${metadata.name}" runs a stand-in`
    : undefined;
}

function warningsOf(object: KubeObject, resource: Resource | null, world: StageWorld): readonly string[] {
  if (resource === null || object.metadata.ownerReferences?.length) return [];
  const { etcdPrefix, group, plural } = resource;
  if (WORKLOADS.includes(etcdPrefix)) {
    const notice = noticeOf(object, world, mayChangeObjects);
    return notice === undefined ? [] : [`${notice}, which will not create or update any objects`];
  }
  if (resource.custom === undefined) return [];
  const target = { group, resource: plural, namespace: object.metadata.namespace ?? '' };
  return WORKLOADS.flatMap((prefix) => [...world.objectsOf(prefix).values()])
    .flatMap((workload) => noticeOf(workload, world, (grants) => isControllerOf(grants, target)) ?? [])
    .slice(0, 1)
    .map((notice) => `${notice}, which will not reconcile this ${object.kind}`);
}

/** For a new workload or custom resource. */
export const standInWarnings: Stage = ({ object, info, current }, world) => {
  const isNew = info.subresource === '' && (info.verb === 'create' || current?.object === undefined);
  const warnings = world.reportsGaps && isNew && object ? warningsOf(object, info.resource, world) : [];
  return warnings.length === 0 ? NO_STAGE_OUTPUT : { warnings };
};
