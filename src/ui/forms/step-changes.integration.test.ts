import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { parseSubjects } from '../lesson-state/parse-subjects.ts';
import { stillFrameOf } from '../pictures/cluster/still-frame.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';

const { trace, roster, act, runTo } = openStoryHarness(42, 'standard');

/** The texts of a form, for a step that runs one command. */
function textsAfter(line: string, seconds: number, subject: string): readonly string[] {
  const sinceUs = trace.frontierUs;
  act({ kind: 'kubectl', session: 't1', line });
  runTo(sinceUs + seconds * SECOND_IN_US);
  const run = { trace, roster, sinceUs, us: trace.frontierUs };
  return textsOf(stillFrameOf(run, parseSubjects([subject]), AREAS.wide, translatorFor('en')));
}

const apply = (apiVersion: string, kind: string, name: string, spec: object) =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | kubectl apply -f -`;

test('a ReplicaSet counts its surplus only in the step that deletes it', () => {
  const [subject, labels] = ['selector:replicasets.apps/default/web', { app: 'web' }];
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const set = apply('apps/v1', 'ReplicaSet', 'web', {
    replicas: 3,
    selector: { matchLabels: labels },
    template,
  });
  expect(textsAfter(set, 20, subject)).toContain('=');
  expect(textsAfter('kubectl scale replicaset web --replicas=1', 5, subject)).toEqual(
    expect.arrayContaining(['≠', '2 too many']),
  );
  expect(textsAfter('kubectl get pods', 5, subject)).toContain('=');
});

test('a container that keeps running out of memory shows its growing wait', () => {
  const container = {
    name: 'app',
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', '250M'],
    resources: { limits: { memory: '200Mi' } },
  };
  const pod = apply('v1', 'Pod', 'big', { nodeName: 'node-1', containers: [container] });
  expect(textsAfter(pod, 30, 'memory:nodes/node-1')).toEqual(
    expect.arrayContaining(['waits 10 s', 'waits 20 s']),
  );
});
