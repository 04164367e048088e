import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { apiCallsOfCommand } from './command-calls.ts';
import { cluster } from './testing/cluster.ts';

const SECOND = 1_000_000;
const files = {
  'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { n: "1" }\n',
  'b.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { n: "2" }\n',
};

const monitors = {
  group: 'monitoring.coreos.com',
  version: 'v1',
  kind: 'ServiceMonitor',
  plural: 'servicemonitors',
  singular: 'servicemonitor',
  namespaced: true,
  verbs: [],
  etcdPrefix: '',
};
const gateways = {
  ...monitors,
  group: 'gateway.networking.k8s.io',
  kind: 'Gateway',
  plural: 'gateways',
  singular: 'gateway',
};
const scene = { files, exists: () => false, customs: [monitors, gateways], namespace: 'default' };

/** One of every form that a button has, in an order in which each finds its object. */
const LINES = [
  'run web --image=nginx:1.27',
  'create deployment shop --image=nginx:1.27 --replicas=2',
  'create poddisruptionbudget shop --selector=app=shop --min-available=1',
  'create ingress web --rule=web.example/*=web:80',
  'create token default -n kube-system',
  'expose pod web --port=80',
  `patch service web -p '{"spec": {"type": "NodePort"}}'`,
  'get pods -A -o wide',
  'get pod web -o yaml',
  'describe pod web',
  'logs web -c web --tail=100',
  `exec web -c web -- sh -c 'ls | wc -l'`,
  'scale deployment shop --replicas=1 --namespace=default',
  'set image deployment/shop nginx=nginx:1.28',
  'rollout undo deployment/shop',
  'rollout restart deployment/shop',
  'set selector service web app=shop',
  'label pod web tier=front',
  'annotate ingress web a.example/b=50 --overwrite',
  'taint nodes node-3 gpu=yes:NoSchedule',
  'cordon node-1',
  'uncordon node-1',
  'apply -f a.yaml --dry-run=server',
  'apply -f a.yaml',
  'apply -f b.yaml',
  'delete pod -n default web --wait=false',
  'delete pod -l app=shop --wait=false',
  'delete deployments.apps shop',
];

/** Whether a request is the one that was told: it may have more in its query. */
function isTold(told: string, sent: string): boolean {
  const [path = '', query = ''] = told.split('?');
  const [sentPath = '', sentQuery = ''] = sent.split('?');
  const named = path.endsWith('{name}') ? sentPath.replace(/[^/]+$/, '{name}') : sentPath;
  return named === path && query.split('&').every((one) => one === '' || sentQuery.split('&').includes(one));
}

test('what is told of a line beforehand is what kubectl then sends, and nothing else is written', () => {
  const type = cluster(files);
  const stored = new Set<string>();
  const wrong = LINES.flatMap((words, i) => {
    const line = `kubectl ${words}`;
    const calls = apiCallsOfCommand(line, { ...scene, exists: (key) => stored.has(key) });
    const told = calls.map(({ verb, path }) => `${verb} ${path}`);
    // The first Pod has to run before it is asked for anything.
    const events = type(line, (i === 0 ? 10 : 1) * SECOND);
    for (const event of events) if (event.kind === 'object') stored.add(event.key);
    const sent = events.flatMap((event) =>
      event.kind === 'hop' && event.from === 'kubectl' ? [`${event.verb} ${event.label}`] : [],
    );
    const unsent = told.filter((one) => !sent.some((other) => isTold(one, other)));
    const untold = sent.filter((one) => !one.startsWith('GET') && !told.some((other) => isTold(other, one)));
    return told.length === 0 || unsent.length + untold.length > 0 ? [{ line, unsent, untold }] : [];
  });
  expect(wrong).toEqual([]);
});

test('every line that a lesson offers as a button has its calls', () => {
  const offered = lessonFolders().flatMap((folder) => {
    const { steps } = readLessonFolder(folder).lesson;
    return steps.flatMap(({ acts }, i) => (['break', 'try'].includes(steps[i - 1]?.kind ?? '') ? acts : []));
  });
  // `kubectl config` edits a file and sends no request.
  const lines = offered.flatMap((act) =>
    act.kind === 'kubectl' && /^kubectl (?!config )/.test(act.line) ? [act] : [],
  );
  expect(lines.length).toBeGreaterThan(30);
  const without = lines.filter(
    (act) => apiCallsOfCommand(act.line, { ...scene, files: act.files }).length === 0,
  );
  expect(without.map(({ line }) => line)).toEqual([]);
});

test('the cluster in front of a command changes no call, and of a line for the shell nothing is guessed', () => {
  const calls = (line: string) => apiCallsOfCommand(line, scene);
  expect(calls('kubectl --context east logs web')).toEqual(calls('kubectl logs web'));
  for (const line of ['ssh node-1', 'kubectl get pods | wc -l', 'kubectl logs deployment/shop'])
    expect(calls(line)).toEqual([]);
});
