/** The namespace sync controller: every namespace of Karmada's API server goes to every member, without a policy. Models pkg/controllers/namespace. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../../client-go/informer.ts';
import { APPLIED_CLUSTER_OVERRIDES, executionSpaceOf, isReserved, SKIP_NAMESPACE } from '../names.ts';
import { applyOverrides } from '../overrides/overrides.ts';
import { CLUSTER_OVERRIDES, CLUSTERS, NAMESPACES, WORKS } from '../resources.ts';
import type { Cluster, OverridePolicy, Work } from '../types.ts';
import { ensureWork, workKeyOf } from './works.ts';

const isSynced = (name: string): boolean =>
  !isReserved(name) && name !== 'default' && !name.startsWith('kube-');

function observe(memory: null, change: Change, caches: InformerSet): Observed<null> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === NAMESPACES.plural) {
    // A new execution space means that a cluster can take Works.
    const isSpace = change.type === 'add' && change.key.startsWith(executionSpaceOf(''));
    return {
      memory,
      keys: isSpace ? [...storeOf(caches, NAMESPACES.plural).keys()].filter(isSynced) : [change.key],
    };
  }
  const isNews = change.informer === CLUSTER_OVERRIDES.plural || change.type === 'add';
  return { memory, keys: isNews ? [...storeOf(caches, NAMESPACES.plural).keys()].filter(isSynced) : [] };
}

function reconcile(key: string, view: View<null>): Plan {
  const spaces = cacheOf<KubeObject>(view, NAMESPACES.plural);
  const namespace = spaces.get(key);
  if (namespace === undefined || !isSynced(key) || namespace.metadata.deletionTimestamp) return NOTHING_TO_DO;
  if (namespace.metadata.labels?.[SKIP_NAMESPACE]?.toLowerCase() === 'true') return NOTHING_TO_DO;
  const works = cacheOf<Work>(view, WORKS.plural);
  const overrides = [...cacheOf<OverridePolicy>(view, CLUSTER_OVERRIDES.plural).values()];
  const { uid = '' } = namespace.metadata;
  const owner = {
    apiVersion: 'v1',
    kind: 'Namespace',
    name: key,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  const actions = [...cacheOf<Cluster>(view, CLUSTERS.plural)].flatMap(([cluster, object]) => {
    if (!spaces.has(executionSpaceOf(cluster)) || object.metadata.deletionTimestamp) return [];
    const { object: template, applied } = applyOverrides(namespace, object, overrides);
    return ensureWork(
      {
        cluster,
        template,
        ownerReferences: [owner],
        ...(applied.length === 0
          ? {}
          : { annotations: { [APPLIED_CLUSTER_OVERRIDES]: JSON.stringify(applied) } }),
      },
      works.get(workKeyOf(cluster, 'Namespace', namespace.metadata)),
    );
  });
  return { batches: [{ actions }], saw: [] };
}

export const namespaceSyncController: Controller<null> = {
  name: 'namespace-sync-controller',
  workers: 1,
  informers: [NAMESPACES.plural, CLUSTERS.plural, CLUSTER_OVERRIDES.plural],
  initial: null,
  observe,
  reconcile,
};
