import type { KubeObject } from '../json/value.ts';
import type { Labels } from '../notation/labels.ts';
import type { Pod } from '../types/pod.ts';
import { type Field, fieldsAt } from './fields.ts';
import { type KeyedObject, type ObjectIndex, resourceOfKey } from './object-index.ts';

const TEMPLATE_PATHS: ReadonlyMap<string, string> = new Map([
  ['deployments.apps', 'spec.template'],
  ['statefulsets.apps', 'spec.template'],
  ['daemonsets.apps', 'spec.template'],
  ['replicasets.apps', 'spec.template'],
  ['replicationcontrollers', 'spec.template'],
  ['jobs.batch', 'spec.template'],
  ['cronjobs.batch', 'spec.jobTemplate.spec.template'],
]);

/** These copy their owner's template, and outlive changes to it. */
const REVISIONS = new Set(['replicasets.apps', 'jobs.batch']);

/** A Pod itself, or the Pod template of a workload. Undefined for a Deployment's ReplicaSets and the like. */
export function podTemplateOf({ key, object }: KeyedObject): Field | undefined {
  const resource = resourceOfKey(key);
  const root = { path: '', value: object };
  if (resource === 'pods') return root;
  const path = TEMPLATE_PATHS.get(resource);
  if (path === undefined || (REVISIONS.has(resource) && hasOwner(object))) return undefined;
  return fieldsAt(root, path)[0];
}

const hasOwner = ({ metadata }: KubeObject): boolean => (metadata.ownerReferences?.length ?? 0) > 0;

/** The labels of a Pod, or of the Pods that a workload creates. */
export function podLabelsOf(entry: KeyedObject): Labels | undefined {
  return (podTemplateOf(entry)?.value as Partial<Pod> | undefined)?.metadata?.labels;
}

/** The workloads that have a Pod template of their own, in one namespace or in all. */
export function workloadsIn(index: ObjectIndex, namespace?: string): readonly KeyedObject[] {
  return [...TEMPLATE_PATHS.keys()]
    .flatMap((resource) => index.list(resource, namespace))
    .filter((entry) => podTemplateOf(entry) !== undefined);
}
