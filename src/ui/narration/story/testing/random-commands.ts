/** Seeded random kubectl commands and faults for story tests. */
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';

const TEMPLATE = (name: string, more = '') =>
  `selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${more}containers: [{name: nginx, image: "nginx:1.27"}]}}`;

/** What the lines name behind `-f`. */
export const FILES: Readonly<Record<string, string>> = {
  'db.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, ${TEMPLATE('db')}}}`,
  'agent.yaml': `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {${TEMPLATE('agent', 'nodeSelector: {disk: ssd}, ')}}}`,
  'web.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}',
};

const EVERYWHERE = [
  'cordon node-1',
  'drain node-2 --force --ignore-daemonsets',
  'drain node-1',
  'uncordon node-1',
  'taint node node-1 a=b:NoExecute',
  'taint node node-1 a-',
  'delete node node-1',
  'delete pod --all',
  'delete pod --all --force',
  'delete pod --all --wait=false',
  'delete all --all',
  'label pod --all app=other --overwrite',
  'label pod --all tier=front',
  'get pods',
  'auth can-i delete pods --as=jane',
];

const FAULTS = [
  'crash kubelet/node-1',
  'stop kube-controller-manager',
  'stop kube-scheduler',
  'heal',
  'heal',
];

/** How something begins, and what people do with it then. */
const THEMES: readonly (readonly [first: string, ...then: string[]])[] = [
  [
    'create deployment shop --image=nginx:1.27 --replicas=3',
    'scale deployment shop --replicas=5',
    'scale deployment shop --replicas=0',
    'scale rs --all --replicas=1',
    'set image deployment shop nginx=nginx:1.26',
    'set image deployment shop nginx=nginx:nope',
    'set image deployment shop nginx=busybox:1.36',
    'set resources deployment shop --requests=cpu=64',
    'set env deployment shop A=b --dry-run=server',
    'rollout undo deployment shop',
    'rollout restart deployment shop',
    'rollout pause deployment shop',
    'rollout resume deployment shop',
    'expose deployment shop --port=80',
    'autoscale deployment shop --min=4 --max=6',
    'delete rs --all',
    'delete deployment shop',
    'delete deployment shop --cascade=orphan',
    'delete deployment shop --cascade=foreground',
    'create quota q --hard=pods=2',
  ],
  [
    'apply -f web.yaml',
    'set image pod web web=nginx:nope',
    'set image pod web web=nginx:1.26',
    'set image pod web web=busybox:1.36',
    'replace --force -f web.yaml',
    'apply -f web.yaml',
    'exec web -- kill 1',
    'delete pod web --dry-run=server',
    'run job --image=busybox:1.36 --restart=Never -- false',
    'run big --image=nginx:1.27 --overrides=\'{"spec":{"nodeSelector":{"disk":"ssd"}}}\'',
    'label node node-2 disk=ssd',
  ],
  [
    'apply -f db.yaml',
    'delete pod db-0',
    'scale sts db --replicas=3',
    'scale sts db --replicas=1',
    'rollout restart sts db',
    'set image sts db nginx=nginx:nope',
    'rollout undo sts db',
    'delete sts db',
  ],
  [
    'apply -f agent.yaml',
    'label node --all disk=ssd',
    'label node node-1 disk=ssd',
    'label node node-1 disk-',
    'rollout restart ds agent',
    'delete ds agent',
  ],
  [
    'create job j --image=busybox:1.36 -- sleep 40',
    `patch job j -p '{"spec":{"suspend":true}}'`,
    `patch job j -p '{"spec":{"suspend":false}}'`,
    `patch job j -p '{"spec":{"activeDeadlineSeconds":5}}'`,
    'delete job j',
    `create cronjob t --image=busybox:1.36 --schedule='* * * * *' -- true`,
  ],
];

const LINES_AFTER_FIRST = 4;

/** A few lines for kubectl and faults, the same for the same seed. */
export function randomCommands(seed: number): readonly string[] {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'lines')), 0);
  const [first, ...then] = THEMES[seed % THEMES.length] ?? [''];
  const next = () =>
    random.next() < 0.2
      ? random.pick(FAULTS)
      : `kubectl ${random.pick(random.next() < 0.6 ? then : EVERYWHERE)}`;
  return [`kubectl ${first}`, ...Array.from({ length: LINES_AFTER_FIRST }, next)];
}
