/** What the Evidence panel reads from a real run. */
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { leastHeightOf } from '../../canvas/evidence/least-height.ts';
import { MEMBERS_HEIGHT, memberLogsIn } from '../../canvas/evidence/member-logs.ts';
import { scoreTableIn } from '../../canvas/evidence/score-table.ts';
import { citedShapesOf } from '../../canvas/evidence/shapes.ts';
import type { Frame } from '../../diagram/frame.ts';
import { overlaps } from '../../diagram/geometry.ts';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { lastDecisionOf } from '../../narration/decision/last-decision.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { layout } from '../../pictures/replay/layout.ts';
import { actionStory } from '../../replay/action-story.ts';
import { perform } from '../../scene/testing/cases.ts';
import { isDrawnStep, isStageStep } from '../../story/stage-step.ts';
import { replicationAround } from './observed/replication.ts';
import { requestCourseOf } from './observed/request-course.ts';
import { replicatedEntryOf } from './observed/use-members-in-picture.ts';
import { whyOf } from './observed/why.ts';
import { changesBetween } from './versions/changes.ts';
import { hiddenText, secrecyOf } from './secrets/hidden-values.ts';
import { drawnFieldsOf } from './stored/drawn-fields.ts';
import { declaredFields, fieldsNamed, fieldsShownAs, referencesTo } from './stored/field-lookup.ts';
import { foldedYaml } from './stored/folded-yaml.ts';
import { shownVersionOf } from './stored/shown-version.ts';
import { lastWriteOf, requestOfWrite, versionsAround, versionsOf } from './versions/writes.ts';

const harness = openStoryHarness(42, 'ha');
const { trace } = harness;
const action = perform(harness, 'kubectl create deploy web --image=nginx --replicas=2');
const requests = trace.hops.filter(({ atUs, role }) => atUs >= action.atUs && role === 'request');
const binds = requests.filter(({ label }) => label.endsWith('/binding'));
const bind = binds[0]!;
const course = requestCourseOf(trace, bind);
const { before, after } = versionsAround(trace, course.write!);
const pod = after!;
const pose = actionStory(trace, action, translatorFor('en'))
  .filter(isStageStep)
  .map((step) => step.pose())
  .find(({ trails }) => trails.some(({ hops }) => hops[0] === bind.id))!;
const frame = layout(pose, { width: 800, height: 590 });

function requestOf(line: string, verb: string): HopEvent {
  const { atUs } = perform(harness, line);
  return trace.hops.findLast((hop) => hop.atUs >= atUs && hop.from === 'kubectl' && hop.verb === verb)!;
}

const statesOf = (request: HopEvent) =>
  requestCourseOf(trace, request).stages.map(({ id, state }) => `${id} ${state}`);

describe('a request', () => {
  test('passes its stages in order, before its response', () => {
    const ids = course.stages.map(({ id }) => id);
    expect(ids).toEqual([
      'authentication',
      'authorization',
      'admission',
      'proposal',
      'wal',
      'apply',
      'watch',
    ]);
    const times = course.stages.slice(0, -1).flatMap(({ span }) => span ?? []);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.at(-1)).toBeLessThan(course.answer!.atUs);
  });

  test('has a bar for all of its time in etcd', () => {
    const spans = course.stages.slice(3, -1).flatMap(({ span }) => span ?? []);
    const [txn, answer] = course.etcdMessages.slice(-2);
    const { startUs, committedAtUs } = course.replication!;
    expect(spans).toEqual([txn!.atUs, startUs, startUs, committedAtUs, committedAtUs, answer!.dueAtUs]);
  });

  test('has the Raft messages of its own entry, whatever caused them', () => {
    const waits = binds.map((request) => {
      const { replication, etcdMessages } = requestCourseOf(trace, request);
      const appends = replication!.members.flatMap(({ append }) => append ?? []);
      expect(appends.map(({ subject }) => subject)).toEqual([request.subject, request.subject]);
      expect(replicationAround(trace, appends[0]!)?.index).toBe(replication!.index);
      expect(requestCourseOf(trace, request).messages).toContain(whyOf(trace, appends[0]!));
      return etcdMessages.at(-1)!.atUs - replication!.committedAtUs!;
    });
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(0);
  });

  test('leads back over a watch event and the Pod’s creation to the command', () => {
    const chain = [];
    for (let event = whyOf(trace, bind); event !== undefined; event = whyOf(trace, event))
      chain.push(event.kind === 'hop' ? event.verb : event.id);
    expect(chain.slice(0, 2)).toEqual(['ADDED', 'POST']);
    expect(chain.at(-1)).toBe(action.id);
  });

  test('names the fields that it changed', () => {
    expect(changesBetween(before, pod).map(({ sign, path }) => sign + path)).toEqual([
      '+spec.nodeName',
      '+status.conditions',
    ]);
  });

  test('ends where it is refused', () => {
    expect(statesOf(requestOf('kubectl create configmap no --as=bob', 'POST')).slice(0, 4)).toEqual([
      'authentication done',
      'authorization failed',
      'admission unreached',
      'proposal unreached',
    ]);
  });

  test('has no admission and no Raft entry if it only reads', () => {
    expect(statesOf(requestOf('kubectl get deploy web', 'GET'))).toEqual([
      'authentication done',
      'authorization done',
      'read done',
    ]);
  });
});

