/** The steps before the Outcome, for commands that write several objects or a kind without a picture of its own. */
import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { replayFrameOf } from '../pictures/replay/layout.ts';
import { perform } from '../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../scene/testing/story-problems.ts';
import { isStageStep } from '../story/stage-step.ts';
import { actionStory } from './action-story.ts';

await loadCatalog('zh-CN');

const object = (apiVersion: string, kind: string, name: string, body: string): string =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${body}}`;
const app = (name: string, container = '', spec = ''): readonly string[] => [
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}},
      spec: {containers: [{name: app, image: "nginx:1.27", ${container}}], ${spec}}}}`,
  ),
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{port: 80}]}`),
];
const APPS = ['cart', 'mail', 'news', 'rank'];

const FILES = Object.fromEntries(
  Object.entries({
    'shop.yaml': [
      object('v1', 'ConfigMap', 'prices', 'data: {TAX: "19"}'),
      object('v1', 'Secret', 'login', 'stringData: {password: example}'),
      ...app(
        'shop',
        'envFrom: [{configMapRef: {name: prices}}], volumeMounts: [{name: login, mountPath: /login}]',
        'volumes: [{name: login, secret: {secretName: login}}]',
      ),
      object(
        'networking.k8s.io/v1',
        'Ingress',
        'entry',
        `spec: {rules: [{host: shop.test, http: {paths: [
          {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]}`,
      ),
    ],
    'hooked/Chart.yaml': ['{apiVersion: v2, name: hooked, version: 1.0.0}'],
    'hooked/templates/all.yaml': [
      object(
        'batch/v1',
        'Job',
        'prepare, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}',
        'spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: "busybox:1.36", command: [date]}]}}}',
      ),
      ...app('hooked', 'envFrom: [{secretRef: {name: absent}}]').slice(0, 1),
    ],
    'apps.yaml': APPS.flatMap((name) => app(name)),
    'team.yaml': [
      object('v1', 'Namespace', 'team', 'spec: {}'),
      object(
        'rbac.authorization.k8s.io/v1',
        'ClusterRole',
        'team-reader-of-everything-in-the-cluster',
        'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]',
      ),
      ...['a', 'b', 'c', 'd', 'e'].map((name) =>
        object('v1', 'ConfigMap', `${name}, namespace: team`, 'data: {}'),
      ),
      ...app('desk').map((one) => one.replace('{name: desk}', '{name: desk, namespace: team}')),
    ],
    'claim.yaml': [
      object(
        'v1',
        'PersistentVolumeClaim',
        'notes',
        'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
      ),
      object(
        'v1',
        'Pod',
        'writer',
        `spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}],
          containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]}`,
      ),
    ],
  }).map(([path, objects]) => [path, objects.join('\n---\n')]),
);

interface Example {
  readonly line: string;
  /** All its steps, by the middle of their captions' codes. */
  readonly steps?: string;
  /** What the first step of a kind draws. */
  readonly shows: Readonly<Record<string, readonly string[]>>;
  /** The first step's explanation, by the middle of its code. */
  readonly why?: string;
}

const EXAMPLES: readonly Example[] = [
  {
    line: 'kubectl apply -f shop.yaml',
    steps: 'create create create bind inputs ready endpoints proxy',
    shows: {
      create: [
        'shop.test',
        'shop:80',
        'ConfigMap · envFrom',
        'Secret · volume',
        'stage.selects',
        'stage.refers',
      ],
    },
  },
  { line: 'kubectl apply -f apps.yaml', shows: { create: APPS.map((name) => `app=${name}`) } },
  {
    line: 'kubectl delete -f apps.yaml',
    steps: 'remove remove mark stopped',
    shows: { remove: [...APPS, 'Service', 'Deployment'] },
  },
  {
    line: 'kubectl apply -f team.yaml',
    why: 'create.many',
    shows: {
      create: [
        '×5',
        'team-reader-of-everything-in-the-cluster',
        '$ apply -f team.yaml',
        'deployment.apps/desk created',
      ],
    },
  },
  {
    line: 'kubectl delete -f team.yaml',
    steps: 'remove remove mark stopped remove.contents finalize',
    why: 'remove.mixed',
    shows: {
      remove: ['ClusterRole', 'Namespace', 'Terminating', '×5', 'delete ×9'],
      mark: ['Deployment', 'ReplicaSet'],
    },
  },
  {
    line: 'kubectl label pods -l app=shop app-',
    shows: { 'update.unlabel': ['app=shop'] },
  },
  {
    line: 'kubectl delete pods -l app=shop --force',
    why: 'remove.forced',
    shows: { remove: ['watch'] },
  },
  {
    line: 'kubectl delete service shop',
    steps: 'remove remove proxy.removed',
    shows: {},
  },
  {
    line: 'kubectl set env deployment/shop DATABASE=postgres://orders.example.com:5432/orders',
    shows: { update: ['env.DATABASE', 'postgres://', 'orders.example.com:5432/', 'orders'] },
  },
  { line: 'kubectl taint node node-3 role/log:PreferNoSchedule', shows: {} },
  {
    line: 'kubectl set resources deployment/shop --requests=cpu=1',
    shows: {
      update: ['requests.cpu', 'stage.none', 'role/log:PreferNoSchedule'],
      'rollout.new': ['requests.cpu', 'stage.none'],
      'rollout.down': ['Terminating'],
    },
  },
  { line: 'kubectl taint node node-3 role/log-', shows: {} },
  { line: 'kubectl apply -f claim.yaml', shows: {} },
  { line: 'kubectl delete pod writer', shows: { stopped: ['notes', 'Bound'] } },
  {
    line: 'kubectl run quick --image=nginx:1.27; kubectl run slow --image=busybox:1.36 -- sleep 999',
    shows: {},
  },
  {
    line: 'kubectl debug slow --image=busybox:1.36 -c probe -- sleep 999',
    steps: 'ephemeral.starting ephemeral.running',
    shows: { 'ephemeral.running': ['containers', 'ephemeralContainers', 'probe', 'Running'] },
  },
  { line: 'kubectl delete pod quick slow', steps: 'mark stopped killed stopped', shows: {} },
  {
    line: 'helm install hooked ./hooked',
    steps: 'helm-render-manifest create finish create helm.status create create bind containers.waiting fail',
    shows: {},
  },
  {
    line: 'kubectl create namespace old; kubectl create deployment web -n old --image=nginx:1.27',
    shows: { create: ['old'] },
  },
  {
    line: 'kubectl delete namespace old',
    steps: 'mark mark stopped remove.contents finalize',
    shows: { 'remove.contents': ['Deployment', 'ReplicaSet', 'Terminating'] },
  },
  {
    line: 'helm install web orrery/nginx',
    steps: 'helm-render-manifest create helm.status create create bind ready endpoints proxy',
    shows: { create: ['Service', 'Deployment'], 'helm.status': ['STATUS: deployed'] },
  },
  {
    line: 'helm uninstall web',
    steps: 'remove remove mark stopped',
    why: 'helm.uninstall',
    shows: { remove: ['sh.helm.release.v1.web.v1', 'release "web" uninstalled'] },
  },
  { line: 'kubectl create deployment spread --image=nginx:1.27 --replicas=3', shows: {} },
  {
    line: 'kubectl delete node node-1',
    why: 'remove.node',
    shows: { remove: ['node-1', 'node-2', 'node-3'], quarantine: ['Node', 'Pod'], ready: ['node-1'] },
  },
];

const harness = openStoryHarness(42, 'standard+dns');

test.each(EXAMPLES)('$line', ({ line, steps: expected, shows, why }) => {
  const action = perform(harness, line, FILES);
  for (const t of [translatorFor('en'), translatorFor('zh-CN')]) {
    const steps = actionStory(harness.trace, action, t).slice(0, -1);
    const names = steps.map(({ what }) => what.code.split('.').slice(1, -1).join('.'));
    expect(names.join(' ')).toBe(expected ?? names.join(' '));
    if (why) expect(steps[0]?.why.code).toBe(`stage.${why}.why`);
    expect(storyProblems(steps, t)).toEqual([]);
    for (const [name, texts] of Object.entries(shows)) {
      const step = steps[names.indexOf(name)];
      expect(isStageStep(step) && textsOf(replayFrameOf(step.pose(), AREAS.wide))).toEqual(
        expect.arrayContaining(texts.map((code) => (code.startsWith('stage.') ? t.say({ code }) : code))),
      );
    }
  }
});
