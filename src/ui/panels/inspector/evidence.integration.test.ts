/** What the Evidence panel reads from a real run. */
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { citedShapesOf } from '../../canvas/evidence/shapes.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { replayFrameOf } from '../../pictures/replay/layout.ts';
import { actionStory } from '../../replay/action-story.ts';
import { perform } from '../../scene/testing/cases.ts';
import { isStageStep } from '../../story/stage-step.ts';
import { replicationAround } from './observed/replication.ts';
import { requestCourseOf } from './observed/request-course.ts';
import { whyOf } from './observed/why.ts';
import { changesBetween } from './versions/changes.ts';
import { drawnFieldsOf } from './stored/drawn-fields.ts';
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
const frame = actionStory(trace, action, translatorFor('en'))
  .filter(isStageStep)
  .map((step) => replayFrameOf(step.pose(), { width: 800, height: 590 }))
  .find(({ wires }) =>
    wires.some(({ evidence }) => evidence?.kind === 'observed' && evidence.events[0] === bind.id),
  )!;

function requestOf(line: string, verb: string): HopEvent {
  const { atUs } = perform(harness, line);
  return trace.hops.findLast((hop) => hop.atUs >= atUs && hop.from === 'kubectl' && hop.verb === verb)!;
}

const statesOf = (request: HopEvent) =>
  requestCourseOf(trace, request).stages.map(({ id, state }) => `${id} ${state}`);

describe('a request', () => {
  test('passes its stages in order, before its response', () => {
    const ids = course.stages.map(({ id }) => id);
    expect(ids).toEqual(['authentication', 'authorization', 'admission', 'proposal', 'wal', 'watch']);
    const times = course.stages.slice(0, -1).flatMap(({ span }) => span ?? []);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.at(-1)).toBeLessThan(course.answer!.atUs);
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
      'spec.containers[nginx].image',
      'spec.nodeName',
    ]);
    const lines = foldedYaml(pod, before, drawn);
    expect(lines.map(({ path }) => path)).toEqual(expect.arrayContaining([...drawn, 'status.phase']));
    expect(lines).toContainEqual(expect.objectContaining({ lead: '  - image:', value: 'nginx' }));
  });

  test('knows the last write of each field', () => {
    const writerOf = (path: string) => lastWriteOf(trace, versions, path)!;
    expect(writerOf('metadata.name').manager).toBe('kube-controller-manager');
    expect(writerOf('status.phase').manager).toBe('kubelet');
    expect(requestOfWrite(trace, writerOf('spec.nodeName'))).toBe(bind);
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

test('an arrow is one button with its label, and a target is none', () => {
  const shapes = citedShapesOf(frame, true);
  const arrows = shapes.filter(({ evidence }) => evidence.kind === 'observed');
  expect(arrows.map(({ label }) => `${label.number} ${label.text}`)).toEqual(['1 bind ×2', '2 watch']);
  expect(shapes.filter(({ evidence }) => evidence.kind === 'object')).toEqual([]);
  expect(citedShapesOf(frame, false).some(({ evidence }) => evidence.kind === 'object')).toBe(true);
});
