import { expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { writesOf } from '../../cluster-model/objects/writes.ts';
import type { Frame } from '../../diagram/frame.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../../diagram/wiring.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { Ending } from '../../narration/story-step.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { actionStory } from '../action-story.ts';
import { outcomeStep } from './outcome-step.ts';

await loadCatalog('zh-CN');

const [en, zhCN] = [translatorFor('en'), translatorFor('zh-CN')];
const harness = openStoryHarness(42, 'standard+dns');
const { trace } = harness;

const pod = (name: string, more: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, image: "nginx:1.27", ${more}}]}}`;

const FILES = {
  'api.yaml': pod('api', 'env: [{name: P, valueFrom: {secretKeyRef: {name: db-password, key: p}}}]'),
  'huge.yaml': pod('huge', 'resources: {requests: {cpu: "64"}}'),
  'unready.yaml': pod('unready', 'readinessProbe: {tcpSocket: {port: 81}}'),
  'live.yaml': pod(
    'live',
    'livenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 10, periodSeconds: 1}',
  ),
  'half.yaml': `{apiVersion: v1, kind: ConfigMap, metadata: {name: half}}
---
{apiVersion: v1, kind: Service, metadata: {name: half}, spec: {ports: [{port: 99999}]}}`,
  'db.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "redis:7.4", volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`,
};

const WEB = 'deployments.apps/default/web';

/** `status` is what the API says about `key` when the Outcome is shown. */
type Case = readonly [line: string, ending: Ending, shown: RegExp, key: string, status: RegExp];

const CASES: readonly Case[] = [
  [
    'kubectl create deployment web --image=nginx:1.26 --replicas=3',
    'done',
    /3 of 3 Pods are ready/,
    WEB,
    /^Ready 3$/,
  ],
  [
    'kubectl expose deployment web --port=80',
    'done',
    /kube-proxy.*3 ready endpoints/,
    'services/default/web',
    /^stored/,
  ],
  [
    'kubectl set image deployment/web nginx=nginx:1.27',
    'done',
    /3 of 3 Pods are ready.*Steps 4–\d+ repeat/,
    WEB,
    /^Ready 3$/,
  ],
  ['kubectl scale deployment web --replicas=1', 'done', /1 of 1 Pod is ready/, WEB, /^Ready 1$/],
  [
    'kubectl set image deployment/web nginx=nginx:nope',
    'waits',
    /is failing: \w*ImagePull.*nope/,
    WEB,
    /^Progressing/,
  ],
  ['kubectl label deployment web tier=front', 'done', /no write.*web is updated/, WEB, /^Progressing/],
  ['kubectl delete deployment web', 'done', /Garbage collector.*web is deleted, along with/, WEB, /^gone$/],
  [
    'kubectl create configmap notes',
    'done',
    /notes is stored. No other object/,
    'configmaps/default/notes',
    /^stored/,
  ],
  [
    'kubectl create job report --image=busybox:1.36 -- sleep 2',
    'done',
    /report is complete/,
    'jobs.batch/default/report',
    /^Complete 1$/,
  ],
  [
    'kubectl apply -f db.yaml',
    'done',
    /provisioner.*2 of 2 Pods are ready.*repeat/,
    'statefulsets.apps/default/db',
    /^Ready 2$/,
  ],
  [
    'kubectl apply -f half.yaml',
    'refused',
    /rejected a request with status 422/,
    'services/default/half',
    /^gone$/,
  ],
  [
    'kubectl apply -f api.yaml',
    'waits',
    /db-password not found.*refers to Secret db-password/,
    'pods/default/api',
    /^CreateContainerConfigError/,
  ],
  ['kubectl apply -f huge.yaml', 'waits', /finds no node.*huge is Pending/, 'pods/default/huge', /^Pending/],
  ['kubectl apply -f unready.yaml', 'waits', /unready is not ready/, 'pods/default/unready', /^0\/1 Running/],
  [
    'kubectl run crash --image=busybox:1.36 -- false',
    'waits',
    /crash (?:is failing|has restarted)/,
    'pods/default/crash',
    /^(?:Error|CrashLoop)/,
  ],
];

function statusAt(key: string, us: number): string {
  const object = trace.objectAt(key, us)?.object as KubeObject | undefined;
  const { word = 'stored', ready = '' } = (object && objectStatus(object)) ?? {};
  return object ? `${word} ${ready}` : 'gone';
}

/** Pairs of numbered lines that touch. The branches of one line, and the client's lines, share a trunk. */
function crossingsOf({ wires }: Frame): readonly string[] {
  const lines = wires.filter(({ id }) => id.startsWith('hop:'));
  return lines.flatMap((line, i) =>
    lines
      .slice(i + 1)
      .filter(({ points }) => JSON.stringify(points[0]) !== JSON.stringify(line.points[0]))
      .filter(({ points }) => countHits(segmentsOf(points), segmentsOf(line.points)) > 0)
      .map(({ id }) => `${line.id} ${id}`),
  );
}

test.each(CASES)('%s ends in an Outcome that agrees with the API', (line, ending, shown, key, status) => {
  const action = perform(harness, line, FILES);
  const steps = actionStory(trace, action, en);
  const outcome = steps.at(-1) as DrawnStep;
  const frame = drawingFrameOf(outcome.draw, AREAS.wide, true);
  expect(steps.flatMap((step) => step.ending ?? [])).toEqual([ending]);
  expect(outcome).toMatchObject({ ending, title: { code: 'replay.outcome.chapter' } });
  expect(textsOf(frame).join(' ')).toMatch(shown);
  expect(statusAt(key, outcome.standUs)).toMatch(status);
  expect(ending === 'done' || outcome.concerns?.length).toBeTruthy();
  expect([frame, drawingFrameOf(outcome.draw, AREAS.phone, true)].flatMap(crossingsOf)).toEqual([]);
  expect(storyProblems(trace, steps.slice(-2), en)).toEqual([]);
  expect(storyProblems(trace, actionStory(trace, action, zhCN).slice(-1), zhCN)).toEqual([]);
});

/** The Outcome of a story that lasts until now. */
function outcomeUntilNow(action: NoteEvent): DrawnStep {
  const untilUs = trace.frontierUs;
  const episode = { trace, action, untilUs, writes: writesOf(trace, action, untilUs, []) };
  return outcomeStep(episode, undefined, actionStory(trace, action, en)[0] as DrawnStep, en);
}

test('a Deployment takes ten steps, and a later command does not change its verdict', () => {
  const action = perform(harness, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  perform(harness, 'kubectl delete deployment shop');
  const outcome = outcomeUntilNow(action);
  expect(en.say(outcome.what)).toBe('One command, 10 steps, 3 running Pods.');
  const verbs = drawingFrameOf(outcome.draw, AREAS.phone, true).labels.flatMap(({ paint }) =>
    paint?.kind === 'text' ? paint.text : [],
  );
  expect(verbs.join(' ')).toBe(
    '1 create 2 watch 3 create 4 watch 5 create ×3 6 watch 7 bind ×3 8 watch 10 status ×3',
  );
});

test('a Pod that is Ready again after a restart is no success', () => {
  const action = perform(harness, 'kubectl apply -f live.yaml', FILES);
  harness.runTo(action.atUs + 17_000_000);
  const outcome = outcomeUntilNow(action);
  expect(statusAt('pods/default/live', outcome.standUs)).toMatch(/^Running/);
  expect([outcome.ending, outcome.what.code]).toEqual(['waits', 'replay.outcome.restarted.what']);
  expect(storyProblems(trace, [outcome], en)).toEqual([]);
});
