/** The steps at the scheduler and on the nodes show what their captions say. */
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

const LONG = 'recommendation-service-api';

const workload = (kind: string, name: string, container = '', spec = ''): string =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: app, image: "nginx:1.27", ${container}}], ${spec}}}}}`;

const FILES = {
  'agent.yaml': workload('DaemonSet', 'agent'),
  'ssd.yaml': workload('Deployment', 'ssd', '', 'nodeSelector: {disk: ssd}'),
  'shop.yaml': [
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: prices}, data: {TAX: "19", FEE: "2", UNUSED: x}}',
    '{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: example}}',
    `{apiVersion: v1, kind: Secret, metadata: {name: ${LONG}-certificates}}`,
    workload(
      'Deployment',
      'shop',
      `env: [{name: VAT, valueFrom: {configMapKeyRef: {name: prices, key: TAX}}},
        {name: FEE, valueFrom: {configMapKeyRef: {name: prices, key: FEE}}}],
      volumeMounts: [{name: login, mountPath: /login}, {name: certs, mountPath: /certs}]`,
      `volumes: [{name: login, secret: {secretName: login}}, {name: certs, secret: {secretName: ${LONG}-certificates}}]`,
    ),
  ].join('\n---\n'),
  'claim.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: notes},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
${workload('Deployment', 'writer', 'volumeMounts: [{name: data, mountPath: /data}]', 'volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]')}`,
};

/** A command, and what the steps with these captions draw. */
const EXAMPLES: readonly (readonly [line: string, shows: Readonly<Record<string, readonly string[]>>])[] = [
  [
    'kubectl run test-limit-resource --image=nginx:1.27',
    {
      'scene.schedule.filter.all': ['Enough resources', 'test-limit-resource'],
      'scene.schedule.choose': ['Highest score'],
      'scene.run.sandbox': ['sandbox IP', 'no container yet', 'test-limit-resource'],
      'scene.run.start': ['running'],
      'stage.ready.what': ['container started, Pod Ready'],
    },
  ],
  ['kubectl run twin --image=redis:7', { 'scene.schedule.tie': ['Tied, picked at random', 'Tied'] }],
  [
    'kubectl delete pod test-limit-resource',
    { 'stage.stopped.what': ['kubelet', 'stopped', 'exit code 0', 'ownerReferences'] },
  ],
  [
    `kubectl create deployment ${LONG} --image=nginx:1.27 --replicas=3`,
    {
      'stage.bind.what': ['will start', LONG],
      'stage.ready.what': ['kubelet', 'started', 'running', 'Ready'],
    },
  ],
  [
    `kubectl expose deployment ${LONG} --port=8080 --target-port=80 --type=LoadBalancer`,
    {
      'stage.proxy.what': ['kube-proxy', 'Kernel rule', '1 of 3 Pods', 'Pod IP', LONG],
      'stage.nodePort.what': ['Clients', 'NodePort', '192.0.2.10', '<pending>', LONG],
    },
  ],
  [`kubectl delete service ${LONG}`, { 'stage.proxy.removed.what': ['remove', 'Kernel rule', 'Pod IP'] }],
  [`kubectl scale deployment ${LONG} --replicas=12`, { 'stage.bind.what': ['will start'] }],
  [`kubectl delete deployment ${LONG}`, { 'stage.stopped.what': ['kubelet', 'stopped'] }],
  ['kubectl apply -f agent.yaml', { 'stage.bind.what': ['will start'] }],
  ['kubectl apply -f ssd.yaml', { 'scene.schedule.filter.none': ['Labels do not match'] }],
  [
    'kubectl apply -f shop.yaml',
    { 'stage.inputs.what': ['$VAT', '= 19', '$FEE', '/login/password', '/certs', 'no data'] },
  ],
  ['kubectl apply -f claim.yaml', { 'stage.inputs.volume.what': ['/data', '1Gi', 'PersistentVolume'] }],
  [
    'kubectl run typo --image=nginx:nope',
    {
      'scene.run.pull.failed': ['not found', 'will retry'],
      'stage.fail.what': ['status', 'retries with back-off'],
    },
  ],
];

function drawnBy(step: StoryStep | undefined): readonly string[] {
  if (isDrawnStep(step)) return textsOf(drawingFrameOf(step.draw, AREAS.wide, true));
  return isStageStep(step) ? textsOf(replayFrameOf(step.pose(), AREAS.wide)) : [];
}

const harness = openStoryHarness(42, 'standard+dns');

test.each(EXAMPLES)('%s', (line, shows) => {
  const action = perform(harness, line, FILES);
  const [english = []] = [translatorFor('en'), translatorFor('zh-CN')].map((t) => {
    const steps = actionStory(harness.trace, action, t).filter(({ what }) => what.code in shows);
    expect.soft(storyProblems(steps, t)).toEqual([]);
    return steps;
  });
  for (const [code, texts] of Object.entries(shows))
    expect
      .soft(drawnBy(english.find(({ what }) => what.code === code)), code)
      .toEqual(expect.arrayContaining([...texts]));
});
