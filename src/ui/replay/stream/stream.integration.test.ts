import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness, type StoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { LARGE } from '../../shapes/basics.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

await loadCatalog('zh-CN');

const SETUP = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2',
  'kubectl create service nodeport web --tcp=80 --node-port=30090',
  'kubectl run box --image=busybox:1.36 -- sleep 3600',
  'kubectl run typo --image=nginx:nope',
  'kubectl run crash --image=busybox:1.36 -- sh -c "echo boom; exit 1"',
  "kubectl create ingress web --rule='shop.test/*=web:80' --class=nginx",
  'sleep 22',
].join('; ');

/** A command, its pictures, and texts in the last one. Later rows use what earlier ones opened. */
const COMMANDS: readonly (readonly [line: string, pictures: string, texts: readonly string[]])[] = [
  ['kubectl logs deploy/web', 'route log', ['no logs in etcd', '/var/log/pods/…/0.log', 'kubelet']],
  ['kubectl logs crash --previous', 'route previous', ['boom', 'from before the last restart']],
  ['kubectl logs box', 'route emptyLog', ['no lines']],
  ['kubectl logs typo', 'route notStarted', ['no log file yet']],
  ['kubectl logs -l app=web', 'logs', ['log ×2', '0.log']],
  ['kubectl exec box -- ls /', 'route exec', ['sleep', 'PID 1', 'ls', 'new process', 'bin']],
  ['kubectl exec deploy/web -- env', 'route exec', ['HOME=/root']],
  ['kubectl exec box -- bash', 'route missing', ['bash', 'not found']],
  ['kubectl exec box -- false', 'route exit', ['exit code 1']],
  ['kubectl exec typo -- ls', 'route notRunning', ['error']],
  ['kubectl exec box -- wget -qO- web', 'exec packet service', ['CoreDNS', '<h1>Welcome to nginx!</h1>']],
  ['kubectl cp box:/etc/hosts hosts', 'route copyOut', ['tar']],
  ['kubectl exec -it box -- sh', 'route shell', ['sh']],
  ['hostname', 'typed', ['your session', 'hostname', 'stdin']],
  ['kubectl port-forward svc/web 8081:80 &', 'route forward', ['bypassed', '8081', '80', 'accepted']],
  ['curl localhost:8081', 'tunnel', ['localhost:8081', 'bypassed', '200', '<h1>Welcome to nginx!</h1>']],
  ['kubectl port-forward box 8082:81 &', 'route forward', ['81']],
  ['curl localhost:8082', 'portClosed', ['81', 'error']],
  ['kubectl get --raw /api/v1/namespaces/default/services/web:80/proxy/', 'proxy', ['kubelet not involved']],
  ['kubectl top pods -A', 'aggregated', ['metrics-server', 'no metrics in etcd', 'scrape']],
  ['kubectl top nodes', 'aggregated', ['CPU', 'memory']],
  ['kubectl top pod absent', 'noSamples', ['absent', 'no sample', '404']],
  ['kubectl top pods -n kube-public', 'noUsage', ['kube-public', 'no sample', 'empty list']],
  ['curl 192.0.2.12:30090', 'nodePort', ['NodePort on node-3', 'no API request', '200']],
  ["curl -H 'Host: shop.test' 192.0.2.12:30080", 'ingress', ['shop.test/ → web', 'ingress-nginx']],
  ['curl 192.0.2.12:30080', 'noRule', ['404']],
  ['curl 192.0.2.12:1234', 'closed', ['no Pod', 'refused']],
  ['curl -m 1 10.96.0.10', 'noRoute', ['no route from your computer']],
];

let harness: StoryHarness;
beforeAll(() => {
  harness = openStoryHarness(42, 'standard+dns+ingress+fast-metrics');
  perform(harness, SETUP);
}, 60_000);

function check(line: string, pictures: string, texts: readonly string[]): void {
  const [{ trace }, action] = [harness, perform(harness, line)];
  const [steps = []] = (['en', 'zh-CN'] as const).map(translatorFor).map((t) => {
    const story = actionStory(trace, action, t);
    expect.soft(storyProblems(story, t)).toEqual([]);
    return story;
  });
  const names = steps.map(({ what }) => what.code.split('.')[2]?.replace(/-.*/, ''));
  expect(names.filter((name, i) => name !== names[i - 1]).join(' ')).toBe(pictures);
  const frames = steps.filter(isDrawnStep).map(({ draw }) => drawingFrameOf(draw, AREAS.wide, true));
  expect(frames.map(textsOf).at(-1)).toEqual(expect.arrayContaining([...texts]));
  for (const { items } of frames)
    expect(
      Math.max(...items.map(({ paint }) => (paint?.kind === 'text' ? paint.size : 0))),
    ).toBeGreaterThanOrEqual(LARGE.subject);
}

test.each(COMMANDS)('%s is drawn as: %s', check);

test('kubectl run --rm shows its output before the Pod is deleted', () => {
  const t = translatorFor('en');
  const action = perform(harness, 'kubectl run tmp --rm -it --image=busybox:1.36 --restart=Never -- echo hi');
  const captions = actionStory(harness.trace, action, t).map(({ what }) => t.say(what));
  expect(captions.join('\n')).toMatch(/kubectl attaches.*kubectl deletes/s);
});

test.each([
  ['kubectl exec box -- cat /absent', 'replay.stream.exit.why'],
  ['kubectl exec box -- sh -c "ulimit -n 5"', 'replay.stream.limit.why'],
])('%s is explained by %s', (line, code) => {
  const action = perform(harness, line);
  expect(actionStory(harness.trace, action, translatorFor('en')).at(-1)?.why.code).toBe(code);
});

test('a main process that is killed is shown as exited', () => {
  const action = perform(harness, 'kubectl exec deploy/web -- kill 1');
  perform(harness, 'sleep 2');
  const exit =
    actionStory(harness.trace, action, translatorFor('en')).filter(isDrawnStep)[1] ?? expect.unreachable();
  expect(exit.what.code).toBe('replay.stream.stopped.what');
  expect(textsOf(drawingFrameOf(exit.draw, AREAS.wide, true))).toContain('exited');
});

test('a request ends before a kubelet that is stopped', () => {
  const pod = harness.trace.objectAt('pods/default/box', harness.trace.frontierUs)?.object as Pod;
  harness.act({ kind: 'fault', fault: { kind: 'stop', part: `kubelet/${pod.spec.nodeName}` } });
  check('kubectl logs box', 'route unreachable', ['kubelet', 'error']);
});
