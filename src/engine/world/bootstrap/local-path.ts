/** The StorageClass that claims get who name none, and what its provisioner may do: as a small distribution of Kubernetes brings them along. */
import type { InitialObject } from '../../../kube/kinds/first-objects.ts';
import { type Resource, resourceOf } from '../../../kube/kinds/kinds.ts';
import { IS_DEFAULT, LOCAL_PATH } from '../../../kube/api/storage-class.ts';
import { apiVersionOf, type ObjectMeta } from '../../../kube/json/value.ts';

const ACCOUNT = 'local-path-provisioner-service-account';
const ROLE = 'local-path-provisioner-role';
const RBAC = 'rbac.authorization.k8s.io';
const READ = ['get', 'list', 'watch'];

const RULES = [
  { apiGroups: [''], resources: ['nodes', 'persistentvolumeclaims'], verbs: READ },
  {
    apiGroups: [''],
    resources: ['persistentvolumes'],
    verbs: [...READ, 'create', 'patch', 'update', 'delete'],
  },
  { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
  { apiGroups: ['storage.k8s.io'], resources: ['storageclasses'], verbs: READ },
];

export function localPathObjects(): readonly InitialObject[] {
  const one = (
    group: string,
    plural: string,
    object: { readonly metadata: ObjectMeta; readonly [field: string]: unknown },
  ): InitialObject => {
    const resource = resourceOf(group, 'v1', plural) as Resource;
    return { resource, object: { apiVersion: apiVersionOf(group, 'v1'), kind: resource.kind, ...object } };
  };
  return [
    one('', 'serviceaccounts', { metadata: { name: ACCOUNT, namespace: 'kube-system' } }),
    one(RBAC, 'clusterroles', { metadata: { name: ROLE }, rules: RULES }),
    one(RBAC, 'clusterrolebindings', {
      metadata: { name: 'local-path-provisioner-bind' },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: ROLE },
      subjects: [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: 'kube-system' }],
    }),
    one('storage.k8s.io', 'storageclasses', {
      metadata: { name: 'local-path', annotations: { [IS_DEFAULT]: 'true' } },
      provisioner: LOCAL_PATH,
      reclaimPolicy: 'Delete',
      volumeBindingMode: 'WaitForFirstConsumer',
    }),
  ];
}
