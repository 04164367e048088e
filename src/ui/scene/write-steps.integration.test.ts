/** The steps of a command's writes draw the facts that their captions rest on. */
import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { replayFrameOf } from '../pictures/replay/layout.ts';
import { actionStory } from '../replay/action-story.ts';
import { perform } from './testing/cases.ts';
import { AREAS, storyProblems } from './testing/story-problems.ts';
import { isStageStep } from '../story/stage-step.ts';

await loadCatalog('zh-CN');

const pod = (name: string, container = '', spec = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, image: "nginx:1.27", ${container}}], ${spec}}}`;

const mounting = (claim: string): string =>
  pod(`${claim}-user`, '', `volumes: [{name: data, persistentVolumeClaim: {claimName: ${claim}}}]`);

const FILES = {
  'spaces.yaml': ['dev', 'test']
    .map((name) => `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`)
    .join('\n---\n'),
  'volume.yaml': `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
    spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, hostPath: {path: /mnt}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files},
    spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
  'limits.yaml': pod('limited', 'resources: {requests: {cpu: 50m}, limits: {cpu: 100m, memory: 128Mi}}'),
  'stuck.yaml': pod('stuck', 'envFrom: [{configMapRef: {name: absent}}]'),
  'missing.yaml': mounting('absent'),
  'unbound.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: notes},
    spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
${mounting('notes')}`,
};

/** A command, and what the steps with these captions draw. */
const EXAMPLES: readonly (readonly [line: string, shows: Readonly<Record<string, readonly string[]>>])[] = [
  ['kubectl create deployment web --image=nginx:1.27', {}],
  [
    'kubectl scale deployment web --replicas=3 --record',
    { 'stage.update.replicas.why': ['replicas', '1', '3', 'change-cause'] },
  ],
  [
    'kubectl create service clusterip backend --tcp=80 -n kube-public',
    { 'stage.select.none.why': ['no Pod with', 'app=backend'] },
  ],
  [
    'kubectl apply -f limits.yaml',
    {
      'stage.create.workload.why': ['cpu 50m, memory 128Mi', 'cpu 100m, memory 128Mi'],
      'scene.run.start.why': ['limits: cpu 100m, memory 128Mi'],
    },
  ],
  ['kubectl apply -f missing.yaml', { 'stage.unschedulable.missing.why': ['absent', 'not found'] }],
  ['kubectl apply -f unbound.yaml', { 'stage.unschedulable.claim.why': ['notes', 'Pending', 'fast'] }],
  ['kubectl run client --image=alpine/httpie', { 'stage.create.workload.why': ['alpine/httpie'] }],
  ['kubectl apply -f volume.yaml', { 'stage.status.volume.why': ['Bound', 'it fits'] }],
  [
    'kubectl apply -f spaces.yaml',
    {
      'stage.create.defaultAccount.why': ['Namespace', 'namespace', 'dev', 'test'],
      'stage.create.rootCa.why': ['Namespace', 'namespace', 'dev', 'test'],
    },
  ],
  ['kubectl apply -f stuck.yaml', {}],
  [
    'kubectl delete pod stuck',
    { 'stage.mark.idle.why': ['not started'], 'stage.unstarted.why': ['cleans up'] },
  ],
];

const harness = openStoryHarness(42, 'standard+dns');

test.each(EXAMPLES)('%s', (line, shows) => {
  const action = perform(harness, line, FILES);
  const [english = []] = [translatorFor('en'), translatorFor('zh-CN')].map((t) => {
    const steps = actionStory(harness.trace, action, t).filter(({ why }) => why.code in shows);
    expect.soft(storyProblems(steps, t)).toEqual([]);
    return steps;
  });
  for (const [code, texts] of Object.entries(shows)) {
    const step = english.find(({ why }) => why.code === code);
    const drawn = isStageStep(step) ? textsOf(replayFrameOf(step.pose(), AREAS.wide)) : [];
    expect.soft(drawn, code).toEqual(expect.arrayContaining([...texts]));
  }
});

test.each([
  ['kubectl label pods -l app=web app=old --overwrite', /fork1$/],
  ['kubectl delete -f volume.yaml', /bracket$|fork0$/],
])('the trail of %s reaches every record', (line, end) => {
  const steps = actionStory(harness.trace, perform(harness, line), translatorFor('en')).filter(isStageStep);
  const ids = steps.flatMap((step) => replayFrameOf(step.pose(), AREAS.wide).wires.map(({ id }) => id));
  expect(ids).toContainEqual(expect.stringMatching(end));
});

test('a Pod on a node without power is not said to get SIGTERM', () => {
  perform(harness, `kubectl run lost --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-3"}}'`);
  harness.act(actionFromLine('power-off node-3', harness.roster));
  const action = perform(harness, 'kubectl delete pod lost --wait=false');
  for (const t of [translatorFor('en'), translatorFor('zh-CN')]) {
    const steps = actionStory(harness.trace, action, t).slice(0, 1);
    expect(steps[0]?.why.code).toBe('stage.mark.silent.why');
    expect(storyProblems(steps, t)).toEqual([]);
  }
});

test('a forced deletion says that containers outlive it while the kubelet is stopped', () => {
  perform(harness, `kubectl run ghost --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'`);
  harness.act(actionFromLine('stop kubelet/node-2', harness.roster));
  const action = perform(harness, 'kubectl delete pod ghost --force');
  const t = translatorFor('en');
  const steps = actionStory(harness.trace, action, t).slice(0, 1);
  expect(steps[0]?.why.code).toBe('stage.remove.silent.why');
  expect(storyProblems(steps, t)).toEqual([]);
});
