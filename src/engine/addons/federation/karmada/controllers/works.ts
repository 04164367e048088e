/** Works as controllers write them. Models pkg/controllers/ctrlutil/work.go and the admission of Works. */
import { jsonEqual, keyOf, type KubeObject, type ObjectMeta } from '../../../../../kube/json/value.ts';
import type { Action } from '../../../../client-go/controller.ts';
import { create, update } from '../actions.ts';
import { pruned, withManagedMarks } from '../interpreter/manifest.ts';
import {
  CONFLICT_RESOLUTION,
  EXECUTION_FINALIZER,
  executionSpaceOf,
  idOf,
  MANAGED,
  TEMPLATE_UID,
  WORK_ID,
  WORK_NAME,
  WORK_NAMESPACE,
  workNameOf,
} from '../names.ts';
import { WORKS } from '../resources.ts';
import type { Work } from '../types.ts';

export interface WorkSpec {
  readonly cluster: string;
  /** The template as this cluster is to have it. */
  readonly template: KubeObject;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: ObjectMeta['ownerReferences'];
  readonly isSuspended?: boolean;
  readonly isPreserved?: boolean;
}

export const workKeyOf = (cluster: string, kind: string, { name = '', namespace }: ObjectMeta): string =>
  `${executionSpaceOf(cluster)}/${workNameOf(kind, name, namespace)}`;

function workOf({ cluster, template, labels, annotations, ...more }: WorkSpec, old: Work | undefined): Work {
  const { uid = '', ...metadata } = template.metadata;
  const namespace = executionSpaceOf(cluster);
  const name = workNameOf(template.kind, metadata.name ?? '', metadata.namespace);
  const id = old?.metadata.labels?.[WORK_ID] ?? idOf(uid, namespace, name);
  const conflicts = annotations?.[CONFLICT_RESOLUTION];
  const manifest = withManagedMarks(
    pruned({
      ...template,
      metadata: {
        ...metadata,
        labels: { ...metadata.labels, [MANAGED]: 'true', [WORK_ID]: id },
        annotations: {
          ...metadata.annotations,
          [TEMPLATE_UID]: uid,
          [WORK_NAME]: name,
          [WORK_NAMESPACE]: namespace,
          ...(conflicts === undefined ? {} : { [CONFLICT_RESOLUTION]: conflicts }),
        },
      },
    }),
  );
  return {
    ...old,
    apiVersion: 'work.karmada.io/v1alpha1',
    kind: 'Work',
    metadata: {
      ...old?.metadata,
      name,
      namespace,
      labels: { ...old?.metadata.labels, ...labels, [WORK_ID]: id },
      annotations: { ...old?.metadata.annotations, ...annotations },
      finalizers: [EXECUTION_FINALIZER],
      ...(more.ownerReferences && { ownerReferences: more.ownerReferences }),
    },
    spec: {
      workload: { manifests: [manifest] },
      ...(more.isSuspended ? { suspendDispatching: true } : {}),
      ...(more.isPreserved ? { preserveResourcesOnDeletion: true } : {}),
    },
  };
}

/** What has to be written so that there is such a Work: nothing if there is one. Throws while the old one is on its way out. */
export function ensureWork(spec: WorkSpec, old: Work | undefined): readonly Action[] {
  if (old?.metadata.deletionTimestamp) throw new Error(`work ${keyOf(old)} is being deleted`);
  const work = workOf(spec, old);
  if (old === undefined) return [create(WORKS, work)];
  return jsonEqual(old, work) ? [] : [update(WORKS, work)];
}
