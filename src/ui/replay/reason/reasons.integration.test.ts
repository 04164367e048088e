import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../../pictures/replay/layout.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep, isStageStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

await loadCatalog('zh-CN');

const [english, chinese] = [translatorFor('en'), translatorFor('zh-CN')];
const harness = openStoryHarness(42, 'standard+dns+fast-metrics+prometheus-operator');

const pod = (name: string, container: string, rest = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${rest} containers: [{name: app, image: "nginx:1.27", ${container}}]}}`;
const template = (name: string, container = '') =>
  `selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: app, image: "nginx:1.27", ${container}}]}}`;

const FILES = {
  'live.yaml': pod('live', 'livenessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 2}'),
  'mount.yaml': pod(
    'mount',
    'volumeMounts: [{name: config, mountPath: /c}]',
    'volumes: [{name: config, configMap: {name: settings}}],',
  ),
  'db.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, ${template('db', 'readinessProbe: {tcpSocket: {port: 1}}')}}}`,
  'agent.yaml': `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {${template('agent')}}}`,
  'claim.yaml':
    '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}',
  'crd.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: databases.example.com},
    spec: {group: example.com, scope: Namespaced, names: {plural: databases, kind: Database},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`,
  'two.yaml': ['front', 'back']
    .map(
      (app) =>
        `{apiVersion: v1, kind: Service, metadata: {name: ${app}}, spec: {selector: {app: ${app}}, ports: [{port: 80}]}}`,
    )
    .join('\n---\n'),
  'many.yaml': ['a', 'b', 'c', 'd']
    .map(
      (app) => `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${app}}, spec: {${template(app)}}}`,
    )
    .join('\n---\n'),
  'prometheus.yaml':
    '{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: own}, spec: {}}',
  'role.yaml': `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: operate},
    rules: [{apiGroups: [example.com], resources: [databases/status], verbs: [update]}]}`,
  'slow.yaml': pod('slow', 'readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 5}'),
  'init.yaml': pod(
    'init',
    '',
    'initContainers: [{name: prepare, image: "busybox:1.36", command: [sh, -c, "echo waiting for db; sleep 999"]}],',
  ),
  'env.yaml': pod('env', 'envFrom: [{configMapRef: {name: absent}}]'),
  'plugin.yaml': pod('plugin', '', 'initContainers: [{name: setup, image: "acme/node:v3", stdin: true}],'),
  'peer.yaml': pod(
    'peer, labels: {example.com/role: peer}',
    'readinessProbe: {initialDelaySeconds: 900, exec: {command: [bash, -c, "set -e; test -f /tmp/joined; test -f /tmp/synced"]}}',
  ),
  'peers.yaml': `{apiVersion: v1, kind: Service, metadata: {name: peers},
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {example.com/role: peer}, ports: [{port: 80}]}}`,
  'twice.yaml': ['public', 'cluster-internal']
    .map(
      (name) =>
        `{apiVersion: v1, kind: Service, metadata: {name: storefront-gateway-${name}}, spec: {selector: {app: front}, ports: [{port: 80}]}}`,
    )
    .join('\n---\n'),
  'orders.yaml': '{apiVersion: example.com/v1, kind: Database, metadata: {name: orders}}',
};

const CASES: readonly {
  readonly before?: string;
  readonly line: string;
  readonly shows: RegExp | readonly RegExp[];
}[] = [
  {
    line: 'kubectl create deployment web --image=nginx:1.27 --replicas=2',
    shows: /nginx:1\.27[^]*no ReplicaSet/,
  },
  { line: 'kubectl expose deployment web --port=80', shows: /app=web[^]*2 Pods match/ },
  {
    line: 'kubectl scale deployment web --replicas=1',
    shows: /Deployment\n1\n[^]*set it to 1[^]*ReplicaSet\n2/,
  },
  {
    before: 'kubectl scale deployment web --replicas=10',
    line: 'kubectl scale deployment web --replicas=4',
    shows: /extra ×6/,
  },
  {
    before: 'kubectl label $(kubectl get pods -l app=web -o name | head -3) doomed=yes',
    line: 'kubectl delete pods -l doomed',
    shows: [/3 terminating[^]*these labels\nPod \w+\nTerminating\n/, /replicas\n4\n[^]*active Pods\n1\n/],
  },
  {
    before: 'kubectl rollout pause deployment web',
    line: 'kubectl set image deployment/web nginx=nginx:1.26',
    shows: /nginx:1\.26[^]*paused[^]*nginx:1\.27/,
  },
  { line: 'kubectl delete deployment web', shows: /Owner reference\n.*\nweb\nDeployment[^]*not found/ },
  {
    before: `kubectl create deployment busy --image=busybox:1.36 -- sh -c 'while true; do :; done'; kubectl set resources deployment busy --requests=cpu=100m --limits=cpu=200m; sleep 45`,
    line: 'kubectl autoscale deployment busy --cpu=50% --max=2',
    shows: /target cpu\n50%[^]*scale to 2[^]*measured average\n\d{3}%/,
  },
  {
    before: 'kubectl delete deployment,hpa busy',
    line: 'kubectl apply -f live.yaml',
    shows: /fewer than 3 failures[^]*404\n404\n404[^]*GET \/healthz/,
  },
  {
    before: 'kubectl delete pod live',
    line: 'kubectl apply -f mount.yaml',
    shows: /cannot mount[^]*configmap "settings" not found/,
  },
  {
    line: 'kubectl create deployment typo --image=nginx:nope',
    shows: /nginx:nope[^]*ErrImagePull[^]*not found/,
  },
  { line: 'kubectl apply -f db.yaml', shows: /db-0\ndb-1[^]*wait for it[^]*db-0\nNotReady/ },
  { line: 'kubectl apply -f agent.yaml', shows: /eligible nodes\nnode-1\nnode-2\nnode-3/ },
  { line: 'kubectl apply -f claim.yaml', shows: /1Gi[^]*wait for a Pod/ },
  {
    before: 'kubectl apply -f crd.yaml',
    line: 'kubectl apply -f orders.yaml',
    shows: /Database[^]*no controller/,
  },
  {
    before: `kubectl apply -f role.yaml; kubectl create serviceaccount operator; kubectl create clusterrolebinding operate --clusterrole=operate --serviceaccount=default:operator; kubectl run db-operator --image=example/operator:1 --overrides='{"spec":{"serviceAccountName":"operator"}}'; kubectl delete -f orders.yaml`,
    line: 'kubectl create -f orders.yaml',
    shows: /a limit of the model[^]*db-operator\nnot simulated/,
  },
  {
    line: 'kubectl delete -f crd.yaml',
    shows: [/orders\ndeleted/, /customresourcecleanup[^]*none/],
  },
  {
    before: 'kubectl run front --image=nginx:1.27 -l app=front',
    line: 'kubectl apply -f two.yaml',
    shows: /selector\nfront\napp=front\nback\napp=back[^]*front\n1 Ready/,
  },
  { line: 'kubectl apply -f twice.yaml', shows: /…public[^]*…cluster-internal[^]*1 Pod matches/ },
  { line: 'kubectl apply -f peer.yaml', shows: /exec: bash script/ },
  {
    line: 'kubectl apply -f peers.yaml',
    shows: /publishNotReadyAddresses[^]*…\/role=peer[^]*list anyway[^]*peer\nNotReady/,
  },
  {
    before: `kubectl run quick --image=nginx:1.27 --overrides='{"spec":{"terminationGracePeriodSeconds":0}}'`,
    line: 'kubectl delete pod quick',
    shows: /grace period 0 s[^]*stopping/,
  },
  {
    before: `kubectl create deployment huge --image=nginx:1.27 --dry-run=client -o yaml | kubectl set resources --local -f - --requests=cpu=99 -o yaml | kubectl create -f -`,
    line: 'kubectl delete deployment huge',
    shows: /no node\ndeleted/,
  },
  { line: 'kubectl apply -f slow.yaml', shows: /GET \/[^]*after 5 s\nno success yet/ },
  { line: 'kubectl apply -f plugin.yaml', shows: /node:v3[^]*a limit of the model[^]*setup/ },
  { line: 'kubectl apply -f init.yaml', shows: /prepare[^]*still running[^]*log: waiting for db/ },
  { line: 'kubectl apply -f env.yaml', shows: /not created[^]*configmap "absent" not found/ },
  { line: 'kubectl apply -f many.yaml', shows: /too few/ },
  {
    line: 'kubectl apply -f prometheus.yaml',
    shows: /prometheus-operator[^]*prometheus-own\nStatefulSet[^]*none exists/,
  },
  {
    line: 'kubectl create cronjob night --image=busybox:1.36 --schedule="0 3 * * *" -- date',
    shows: /03:00[^]*not due yet/,
  },
  {
    line: 'kubectl create cronjob tick --image=busybox:1.36 --schedule="* * * * *" -- date',
    shows: /(\d\d:\d\d)[^]*a run is due[^]*\1/,
  },
];

function textOf(step: StoryStep): string {
  if (isDrawnStep(step)) return textsOf(drawingFrameOf(step.draw, AREAS.wide, true)).join('\n');
  return isStageStep(step) ? textsOf(replayFrameOf(step.pose(), AREAS.wide)).join('\n') : '';
}

test.each(CASES)('$line shows what was compared', ({ before, line, shows }) => {
  if (before !== undefined) perform(harness, before, FILES);
  const action = perform(harness, line, FILES);
  const { trace } = harness;
  const steps = actionStory(trace, action, english);
  const texts = steps.map(textOf);
  for (const pattern of [shows].flat()) expect(texts).toContainEqual(expect.stringMatching(pattern));
  expect([
    ...storyProblems(steps, english),
    ...storyProblems(actionStory(trace, action, chinese), chinese),
  ]).toEqual([]);
});
