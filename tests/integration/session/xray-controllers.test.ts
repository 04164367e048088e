import { expect, test } from 'vitest';
import { resourceOf } from '../../../src/ui/trace/request-resource.ts';
import { isReconciling, loopModelOf } from '../../../src/ui/xray/controllers/loop-model.ts';
import { matchingRuns, pickRun } from '../../../src/ui/xray/controllers/pick-run.ts';
import { runsOf } from '../../../src/ui/xray/controllers/runs.ts';
import { parseAbout } from '../../../src/ui/trace/api-requests/about.ts';
import { startRun, type XrayRun } from './xray-run.ts';

const PRESET = 'standard+single-cp';
const MANAGER = 'kube-controller-manager/cp-1';
const TEMPLATE = `
  selector: { matchLabels: { app: NAME } }
  template:
    metadata: { labels: { app: NAME } }
    spec: { containers: [{ name: main, image: "nginx:1.27" }] }`;
const workload = (kind: string, name: string, more = '') =>
  `apiVersion: apps/v1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:${TEMPLATE.replaceAll('NAME', name)}\n${more}`;

function shown({ session: { trace, playhead } }: XrayRun, text = '') {
  const about = parseAbout(text);
  const run = pickRun(matchingRuns(trace, about, playhead.us), about);
  if (run === undefined) throw new Error(`No reconcile matches "${text}".`);
  const model = loopModelOf(trace, run, playhead.us);
  return { ...model, figures: [model.seen?.desired.value, model.seen?.actual.value] };
}

const firstPod = ({ session }: XrayRun) =>
  session.trace.objectsAt(session.playhead.us, 'pods/default/')[0]?.key ?? '';
const nameOf = (key: string) => key.split('/').at(-1);

test('the ReplicaSet controller sees two of three Pods and creates one', async () => {
  const run = await startRun(PRESET);
  expect(matchingRuns(run.session.trace, parseAbout(''), run.session.playhead.us)).toEqual([]);
  await run.kubectl('create deployment shop --image=nginx:1.27 --replicas=3', 20);
  const deleted = firstPod(run);
  await run.kubectl(`delete pod ${nameOf(deleted)} --wait=false`, 10);
  expect(shown(run)).toMatchObject({
    controller: 'replicaset',
    trigger: { type: 'MODIFIED', key: deleted },
    figures: ['3', '2'],
    seen: { missing: 1 },
    stored: { isMet: true },
    writes: [{ method: 'POST', resource: 'pods', code: '201' }, { isStatus: true }],
    echoes: 2,
  });

  await run.kubectl(`label pod ${nameOf(firstPod(run))} app=test --overwrite`);
  expect(shown(run, 'PATCH pods/*').seen?.items.map(({ note }) => note.code)).toContain(
    'xray.loop.note.unmatched',
  );

  await run.act({ kind: 'fault', fault: { kind: 'stop', part: MANAGER } });
  await run.kubectl('delete pods -l app=shop --wait=false');
  expect(isReconciling(run.session.trace, [MANAGER], run.session.playhead.us)).toBe(false);
  expect(shown(run).stored).toMatchObject({ actual: { value: '0' }, missing: 3 });

  await run.act({ kind: 'heal-all' }, 30);
  expect(shown(run, 'controller:replicaset POST').figures).toEqual(['3', '0']);
});

