import { expect, test } from 'vitest';
import { engineIdle } from '../../../src/host/testing/whole-session.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import { authorizationOf } from '../../../src/ui/trace/api-requests/authorization.ts';
import { requestModelOf } from '../../../src/ui/trace/api-requests/request-model.ts';
import { requestAt } from '../../../src/ui/trace/api-requests/requests.ts';
import { parseAbout } from '../../../src/ui/trace/api-requests/about.ts';
import { watchEventsOf } from '../../../src/ui/trace/api-requests/watch-events.ts';
import { startRun, type XrayRun } from './xray-run.ts';

const SCHEDULER = 'kube-scheduler/cp-1';

async function shown({ session }: XrayRun, about = '') {
  const { trace, playhead } = session;
  const request = requestAt(trace, parseAbout(about), playhead.us);
  if (request === undefined) throw new Error(`No request matches "${about}".`);
  const model = requestModelOf(trace, request, playhead.us);
  session.inspect(model.phase);
  await engineIdle(session);
  const facts = session.state.details[model.phase]?.request;
  if (facts === undefined) throw new Error('The engine sent no facts.');
  return { ...model, facts, decision: authorizationOf(trace, facts, request.dueAtUs) };
}

test('a new Pod passes every stage in order, is changed by admission and reaches its watchers', async () => {
  const run = await startRun();
  await run.kubectl('run web --image=nginx:1.27');
  const { request, steps, code, facts, etcd, written, notified, decision } = await shown(run);
  expect(new Set(Object.values(steps))).toEqual(new Set(['done']));
  expect({ code, user: facts.user, by: decision.by }).toEqual({
    code: '201',
    user: 'kubernetes-admin',
    by: 'superuser',
  });
  expect(facts.mutations).toContainEqual({ sign: '+', path: 'spec.serviceAccountName', value: 'default' });
  expect(facts.defaults).toContainEqual({
    sign: '+',
    path: 'spec.schedulerName',
    value: 'default-scheduler',
  });
  expect(etcd).toEqual({ verb: 'Txn', label: 'put /registry/pods/default/web', expects: 0 });
  const [first] = run.session.trace.objectHistory('pods/default/web');
  expect(first?.object).toMatchObject({ metadata: { resourceVersion: String(written?.resourceVersion) } });
  expect(notified.map(({ client }) => client).sort()).toEqual(['kube-controller-manager/cp-1', SCHEDULER]);

  const current = new Set<string>();
  for (let us = request.atUs; us < request.atUs + 20_000; us += 20) {
    const model = requestModelOf(run.session.trace, request, us);
    if (model.steps.storage === 'ahead')
      expect(model).toMatchObject({ written: null, code: '', notified: [] });
    for (const [step, state] of Object.entries(model.steps)) if (state === 'now') current.add(step);
  }
  expect([...current]).toEqual(Object.keys(steps));

  const binding = await shown(run, 'from:kube-scheduler/* pods/default/web');
  expect(binding.decision).toMatchObject({ by: 'rbac', grant: { role: { name: 'system:kube-scheduler' } } });
  expect(binding.notified.find(({ client }) => client.startsWith('kubelet/'))?.type).toBe('ADDED');
  expect((await shown(run, 'POST pods/default/*')).request).toBe(binding.request);
  expect((await shown(run, 'PATCH from:kubelet/* pods/*')).decision.by).toBe('node');

  await run.kubectl('delete pod web', 5);
  expect((await shown(run)).request.verb).toBe('DELETE');
});

test('a rejected request stops at the stage that rejected it', async () => {
  const run = await startRun();
  await run.kubectl('label namespace default pod-security.kubernetes.io/enforce=restricted');
  await run.kubectl('run Shop --image=nginx:1.27');
  expect(await shown(run)).toMatchObject({
    code: '422',
    steps: { 'mutating-admission': 'done', validation: 'failed', 'validating-admission': 'unreached' },
  });
  await run.kubectl('run shop --image=nginx:1.27');
  expect(await shown(run)).toMatchObject({
    code: '403',
    message: expect.stringContaining('violates PodSecurity'),
    steps: { validation: 'done', 'validating-admission': 'failed', storage: 'unreached', watch: 'unreached' },
  });
  await run.kubectl('create configmap note');
  const stale =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: note, resourceVersion: "7" }\ndata: { a: b }';
  for (const command of ['apply', 'replace']) {
    await run.kubectl(`${command} -f app.yaml`, 10, stale);
    expect(await shown(run, '409 configmaps/*')).toMatchObject({
      facts: { sentVersion: '7' },
      storedVersion: expect.stringMatching(/^\d{3}$/),
      steps: {
        'mutating-admission': 'done',
        validation: 'unreached',
        'validating-admission': 'unreached',
        storage: 'failed',
        watch: 'unreached',
      },
    });
    const { request, durationInUs } = await shown(run, '409 configmaps/*');
    for (let us = request.atUs; us < request.atUs + durationInUs; us += 20)
      expect(requestModelOf(run.session.trace, request, us).steps.validation).toBe('ahead');
  }
  await run.kubectl('create configmap note');
  expect(await shown(run)).toMatchObject({
    code: '409',
    message: expect.stringContaining('already exists'),
    steps: { validation: 'done', 'validating-admission': 'done', storage: 'failed' },
  });
  await run.kubectl('get pod nobody');
  expect((await shown(run)).steps).toMatchObject({ defaulting: 'skipped', storage: 'failed' });
});

