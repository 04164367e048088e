import { type Breakage, testBreakages } from '../../testing/breakage.ts';
import {
  addClient,
  DNS,
  exposeOnNodes,
  get,
  NODE_PORT,
  nothing,
  ownUrl,
  send,
  setPort,
  withClient,
} from '../../testing/network.ts';

const withCorefile = (name: string, edit: string, words: readonly string[]): Breakage =>
  withClient(name, nothing, () => ['kube-system/coredns', 'cluster.local', ...words], {
    after: (app, cluster) => {
      cluster.type(
        `kubectl -n kube-system get configmap coredns -o yaml | sed '${edit}' | kubectl replace -f -`,
      );
      cluster.type('kubectl -n kube-system delete pods -l k8s-app=kube-dns --wait=false');
      cluster.wait(20);
      get(ownUrl)(app, cluster);
    },
    waitInSeconds: 10,
  });

testBreakages([
  withClient('no CoreDNS', nothing, () => ['CoreDNS'], { preset: 'standard' }),
  withClient('CoreDNS scaled to zero', nothing, () => ['coredns', 'spec.replicas'], {
    after: (app, cluster) => {
      cluster.type('kubectl scale deployment coredns -n kube-system --replicas=0');
      cluster.wait(10);
      get(ownUrl)(app, cluster);
    },
    healsInSeconds: 30,
  }),
  withClient('misspelt name', nothing, ({ name }) => [`\`x${name}\``, `\`${name}\``], {
    after: get((app) => `x${ownUrl(app)}`),
  }),
  {
    name: 'short name from another namespace',
    preset: DNS,
    before: (app) => addClient(app, 'kube-public'),
    after: get(ownUrl, 'kube-public'),
    names: ({ name, namespace }) => [`${name}.${namespace}`],
  },
  {
    name: 'dnsPolicy Default',
    preset: DNS,
    before: (app) => addClient(app, app.namespace, { dnsPolicy: 'Default' }),
    after: get(ownUrl),
    names: () => ['client', 'dnsPolicy', 'Default'],
  },
  {
    name: 'misspelt name in a variable of the app',
    preset: DNS,
    before: (app) => {
      exposeOnNodes(app);
      setPort(app, { nodePort: NODE_PORT, targetPort: 8080 });
      const env = [{ name: 'PAYMENT_URL', value: 'http://paymnet:8080' }];
      app.podSpec['containers'] = [{ name: 'cart', image: 'kubeorrery/shop:1.0', args: ['cart'], env }];
      const containers = [{ name: 'payment', image: 'kubeorrery/shop:1.0', args: ['payment'] }];
      app.manifests.push(
        {
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name: 'payment', namespace: app.namespace, labels: { app: 'payment' } },
          spec: { containers },
        },
        app.object('v1', 'Service', 'payment', {
          spec: { selector: { app: 'payment' }, ports: [{ port: 8080 }] },
        }),
      );
    },
    after: (_app, cluster) => send(cluster, NODE_PORT),
    names: ({ name }) => [name, 'PAYMENT_URL', 'paymnet'],
    healsInSeconds: 30,
  },
  {
    name: 'deleted kube-dns Service',
    preset: DNS,
    after: (_app, { type }) => type('kubectl delete service kube-dns -n kube-system'),
    names: () => ['kube-system/kube-dns', 'cannot reach CoreDNS'],
  },
  withClient(
    'StatefulSet whose serviceName is not its headless Service',
    (app) => {
      app.deployment['kind'] = 'StatefulSet';
      app.deployment.spec['serviceName'] = app.word;
      app.service.spec['clusterIP'] = 'None';
    },
    ({ name, word }) => ['StatefulSet', name, 'spec.serviceName', word],
    { after: get(({ name }) => `${name}-0.${name}`) },
  ),
  withCorefile('Corefile with another zone', 's/kubernetes cluster.local/kubernetes k8s.local/', [
    'serves `k8s.local`,',
  ]),
  withCorefile(
    'Corefile that refuses other zones',
    's/[.]:53 /k8s.local:53 /;s/kubernetes cluster.local/kubernetes k8s.local/',
    ['serves `k8s.local`,'],
  ),
  withClient(
    'the name of the Deployment in place of its Service',
    (app) => Object.assign(app.service, { metadata: { name: app.word, namespace: app.namespace } }),
    ({ word }) => ['is the name of Deployment', `Use \`${word}\``],
  ),
  withClient(
    'a StatefulSet Pod without its headless Service',
    (app) => {
      app.deployment['kind'] = 'StatefulSet';
      app.deployment.spec['serviceName'] = app.name;
      app.service.spec['clusterIP'] = 'None';
    },
    ({ name }) => [`Use \`${name}-0.${name}\``],
    { after: get(({ name }) => `${name}-0`) },
  ),
  withClient(
    'a workload that has no Service',
    (app) => app.manifests.splice(app.manifests.indexOf(app.service), 1),
    () => ['Deployment', 'Create one that selects its Pods'],
  ),
  withClient(
    'a full name in a namespace that does not exist',
    nothing,
    () => ['no Service `db`', '`nowhere`'],
    {
      after: get(() => 'db.nowhere.svc.cluster.local'),
    },
  ),
  ...['NAMESPACE.cluster.local', 'svc.cluster.local', 'NAMESPACE.svc.local'].map((suffix) =>
    withClient(
      `a name that ends in ${suffix}`,
      nothing,
      ({ name, namespace }) => [`Use \`${name}.${namespace}.svc.cluster.local\``],
      { after: get(({ name, namespace }) => `${name}.${suffix.replace('NAMESPACE', namespace)}`) },
    ),
  ),
  withClient(
    'StatefulSet whose serviceName is not its Service, which has a cluster IP',
    (app) => {
      app.deployment['kind'] = 'StatefulSet';
      app.deployment.spec['serviceName'] = app.word;
    },
    ({ word }) => ['spec.serviceName', word],
    { after: get(({ name }) => `${name}-0.${name}`) },
  ),
]);
