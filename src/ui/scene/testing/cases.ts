/** Example replays in an untidy cluster, for tests and contact sheets. */
import type { NoteEvent } from '../../../protocol/trace.ts';
import {
  actionFromLine,
  openStoryHarness,
  type StoryHarness,
} from '../../narration/story/testing/story-harness.ts';
import { storyEndOf } from '../../replay/story-end.ts';

const SECOND_IN_US = 1_000_000;

const FILES = {
  'binding.yaml': '{apiVersion: v1, kind: Binding, metadata: {name: too-big}, target: {name: node-2}}',
  'db.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "redis:7.4", volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`,
  'cache.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: cache}, spec: {containers: [{name: app, image: polinux/stress,
    command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 200Mi}}}]}}`,
  'site.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {containers: [{name: nginx, image: "nginx:1.27"}],
    initContainers: [{name: build, image: "busybox:1.36", command: [sleep, "2"]}]}}`,
  'deny.yaml':
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: web}}}}',
  'till.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: till}, spec: {volumes: [{name: config, configMap: {name: settings}}],
    containers: [{name: till, image: "nginx:1.27", volumeMounts: [{name: config, mountPath: /config}],
    env: [{name: PRICE, valueFrom: {configMapKeyRef: {name: settings, key: price}}}]}]}}`,
};

const deploy = (name: string, replicas: number, namespace = 'default'): string =>
  `kubectl create deployment ${name} --image=nginx:1.26 --replicas=${replicas} -n ${namespace}`;
const sized = (name: string, cpu: string): string =>
  `kubectl run ${name} --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"${name}","image":"nginx:1.27","resources":{"requests":{"cpu":"${cpu}"}}}]}}'`;
const deleteOne = (app: string): string =>
  `kubectl delete $(kubectl get pods -l app=${app} -o name | head -1)`;

const UNTIDY = [
  'kubectl create namespace shop',
  'kubectl create namespace data',
  deploy('storefront-web', 3, 'shop'),
  deploy('checkout-api', 2, 'shop'),
  deploy('session-cache', 2, 'data'),
  'kubectl run crasher --image=busybox:1.36 -n data -- false',
  sized('too-big', '64'),
  'kubectl taint node node-3 disk=slow:PreferNoSchedule',
].join('; ');
const CROWD = [
  'payment-gateway-adapter',
  'inventory-sync-worker',
  'image-thumbnailer',
  'notification-dispatcher',
  'orders-postgresql',
  'fluent-bit',
]
  .map((name, i) => deploy(name, 3 + i, i < 4 ? 'shop' : 'data'))
  .join('; ');
const WEB = 'kubectl create deployment web --image=nginx:1.26 --replicas=3';
const EXPOSE = 'kubectl expose deployment web --port=80';
const SET_IMAGE = 'kubectl set image deployment/web nginx=nginx:1.27';
const READER = 'kubectl create role pod-reader --verb=get,list --resource=pods';
const BIND = 'kubectl create rolebinding bob-reads --role=pod-reader --user=bob';

export interface Case {
  /** The last one is replayed. */
  readonly lines: readonly string[];
  readonly preset?: string | undefined;
  /** By path, beside those of the examples. */
  readonly files?: Readonly<Record<string, string>>;
}

