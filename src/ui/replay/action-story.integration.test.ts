import { expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import { FILES } from '../narration/story/testing/random-commands.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { layout } from '../pictures/replay/layout.ts';
import { motionFrames } from '../pictures/replay/motion-frames.ts';
import { CASES, perform, playCase } from '../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../scene/testing/story-problems.ts';
import { actionStory } from './action-story.ts';
import { type DrawnStep, isStageStep, type StageStep } from '../story/stage-step.ts';

const t = translatorFor('en');
const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';

const textsIn = (step: StageStep | undefined) => (step ? textsOf(layout(step.pose(), AREAS.wide)) : []);

function openCluster() {
  const harness = openStoryHarness(42, 'standard+dns');
  const replay = (line: string) => actionStory(harness.trace, perform(harness, line), t).filter(isStageStep);
  return { ...harness, replay };
}

test('a group shows all its Pods without a node, and each of its writes expands down to Raft', () => {
  const { replay } = openCluster();
  const group = replay(WEB)[3];
  expect(textsIn(group).filter((text) => text === 'no node')).toHaveLength(3);
  const writes = group?.details?.() ?? [];
  expect(writes).toHaveLength(3);
  for (const write of writes) {
    const path = ((write as ReplayStep).details?.() ?? []).filter(isStageStep);
    expect(storyProblems(path, t)).toEqual([]);
    const stored = path.map((step) => textsIn(step).filter((text) => text === 'on disk').length);
    expect([stored.length, stored[0]]).toEqual([4, 0]);
    expect(stored[2]).toBeGreaterThanOrEqual(2);
  }
});

test('a bind is one step, and expands into the decision of its first Pod', () => {
  const { replay } = openCluster();
  const bind = replay(WEB)[4];
  expect(bind?.what.code).toBe('stage.bind.what');
  const details = (bind?.details?.() ?? []).filter(isStageStep);
  expect(details.findIndex((step) => textsIn(step).includes('Highest score'))).toBe(details.length - 4);
  expect(storyProblems(details, t)).toEqual([]);
});

test('a record is shown with its old value until the request arrives', () => {
  const { replay } = openCluster();
  replay('kubectl run web --image=nginx:1.27');
  const frameAt = motionFrames(replay('kubectl delete pod web')[0] as StageStep, (pose) =>
    layout(pose, AREAS.wide),
  );
  const statusAt = (progress: number) =>
    textsOf(frameAt(progress)).filter((text) => /^(?:Running|Terminating)$/.test(text));
  expect([0, 0.19, 1].map(statusAt)).toEqual([[], ['Running'], ['Terminating']]);
});

test.each([1, 40])(
  'a command that waits %i s for a download or an editor is replayed to its end',
  (seconds) => {
    const { act, runTo, trace } = openCluster();
    const session = 't1';
    const lastCaptionOf = (command: Action, answer: () => Action) => {
      act(command);
      runTo(trace.frontierUs + seconds * 1_000_000);
      const action = trace.notes.findLast(({ code }) => code === 'root.action') as NoteEvent;
      act(answer());
      runTo(trace.frontierUs + 70_000_000);
      return actionStory(trace, action, t)
        .map(({ what }) => t.say(what))
        .at(-2);
    };
    const url = 'https://raw.githubusercontent.com/example/app/main/db.yaml';
    const download = (): Action => ({
      kind: 'download',
      session,
      url,
      result: { status: 200, text: FILES['db.yaml'] ?? '' },
    });
    expect(
      lastCaptionOf({ kind: 'kubectl', session, line: `kubectl apply -f ${url}`, downloadKey: 1 }, download),
    ).toBe('Pod db-1 is Running and Ready.');
    const save = (): Action => {
      const detail = trace.viewStateAt('kubectl', trace.frontierUs)?.detail;
      const { path = '', text = '' } =
        (detail?.kind === 'kubectl' ? detail.sessions[0]?.editor : undefined) ?? {};
      return {
        kind: 'editor',
        session,
        save: { path, text: text.replace('replicas: 2', 'replicas: 3') },
        closes: true,
      };
    };
    expect(
      lastCaptionOf({ kind: 'kubectl', session, line: 'kubectl edit sts db', hasEditor: true }, save),
    ).toBe('Pod db-2 is Running and Ready.');
  },
);

test('a custom kind with the name of a built-in one is an ordinary record', () => {
  const harness = openCluster();
  const apply = (manifest: string) =>
    actionStory(harness.trace, perform(harness, `echo '${manifest}' | kubectl apply -f -`), t);
  const version =
    '{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}';
  const spec = `{group: a.io, scope: Namespaced, names: {kind: Pod, plural: peapods}, versions: [${version}]}`;
  apply(
    `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: peapods.a.io}, spec: ${spec}}`,
  );
  const steps = apply('{apiVersion: a.io/v1, kind: Pod, metadata: {name: pea}, spec: {volumes: 3}}');
  expect(steps.map(({ what }) => t.say(what))).toEqual([
    'kubectl creates Pod.a.io pea, and kube-apiserver stores it in etcd.',
    'The record is stored, but no controller acts on the kind Pod.a.io.',
    'A CustomResourceDefinition defines the kind Pod.a.io.',
  ]);
  expect(textsOf(drawingFrameOf((steps[0] as DrawnStep).draw, AREAS.wide, true))).toContain('volumes');
});

test('the packets of a short-lived Pod come between its start and its deletion', () => {
  const { trace, action } = playCase({
    lines: [
      ...CASES.expose.lines,
      'kubectl run probe --image=busybox --rm -i --restart=Never -- wget -qO- web',
    ],
  });
  expect(
    actionStory(trace, action, t)
      .map(({ what }) => t.say(what))
      .join(),
  ).toMatch(/starts inside.*looks up.*reply returns.*deletes Pod probe/);
});

test('the values of a Secret are never drawn', () => {
  const harness = openCluster();
  const texts = [
    'kubectl create secret generic login --from-literal=password=first',
    `kubectl patch secret login -p '{"stringData":{"password":"second"}}'`,
  ].flatMap((line) => {
    const [write] = actionStory(harness.trace, perform(harness, line), t) as readonly [DrawnStep];
    const details = (write.details?.() ?? []).filter(isStageStep);
    return [...textsOf(drawingFrameOf(write.draw, AREAS.wide, true)), ...textsIn(details.at(-1))];
  });
  expect(texts.filter((text) => text === 'password')).toHaveLength(4);
  expect(texts.join()).not.toMatch(
    new RegExp(['first', 'second'].flatMap((value) => [value, btoa(value)]).join('|')),
  );
});

test('a rollout under traffic says how many requests fail, and a harmless command says nothing', () => {
  const { replay, act, runTo, trace } = openCluster();
  const failuresOf = (line: string) => Number.parseInt(replay(line).at(-1)?.pose().impact ?? '0');
  replay(WEB);
  replay('kubectl create service nodeport web --tcp=80 --node-port=30080');
  act({
    kind: 'traffic',
    traffic: { url: 'http://192.0.2.10:30080/', perSecond: 20, keptConnections: 0, headers: [] },
  });
  runTo(trace.frontierUs + 2_000_000);
  expect(failuresOf('kubectl create namespace harmless')).toBe(0);
  const failures = failuresOf('kubectl set image deploy/web nginx=nginx:1.28');
  // The clients count a request without a response only when they give up.
  runTo(trace.frontierUs + 11_000_000);
  const failed = clientsAt(trace, trace.frontierUs)?.answers.filter(({ code }) => code !== '200') ?? [];
  expect(failures).toBeGreaterThan(0);
  expect(failures).toBe(failed.reduce((sum, { count }) => sum + count, 0));
});
