import type { App, Draft } from '../../testing/app.ts';
import { type Breakage, testBreakages } from '../../testing/breakage.ts';

const RBAC = 'rbac.authorization.k8s.io';
const READ_PODS = { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] };

interface Setup {
  readonly rule?: Draft;
  readonly roleRef?: Draft;
  readonly subject?: (app: App) => Draft;
}

/** ServiceAccount `robot` may read Pods through Role and RoleBinding `reader`, unless `setup` changes that. */
function breakage(
  name: string,
  setup: Setup,
  command: string | undefined,
  names: Breakage['names'],
): Breakage {
  return {
    name,
    before: (app) => {
      const subjects = [
        { kind: 'ServiceAccount', name: 'robot', namespace: app.namespace, ...setup.subject?.(app) },
      ];
      const roleRef = { apiGroup: RBAC, kind: 'Role', name: 'reader', ...setup.roleRef };
      app.manifests.push(
        app.object('v1', 'ServiceAccount', 'robot', {}),
        app.object(`${RBAC}/v1`, 'Role', 'reader', { rules: [{ ...READ_PODS, ...setup.rule }] }),
        app.object(`${RBAC}/v1`, 'RoleBinding', 'robot-reads', { roleRef, subjects }),
      );
    },
    after: ({ namespace }, cluster) => {
      if (command !== undefined)
        cluster.type(`kubectl -n ${namespace} --as system:serviceaccount:${namespace}:robot ${command}`);
    },
    waitInSeconds: 3,
    names,
    healsInSeconds: 3,
  };
}

testBreakages([
  breakage('binding to a misspelt role', { roleRef: { name: 'raeder' } }, undefined, () => [
    'robot-reads',
    'roleRef.name',
    'raeder',
  ]),
  breakage('Role in place of ClusterRole', { roleRef: { name: 'view' } }, 'get pods', () => [
    'robot-reads',
    'roleRef.kind',
    'view',
  ]),
  breakage('binding to a misspelt ServiceAccount', { subject: () => ({ name: 'robto' }) }, 'get pods', () => [
    'robot-reads',
    'robto',
  ]),
  breakage(
    'ServiceAccount of another namespace',
    { subject: () => ({ namespace: 'kube-public' }) },
    'get pods',
    () => ['robot-reads', 'kube-public/robot'],
  ),
  breakage(
    'User in place of ServiceAccount',
    { subject: () => ({ kind: 'User', namespace: undefined }) },
    'get pods',
    () => ['robot-reads', 'User robot'],
  ),
  breakage('missing verb', { rule: { verbs: ['get'] } }, 'get pods', () => [
    'reader',
    'rules[0].verbs',
    'list',
    'pods',
  ]),
  breakage('missing resource', {}, 'get secrets', () => ['reader', 'list', 'secrets']),
  breakage('wrong API group', { rule: { resources: ['deployments'] } }, 'get deployments', () => [
    'reader',
    'apiGroups',
    'apps',
  ]),
  breakage(
    'built-in role without the permission',
    { roleRef: { kind: 'ClusterRole', name: 'view' } },
    'get secrets',
    () => ['robot-reads', 'view', 'secrets'],
  ),
  breakage('RoleBinding for a cluster-wide request', {}, 'get pods -A', () => [
    'robot-reads',
    'ClusterRoleBinding',
  ]),
  {
    name: 'user without any binding',
    after: ({ word }, cluster) => cluster.type(`kubectl get deployments --as ${word}`),
    waitInSeconds: 3,
    names: ({ word }) => [word, 'list', 'deployments'],
    healsInSeconds: 3,
  },
]);