test('every request of a rollout belongs to one reconcile, whose count is the controller’s own', async () => {
  const run = await startRun(PRESET);
  const { trace } = run.session;
  const startUs = run.session.playhead.us;
  await run.kubectl(
    'apply -f app.yaml',
    30,
    `${workload('Deployment', 'a', '  replicas: 40')}\n---\n${workload('Deployment', 'b')}`,
  );
  await run.kubectl('set image deployment/b main=nginx:1.28', 20);
  expect(shown(run, 'deployments.apps/default/b').writes[0]).toMatchObject({
    method: 'PUT',
    detail: 'replicas: 1 → 0',
  });
  await run.kubectl('delete deployment a', 20);
  expect(shown(run, 'controller:garbage-collector')).toMatchObject({
    figures: ['1', '0'],
    writes: [{ method: 'DELETE' }],
  });

  const runs = runsOf(trace).filter((one) => one.startUs > startUs);
  const owned = new Set(runs.flatMap(({ requests }) => requests));
  const writes = trace.hops.filter(
    ({ from, role, verb, label, atUs }) =>
      from === MANAGER &&
      role === 'request' &&
      verb !== 'GET' &&
      atUs > startUs &&
      !/events|leases/.test(resourceOf(label)),
  );
  expect(writes.length).toBeGreaterThan(100);
  expect(writes.filter((write) => !owned.has(write))).toEqual([]);

  const pairs = runs.flatMap((one) => {
    const detail = trace.viewStateAt(MANAGER, one.endUs)?.detail;
    if (one.controller !== 'replicaset' || detail?.kind !== 'kube-controller-manager') return [];
    const [key, saw = ''] = detail.controllers.find(({ name }) => name === 'replicaset')?.last ?? [];
    const { seen } = loopModelOf(trace, one, one.endUs);
    return key === one.key ? [[`${seen?.actual.value}/${seen?.desired.value}`, saw.split(' ')[0]]] : [];
  });
  expect(pairs.length).toBeGreaterThan(10);
  expect(pairs.map(([drawn]) => drawn)).toEqual(pairs.map(([, own]) => own));
});

test('the cache is right when the write went through another kube-apiserver', async () => {
  const run = await startRun('ha');
  await run.kubectl('create deployment shop --image=nginx:1.27 --replicas=3', 20);
  for (let server = 0; server < 3; server += 1) {
    await run.kubectl(`delete pod ${nameOf(firstPod(run))} --wait=false`, 10);
    expect(shown(run).figures).toEqual(['3', '2']);
  }
});

test('a quota rejects the write, and the key backs off', async () => {
  const run = await startRun(PRESET);
  await run.kubectl('create quota small --hard=pods=2');
  await run.kubectl('create deployment shop --image=nginx:1.27 --replicas=4', 20);
  expect(shown(run)).toMatchObject({
    figures: ['4', '2'],
    stages: { write: 'failed' },
    backoff: { failures: expect.any(Number) },
    writes: [{ code: '403', detail: expect.stringMatching(/^exceeded quota/) }],
  });
});

test('the other controllers compare their own figures', async () => {
  const run = await startRun(`${PRESET}+metrics`);
  const claims =
    '  volumeClaimTemplates:\n  - metadata: { name: data }\n    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }';
  await run.kubectl(
    'apply -f app.yaml',
    30,
    `${workload('DaemonSet', 'agent')}\n---\n${workload('StatefulSet', 'db', claims)}`,
  );
  expect(shown(run, 'controller:daemonset').figures).toEqual(['3', '0']);
  expect(shown(run, 'controller:statefulset').figures).toEqual(['1', '0']);
  expect(shown(run, 'controller:persistentvolume-binder persistentvolumeclaims/*').figures).toEqual([
    'Bound',
    'Pending',
  ]);
  await run.kubectl('create service clusterip agent --tcp=80');
  expect(shown(run, 'services/default/agent').figures).toEqual(['3', '0']);
  await run.kubectl('create job report --image=busybox:1.37 -- false', 25);
  expect(shown(run, 'jobs.batch/*').seen?.actual.label.params).toEqual({ failed: 1, limit: 6 });
  await run.kubectl('create cronjob tick --image=busybox:1.37 "--schedule=* * * * *" -- true', 61);
  expect(shown(run, 'controller:cronjob').writes[0]).toMatchObject({ method: 'POST', resource: 'jobs' });
  await run.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await run.kubectl('set resources deployment web --requests=cpu=100m', 20);
  await run.kubectl('autoscale deployment web --cpu=50% --max=5', 90);
  expect(shown(run, 'controller:horizontalpodautoscaler latest').figures).toEqual([
    '50%',
    expect.stringMatching(/^\d+%$/),
  ]);
  await run.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } }, 70);
  expect(shown(run, 'nodes/node-2').seen).toMatchObject({
    isMet: false,
    actual: { value: expect.stringMatching(/^[56]\d s$/) },
  });
});