test('authorization names the binding, role and rule, or says that none matched', async () => {
  const run = await startRun();
  const asAnna = 'get pods --as=system:serviceaccount:default:anna';
  await run.kubectl(asAnna);
  expect(await shown(run)).toMatchObject({
    code: '403',
    steps: { authorization: 'failed' },
    decision: { by: 'nobody' },
  });
  await run.kubectl('create rolebinding anna --clusterrole=view --serviceaccount=default:anna');
  await run.kubectl(asAnna);
  expect((await shown(run)).decision).toMatchObject({
    grant: {
      binding: { kind: 'RoleBinding', name: 'anna' },
      role: { kind: 'ClusterRole', name: 'view' },
      rule: { resources: expect.arrayContaining(['pods']) },
    },
  });
  expect((await shown(run, '403')).decision.by).toBe('nobody');
});

test('with three servers, each watcher is notified once', async () => {
  const run = await startRun('ha');
  await run.kubectl('run web --image=nginx:1.27');
  const clients = (await shown(run)).notified.map(({ client }) => client);
  expect(clients.length).toBeGreaterThan(1);
  expect(clients).toEqual([...new Set(clients)]);
});

test('watch events are found when etcd reports several changes in one message', async () => {
  const run = await startRun('ha');
  await run.kubectl('create deployment shop --image=nginx:1.27 --replicas=15', 1);
  const { trace } = run.session;
  const created = trace.events.flatMap((event) =>
    event.kind === 'object' && event.verb === 'ADDED' && event.key.startsWith('pods/default/') ? [event] : [],
  );
  const received = created.map(
    (write) => watchEventsOf(trace, write).find(({ to }) => to === SCHEDULER)?.verb,
  );
  expect(received).toEqual(Array.from({ length: 15 }, () => 'ADDED'));
});

const BACKUPS = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backups.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Backup, plural: backups }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`;

test('a custom resource has watchers like any other', async () => {
  const run = await startRun('standard');
  await run.kubectl('apply -f app.yaml', 5, BACKUPS);
  await run.act({ kind: 'kubectl', session: 't2', line: 'kubectl get backups --watch' });
  const backup = '{ apiVersion: example.com/v1, kind: Backup, metadata: { name: nightly } }';
  await run.kubectl('create -f app.yaml', 2, backup);
  expect((await shown(run)).notified).toContainEqual({ client: 'kubectl', type: 'ADDED' });
});

test('an operator is shown as a watcher of its custom resource', async () => {
  const run = await startRun('ha+prometheus-operator');
  await run.kubectl('get namespaces', 40);
  const monitor = `{ apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: { name: shop },
    spec: { selector: {}, endpoints: [{ port: web }] } }`;
  await run.kubectl('create -f app.yaml', 2, monitor);
  const operator = { client: expect.stringContaining('prometheus-operator') };
  expect((await shown(run)).notified).toContainEqual({ ...operator, type: 'ADDED' });
});

test('a token names the UID of the ServiceAccount that it was issued for', async () => {
  const run = await startRun('standard+dashboard');
  await run.kubectl('create serviceaccount anna', 30);
  const { trace, playhead } = run.session;
  const key = 'serviceaccounts/default/anna';
  const account = trace.objectAt(key, playhead.us)?.object as KubeObject;
  await run.kubectl('create token anna');
  await run.act({ kind: 'dashboard', click: { do: 'sign-in', on: 'default/anna', value: '' } });
  expect((await shown(run)).facts.tokenAccount).toEqual({ key, uid: account.metadata.uid });
  await run.kubectl('get pods');
  expect((await shown(run)).facts.tokenAccount).toBeNull();
});
