/** What kube-scheduler watches. Models scheduler.go's informers and those that the plugins ask for. */
import { lookupTable } from '../../../base/lookup.ts';
import { type InformerConfig, type InformerSet, storeOf } from '../../client-go/informer.ts';
import type { Listers } from '../../../scheduling/framework/framework.ts';

/** What plugins look up beside Pods and nodes. */
const LOOKED_UP: readonly (readonly [name: string, path: string])[] = [
  ['namespaces', '/api/v1/namespaces'],
  ['services', '/api/v1/services'],
  ['replicationcontrollers', '/api/v1/replicationcontrollers'],
  ['replicasets', '/apis/apps/v1/replicasets'],
  ['statefulsets', '/apis/apps/v1/statefulsets'],
  ['poddisruptionbudgets', '/apis/policy/v1/poddisruptionbudgets'],
  ['persistentvolumeclaims', '/api/v1/persistentvolumeclaims'],
  ['persistentvolumes', '/api/v1/persistentvolumes'],
  ['storageclasses', '/apis/storage.k8s.io/v1/storageclasses'],
  ['csinodes', '/apis/storage.k8s.io/v1/csinodes'],
];

export const INFORMERS: readonly InformerConfig[] = [
  // Finished Pods take no room: the scheduler does not even ask for them.
  { name: 'pods', path: '/api/v1/pods', fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' },
  { name: 'nodes', path: '/api/v1/nodes' },
  // Their watches last 5 to 10 minutes as any, but are not drawn: lots between nodes come from the same stream and must not hang on how many kinds are watched.
  ...LOOKED_UP.map(([name, path], i) => ({ name, path, watchInSeconds: 311 + 27 * i })),
];

export function listersOf(set: InformerSet): Listers {
  return {
    namespaces: storeOf(set, 'namespaces'),
    services: storeOf(set, 'services'),
    replicationControllers: storeOf(set, 'replicationcontrollers'),
    replicaSets: storeOf(set, 'replicasets'),
    statefulSets: storeOf(set, 'statefulsets'),
    budgets: storeOf(set, 'poddisruptionbudgets'),
    claims: storeOf(set, 'persistentvolumeclaims'),
    volumes: storeOf(set, 'persistentvolumes'),
    storageClasses: storeOf(set, 'storageclasses'),
    csiNodes: storeOf(set, 'csinodes'),
  };
}

/** What the volume plugins call what an informer brings. */
export const STORAGE: Readonly<Record<string, 'claim' | 'volume' | 'class' | 'csiNode'>> = lookupTable({
  persistentvolumeclaims: 'claim',
  persistentvolumes: 'volume',
  storageclasses: 'class',
  csinodes: 'csiNode',
});
