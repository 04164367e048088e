import { expect, test } from 'vitest';
import { diagnose } from '../diagnosis/diagnose.ts';
import type { KubeObject } from '../kube/json/value.ts';
import { mergePatch } from '../kube/patch/merge-patch.ts';
import { isSystemObject } from '../kube/relations/app.ts';
import { relationsOf } from '../kube/relations/relations.ts';
import type { Pod } from '../kube/types/pod.ts';
import { deployment, byHost, node, object, ownedBy, pod, tainted } from '../scheduling/testing/objects.ts';
import { formatReport } from './format-report.ts';
import { haveSameReasons } from './recorded-message.ts';
import { type PodReport, reportOf } from './report.ts';
import { listText, sampleObjects } from './sample.ts';
import { open } from './testing/open.ts';

const read = (...objects: readonly object[]) => open([listText(objects)]);
const firstOf = async (...objects: readonly object[]) =>
  reportOf(await read(...objects)).pending[0] as PodReport;
const commandsOf = ({ remedies }: PodReport) => remedies?.map(({ command }) => command);
const recorded = (one: Pod, message: string) =>
  mergePatch(one, {
    status: { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }] },
  });
const withClaim = pod('db', '1', {
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
});

test('the sample has a fragmented pool, a misspelt selector and too few GPUs', async () => {
  const { pending, notes, otherProblems } = reportOf(await read(...sampleObjects()));
  expect([...notes, ...otherProblems]).toEqual([]);
  expect(
    pending[0]?.groups?.map(({ count, obstacles }) =>
      [count, ...obstacles.map(({ kind }) => kind)].join(' '),
    ),
  ).toEqual([
    '72 resource',
    '18 selector',
    '15 taint selector',
    '12 resource anti-affinity',
    '3 cordon resource',
  ]);
  expect(pending.map(({ remedies, sameAs }) => remedies?.[0]?.title ?? sameAs?.slice(0, 8))).toEqual([
    'Request 3 CPUs',
    'Select pool=batch',
    'data/etl',
    'data/etl',
    'Request 3 nvidia.com/gpu',
  ]);
});

test('the nearest miss is the eligible node that lacks least', async () => {
  const nodes = [node('a', tainted('x')), node('b'), node('c')];
  const { nearestMiss } = await firstOf(
    ...nodes,
    pod('x', '3', { nodeName: 'b' }),
    pod('y', '2', { nodeName: 'c' }),
    pod('web', '3'),
  );
  expect(nearestMiss).toBe('c');
});

test.each([
  [
    "1 node(s) had taint {a: }, that the pod didn't tolerate, 1 node(s) had taint {b.io/c: d}, that the pod didn't tolerate, 1 Insufficient cpu.",
    true,
  ],
  [
    '1 Insufficient cpu, 2 node(s) had untolerated taint {a: b}. preemption: 0/3 nodes are available: 3 No victims..',
    true,
  ],
  ['2 Insufficient cpu, 1 node(s) had untolerated taint(s).', false],
  ['1 Insufficient memory, 2 node(s) had untolerated taint(s).', false],
])('compares reasons and counts, not wording: %s', (reasons, isSame) => {
  const ours =
    '0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had untolerated taint(s). no new claims';
  expect(haveSameReasons(ours, `0/3 nodes are available: ${reasons}`)).toBe(isSame);
});

test('a result that differs from the record shows both, and is no root cause', async () => {
  const snapshot = await read(
    node('a'),
    recorded(pod('web', '9'), '0/2 nodes are available: 2 Too many pods.'),
  );
  expect(formatReport(reportOf(snapshot))).toMatch(/1 Insufficient cpu.*\n {2}Differs.*\n {2}Recorded: 0\/2/);
  expect(diagnose(snapshot).map(({ rootCause }) => rootCause.isUnknown)).toEqual([true]);
});

