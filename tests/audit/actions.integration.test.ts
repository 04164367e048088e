import { describe, expect, test } from 'vitest';
import type { Action } from '../../src/protocol/action.ts';
import { textsOf } from '../../src/ui/diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../../src/ui/diagram/wiring.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { type Improvisation, IMPROVISATIONS, improvise } from '../../src/ui/replay/testing/improvisations.ts';
import { storyProblems } from '../../src/ui/scene/testing/story-problems.ts';
import { nodeId } from '../../src/ui/shapes/things/node.ts';
import { auditPictures, problemsOf, storyPicturesOf } from './held-frames.ts';

await loadCatalog('zh-CN');

const [en, zh] = [translatorFor('en'), translatorFor('zh-CN')];

type Name = keyof typeof IMPROVISATIONS;

/** Checks what every story promises. Returns one line for each step: its title, caption, picture and ending. */
function tell(improvisation: Improvisation): string {
  const run = improvise(improvisation);
  const pictures = storyPicturesOf(run, run.action);
  expect(pictures.at(-1)?.step.ending).toBeDefined();
  expect(problemsOf(auditPictures(run.trace, pictures))).toEqual([]);
  for (const t of [en, zh]) expect(storyProblems(actionStory(run.trace, run.action, t), t)).toEqual([]);
  return pictures
    .map(({ step: { what, why, ending = '' }, frame }) =>
      [en.say(what), en.say(why), ...textsOf(frame), `[${ending}]`].join(' | '),
    )
    .join('\n');
}

describe('every kind of action has a story with an ending', () => {
  const session = 't1';
  const url = 'https://raw.githubusercontent.com/example/app/main/settings.yaml';
  const text = '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}';
  const KINDS: Readonly<Record<Action['kind'], Improvisation>> = {
    kubectl: { moves: ['kubectl create configmap settings'] },
    download: {
      moves: [
        { kind: 'kubectl', session, line: `kubectl apply -f ${url}`, downloadKey: 1 },
        1,
        { kind: 'download', session, url, result: { status: 200, text } },
      ],
    },
    editor: {
      moves: [
        { kind: 'kubectl', session, line: 'vi notes.txt', hasEditor: true },
        1,
        { kind: 'editor', session, save: { path: '/root/notes.txt', text }, closes: true },
      ],
    },
    interrupt: { moves: ['kubectl get pods --watch', 1, { kind: 'interrupt', session }] },
    http: IMPROVISATIONS['real-write'],
    'http-cancel': IMPROVISATIONS['real-cancel'],
    traffic: IMPROVISATIONS['traffic-stop'],
    dashboard: IMPROVISATIONS['dashboard-sign-out'],
    fault: { moves: ['stop kube-scheduler'] },
    heal: { moves: ['stop kube-scheduler', { kind: 'heal', fault: 1 }] },
    'heal-all': IMPROVISATIONS['two-repairs'],
    'add-machine': { moves: [{ kind: 'add-machine', machine: 'node-4' }] },
    'remove-machine': IMPROVISATIONS['remove-empty-node'],
    faults: IMPROVISATIONS['two-faults'],
  };

  test.each(Object.entries(KINDS))('%s', (kind, improvisation) => {
    const last = improvisation.moves.at(-1);
    if (typeof last === 'object') expect(last.kind).toBe(kind);
    expect(tell(improvisation)).toMatch(/\[(?:done|waits|refused)\]$/);
  });
});

