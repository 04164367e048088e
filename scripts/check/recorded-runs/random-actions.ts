/** What a user might do next, with the Pod names that the page shows. */
import type { RandomStream } from '../../../src/base/hashing/random-stream.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { Action } from '../../../src/protocol/action.ts';

const CONTAINERS = {
  web: { image: 'nginx:1.27' },
  shop: { image: 'acme/shop:1.2' },
  cart: {
    image: 'registry.example.com/team/cart:3',
    ports: [{ containerPort: 8080 }],
    readinessProbe: { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 },
  },
  front: {
    image: 'nginx:1.27',
    readinessProbe: { exec: { command: ['test', '!', '-e', '/tmp/busy'] }, periodSeconds: 2 },
    livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 3 },
  },
  worker: {
    image: 'busybox:1.36',
    command: ['sh', '-c', 'touch /tmp/alive; sleep 3600'],
    livenessProbe: { exec: { command: ['cat', '/tmp/alive'] }, periodSeconds: 2, failureThreshold: 2 },
    volumeMounts: [{ name: 'settings', mountPath: '/etc/settings' }],
  },
  local: { image: 'my-app:1' },
};

type App = keyof typeof CONTAINERS;
export const APPS = Object.keys(CONTAINERS) as readonly App[];

const IN_CONTAINER = ['ls /', 'hostname', 'touch /tmp/busy', 'rm /tmp/alive', 'kill 1', 'cat /etc/hosts'];

export function deployLine(app: App, replicas: number): string {
  const container = CONTAINERS[app];
  const volumes = 'volumeMounts' in container ? [{ name: 'settings', configMap: { name: 'settings' } }] : [];
  const spec = { terminationGracePeriodSeconds: 2, containers: [{ name: 'app', ...container }], volumes };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: app },
    spec: { replicas, selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec } },
  };
  return `echo '${JSON.stringify(deployment)}' | kubectl apply -f -`;
}

export const CREATE_SETTINGS = 'kubectl create configmap settings --from-literal=level=info';

function workloadLine(random: RandomStream, app: string): string {
  const suffix = random.between(1, 99);
  return random.pick([
    deployLine(random.pick(APPS), random.between(1, 3)),
    deployLine(random.pick(APPS), random.between(1, 3)),
    `kubectl scale deployment ${app} --replicas=${random.between(1, 4)}`,
    `kubectl scale deployment ${app} --replicas=${random.between(1, 4)}`,
    `kubectl rollout restart deployment ${app}`,
    `kubectl set image deployment/${app} '*=acme/${app}:2.${suffix}'`,
    `kubectl expose deployment ${app} --port=80`,
    `kubectl create job report-${suffix} --image=${random.pick(['busybox:1.36 -- date', 'acme/report:1'])}`,
    `kubectl run tmp-${suffix} --image=busybox:1.36 --restart=Never -- sleep 5`,
    random.pick(['kubectl delete configmap settings', CREATE_SETTINGS]),
  ]);
}

function podLine(random: RandomStream, name: string): string {
  return random.pick([
    `kubectl label pod ${name} mark=${random.pick(['a', 'b'])} --overwrite`,
    `kubectl label pod ${name} mark=${random.pick(['a', 'b'])} --overwrite`,
    `kubectl delete pod ${name} --wait=false`,
    `kubectl exec ${name} -- ${random.pick(IN_CONTAINER)}`,
    `kubectl exec ${name} -- sh -c '${random.pick(IN_CONTAINER)}'`,
    `kubectl ${random.pick(['logs', 'describe pod'])} ${name}`,
  ]);
}

/** Students cannot inject faults, so only `hasFaults` includes them. */
export function randomAction(random: RandomStream, pods: readonly Pod[], hasFaults: boolean): Action {
  const typed = (line: string): Action => ({ kind: 'kubectl', session: 't1', line, hasEditor: true });
  const generated = pods.filter(({ metadata }) => metadata.generateName !== undefined);
  if (generated.length === 0) return typed(deployLine(random.pick(APPS), 2));
  const { metadata, spec } = random.pick(generated);
  const chance = random.next();
  if (chance < 0.4) return typed(workloadLine(random, metadata.labels?.['app'] ?? 'web'));
  if (chance < 0.93 || !hasFaults) return typed(podLine(random, metadata.name ?? ''));
  const part = `process/${spec.nodeName}/default/${metadata.name}/app`;
  return random.pick<Action>([
    { kind: 'fault', fault: { kind: 'crash', part } },
    { kind: 'fault', fault: { kind: 'restart', part: `kubelet/${spec.nodeName}` } },
  ]);
}