test('a claim is missing only if claims were listed, or if the cluster says so', async () => {
  const missing = '0/1 nodes are available: persistentvolumeclaim "data" not found.';
  const claim = (name: string, spec = {}) => object('v1', 'PersistentVolumeClaim', name, spec);
  for (const more of [
    [],
    [claim('data', { volumeName: 'pv' })],
    [claim('data', { storageClassName: 'fast' })],
  ])
    expect(await firstOf(node('a'), withClaim, ...more)).toMatchObject({
      result: 'unknown',
      message: null,
      notes: [expect.stringContaining('`data` was not checked')],
    });
  expect((await firstOf(node('a'), withClaim, claim('other'))).message).toContain(missing);
  expect((await firstOf(node('a'), recorded(withClaim, missing))).comparison).toBe('same');
  const elsewhere = listText([mergePatch(claim('other'), { metadata: { namespace: 'dev' } })]);
  expect(reportOf(await open([listText([node('a'), withClaim]) + elsewhere])).pending[0]?.result).toBe(
    'unknown',
  );
});

test('kinds that are not included cause no finding and no broken edge', async () => {
  const volumes = [
    { name: 'a', configMap: { name: 'a' } },
    { name: 'b', secret: { secretName: 'b' } },
    ...(withClaim.spec.volumes ?? []),
  ];
  const starting = mergePatch(pod('web', '1', { nodeName: 'a', volumes, serviceAccountName: 'web' }), {
    metadata: { creationTimestamp: '2020-01-01T00:00:00Z' },
    status: {
      phase: 'Pending',
      conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: '2020-01-01T00:00:30Z' }],
    },
  });
  const windows = object('apps/v1', 'DaemonSet', 'agent', {
    template: { spec: pod('a', '1', { nodeSelector: { os: 'windows' } }).spec },
  });
  const snapshot = await read(node('a'), starting, windows);
  expect(diagnose(snapshot)).toEqual([]);
  expect(relationsOf(snapshot.objects).filter(({ broken }) => broken)).toEqual([]);
  expect(isSystemObject(snapshot.objects.get('pods/default/web') as KubeObject)).toBe(false);
});

test.each([
  [[node('a'), pod('web', '1', { schedulerName: 'volcano' })], '`volcano`'],
  [[node('a'), pod('web', '1', { resourceClaims: [{ name: 'gpu' }] })], 'resource claims'],
  [[pod('web', '1')], 'Nodes are not included'],
])('names what it cannot judge (%#)', async (objects, note) => {
  expect(await firstOf(...objects)).toMatchObject({
    result: 'unknown',
    remedies: [],
    notes: [expect.stringContaining(note)],
  });
});

test('a Pod is recreated from the live object, never from the redacted copy', async () => {
  expect(commandsOf(await firstOf(node('a'), pod('web', '9')))?.[0]).toMatch(
    /^kubectl patch pod web -n default .* --dry-run=client -o yaml > web-fixed.yaml && kubectl replace --force -f web-fixed.yaml$/,
  );
});

test('text from the cluster stays text', async () => {
  const selecting = (nodeSelector: Record<string, string>) =>
    deployment('web', [pod('web-1', '1', { nodeSelector })]);
  expect(commandsOf(await firstOf(node('$(id)'), ...selecting({ '--server': "a'; id" })))).toContain(
    `kubectl label node '$(id)' -- '--server=a'\\''; id'`,
  );
  const printed = formatReport(reportOf(await read(node('a'), ...selecting({ disk: '\x1b[2J\nPod fake' }))));
  expect(printed).not.toContain('\x1b');
  expect(printed).not.toMatch(/^Pod fake|kubectl label/m);
});

test('a node that an autoscaler is removing is not offered', async () => {
  expect(
    commandsOf(await firstOf(node('a', tainted('ToBeDeletedByClusterAutoscaler')), pod('web', '1'))),
  ).toEqual([]);
});

test('no remedy sends a Pod to another platform', async () => {
  const nodes = [
    node('a', {}, { 'kubernetes.io/arch': 'amd64' }),
    node('b', tainted('os'), { 'kubernetes.io/os': 'windows' }),
  ];
  expect(
    commandsOf(await firstOf(...nodes, pod('web', '1', { nodeSelector: { 'kubernetes.io/arch': 'arm64' } }))),
  ).toEqual([]);
  expect(commandsOf(await firstOf(...nodes.slice(1), pod('web', '1')))).toEqual([]);
});

