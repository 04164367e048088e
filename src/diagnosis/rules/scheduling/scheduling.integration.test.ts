import { BUILT_IN_PROFILES } from '../../../scheduling/config/built-in-profiles.ts';
import type { App } from '../../testing/app.ts';
import { testBreakages } from '../../testing/breakage.ts';

const required = (term: object) => ({ requiredDuringSchedulingIgnoredDuringExecution: [term] });
const spread = ({ labels }: App, topologyKey: string) => [
  { maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: labels } },
];

const loadFilter = (body: string) =>
  `echo 'export const filter = (pod) => ${body}' > mine.js; orrery load mine.js`;

const byHost = (matchLabels: object) =>
  required({ labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' });

function addNeighbor({ manifests, object }: App, nodeName: string, requests: object, more = {}): void {
  const containers = [{ name: 'main', image: 'nginx:1.27', resources: { requests } }];
  manifests.splice(
    manifests.findIndex(({ kind }) => kind === 'Deployment'),
    0,
    object('v1', 'Pod', `on-${nodeName}`, { spec: { nodeName, containers, ...more } }),
  );
}

function onePerNode({ podSpec, deployment, labels }: App, replicas: number): void {
  podSpec['affinity'] = { podAntiAffinity: byHost(labels) };
  deployment.spec['replicas'] = replicas;
}

testBreakages([
  {
    name: 'a scheduler plugin that rejects every node',
    before: (_, { type }) => type(loadFilter('"closed"')),
    names: () => ['mine.js', 'rejects'],
  },
  {
    name: 'a scheduler plugin that throws',
    before: (_, { type }) => type(loadFilter('pod.name()')),
    names: () => ['mine.js', 'fails'],
  },
  {
    name: 'a CPU request larger than any node',
    before: ({ container }) => (container['resources'] = { requests: { cpu: '64' } }),
    names: ({ name }) => [
      'Deployment',
      name,
      'spec.template.spec.containers[0].resources.requests.cpu',
      '64',
    ],
  },
  {
    name: 'more memory requests than the cluster has',
    before: ({ container, deployment }) => {
      container['resources'] = { requests: { memory: '5Gi' } };
      deployment.spec['replicas'] = 30;
    },
    names: ({ name }) => [name, 'requests.memory', '5Gi'],
  },
  {
    name: 'an extended resource that no node offers',
    before: ({ container }) => (container['resources'] = { limits: { 'nvidia.com/gpu': 1 } }),
    names: ({ name }) => [name, 'nvidia.com/gpu'],
  },
  {
    name: 'a nodeSelector that matches no node',
    before: ({ podSpec, word }) => (podSpec['nodeSelector'] = { disk: word }),
    names: ({ name, word }) => [name, 'nodeSelector', `disk=${word}`],
    healsInSeconds: 25,
  },
  {
    name: 'a node affinity that matches no node',
    before: ({ podSpec, word }) => {
      const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'In', values: [word] }] }];
      podSpec['affinity'] = {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
      };
    },
    names: ({ name, word }) => [name, 'nodeAffinity', word],
    healsInSeconds: 25,
  },
  {
    name: 'a taint on every node',
    before: ({ word }, { type }) => type(`kubectl taint nodes --all team=${word}:NoSchedule`),
    names: ({ name, word }) => [name, 'tolerations', `team=${word}:NoSchedule`],
    healsInSeconds: 25,
  },
  {
    name: 'every node cordoned',
    before: (_, { type }) => type('kubectl cordon node-1 node-2 node-3'),
    names: () => ['node-1', 'node-3', 'spec.unschedulable'],
    healsInSeconds: 25,
  },
  {
    name: 'anti-affinity with more replicas than nodes',
    before: ({ podSpec, deployment, labels }) => {
      const term = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };
      podSpec['affinity'] = { podAntiAffinity: required(term) };
      deployment.spec['replicas'] = 4;
    },
    names: ({ name }) => [name, 'podAntiAffinity'],
    healsInSeconds: 60,
  },
  {
    name: 'affinity to Pods that do not exist',
    before: ({ podSpec, word }) => {
      const term = { labelSelector: { matchLabels: { app: word } }, topologyKey: 'kubernetes.io/hostname' };
      podSpec['affinity'] = { podAffinity: required(term) };
    },
    names: ({ name, word }) => [name, 'podAffinity', `app=${word}`],
  },
  {
    name: 'a spread over a label that no node has',
    before: (app) => (app.podSpec['topologySpreadConstraints'] = spread(app, app.word)),
    names: ({ name, word }) => [name, 'topologyKey', word],
  },
  {
    name: 'a spread that counts a tainted node',
    before: (app, { type }) => {
      type('kubectl taint node node-2 reserved=yes:NoSchedule');
      app.podSpec['topologySpreadConstraints'] = spread(app, 'kubernetes.io/hostname');
      app.deployment.spec['replicas'] = 4;
    },
    names: ({ name }) => [name, 'maxSkew', '`node-2` is tainted', 'nodeTaintsPolicy'],
    mentions: ['`node-2: 0`', 'Or: '],
    healsInSeconds: 60,
  },
  {
    name: 'a host port with more replicas than nodes',
    before: ({ container, deployment, port, targetPort }) => {
      container['ports'] = [{ containerPort: targetPort, hostPort: port }];
      deployment.spec['replicas'] = 4;
    },
    names: ({ name, port }) => [name, 'hostPort', String(port)],
  },
  {
    name: 'a scheduling gate',
    before: ({ podSpec, word }) => (podSpec['schedulingGates'] = [{ name: `example.com/${word}` }]),
    names: ({ name, word }) => [name, 'schedulingGates', word],
    healsInSeconds: 25,
  },
  {
    name: 'a scheduler that does not exist',
    before: ({ podSpec, word }) => (podSpec['schedulerName'] = word),
    names: ({ name, word }) => [name, 'schedulerName', word],
    healsInSeconds: 25,
  },
  {
    name: 'a nodeName that does not exist',
    before: ({ podSpec, word }) => (podSpec['nodeName'] = word),
    waitInSeconds: 10,
    names: ({ name, word }) => [name, 'nodeName', word],
    healsInSeconds: 25,
  },
  {
    name: 'replicas that share a ReadWriteOncePod claim',
    before: ({ manifests, object, podSpec, deployment, word }) => {
      const spec = { accessModes: ['ReadWriteOncePod'], resources: { requests: { storage: '1Gi' } } };
      manifests.push(object('v1', 'PersistentVolumeClaim', word, { spec }));
      podSpec['volumes'] = [{ name: 'data', persistentVolumeClaim: { claimName: word } }];
      deployment.spec['replicas'] = 2;
    },
    names: ({ word }) => [word, 'spec.accessModes', 'ReadWriteOncePod'],
  },
  {
    name: 'an overhead larger than any node',
    before: ({ manifests, podSpec }) => {
      const overhead = { podFixed: { cpu: '64' } };
      manifests.unshift({
        apiVersion: 'node.k8s.io/v1',
        kind: 'RuntimeClass',
        metadata: { name: 'heavy' },
        handler: 'runc',
        overhead,
      });
      podSpec['runtimeClassName'] = 'heavy';
    },
    names: () => ['overhead.cpu', '64'],
  },
  {
    name: 'a cordon on a node that anti-affinity excludes anyway',
    before: (app) => onePerNode(app, 4),
    after: (_, { type }) => type('kubectl cordon node-1'),
    names: () => ['podAntiAffinity'],
    mentions: ['`node-1`: cordoned'],
    omits: ['kubectl uncordon'],
  },
  {
    name: 'one node short of CPU, and one short of memory',
    preset: 'nodes-2',
    before: (app) => {
      addNeighbor(app, 'node-1', { cpu: '3500m' });
      addNeighbor(app, 'node-2', { memory: '7500Mi' });
      app.container['resources'] = { requests: { cpu: '1', memory: '1Gi' } };
    },
    names: () => ['`cpu` on `node-1`', '`memory` on `node-2`'],
    healsInSeconds: 40,
  },
  {
    name: "another Pod's anti-affinity beside a tainted node",
    preset: 'nodes-2',
    before: (app, { type }) => {
      type('kubectl taint node node-2 reserved:NoSchedule');
      addNeighbor(app, 'node-1', {}, { affinity: { podAntiAffinity: byHost(app.labels) } });
    },
    names: ({ name }) => ['on-node-1', 'podAntiAffinity', name],
    healsInSeconds: 40,
  },
  {
    name: 'a rollout without room for its surge',
    before: (app) => onePerNode(app, 3),
    after: ({ name, namespace }, { type }) =>
      type(`kubectl rollout restart deployment ${name} -n ${namespace}`),
    names: ({ name }) => [name, 'maxUnavailable'],
    mentions: ['Suggested fix: Set maxUnavailable to 1'],
    healsInSeconds: 60,
  },
  {
    name: 'a nodeName with a claim that waits for the scheduler',
    before: ({ manifests, object, podSpec, container, word }) => {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
      manifests.push(object('v1', 'PersistentVolumeClaim', word, { spec }));
      podSpec['volumes'] = [{ name: 'data', persistentVolumeClaim: { claimName: word } }];
      podSpec['nodeName'] = 'node-2';
      container['volumeMounts'] = [{ name: 'data', mountPath: '/data' }];
    },
    names: ({ word }) => [word, 'nodeName', 'WaitForFirstConsumer'],
    healsInSeconds: 60,
  },
  {
    name: 'a spread that counts the control plane node',
    preset: 'kubeadm-2+single-cp',
    before: (app, { wait }) => {
      wait(8);
      app.podSpec['topologySpreadConstraints'] = spread(app, 'kubernetes.io/hostname');
      app.deployment.spec['replicas'] = 3;
    },
    names: () => ['`cp-1` is tainted'],
    mentions: ['Suggested fix: Leave tainted nodes out'],
    healsInSeconds: 60,
  },
  {
    name: 'a request that defaults to the limit',
    before: ({ container }) => (container['resources'] = { limits: { memory: '20Gi' } }),
    names: () => ['limits.memory', 'defaults to the limit'],
    healsInSeconds: 40,
  },
  {
    name: 'a request from a LimitRange',
    before: ({ manifests, object, container }) => {
      const limits = [{ type: 'Container', defaultRequest: { cpu: '5' } }];
      manifests.splice(
        manifests.findIndex(({ kind }) => kind === 'Deployment'),
        0,
        object('v1', 'LimitRange', 'defaults', { spec: { limits } }),
      );
      container['resources'] = {};
    },
    names: () => ['requests.cpu', 'LimitRange'],
    healsInSeconds: 40,
  },
  {
    name: 'affinity to a Pod in another namespace',
    before: ({ podSpec }, { type }) => {
      type('kubectl run broker --image=nginx:1.27 -n kube-public');
      podSpec['affinity'] = { podAffinity: byHost({ run: 'broker' }) };
    },
    names: () => ['run=broker', 'namespace `kube-public`'],
    mentions: ['Suggested fix: Search namespace'],
    healsInSeconds: 40,
  },
  {
    name: 'a PriorityClass that may not preempt',
    preset: 'nodes-1',
    before: (app, { type }) => {
      type('kubectl create priorityclass patient --value=50 --preemption-policy=Never');
      addNeighbor(app, 'node-1', { cpu: '3800m' });
      app.container['resources'] = { requests: { cpu: '500m' } };
      app.podSpec['priorityClassName'] = 'patient';
    },
    names: () => ['patient', 'preemptionPolicy'],
    mentions: ['Evicts lower-priority Pods'],
    healsInSeconds: 60,
  },
  {
    name: 'a NoExecute taint that is tolerated only briefly',
    before: ({ podSpec }, { type }) => {
      type('kubectl taint nodes --all upgrade:NoExecute');
      podSpec['tolerations'] = [{ key: 'upgrade', effect: 'NoExecute', tolerationSeconds: 12 }];
    },
    names: () => ['tolerationSeconds', 'upgrade:NoExecute'],
    healsInSeconds: 40,
  },
  {
    name: 'a Pod that the user places by hand',
    before: ({ podSpec }) => (podSpec['schedulerName'] = 'by-hand'),
    names: () => ['Drag the Pod'],
    healsInSeconds: 25,
  },
  {
    name: 'a nodeSelector under another scheduler profile',
    before: ({ podSpec, word }) =>
      Object.assign(podSpec, {
        schedulerName: BUILT_IN_PROFILES.at(-1)?.schedulerName,
        nodeSelector: { disk: word },
      }),
    names: () => ['nodeSelector'],
    omits: ['schedulerName'],
    healsInSeconds: 25,
  },
]);
