/** What a teacher may do in class: actions that are not typed, and actions in the middle of another's story. */
import type { Action } from '../../../protocol/action.ts';
import type { DashboardOperation } from '../../../protocol/addons/dashboard.ts';
import { PROGRAM_NOTE } from '../../../protocol/external-program.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import {
  actionFromLine,
  openStoryHarness,
  type StoryHarness,
} from '../../narration/story/testing/story-harness.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { isMachineNote } from '../../trace/machines.ts';
import { storyEndOf } from '../story-end.ts';

/** A line as `actionFromLine` reads it, an action, or the seconds until the next move. By default, that waits for the story's end. */
export type Move = string | Action | number;

export interface Improvisation {
  readonly moves: readonly Move[];
  /** The index of the action whose story is meant. By default, the last. */
  readonly told?: number;
  readonly preset?: string;
}

/** No story is longer. */
const STORY_MAX_IN_US = 400 * SECOND_IN_US;

const isAction = ({ code }: NoteEvent): boolean =>
  code === 'root.action' || code === 'root.fault' || code === PROGRAM_NOTE.write || isMachineNote(code);

export function improvise({
  moves,
  told = -1,
  preset = 'standard+dns',
}: Improvisation): StoryHarness & { readonly action: NoteEvent } {
  const harness = openStoryHarness(42, preset);
  const { trace, roster, act, runTo } = harness;
  const finish = (action: NoteEvent) => {
    while (trace.frontierUs < storyEndOf(trace, action)) {
      if (trace.frontierUs > action.atUs + STORY_MAX_IN_US) throw new Error('The story does not end.');
      runTo(trace.frontierUs + 2 * SECOND_IN_US);
    }
  };
  const actions = moves.flatMap((move, i) => {
    if (typeof move === 'number') return [];
    const [known, next] = [trace.notes.length, moves[i + 1]];
    act(typeof move === 'string' ? actionFromLine(move, roster) : move);
    runTo(trace.frontierUs + (typeof next === 'number' ? next : 1) * SECOND_IN_US);
    const action = trace.notes.slice(known).find(isAction);
    if (action === undefined) throw new Error(`${JSON.stringify(move)} did nothing.`);
    if (typeof next !== 'number') finish(action);
    return action;
  });
  const action = actions.at(told) as NoteEvent;
  finish(action);
  return { ...harness, action };
}

const sized = (name: string, cpu: string): string =>
  `kubectl run ${name} --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"${name}","image":"nginx:1.27","resources":{"requests":{"cpu":"${cpu}"}}}]}}'`;
const pinned = (name: string): string =>
  `kubectl run ${name} --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'`;
const deleteOn = (node: string): string =>
  `kubectl delete $(kubectl get pods -l app=api --field-selector spec.nodeName=${node} -o name | head -1)`;
const traffic = (perSecond: number, port = 30_080): Action => ({
  kind: 'traffic',
  traffic: { url: `http://192.0.2.10:${port}/`, perSecond, keptConnections: 0, headers: [] },
});

function request(method: string, uri: string, body?: object): Extract<Action, { kind: 'http' }> {
  const headers = [['content-type', 'application/json']] as const;
  return { kind: 'http', request: { id: 1, method, uri, headers, body: body ? JSON.stringify(body) : '' } };
}

const click = (operation: DashboardOperation, on = '', value = ''): Action => ({
  kind: 'dashboard',
  click: { do: operation, on, value },
});

function inDashboard(account: string, last: Action): Improvisation {
  const bind =
    'kubectl create clusterrolebinding ops --clusterrole=cluster-admin --serviceaccount=default:default';
  const moves = [`${API}; ${bind}`, `kubectl create token ${account}`, click('sign-in'), last];
  return { preset: 'standard+dashboard', moves };
}