test('a remedy says that it deletes a Job', async () => {
  const waiting = pod('etl-1', '9');
  const job = object('batch/v1', 'Job', 'etl', { template: { spec: waiting.spec } });
  const { remedies } = await firstOf(node('a', { unschedulable: true }), job, ownedBy(job, waiting));
  expect(remedies?.[0]?.sideEffect).toMatch(/^Deletes the Job/);
});

test('a Pod that waits for a terminating one needs no remedy', async () => {
  const leaving = mergePatch(pod('old', '3', { nodeName: 'a' }), {
    metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
  });
  expect(await firstOf(node('a'), leaving, pod('web', '3'))).toMatchObject({
    result: 'waits',
    remedies: [],
    message: expect.stringContaining('1 Insufficient cpu'),
  });
});

test('Pods share a result unless a label or volume that matters sets them apart', async () => {
  const executors = Array.from({ length: 8 }, (_, i) =>
    pod(`exec${i}`, '9', { volumes: [{ name: 'a', configMap: { name: `exec${i}` } }] }),
  ).map((one) => mergePatch(one, { metadata: { labels: { app: 'spark', id: one.metadata.name } } }));
  const guard = pod('db', '1', { nodeName: 'a', affinity: { podAntiAffinity: byHost('web') } });
  const { pending } = reportOf(await read(node('a'), guard, ...executors, pod('web', '9', { volumes: [] })));
  expect(pending.map(({ groups }) => groups?.[0]?.obstacles.length ?? 0)).toEqual([
    1, 1, 1, 1, 1, 0, 0, 0, 2,
  ]);
});

test('the latest Events of other components are quoted, and are not taken for the scheduler’s', async () => {
  const web = pod('web', '9');
  const event = (component: string, reason: string, message: string, minute: number) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `web.${9 - minute}`, namespace: 'default' },
    involvedObject: { kind: 'Pod', name: 'web', uid: web.metadata.uid },
    lastTimestamp: `2026-01-01T00:0${minute}:00Z`,
    source: { component },
    reason,
    message,
  });
  const { notes, recordedMessage } = await firstOf(
    node('a'),
    web,
    event('default-scheduler', 'FailedScheduling', '0/1 nodes are available: 1 Insufficient cpu.', 4),
    event('karpenter', 'FailedScheduling', 'an older reason', 1),
    event('karpenter', 'FailedScheduling', 'no instance type is large enough', 2),
    event('cluster-autoscaler', 'NotTriggerScaleUp', 'max node group size reached', 3),
  );
  expect(recordedMessage).toContain('Insufficient cpu');
  expect(notes).toEqual([
    expect.stringMatching(/cluster-autoscaler.*max node group size reached/),
    expect.stringMatching(/karpenter.*no instance type/),
  ]);
});

test.each([
  [{}, ['No node offers `example.com/fpga`. Check that its device plugin is installed and running.']],
  [{ 'example.com/fpga': '0' }, [expect.stringContaining('device plugin')]],
  [{ 'example.com/fgpa': '2' }, [expect.stringContaining('Did you mean `example.com/fgpa`?')]],
  [{ 'example.com/fpga': '1' }, []],
])('an extended resource is compared with the node’s allocatable %j', async (allocatable, notes) => {
  const amounts = { 'example.com/fpga': '2' };
  const containers = [{ name: 'main', resources: { requests: amounts, limits: amounts } }];
  const offering = mergePatch(node('a'), { status: { allocatable } });
  expect((await firstOf(offering, pod('encoder', '1', { containers }))).notes).toEqual(notes);
});

test('a node’s limit on Pods is named, and another such node comes before preemption', async () => {
  const small = mergePatch(node('a'), { status: { allocatable: { pods: '1' } } });
  const { notes, remedies } = await firstOf(small, pod('db', '1', { nodeName: 'a' }), pod('web', '1'));
  expect(notes).toEqual([expect.stringContaining('`a` allows only 1 Pod')]);
  expect(remedies?.[0]).toMatchObject({ title: 'Add a node like a', nodes: ['new-node'], command: '' });
  expect(commandsOf(await firstOf(node('a'), pod('web', '9')))).not.toContain('');
});
