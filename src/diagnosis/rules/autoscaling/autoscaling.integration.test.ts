import type { App } from '../../testing/app.ts';
import { testBreakages, testNoProblems } from '../../testing/breakage.ts';

function addAutoscaler({ manifests, object, word, replicas }: App, name: string, type = {}): void {
  const metrics = [
    { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } },
  ];
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name, ...type };
  manifests.push(
    object('autoscaling/v2', 'HorizontalPodAutoscaler', word, {
      spec: { scaleTargetRef, maxReplicas: replicas, metrics },
    }),
  );
}

function overload(app: App): void {
  const busy = {
    name: 'busy',
    image: 'polinux/stress',
    command: ['stress', '--cpu', '1'],
    resources: { requests: { cpu: '100m' } },
  };
  app.podSpec['containers'] = [app.container, busy];
  addAutoscaler(app, app.name);
}

testBreakages([
  {
    name: 'an autoscaler without metrics-server',
    before: (app) => addAutoscaler(app, app.name),
    names: ({ word }) => ['metrics-server', word],
  },
  {
    name: 'an autoscaler whose target has no CPU request',
    preset: 'standard+metrics',
    before: (app) => {
      delete app.container['resources'];
      addAutoscaler(app, app.name);
    },
    names: ({ name }) => [name, 'resources.requests.cpu'],
    healsInSeconds: 45,
  },
  {
    name: 'an autoscaler with a misspelt target',
    preset: 'standard+metrics',
    before: (app) => addAutoscaler(app, `${app.name}x`),
    names: ({ name, word }) => [word, 'scaleTargetRef', `${name}x`],
    healsInSeconds: 45,
  },
  {
    name: 'an autoscaler at its maximum',
    preset: 'standard+metrics',
    before: overload,
    waitInSeconds: 120,
    names: ({ word }) => [word, 'spec.maxReplicas'],
  },
  {
    name: "an autoscaler that measures another workload's Pod",
    preset: 'standard+metrics',
    before: (app) => {
      const resources = { requests: { cpu: '100m' } };
      const busy = { name: 'busy', image: 'polinux/stress', command: ['stress', '--cpu', '1'], resources };
      app.manifests.splice(app.manifests.indexOf(app.service), 1);
      const metadata = { name: 'worker', namespace: app.namespace, labels: app.labels };
      app.manifests.push({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [busy] } });
      addAutoscaler(app, app.name);
    },
    waitInSeconds: 120,
    names: ({ name }) => [name, 'spec.selector', 'worker'],
  },
  {
    name: 'an autoscaler whose metrics-server is scaled to zero',
    preset: 'standard+metrics',
    before: (app) => addAutoscaler(app, app.name),
    after: (_, { type }) => type('kubectl scale deployment metrics-server -n kube-system --replicas=0'),
    names: () => ['kube-system/metrics-server', 'spec.replicas'],
  },
  ...[
    ['apiVersion', 'extensions/v1beta1', 'apps/v1'],
    ['kind', 'deployment', 'Deployment'],
    ['kind', 'StatefulSet', 'Deployment'],
  ].map(([field = '', value, expected]) => ({
    name: `an autoscaler whose target has the ${field} ${value}`,
    preset: 'standard+metrics',
    before: (app: App) => addAutoscaler(app, app.name, { [field]: value }),
    names: () => [`scaleTargetRef.${field}`, `\`${value}\``, `Use \`${expected}\``],
    healsInSeconds: 20,
  })),
]);

testNoProblems([
  {
    name: 'an autoscaler that only its stabilization window keeps at the maximum',
    preset: 'standard+metrics',
    before: overload,
    after: ({ word, namespace }, { type, wait }) => {
      wait(100);
      const patch = [
        { op: 'replace', path: '/spec/metrics/0/resource/target/averageUtilization', value: 5000 },
      ];
      type(`kubectl patch hpa ${word} -n ${namespace} --type=json -p '${JSON.stringify(patch)}'`);
    },
  },
]);
