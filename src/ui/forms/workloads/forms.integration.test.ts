import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../../pictures/cluster/still-frame.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';

const POD = {
  restartPolicy: 'Never',
  containers: [{ name: 'work', image: 'busybox:1.36', command: ['true'] }],
};
const PARALLEL_JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'parallel' },
  spec: { completions: 9, parallelism: 9, template: { spec: POD } },
};
const STATELESS_SET = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'a-set-without-claims' },
  spec: {
    replicas: 5,
    selector: { matchLabels: { app: 'set' } },
    template: {
      metadata: { labels: { app: 'set' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    },
  },
};

const { trace, roster, act, runTo } = openStoryHarness(42, 'standard');
for (const line of [
  `echo '${JSON.stringify(PARALLEL_JOB)}' | kubectl apply -f -`,
  `echo '${JSON.stringify(STATELESS_SET)}' | kubectl apply -f -`,
  'kubectl create job failing --image=busybox:1.36 -- false',
  "kubectl create cronjob nightly --image=busybox:1.36 --schedule='30 2 * * *' -- true",
  "kubectl create cronjob uneven --image=busybox:1.36 --schedule='1,2,30 * * * *' -- true",
  'kubectl create deployment a-deployment-with-a-long-name --image=nginx:1.27 --replicas=8',
  'helm install cache orrery/redis',
]) {
  act({ kind: 'kubectl', session: 't1', line });
  runTo(trace.frontierUs + 2 * SECOND_IN_US);
}
runTo(trace.frontierUs + 160 * SECOND_IN_US);

test.each([
  ['jobs:jobs.batch/default/parallel', 'Complete'],
  ['jobs:jobs.batch/default/failing', 'retry 4'],
  ['jobs:cronjobs.batch/default/nightly', '01-06'],
  ['jobs:cronjobs.batch/default/uneven', '09:30'],
  ['ordinals:statefulsets.apps/default/a-set-without-claims', '5/5'],
  ['owners:deployments.apps/default/a-deployment-with-a-long-name', '+5 more'],
  ['release:cache', 'revision 1'],
  ['helm:manifest', 'redis-1.0.0'],
])('%s fits, and shows %s', (subject, text) => {
  const frame = stillFrameOf(
    { trace, roster, us: trace.frontierUs },
    parseSubjects([subject]),
    AREAS.wide,
    translatorFor('en'),
  );
  expect(frameProblems(frame, AREAS.wide)).toEqual([]);
  expect(textsOf(frame)).toContain(text);
});