/** `.*` stays within a step, and `[^]*` goes on to later ones. */
const STORIES: Readonly<Partial<Record<Name, RegExp>>> = {
  'plane-machine-off': /^.*\n.*\n.*reconnects(?!.*health check).*\nThe API still works.*\[done\]$/,
  'plane-machine-off-flapping':
    /^.*\n.*\n.*reconnects.*\nThe API still works.*leave out 3 of its Pods.*7 of 10 Ready.*\[done\]$/,
  'plane-machines-off': /^(?![^]*reconnect)(?:.*only replica, on cp-1){2}[^]*node-4.*\[waits\]$/,
  'kubelet-of-four': /^.*node-1.*node-2.*node-3.*node-4.*\n(?:.*\| heartbeat){3}/,
  'scheduler-of-six': /node-4.*\+2 nodes/,
  'add-node-ten-pods': /\nPods do not move to node-4: the 10 running(?:.*?\| stays){10}.*\[done\]$/,
  'api-down':
    /^You stop(?!.*clients).*\n.*\napi keeps running.*Service api(?!.*new Pods wait).*3 of 3 Ready.*Users.*would arrive.*\[waits\]$/,
  'only-controllers-off': /becomes leader[^]*A new Deployment would be stored/,
  'api-down-at-once': /^You stop all 3 replicas of kube-apiserver\./,
  'api-down-unexposed': /\nThe 3 Pods of api keep running(?!.*(?:Users|would arrive)).*\[waits\]$/,
  'api-down-in-traffic': /\napi keeps running(?!.*would).*Users.*request.*\[waits\]$/,
  'api-back': /exits and is restarted[^]*s after the repair[^]*\[done\]$/,
  'quorum-lost': /lost its quorum.*\napi keeps running.*do not need etcd.*\[waits\]$/,
  'scheduler-down': /\nThe 3 Pods of api keep running(?!.*would arrive).*Pod for a rollout.*\[waits\]$/,
  'scheduler-back': /^(?![^]*would bind)[^]*binds Pod web to node-3.*\nPod web, which had to wait.*\[done\]$/,
  'controllers-down': /\nThe 3 Pods of api keep running.*not created.*\[waits\]$/,
  'controllers-back':
    /2 of 3 Ready[^]*create Pod api-.*\n.*binds Pod api-[^]*had to wait.*3 of 3 Ready.*\[done\]$/,
  'etcd-data-removed': /^Losing etcd’s data is not simulated.*cp-1 \| cp-2 \| cp-3.*kubeadm preset/,
  'kubelets-stopped': /on 2 machines.*node-1 kubelet:.*node-2 kubelet:/,
  'two-faults': /Several nodes are out of service.*\[waits\]$/,
  'off-all-workers': /\nNo node is Ready, so no Pod is evicted.*0 of 3 Ready.*\[waits\]$/,
  'add-node': /registers.*\n.*is Ready.*\nPods do not move to node-4: the 3 running Pods.*stays.*\[done\]$/,
  'add-node-for-pod':
    /registers.*\n.*is Ready.*\nFilter: feed.*\n.*binds.*\n.*starts.*\n.*now runs on node-4.*\[done\]$/,
  'add-node-in-vain': /still Pending.*huge.*\[waits\]$/,
  'add-node-unscheduled': /registers[^]*still Pending.*scheduler .*not working.*\[waits\]$/,
  'add-before-delete': /now runs on node-4.*feed.*\[done\]$/,
  'remove-node': /^You remove[^]*NotReady[^]*evicted.*\nA new Pod starts.*removed.*\[waits\]$/,
  'remove-then-delete-node': /Node node-2 is deleted.*\[done\]$/,
  'power-on': /deletes the evicted Pod’s record[^]*\nPods do not move back to node-2.*stays.*\[done\]$/,
  'power-on-early': /starts the containers[^]*back in service.*\[done\]$/,
  'power-on-for-pod': /as Ready[^]*binds[^]*now runs on node-2.*\[done\]$/,
  'traffic-start': /20 requests.*\nThe requests are answered.*\[done\]$/,
  'traffic-refused': /20 requests.*\nThe requests fail.*ECONNREFUSED.*\[waits\]$/,
  'traffic-hanging': /Some of the requests get no response.*\[waits\]$/,
  'real-read': /^kubectl asks for the Pods/,
  'real-refusal': /404.*\[refused\]$/,
  'program-write': /creates Pod web, and the Pod is running.*\[done\]$/,
  'dashboard-list': /GET request, and answers with 200.*headlamp.*\[done\]$/,
  'dashboard-scale': /headlamp scales Deployment api from 3 to 4, and 4 Pods are running.*\[done\]$/,
  'dashboard-refusal': /Authorization fails.*\[refused\]$/,
  'delete-for-pod': /\nPod job-a is gone, and will not come back\. \| .*feed, which was Pending.*\[done\]$/,
  'scale-for-pod': /from 3 to 2, and 2 Pods are running\. \| .*feed, which was Pending.*\[done\]$/,
  'uncordon-for-pod': /\nkubectl uncordons Node node-2\. \| .*feed, which was Pending.*\[done\]$/,
  'untaint-for-pod': /\nkubectl changes Node node-2\. \| .*feed, which was Pending.*\[done\]$/,
  'delete-after-add': /^kubectl marks 3 Pods[^]*new Pods replace them.*\[done\]$/,
  'delete-while-off': /stays Terminating, because .*no power.*3 of 3 Pods are ready.*\[waits\]$/,
  'delete-after-removal': /stays Terminating, because .*\[waits\]$/,
  'off-bare-pods': /evicted.*\nNothing replaces 2 Pods.*\[waits\]$/,
  'off-deployment':
    /but 2 running.*heartbeat \| 2 \| heartbeat.*\n.*2 of 3 Ready[^]*\nA new Pod starts on another node.*\[waits\]$/,
  'off-without-room': /\nThe replacement Pod stays Pending.*\[waits\]$/,
  'off-then-delete': /\nA new Pod starts on another node.*replaces 1 Pod.*\[waits\]$/,
  'off-then-delete-lost': /no Pod is left to evict.*Terminating.*\[waits\]$/,
  'off-then-scale-up': /\nA new Pod starts on another node.*replaces 1 Pod.*\[waits\]$/,
  'off-then-scale-early': /\n2 application Pods tolerate.*\n2 new Pods start.*\[waits\]$/,
  'off-then-scale-down': /no Pod is left to evict.*\[waits\]$/,
  'scale-while-off': /\nPod \w+ is on a node whose kubelet does not respond.*\[waits\]$/,
  'run-while-off': /\nPod web is on a node whose kubelet does not respond.*\[waits\]$/,
  'name-of-terminating-pod': /409\. \| That object is still being deleted.*\[refused\]$/,
  'delete-removed-node': /\nkubectl deletes Node node-2(?!.*remains).*machine was.*\[done\]$/,
  'expose-without-controllers': /\nService api is stored.*no controller acts on it.*\[waits\]$/,
  'scheduler-after-controllers': /\n(?!.*still create).*No controller is working.*\[waits\]$/,
  'add-node-without-scheduler': /a Pod is still Pending.*scheduler .*not working.*\[waits\]$/,
  'off-after-kubelet': /^(?![^]*heartbeats go on)[^]*node-2 is down.*\[waits\]$/,
  'power-on-cordoned': /still cordoned(?!.*(?:may use|back in service)).*\[done\]$/,
  'repair-one-of-two': /another fault is still active.*\[waits\]$/,
  'delete-served-pod':
    /lists 2 ready.*mark it not ready[^]*lists 3 ready.*1 more is Ready \| list its address/,
};

