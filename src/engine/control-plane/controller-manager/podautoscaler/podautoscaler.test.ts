import { expect, test } from 'vitest';
import { autoscalerDefaults } from '../../../../kube/schema/defaults/workloads.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Scale } from '../../../../kube/types/workload.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Action, Answer, Plan, View } from '../../../client-go/controller.ts';
import { EPOCH_SECONDS, NOW_US, viewOf } from '../testing/view.ts';
import type { AutoscalerMemory } from './memory.ts';
import { podAutoscalerController as controller } from './podautoscaler.ts';
import type { Autoscaler, AutoscalerStatus } from './types.ts';

const KEY = 'default/web';
const MINUTE_IN_US = 60_000_000;
const SCALE = '/apis/apps/v1/namespaces/default/deployments/web/scale';
const USAGE = '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods';

const unavailable = { code: 503, body: 'service unavailable\n' };

function autoscaler(spec: object = {}, name = 'web'): KubeObject {
  return autoscalerDefaults({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { namespace: 'default', name, uid: name },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
      minReplicas: 1,
      maxReplicas: 10,
      metrics: [
        {
          type: 'Resource',
          resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
        },
      ],
      ...spec,
    },
  });
}

const pod = (name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: 'default', name, labels: { app: 'web' } },
  spec: { containers: [{ name: 'web', image: 'nginx', resources: { requests: { cpu: '100m' } } }] },
  status: {
    phase: 'Running',
    startTime: timeText(0, EPOCH_SECONDS),
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: timeText(0, EPOCH_SECONDS) }],
  },
});

/** Answers by path, for a target that the autoscaler may change. */
class Server {
  replicas: number;
  cpu: string;
  isMeasured = true;
  conflicts = 0;
  readonly asked: string[] = [];

  constructor(replicas: number, cpu: string) {
    this.replicas = replicas;
    this.cpu = cpu;
  }

  private scale(): Scale {
    return {
      apiVersion: 'autoscaling/v1',
      kind: 'Scale',
      metadata: { namespace: 'default', name: 'web' },
      spec: { replicas: this.replicas },
      status: { replicas: this.replicas, selector: 'app=web' },
    };
  }

  private usage(nowUs: number): object {
    const items = Array.from({ length: this.replicas }, (_, i) => ({
      metadata: { name: `web-${i}` },
      timestamp: timeText(nowUs, EPOCH_SECONDS),
      window: '15s',
      containers: [{ name: 'web', usage: { cpu: this.cpu, memory: '10Mi' } }],
    }));
    return { kind: 'PodMetricsList', items };
  }

  answer({ method, path, body }: Action, nowUs: number): { readonly code: number; readonly body: unknown } {
    this.asked.push(`${method} ${path}`);
    if (path === USAGE) return this.isMeasured ? { code: 200, body: this.usage(nowUs) } : unavailable;
    if (path !== SCALE) return { code: 200, body };
    if (method === 'PUT' && this.conflicts > 0) {
      this.conflicts -= 1;
      return { code: 409, body: { kind: 'Status', status: 'Failure', message: 'changed', code: 409 } };
    }
    if (method === 'PUT') this.replicas = (body as Scale).spec?.replicas ?? 0;
    return { code: 200, body: this.scale() };
  }
}

interface Looked {
  readonly view: View<AutoscalerMemory>;
  readonly events: readonly string[];
  readonly status: AutoscalerStatus | undefined;
  readonly last: Plan;
}

/** One look from its beginning to its end; the caches show what it wrote afterwards. */
function look(view: View<AutoscalerMemory>, server: Server, key = KEY): Looked {
  let { memory } = view;
  const events: string[] = [];
  let status: AutoscalerStatus | undefined;
  let plan = controller.reconcile(key, view);
  for (;;) {
    memory = controller.begun?.(memory, key, plan, view.nowUs) ?? memory;
    for (const { reason, message } of plan.events ?? []) events.push(`${reason}: ${message}`);
    const answers: Answer[] = plan.batches.flatMap(({ actions }) =>
      actions.map((action) => ({ action, ...server.answer(action, view.nowUs) })),
    );
    for (const { action } of answers)
      if (action.path.endsWith('/status')) ({ status } = action.body as Autoscaler);
    if (plan.then === undefined) return { view: { ...view, memory }, events, status, last: plan };
    plan = controller.proceed?.(key, { ...view, memory }, plan.then, answers) as Plan;
  }
}

function begin(replicas: number, hpa = autoscaler()): View<AutoscalerMemory> {
  const pods = Array.from({ length: replicas }, (_, i) => pod(`web-${i}`));
  return viewOf(controller, { customresourcedefinitions: [], horizontalpodautoscalers: [hpa], pods });
}

const at = (view: View<AutoscalerMemory>, afterInUs: number) => ({ ...view, nowUs: view.nowUs + afterInUs });
const conditions = (status: AutoscalerStatus | undefined) =>
  status?.conditions?.map(({ type, reason }) => `${type} ${reason}`);