describe('an object', () => {
  const versions = versionsOf(trace, bind.subject, pod.metadata.uid);

  test('is the cited version in a step, and follows the playhead in the running cluster', () => {
    const shownWith = (isOfStep: boolean) => {
      const cited = { evidence: stored(bind.subject, pod), atUs: bind.atUs, isOfStep };
      const shown = shownVersionOf(trace, { kind: 'pod', id: bind.subject, cited }, trace.frontierUs);
      return shown.versions[shown.index]?.object;
    };
    expect(shownWith(true)).toBe(pod);
    expect(shownWith(false)).toBe(versions.at(-1)?.object);
  });

  test('is folded to the fields that the picture draws', () => {
    const drawn = [...drawnFieldsOf(frame, pod).keys()];
    expect(drawn.toSorted()).toEqual([
      'metadata.name',
      `metadata.ownerReferences[${pod.metadata.ownerReferences?.[0]?.name}].name`,
      'spec.containers[nginx].name',
      'spec.nodeName',
    ]);
    const lines = foldedYaml(pod, before, drawn, 14);
    expect(lines.map(({ path }) => path)).toEqual(
      expect.arrayContaining([...drawn, 'status.phase', 'status.conditions[PodScheduled].type']),
    );
    expect(lines).toContainEqual(expect.objectContaining({ lead: '  - name:', value: 'nginx' }));
  });

  test('knows the last write of each field', () => {
    const writerOf = (path: string) => lastWriteOf(trace, versions, path)!;
    expect(writerOf('metadata.name').manager).toBe('kube-controller-manager');
    expect(writerOf('status.phase').manager).toBe('kubelet');
    expect(requestOfWrite(trace, writerOf('spec.nodeName'))).toBe(bind);
  });

  test('has no writer for a field that is older than its first known version', () => {
    expect(lastWriteOf(trace, versions.slice(-1), 'metadata.name')).toBeUndefined();
  });

  test('tells equal values apart', () => {
    const web = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web-1', labels: { app: 'web' }, ownerReferences: [{ kind: 'Job', name: 'web' }] },
      spec: { containers: [{ name: 'web', image: 'web' }], nodeName: 'web', replicas: 2 },
      status: { replicas: 3 },
    } as unknown as KubeObject;
    const found = [
      declaredFields(web, 'spec.containers[0].image', 'web'),
      declaredFields(web, 'nodeName', 'web'),
      fieldsNamed(web, 'app', 'web'),
      referencesTo(web, stored('jobs.batch/default/web', web)),
      referencesTo(web, stored('nodes/web', web)),
      fieldsNamed(web, 'replicas', '3'),
      fieldsShownAs(web, 'web'),
    ];
    expect(found.map((fields) => fields.map(({ path }) => path).join())).toEqual([
      'spec.containers[web].image',
      'spec.nodeName',
      'metadata.labels.app',
      'metadata.ownerReferences[web].name',
      'spec.nodeName',
      '',
      '',
    ]);
  });

  test('hides the values of a Secret', () => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, data: { key: 'c2VjcmV0' } };
    const shown = [
      foldedYaml(secret as KubeObject, undefined, []),
      changesBetween(undefined, secret as KubeObject),
    ];
    expect(JSON.stringify(shown)).toContain('data.key');
    expect(JSON.stringify(shown)).not.toContain('c2VjcmV0');
  });
});

