/** Seeded random commands and faults, for the untidy cluster of `random-verbs.ts`. */
import { type RandomStream, streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { COMMANDS } from '../../src/kube/cli/kubectl-grammar.ts';
import { randomLine } from '../../src/ui/scene/testing/random-verbs.ts';

export interface RandomCase {
  readonly kind: CaseKind;
  readonly preset: string;
  /** Each is played to its end, and audited. */
  readonly lines: readonly string[];
}

type Generator = (random: RandomStream) => readonly string[];

/** These never exit, or leave the terminal pointing at another cluster. */
const ENDLESS = /--watch|--follow|port-forward|proxy|attach|-it |edit |config |drain/;

function anyLine(random: RandomStream): string {
  return randomLine(random.pick(COMMANDS), random.between(1, 1_000_000)).line;
}

const READS = COMMANDS.filter(({ name }) =>
  /^(?:get|describe|logs|top|events|auth can-i|explain)/.test(name),
);
const WRITES = COMMANDS.filter(({ name }) =>
  /^(?:apply|run|scale|label|delete|expose|patch|set image|taint|rollout restart|create (?:deployment|job|configmap))$/.test(
    name,
  ),
);

function endingLine(random: RandomStream, commands = [...READS, ...WRITES, ...WRITES]): string {
  const { line } = randomLine(random.pick(commands), random.between(1, 1_000_000));
  return ENDLESS.test(line) ? endingLine(random, commands) : line;
}

const several: Generator = (random) => [
  Array.from({ length: random.between(2, 4) }, () => endingLine(random)).reduce(
    (line, next) => line + random.pick(['; ', ' && ', ' || ']) + next,
  ),
];

const FILTERS = [
  'grep web',
  'grep -v Running',
  'grep -c node',
  'head -3',
  'tail -n 2',
  'wc -l',
  'sort | head -2',
  "awk '{print $1}'",
  'grep -i absent',
];

const pipeline: Generator = (random) => [
  random.pick([
    `${endingLine(random, READS)} | ${random.pick(FILTERS)}`,
    `${endingLine(random, READS)} | ${random.pick(FILTERS)}`,
    `${endingLine(random, READS)} > out.txt`,
    `kubectl get pods -l app=web -o name | ${random.pick(['', 'head -1 | '])}xargs kubectl ${random.pick(['delete', 'describe', 'get'])}`,
    `kubectl ${random.pick(['describe', 'logs', 'delete', 'get'])} $(kubectl get pods -l app=web -o name | head -1)`,
    `kubectl create ${random.pick(['deployment api --image=nginx:1.27', 'configmap settings --from-literal=price=8', 'namespace shop'])} --dry-run=client -o yaml | kubectl ${random.pick(['apply', 'create', 'replace', 'delete', 'diff'])} -f -`,
    `kubectl get ${random.pick(['pod box', 'deployment web', 'service web'])} -o yaml | kubectl ${random.pick(['apply', 'replace', 'replace --force'])} -f -`,
    `kubectl exec ${random.pick(['box', 'db-0', 'stuck'])} -- ls / ${random.pick(['| head -2', '|| echo failed', '|| kubectl exec box -- ls | head -1'])}`,
  ]),
];

const loop: Generator = (random) => {
  const body = random.pick([
    'kubectl run worker-$i --image=nginx:1.27',
    'kubectl create configmap part-$i --from-literal=n=$i',
    'kubectl scale deployment web --replicas=$i',
    'kubectl label pod box round=$i --overwrite',
    'kubectl get pods -l app=web',
    'kubectl exec box -- wget -qO- web',
    'kubectl delete pod db-0',
    'kubectl set env deployment/web ROUND=$i',
    'kubectl create namespace team-$i',
  ]);
  return [`for i in $(seq ${random.between(2, 8)}); do ${body}; ${random.pick(['', '', 'sleep 1; '])}done`];
};

const reusedName: Generator = (random) => {
  const [create, remove] = random.pick([
    ['kubectl run demo --image=$image', 'kubectl delete pod demo'],
    ['kubectl run demo --image=$image', 'kubectl delete pod demo'],
    ['kubectl create deployment demo --image=$image --replicas=2', 'kubectl delete deployment demo'],
    ['kubectl create job demo --image=busybox:1.36 -- sleep 1', 'kubectl delete job demo'],
    ['kubectl create configmap demo --from-literal=image=$image', 'kubectl delete configmap demo'],
    ['kubectl expose deployment web --name=demo --port=80', 'kubectl delete service demo'],
    ['kubectl apply -f db.yaml', 'kubectl delete statefulset db'],
    ['kubectl apply -f db.yaml', 'kubectl delete pod db-0'],
    ['kubectl apply -f pod.yaml', 'kubectl replace --force -f pod.yaml'],
  ] as const);
  const [first, second] = ['nginx:1.26', random.pick(['nginx:1.27', 'redis:7.4', 'nginx:nope'])].map(
    (image) => create.replace('$image', image),
  );
  const flags = remove.includes('delete')
    ? random.pick(['', '', ' --force', ' --wait=false', ' --cascade=foreground'])
    : '';
  return [
    first ?? '',
    ...random.pick([
      [`${remove}${flags} && ${second}`],
      [`${remove}${flags}; ${second}`],
      [remove + flags, second ?? ''],
    ]),
  ];
};

function deployment(random: RandomStream): string {
  const limits = {
    maxSurge: random.pick([0, 1, 2, '25%', '50%', '100%']),
    maxUnavailable: random.pick([1, 2, '25%', '50%']),
  };
  const strategy = random.pick([
    undefined,
    undefined,
    { rollingUpdate: limits },
    { rollingUpdate: { maxSurge: random.between(1, 3), maxUnavailable: 0 } },
    { type: 'Recreate', rollingUpdate: null },
  ]);
  const replicas = random.pick([1, 2, 3, 3, 4, 4, 5, 6, 8, 12, 20]);
  const patch = strategy
    ? `; kubectl patch deployment shop -p '${JSON.stringify({ spec: { strategy } })}'`
    : '';
  return `kubectl create deployment shop --image=nginx:1.26 --replicas=${replicas}${patch}${random.pick(['', '; kubectl expose deployment shop --port=80'])}`;
}

const change = (random: RandomStream): string =>
  random.pick([
    'kubectl set image deployment/shop nginx=nginx:1.27',
    'kubectl set image deployment/shop nginx=nginx:1.27',
    'kubectl set image deployment/shop nginx=nginx:1.27 && kubectl rollout status deployment/shop',
    'kubectl set image deployment/shop nginx=nginx:nope',
    'kubectl set env deployment/shop MODE=test',
    'kubectl rollout restart deployment/shop',
    'kubectl set resources deployment/shop --requests=cpu=900m',
    'kubectl set image deployment/shop nginx=nginx:1.25; kubectl scale deployment shop --replicas=5',
  ]);

const rollback: Generator = (random) =>
  random.next() < 0.7
    ? [
        deployment(random),
        change(random),
        `kubectl rollout undo deployment/shop${random.pick(['', ' --to-revision=1'])}`,
      ]
    : [
        `helm install site orrery/nginx --set replicaCount=${random.between(1, 4)}`,
        `helm upgrade site orrery/nginx --set replicaCount=${random.between(1, 4)} --set image.tag=${random.pick(['1.26', 'nope'])}`,
        random.pick(['helm rollback site', 'helm rollback site 1', 'helm uninstall site']),
      ];

const CONTROL_PLANE = [
  'etcd-1',
  'etcd-2',
  'etcd-3',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
];

function fault(random: RandomStream): string {
  const node = `node-${random.between(1, 3)}`;
  const part = random.pick([
    ...CONTROL_PLANE,
    ...CONTROL_PLANE,
    `kubelet/${node}`,
    `containerd/${node}`,
    `kube-proxy/${node}`,
  ]);
  const link = random.pick([
    'etcd-1 etcd-2',
    'etcd-3 *',
    'kube-scheduler kube-apiserver',
    'kube-apiserver etcd-1',
    `kubelet/${node} kube-apiserver`,
    'kernel/node-1 kernel/node-2',
  ]);
  return random.pick([
    ...['stop', 'crash', 'restart', 'pause', 'isolate', 'slow'].map((kind) => `${kind} ${part}`),
    `cut ${link}`,
    `delay ${link} ${random.pick([100, 2000])}`,
    `loss ${link} ${random.pick([20, 60])}`,
    random.pick([
      `power-off ${node}`,
      'power-off cp-1',
      `disk-full ${node}`,
      `clock-skew ${node} ${random.pick([-300, 300])}`,
    ]),
  ]);
}

/** With how often each is drawn. */
const KINDS = {
  command: [32, (random) => [anyLine(random)]],
  several: [14, several],
  pipeline: [12, pipeline],
  loop: [6, loop],
  'reused-name': [8, reusedName],
  rollout: [8, (random) => [deployment(random), change(random)]],
  rollback: [4, rollback],
  fault: [8, (random) => [fault(random), ...random.pick([[], [], ['heal'], [fault(random)]])]],
  'during-fault': [8, (random) => [fault(random), endingLine(random), ...random.pick([[], ['heal']])]],
} as const satisfies Record<string, readonly [weight: number, generate: Generator]>;

export type CaseKind = keyof typeof KINDS;

export const CASE_KINDS = Object.keys(KINDS) as readonly CaseKind[];

const WEIGHTED = CASE_KINDS.flatMap((kind) => Array.from({ length: KINDS[kind][0] }, () => kind));

const PRESETS = ['standard+dns+fast-metrics', 'ha+standbys+dns'];

export function randomCase(seed: number): RandomCase {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'audit')), 0);
  const kind = random.pick(WEIGHTED);
  const preset = PRESETS[Number(random.next() < (kind.endsWith('fault') ? 0.4 : 0.1))] ?? '';
  const lines = KINDS[kind][1](random);
  // A restart ends by itself.
  return { kind, preset, lines: lines.filter((line) => line !== 'heal' || !lines[0]?.startsWith('restart')) };
}