test('a busy target gets more replicas, an idle one fewer once nothing higher was wanted for five minutes', () => {
  const server = new Server(2, '100m');
  const up = look(begin(2), server);
  expect(server.asked).toEqual([
    `GET ${SCALE}`,
    `GET ${USAGE}`,
    `PUT ${SCALE}`,
    'PUT /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/web/status',
  ]);
  expect(up.events).toEqual([
    'SuccessfulRescale: New size: 4; reason: cpu resource utilization (percentage of request) above target',
  ]);
  expect(up.status).toMatchObject({ currentReplicas: 2, desiredReplicas: 4 });
  server.cpu = '5m';
  const { memory } = up.view;
  const idle = { ...begin(4), memory: { ...begin(4).memory, histories: memory.histories } };
  const soon = look(at(idle, MINUTE_IN_US), server);
  expect(server.replicas).toBe(4);
  expect(conditions(soon.status)).toContain('AbleToScale ScaleDownStabilized');
  look(at({ ...idle, memory: soon.view.memory }, 7 * MINUTE_IN_US), server);
  expect(server.replicas).toBe(1);
});

test('without metrics nothing is scaled, and the autoscaler says why', () => {
  const server = new Server(3, '100m');
  server.isMeasured = false;
  const { events, status } = look(begin(3), server);
  const error =
    'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server is currently unable to handle the request (get pods.metrics.k8s.io)';
  expect(server.replicas).toBe(3);
  expect(events).toEqual([
    `FailedGetResourceMetric: ${error}`,
    `FailedComputeMetricsReplicas: invalid metrics (1 invalid out of 1), first error is: failed to get cpu resource metric value: ${error}`,
  ]);
  expect(status?.conditions?.at(-1)).toMatchObject({
    type: 'ScalingActive',
    status: 'False',
    message: `the HPA was unable to compute the replica count: ${error}`,
  });
});

test('a conflict is tried again with the new scale, and given up after five times', () => {
  const server = new Server(2, '100m');
  server.conflicts = 2;
  look(begin(2), server);
  expect(server.replicas).toBe(4);
  server.conflicts = 9;
  server.replicas = 2;
  const { events, status } = look(begin(2), server);
  expect(events).toEqual([expect.stringContaining('FailedRescale: New size: 4;')]);
  expect(conditions(status)).toContain('AbleToScale FailedUpdateScale');
  expect(server.conflicts).toBe(4);
});

test('policies count what was changed within their period', () => {
  const behavior = { scaleUp: { policies: [{ type: 'Pods', value: 1, periodSeconds: 60 }] } };
  const server = new Server(2, '100m');
  const first = look(begin(2, autoscaler({ behavior })), server);
  expect(server.replicas).toBe(3);
  const again = begin(3, autoscaler({ behavior }));
  const memory = { ...again.memory, histories: first.view.memory.histories };
  const second = look(at({ ...again, memory }, MINUTE_IN_US / 2), server);
  expect(server.replicas).toBe(3);
  expect(conditions(second.status)).toContain('ScalingLimited ScaleUpLimit');
  look(at({ ...again, memory: second.view.memory }, 2 * MINUTE_IN_US), server);
  expect(server.replicas).toBe(4);
});

test('two autoscalers of the same Pods both stand still', () => {
  const other = autoscaler(
    { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
    'other',
  );
  const view = viewOf(controller, {
    horizontalpodautoscalers: [autoscaler(), other],
    pods: [pod('web-0'), pod('web-1')],
  });
  const server = new Server(2, '100m');
  const first = look(view, server, 'default/other');
  expect(server.replicas).toBe(4);
  const { events } = look(first.view, server);
  expect(events[0]).toBe(
    'AmbiguousSelector: pods by selector app=web are controlled by multiple HPAs: [default/other default/web]',
  );
  expect(server.replicas).toBe(4);
});

test('a target that is not there is named, and looked for again', () => {
  const view = begin(1, autoscaler({ scaleTargetRef: { apiVersion: 'x.io/v1', kind: 'Thing', name: 'a' } }));
  const { events, last } = look(view, new Server(1, '0'));
  expect(events).toEqual(['FailedGetScale: no matches for kind "Thing" in group "x.io"']);
  expect(last.requeueAfterInUs).toBe(15_000_000);
});

test('a routine look says so, a change does not', () => {
  const server = new Server(2, '50m');
  const { last, status } = look(begin(2), server);
  expect(last.isRoutine).toBe(false);
  const hpa = { ...autoscaler(), status };
  expect(look(begin(2, hpa), server).last).toMatchObject({ isRoutine: true, batches: [] });
});

test('the memory forgets an autoscaler that is gone', () => {
  const { view } = look(begin(2), new Server(2, '50m'));
  const gone = {
    type: 'delete',
    informer: 'horizontalpodautoscalers',
    key: KEY,
    object: autoscaler(),
  } as const;
  const without = viewOf(controller, { horizontalpodautoscalers: [], pods: [] });
  const { memory } = controller.observe(view.memory, gone, without.caches);
  expect([memory.histories.size, memory.claims.selectors.size, memory.pods.size]).toEqual([0, 0, 0]);
  expect(view.nowUs).toBe(NOW_US);
});
