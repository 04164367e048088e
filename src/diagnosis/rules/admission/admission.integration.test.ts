import type { App, Draft } from '../../testing/app.ts';
import { type TestCluster, testBreakages } from '../../testing/breakage.ts';

/** Creates an object in the app's namespace before the app itself. */
function prepare(app: App, { apply }: TestCluster, kind: string, spec: Draft): void {
  apply([app.manifests[0] as Draft, app.object('v1', kind, app.word, { spec })]);
}

testBreakages([
  {
    name: 'a quota that is used up',
    before: (app, cluster) => {
      prepare(app, cluster, 'ResourceQuota', { hard: { pods: '2' } });
      app.deployment.spec['replicas'] = 5;
    },
    names: ({ word }) => ['ResourceQuota', word, 'spec.hard.pods'],
  },
  {
    name: 'a quota that requires limits',
    before: (app, cluster) => prepare(app, cluster, 'ResourceQuota', { hard: { 'limits.memory': '4Gi' } }),
    names: ({ name, word }) => [name, 'resources.limits.memory', word],
  },
  {
    name: 'a limit above the LimitRange',
    before: (app, cluster) => {
      prepare(app, cluster, 'LimitRange', { limits: [{ type: 'Container', max: { memory: '256Mi' } }] });
      app.container['resources'] = { limits: { memory: '1Gi' } };
    },
    names: ({ name, word }) => [name, 'resources.limits.memory', '1Gi', word],
  },
  {
    name: 'a Pod that a quota refuses to kubectl',
    after: (app, cluster) => {
      prepare(app, cluster, 'ResourceQuota', { hard: { pods: String(app.replicas) } });
      cluster.type(`kubectl run extra --image=nginx -n ${app.namespace}`);
      cluster.type('kubectl get pods');
    },
    names: ({ word }) => ['ResourceQuota', word, 'spec.hard.pods'],
  },
  {
    name: 'a namespace that enforces the restricted Pod Security Standard',
    before: ({ namespaceMetadata }) =>
      (namespaceMetadata['labels'] = { 'pod-security.kubernetes.io/enforce': 'restricted' }),
    names: ({ name }) => [name, 'securityContext', 'enforce=restricted', 'runAsNonRoot'],
  },
  {
    name: 'an admission policy that denies the Pods',
    before: ({ word }, { apply }) => {
      const header = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: word } };
      const resourceRules = [
        { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
      ];
      const validations = [
        { expression: "'owner' in object.metadata.labels", message: 'the label owner is required' },
      ];
      apply([
        {
          ...header,
          kind: 'ValidatingAdmissionPolicy',
          spec: { matchConstraints: { resourceRules }, validations },
        },
        {
          ...header,
          kind: 'ValidatingAdmissionPolicyBinding',
          spec: { policyName: word, validationActions: ['Deny'] },
        },
      ]);
    },
    names: ({ name, word }) => [name, word, 'the label owner is required'],
  },
  {
    name: 'a ServiceAccount that does not exist',
    before: ({ podSpec, word }) => (podSpec['serviceAccountName'] = word),
    names: ({ name, word }) => [name, 'serviceAccountName', word],
    healsInSeconds: 60,
  },
  {
    name: 'a misspelt PriorityClass',
    before: ({ podSpec, word }, { type }) => {
      type(`kubectl create priorityclass ${word} --value=10`);
      podSpec['priorityClassName'] = `${word}s`;
    },
    names: ({ name, word }) => [name, 'priorityClassName', `${word}s`],
    healsInSeconds: 30,
  },
  {
    name: 'a RuntimeClass that does not exist',
    before: ({ podSpec, word }) => (podSpec['runtimeClassName'] = word),
    names: ({ name, word }) => [name, 'runtimeClassName', word],
  },
  {
    name: 'a Pod that a quota refused, followed by an unrelated command',
    after: ({ word, namespace, replicas }, { type }) => {
      type(`kubectl create quota ${word} --hard=pods=${replicas} -n ${namespace}`);
      type(`kubectl run extra --image=nginx -n ${namespace}`);
      type('kubectl create namespace other');
    },
    names: ({ word }) => [word, 'spec.hard.pods', 'extra'],
  },
  {
    name: 'a Deployment whose selector does not match its template',
    before: ({ deployment, manifests, word }) => {
      manifests.pop();
      deployment.spec['selector'] = { matchLabels: { app: word } };
    },
    waitInSeconds: 1,
    names: ({ name }) => ['Deployment', name, 'spec.template.metadata.labels'],
  },
]);