const API = 'kubectl create deployment api --image=nginx:1.27 --replicas=3';
const NODE_PORT = 'kubectl create service nodeport api --tcp=80 --node-port=30080';
/** Each node has room for one of its Pods. */
const FULL = [
  'kubectl create deployment api --image=nginx:1.27 --replicas=0',
  'kubectl set resources deployment api --requests=cpu=2500m',
  'kubectl scale deployment api --replicas=3',
].join('; ');
const FEED = sized('feed', '2500m');
const CORDON = 'kubectl cordon node-1 node-2 node-3';
const OFF = 'power-off node-2';
const ADD = { kind: 'add-machine', machine: 'node-4' } as const;
const REMOVE: Action = { kind: 'remove-machine', machine: 'node-2' };
const PODS = '/api/v1/namespaces/default/pods';
const POD = { metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
const TWO_FAULTS: Action = {
  kind: 'faults',
  begin: [
    { kind: 'power-off', machine: 'node-2' },
    { kind: 'power-off', machine: 'node-3' },
  ],
  heal: [],
};
const STRAY = 'kubectl run a-stray --image=nginx:1.27';
const API_DOWN = [1, 2, 3].flatMap((n) => [`stop kube-apiserver/cp-${n}`, 5]).slice(0, -1);
const NO_CONTROLLERS = [API, NODE_PORT, 'stop kube-controller-manager'];
const NO_QUORUM = [API, NODE_PORT, 'stop etcd-1', 'stop etcd-2'];
const TEN = 'kubectl create deployment api --image=nginx:1.27 --replicas=10';
const FOUR_NODES = [ADD, TEN, NODE_PORT];

export const IMPROVISATIONS = {
  'plane-machine-off': { preset: 'ha', moves: [...FOUR_NODES, 'power-off cp-3'] },
  // At this moment, the hung connection outlasts a node's grace period.
  'plane-machine-off-flapping': { preset: 'ha', moves: [...FOUR_NODES, 15, 'power-off cp-3'] },
  // After these restarts, cp-1 has the etcd leader, and the election takes more than a second.
  'only-controllers-off': {
    preset: 'ha',
    moves: ['stop etcd-2', 5, 'heal', 5, 'restart etcd-3', 5, 'restart etcd-2', 5, 'power-off cp-1'],
  },
  'plane-machines-off': { preset: 'ha', moves: [...FOUR_NODES, 'power-off cp-2', 'power-off cp-1'] },
  'off-ten-pods': { moves: [TEN, OFF] },
  'on-ten-pods': { moves: [TEN, OFF, 'heal'] },
  'add-node-ten-pods': { moves: [TEN, ADD] },
  'kubelet-of-four': { moves: [...FOUR_NODES, 'stop kubelet/node-2'] },
  'scheduler-of-six': {
    moves: [ADD, { ...ADD, machine: 'node-5' }, { ...ADD, machine: 'node-6' }, TEN, 'stop kube-scheduler'],
  },
  'api-down': { preset: 'ha', moves: [STRAY, API, NODE_PORT, ...API_DOWN] },
  'api-down-at-once': {
    preset: 'ha',
    moves: [
      API,
      {
        kind: 'faults',
        begin: [1, 2, 3].map((n) => ({ kind: 'stop', part: `kube-apiserver/cp-${n}` })),
        heal: [],
      },
    ],
  },
  'api-down-unexposed': { moves: [STRAY, API, 'stop kube-apiserver'] },
  'api-down-in-traffic': { moves: [API, NODE_PORT, traffic(5), 'stop kube-apiserver'] },
  'api-back': { moves: [API, NODE_PORT, 'stop kube-apiserver', 'heal'] },
  'quorum-lost': { moves: NO_QUORUM },
  'scheduler-down': { moves: [API, 'kubectl expose deployment api --port=80', 'stop kube-scheduler'] },
  'scheduler-back': { moves: [API, 'stop kube-scheduler', 'kubectl run web --image=nginx:1.27', 'heal'] },
  'controllers-down': { moves: NO_CONTROLLERS },
  'controllers-back': { moves: [...NO_CONTROLLERS, deleteOn('node-1'), 'heal'] },
  'etcd-data-removed': { moves: ['for n in 1 2 3; do ssh cp-$n sudo rm -rf /var/lib/etcd/member; done'] },
  'kubelets-stopped': { moves: [API, 'for n in 1 2; do ssh node-$n sudo systemctl stop kubelet; done'] },
  'add-node': { moves: [API, ADD] },
  'add-node-for-pod': { moves: [FULL, FEED, ADD] },
  'add-node-in-vain': { moves: [sized('huge', '64'), ADD] },
  'add-node-unscheduled': { moves: [FULL, FEED, 'stop kube-scheduler', ADD] },
  'remove-node': { moves: [API, REMOVE] },
  'remove-empty-node': { moves: [REMOVE] },
  'power-on': { moves: [API, OFF, { kind: 'heal', fault: 1 }] },
  'power-on-early': { moves: [API, OFF, 70, 'heal'] },
  'power-on-for-pod': { moves: [FULL, OFF, 'heal'] },
  'two-faults': { moves: [API, TWO_FAULTS] },
  'two-repairs': { moves: [API, TWO_FAULTS, 70, 'heal'] },
  'traffic-start': { moves: [API, NODE_PORT, traffic(20)] },
  'traffic-refused': { moves: [API, traffic(20)] },
  'traffic-hanging': { moves: [API, NODE_PORT, OFF, 1, traffic(20)] },
  'traffic-stop': { moves: [API, NODE_PORT, traffic(20), traffic(0)] },
  'real-read': { moves: [API, request('GET', PODS)] },
  'real-write': { moves: [request('POST', PODS, POD)] },
  'real-refusal': { moves: [request('DELETE', `${PODS}/none`)] },
  'real-cancel': { moves: [request('GET', `${PODS}?watch=true`), 3, { kind: 'http-cancel', request: 1 }] },
  'program-write': { moves: [{ ...request('POST', PODS, POD), program: 'helm' }] },
  'dashboard-list': inDashboard('default', click('list', 'pods/default')),
  'dashboard-scale': inDashboard('default', click('scale', 'deployments.apps/default/api', '4')),
  'dashboard-refusal': inDashboard('viewer -n headlamp', click('delete', 'deployments.apps/default/api')),
  'dashboard-sign-out': inDashboard('default', click('sign-out')),
  'delete-for-pod': {
    moves: [...['a', 'b', 'c'].map((id) => sized(`job-${id}`, '2500m')), FEED, 'kubectl delete pod job-a'],
  },
  'scale-for-pod': { moves: [FULL, FEED, 'kubectl scale deployment api --replicas=2'] },
  'uncordon-for-pod': { moves: [CORDON, FEED, 'kubectl uncordon node-2'] },
  'untaint-for-pod': {
    moves: ['kubectl taint nodes --all gpu=true:NoSchedule', FEED, 'kubectl taint node node-2 gpu-'],
  },
  'delete-after-add': { moves: [FULL, FEED, ADD, 1, 'kubectl delete pod -l app=api'] },
  'add-before-delete': { moves: [FULL, FEED, ADD, 1, 'kubectl delete pod -l app=api'], told: -2 },
  'delete-while-off': { moves: [API, OFF, 60, 'kubectl delete pod -l app=api'] },
  'delete-after-removal': { moves: [API, REMOVE, 60, 'kubectl delete pod -l app=api'] },
  'off-all-workers': { moves: [API, 'power-off node-1', 3, 'power-off node-3', 3, OFF] },
  'off-bare-pods': { moves: [pinned('web'), pinned('db'), OFF] },
  'off-deployment': { moves: [API, OFF] },
  'off-then-delete': { moves: [API, OFF, 100, deleteOn('node-1')], told: 1 },
  'off-then-delete-lost': { moves: [API, OFF, 100, deleteOn('node-2')], told: 1 },
  'off-then-scale-up': { moves: [API, OFF, 100, 'kubectl scale deployment api --replicas=5'], told: 1 },
  'off-then-scale-early': { moves: [API, OFF, 5, 'kubectl scale deployment api --replicas=6'], told: 1 },
  'off-without-room': { moves: [FULL, OFF] },
  'remove-then-delete-node': { moves: [API, REMOVE, 70, 'kubectl delete node node-2'], told: 1 },
  'off-then-scale-down': { moves: [API, OFF, 100, 'kubectl scale deployment api --replicas=2'], told: 1 },
  'scale-while-off': { moves: [API, OFF, 2, 'kubectl scale deployment api --replicas=4'] },
  'run-while-off': { moves: [OFF, 2, pinned('web')] },
  'name-of-terminating-pod': {
    moves: [pinned('web'), OFF, 2, 'kubectl delete pod web --wait=false', pinned('web')],
  },
  'delete-removed-node': { moves: [REMOVE, 2, 'kubectl delete node node-2'] },
  'expose-without-controllers': { moves: [API, 'stop kube-controller-manager', 2, NODE_PORT] },
  'scheduler-after-controllers': { moves: [API, 'stop kube-controller-manager', 2, 'stop kube-scheduler'] },
  'add-node-without-scheduler': { moves: ['stop kube-scheduler', 2, STRAY, 2, ADD] },
  'off-after-kubelet': { moves: [API, 'stop kubelet/node-2', 2, OFF] },
  'power-on-cordoned': { moves: ['kubectl cordon node-2', OFF, 70, 'heal'] },
  'repair-one-of-two': {
    moves: ['cut kernel/node-1 kernel/node-2', 2, 'stop kubelet/node-3', 2, { kind: 'heal', fault: 1 }],
  },
  'delete-served-pod': { moves: [API, NODE_PORT, deleteOn('node-1')] },
} as const satisfies Record<string, Improvisation>;
