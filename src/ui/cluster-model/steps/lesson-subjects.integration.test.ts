import { expect, test } from 'vitest';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { podsWatching } from '../../forms/api/watching-pods.ts';
import { staticPodsAt } from '../../forms/node/static/manifests.ts';
import { decisionOf } from './step-decision.ts';
import { cardsOfKey, unfoldedOf } from './subjects.ts';
import { ETCD, type Machine, topologyOf } from '../components/topology.ts';

function cluster(preset = 'standard') {
  const { trace, roster, act, runTo } = openStoryHarness(42, preset);
  const run = (line: string, seconds: number) => {
    act({ kind: 'kubectl', session: 't1', line });
    runTo(trace.frontierUs + seconds * 1_000_000);
  };
  const topology = topologyOf(roster, []);
  const step = (...subjects: string[]) =>
    ({ ...parseSubjects(subjects), standUs: trace.frontierUs }) as unknown as StoryStep;
  return { trace, run, step, context: { trace, topology } };
}

test('a Pod is a record only if the step names its fields, and a deleted object stays one', () => {
  const { trace, run, step, context } = cluster();
  const [pod, settings] = ['pods/default/web', 'configmaps/default/settings'];
  const records = (...subjects: string[]) => unfoldedOf(context, step(...subjects)).records;
  expect(records(settings)).toEqual([]);
  run('kubectl run web --image=nginx:1.27; kubectl create configmap settings', 2);
  expect(records(pod, settings)).toEqual([settings]);
  expect(records(pod, settings, 'field:spec.nodeName')).toEqual([pod]);
  run('kubectl delete configmap settings', 2);
  expect(records(settings)).toEqual([settings]);
  expect(cardsOfKey(context, settings, trace.frontierUs)).toEqual([ETCD]);
});

test('the verdicts are those of the latest decision about the Pods among the subjects', () => {
  const { trace, run, step } = cluster();
  run('kubectl run web --image=nginx:1.27', 2);
  run('kubectl cordon node-1 node-2 node-3; kubectl run late --image=nginx:1.27', 2);
  const decided = (...pods: string[]) => decisionOf(trace, step('verdicts', ...pods));
  expect(decided('pods/default/web')).toMatchObject({ stage: 'choice', decision: { pod: 'default/web' } });
  expect(decided('pods/default/late', 'pods/default/web')).toMatchObject({
    stage: 'filter',
    decision: { pod: 'default/late' },
  });
});

test('a static Pod with a broken manifest is not running, although its mirror Pod cannot say so', () => {
  const { trace, run, context } = cluster('kubeadm');
  const machine = context.topology.machines.find(({ name }) => name === 'cp-1') as Machine;
  const unusual = () =>
    staticPodsAt(trace, trace.frontierUs, machine).filter((row) => row.isEdited || !row.isRunning);
  expect(staticPodsAt(trace, trace.frontierUs, machine)).toHaveLength(4);
  expect(unusual()).toEqual([]);
  run('ssh cp-1 sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml', 28);
  expect(unusual()).toContainEqual(
    expect.objectContaining({ file: 'kube-apiserver.yaml', isEdited: true, isRunning: false }),
  );
});

test('an operator is the Pod that watches a resource', () => {
  const { trace, run } = cluster('standard+dns');
  const watching = (key: string) => podsWatching(trace, trace.frontierUs, key);
  const code = `export const reconciles = 'ConfigMap'; export function reconcile() {}`;
  run(`echo "${code}" > watcher.js; orrery load watcher.js`, 20);
  expect(watching('configmaps/default/settings')).toEqual([
    expect.stringMatching(/^pods\/orrery-extensions\//),
  ]);
  // CoreDNS only reads them.
  expect(watching('endpointslices.discovery.k8s.io/default/kubernetes')).toEqual([]);
  expect(watching('cronjobs.batch/default/backup')).toEqual([]);
});
