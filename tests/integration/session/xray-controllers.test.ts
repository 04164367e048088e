import { expect, test } from 'vitest';
import { formOfReconciled, objectKeyOf } from '../../../src/ui/trace/reconciles/controller-kinds.ts';
import { resourceOf } from '../../../src/ui/trace/request-resource.ts';
import { matchingRuns, pickRun } from '../../../src/ui/trace/reconciles/pick-run.ts';
import { runsOf } from '../../../src/ui/trace/reconciles/runs.ts';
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

/** The form and the object of the reconcile that `about` picks. */
function shown({ session: { trace, playhead } }: XrayRun, text = ''): string {
  const about = parseAbout(text);
  const run = pickRun(matchingRuns(trace, about, playhead.us), about);
  return run ? `${formOfReconciled(objectKeyOf(run))}:${objectKeyOf(run)}` : '';
}

test('the latest reconcile that acted is shown, or the one that `about` names', async () => {
  const run = await startRun(PRESET);
  expect(shown(run)).toBe('');
  await run.kubectl('apply -f app.yaml', 20, workload('DaemonSet', 'agent'));
  await run.kubectl('create deployment shop --image=nginx:1.27 --replicas=3', 20);
  expect(shown(run)).toMatch(/^selector:replicasets\.apps\/default\/shop-/);
  expect(shown(run, 'controller:deployment')).toBe('owners:deployments.apps/default/shop');
  expect(shown(run, 'POST pods/default/agent-*')).toBe('placement:daemonsets.apps/default/agent');
  expect(shown(run, 'controller:replicaset 403')).toBe('');
});

test('every request of a rollout belongs to one reconcile', async () => {
  const run = await startRun(PRESET);
  const { trace } = run.session;
  const startUs = run.session.playhead.us;
  await run.kubectl(
    'apply -f app.yaml',
    30,
    `${workload('Deployment', 'a', '  replicas: 40')}\n---\n${workload('Deployment', 'b')}`,
  );
  await run.kubectl('set image deployment/b main=nginx:1.28', 20);
  await run.kubectl('delete deployment a', 20);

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
});