test('a container’s environment hides what it has from a Secret', () => {
  perform(harness, 'kubectl create secret generic db --from-literal=PASSWORD=hunter2');
  const { atUs } = perform(harness, 'kubectl set env deploy/web --from=secret/db');
  const create = trace.hops.find((hop) => hop.atUs > atUs && hop.verb === 'CreateContainer')!;
  expect(hiddenText('name: PASSWORD\nvalue: hunter2\n"PASSWORD=hunter2",', secrecyOf(trace, create))).toBe(
    'name: PASSWORD\nvalue: •••••\n"PASSWORD=•••••",',
  );
});

describe('the picture', () => {
  test('is whole in a low strip above a phone’s sheet', () => {
    const area = { width: 390, height: 200, panel: { etcdFooter: 0 } };
    const low = layout(pose, area);
    expect(leastHeightOf((canvas) => layout(pose, canvas), area, undefined)).toBe(area.height);
    expect(frameProblems(low, area)).toEqual([]);
    expect(textsOf(low)).toEqual(expect.arrayContaining(['bind ×2', 'watch', 'kube-scheduler', 'node-2']));
  });

  test.each([756, 806])(
    'has the scheduler’s scores, and kubectl outside the control plane, at %i px',
    (width) => {
      const area = { width, height: 530, panel: { etcdFooter: 0 } };
      const beside = layout(pose, area);
      const scores = scoreTableIn(beside, trace, () => 'red', translatorFor('en'));
      const cited = scores.flatMap(({ evidence }) =>
        evidence?.kind === 'state'
          ? lastDecisionOf(trace.viewStateAt(evidence.part, evidence.atUs!)?.detail)!
          : [],
      );
      const rectOf = (id: string) => beside.items.find((item) => item.id === id)!.rect;
      expect(cited.map(({ pod: key }) => `pods/${key}`).sort()).toEqual(
        binds.map(({ subject }) => subject).sort(),
      );
      expect(textsOf({ ...beside, items: scores })).toContain(String(cited[0]!.nodes[0]!.total));
      expect(frameProblems({ ...beside, items: [...beside.items, ...scores] }, area)).toEqual([]);
      expect(overlaps(rectOf('client'), rectOf('control-plane'))).toBe(false);
    },
  );

  test('has room for etcd’s members, of which a majority has the entry', () => {
    const area = { width: 756, height: 510, panel: { etcdFooter: MEMBERS_HEIGHT } };
    const beside = layout(pose, area);
    const entry = replicatedEntryOf(trace, course.replication!, (part) => part);
    const members = memberLogsIn(beside, entry);
    expect(entry.members.filter((member) => member.entry === 'counted')).toHaveLength(2);
    expect(members.filter(({ evidence }) => evidence)).toHaveLength(3);
    expect(frameProblems({ ...beside, items: [...beside.items, ...members] }, area)).toEqual([]);
  });
});

test('an arrow is one button with its label, and a target is none', () => {
  const shapes = citedShapesOf(frame, true);
  const arrows = shapes.filter(({ evidence }) => evidence.kind === 'observed');
  expect(arrows.map(({ label }) => `${label.number} ${label.text}`)).toEqual(['1 bind ×2', '2 watch']);
  expect(shapes.filter(({ evidence }) => evidence.kind === 'object')).toEqual([]);
  expect(citedShapesOf(frame, false).some(({ evidence }) => evidence.kind === 'object')).toBe(true);
});

test('a fault keeps its arrows beside the panel, and a predicted write names its sender and the majority', () => {
  const own = openStoryHarness(42, 'ha');
  perform(own, 'kubectl create deploy web --image=nginx --replicas=2');
  const arrowsOf = (picture: Frame) => citedShapesOf(picture, false).filter(({ paths }) => paths.length > 0);
  const area = { width: 806, height: 560, panel: { etcdFooter: 0 } };
  const lines = ['power-off node-2', 'heal', 'stop etcd-3', 'stop etcd-2'];
  const arrows = lines
    .flatMap((line) => actionStory(own.trace, perform(own, line), translatorFor('en')))
    .filter(isDrawnStep)
    .flatMap(({ draw }) => {
      const usual = arrowsOf(drawingFrameOf(draw, { width: 1366, height: 560 }, true));
      const beside = drawingFrameOf(draw, area, true);
      expect(arrowsOf(beside).map(({ id }) => id)).toEqual(usual.map(({ id }) => id));
      expect(frameProblems(beside, area)).toEqual([]);
      return arrowsOf(beside);
    });
  expect(arrows.map(({ evidence }) => evidence)).toContainEqual(
    expect.objectContaining({ sender: 'kubectl', majority: { needed: 2, members: 3 } }),
  );
});