test.each(Object.entries(STORIES))('the story of %s', (name, story) => {
  expect(tell(IMPROVISATIONS[name as Name])).toMatch(story);
});

test.each(['off-ten-pods', 'on-ten-pods'] as const)('%s draws every Pod of the app, at one size', (name) => {
  const run = improvise(IMPROVISATIONS[name]);
  for (const { frame } of storyPicturesOf(run, run.action)) {
    const pods = frame.items.filter(({ id }) => /^pod:pods\/default\/[\w-]+$/.test(id));
    expect(pods.length).toBeGreaterThanOrEqual(10);
    expect(new Set(pods.map(({ rect }) => `${rect.width}×${rect.height}`)).size).toBe(1);
  }
});

test('no label lies on the wire of a node without power', () => {
  const run = improvise(IMPROVISATIONS['off-ten-pods']);
  const { wires = [], labels = [] } = storyPicturesOf(run, run.action)[1]?.frame ?? {};
  const dead = wires.filter(({ id }) => id.endsWith(`wire:${nodeId('node-2')}`));
  expect(dead).toHaveLength(1);
  expect(labels.length).toBeGreaterThan(0);
  const pieces = dead.flatMap(({ points }) => segmentsOf(points));
  expect(
    countHits(
      labels.map(({ rect }) => rect),
      pieces,
    ),
  ).toBe(0);
});

test('a deletion that waits for a node without power does not use up two minutes', () => {
  const { trace, action } = improvise(IMPROVISATIONS['delete-while-off']);
  expect(actionStory(trace, action, en).at(-1)?.standUs).toBeLessThan(action.atUs + 10_000_000);
});
