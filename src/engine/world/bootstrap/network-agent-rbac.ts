/** The RBAC objects of the Pod network's agents. */
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

const RBAC = 'rbac.authorization.k8s.io';
const NAME = 'network-agent';
const namespace = 'kube-system';
const verbs = ['list', 'watch'];

const OBJECTS: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace } },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: NAME },
    rules: [
      { apiGroups: [''], resources: ['pods', 'namespaces'], verbs },
      { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs },
    ],
  },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: NAME },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: NAME },
    subjects: [{ kind: 'ServiceAccount', name: NAME, namespace }],
  },
];

export const networkAgentObjects = (): readonly InitialObject[] => withResources(OBJECTS);