export const CASES = {
  run: { lines: [sized('web', '1500m')] },
  create: { lines: [WEB] },
  scale: { lines: [WEB, 'kubectl scale deployment web --replicas=4'] },
  'set-image': { lines: [WEB, SET_IMAGE] },
  'bad-image': { lines: [WEB, 'kubectl set image deployment/web nginx=nginx:nope'] },
  undo: { lines: [WEB, SET_IMAGE, 'kubectl rollout undo deployment/web'] },
  expose: { lines: [WEB, EXPOSE] },
  'node-port': { lines: [WEB, `${EXPOSE} --type=NodePort`] },
  'scale-down': { lines: [WEB, 'kubectl scale deployment web --replicas=1'] },
  'pull-error': { lines: ['kubectl run typo --image=nginx:nope'] },
  relabel: {
    lines: [WEB, 'kubectl label $(kubectl get pods -l app=web -o name | head -1) app=debug --overwrite'],
  },
  taint: { lines: ['kubectl taint node node-1 maintenance=true:NoExecute'] },
  secret: { lines: ['kubectl create secret generic db --from-literal=password=example'] },
  restart: { lines: [WEB, 'kubectl rollout restart deployment/web'] },
  'delete-namespace': { lines: ['kubectl delete namespace shop'] },
  'selector-typo': { lines: [WEB, `${EXPOSE} --selector=app=webb`] },
  'delete-pod': { lines: [WEB, EXPOSE, deleteOne('web')] },
  'delete-slow-pod': {
    lines: ['kubectl run box --image=busybox:1.36 -- sleep 3600', 'kubectl delete pod box'],
  },
  'delete-deployment': { lines: [WEB, 'kubectl delete deployment web'] },
  foreground: { lines: [WEB, 'kubectl delete deployment web --cascade=foreground'] },
  finalizer: {
    lines: [
      'kubectl create configmap held',
      `kubectl patch configmap held -p '{"metadata":{"finalizers":["example.com/backup"]}}'`,
      'kubectl delete configmap held --wait=false',
    ],
  },
  query: { lines: ['kubectl get pods'] },
  packet: {
    lines: [
      WEB,
      EXPOSE,
      'kubectl run box --image=busybox:1.36 -- sleep 3600',
      'kubectl exec box -- wget -qO- web',
    ],
  },
  orphan: { lines: ['kubectl delete replicasets -n data --all --cascade=orphan'] },
  drain: { lines: ['kubectl drain node-2 --ignore-daemonsets --force'] },
  budget: {
    lines: [
      WEB,
      'kubectl create pdb web --selector=app=web --min-available=3',
      'kubectl drain node-2 --pod-selector=app=web --timeout=3s',
    ],
  },
  job: { lines: ['kubectl create job report --image=busybox:1.36 -- sleep 5'] },
  statefulset: { lines: ['kubectl apply -f db.yaml'] },
  forbidden: { lines: [READER, 'kubectl get pods --as=bob'] },
  'forbidden-verb': { lines: [READER, BIND, 'kubectl delete pod too-big --as=bob'] },
  'can-i': { lines: [READER, BIND, 'kubectl auth can-i list pods --as=bob'] },
  'can-i-not': { lines: [READER, BIND, 'kubectl auth can-i delete pods --as=bob'] },
  configmap: {
    lines: [
      'kubectl create configmap settings --from-literal=price=5',
      'kubectl apply -f till.yaml',
      `kubectl patch configmap settings -p '{"data":{"price":"7"}}'`,
    ],
  },
  helm: { lines: ['helm install web orrery/nginx --set replicaCount=2'] },
  unschedulable: { lines: [sized('huge', '6')] },
  binding: { lines: ['kubectl create -f binding.yaml'] },
  'crash-loop': { lines: ['kubectl run crash --image=busybox:1.36 -- false'] },
  'oom-kill': { lines: ['kubectl apply -f cache.yaml'] },
  'init-container': { lines: ['kubectl apply -f site.yaml'] },
  policy: { lines: [WEB, 'kubectl apply -f deny.yaml'] },
  autoscale: {
    preset: 'standard+dns+metrics',
    lines: [
      WEB,
      'kubectl set resources deployment/web --requests=cpu=100m; sleep 40',
      'kubectl autoscale deployment/web --cpu=50% --max=5',
    ],
  },
  leader: { preset: 'ha+standbys', lines: ['stop kube-scheduler'] },
  balancer: { preset: 'ha', lines: ['stop kube-apiserver'] },
  refused: { lines: ['stop kube-apiserver', 'kubectl get pods'] },
  'power-off': { lines: ['power-off node-2'] },
  crowded: {
    preset: 'nodes-8',
    lines: [CROWD, deploy('recommendation-service', 3), deleteOne('recommendation-service')],
  },
  'many-nodes': { preset: 'nodes-100', lines: [deploy('web', 30)] },
} as const satisfies Record<string, Case>;

export type Driver = Pick<StoryHarness, 'trace' | 'roster' | 'act' | 'runTo'>;

/** Runs a command or a fault to the end of its story. */
export function perform(
  { trace, act, runTo, roster }: Driver,
  line: string,
  files: Readonly<Record<string, string>> = FILES,
): NoteEvent {
  const known = trace.notes.length;
  act(actionFromLine(line, [...roster, ...trace.dynamicComponents.presentAt(trace.frontierUs)], files));
  runTo(trace.frontierUs + SECOND_IN_US);
  const action = trace.notes.slice(known).find(({ code }) => code === 'root.action' || code === 'root.fault');
  if (action === undefined) throw new Error(`"${line}" did nothing.`);
  while (trace.frontierUs < storyEndOf(trace, action)) runTo(trace.frontierUs + 2 * SECOND_IN_US);
  return action;
}

export const CASE_SEED = 42;
export const CASE_PRESET = 'standard+dns';

export function makeUntidy({ trace, act, runTo, roster }: Driver): void {
  act(actionFromLine(UNTIDY, roster));
  runTo(trace.frontierUs + 12 * SECOND_IN_US);
}

export function playCase({
  lines,
  preset = CASE_PRESET,
  files,
}: Case): StoryHarness & { readonly action: NoteEvent; readonly actions: readonly NoteEvent[] } {
  const harness = openStoryHarness(CASE_SEED, preset);
  makeUntidy(harness);
  const actions = lines.map((line) => perform(harness, line, { ...FILES, ...files }));
  return { ...harness, actions, action: actions.at(-1) as NoteEvent };
}
