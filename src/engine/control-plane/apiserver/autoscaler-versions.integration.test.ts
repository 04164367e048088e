import { expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

const TARGET = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}';
const manifest = (version: string, spec: string): string =>
  `{apiVersion: autoscaling/${version}, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {${TARGET}, ${spec}}}`;
const v1 = (percent: number): string =>
  manifest('v1', `maxReplicas: 5, targetCPUUtilizationPercentage: ${percent}`);
const metric = (name: string, averageUtilization: number) => ({
  type: 'Resource',
  resource: { name, target: { type: 'Utilization', averageUtilization } },
});

test('an autoscaler created as autoscaling/v1 is served as v2 and gets a status', () => {
  const { apply, type, wait, get, events } = terminal();
  type('kubectl create deployment web --image=nginx:1.27');
  apply(v1(50));
  wait(20);
  expect(events('HorizontalPodAutoscaler').join()).not.toContain('FailedUpdateStatus');
  expect(get('hpa web')).toMatchObject({
    apiVersion: 'autoscaling/v2',
    spec: { minReplicas: 1, metrics: [metric('cpu', 50)] },
    status: { currentReplicas: 1 },
  });
  const old = get('hpa.v1.autoscaling web');
  expect(old).toMatchObject({ apiVersion: 'autoscaling/v1', spec: { targetCPUUtilizationPercentage: 50 } });
  expect(old['spec']).not.toHaveProperty('metrics');
  expect(old['status']).toEqual({ currentReplicas: 1, desiredReplicas: 0 });
  expect(type('kubectl get hpa.v1.autoscaling web')).toContain('cpu: <unknown>/50%');
  expect(type('kubectl describe hpa.v1.autoscaling web')).toContain('<unknown> / 50%');
  expect(apply(v1(50))).toContain('unchanged');
});

test.each(['apply', 'apply --server-side', 'replace'])('%s changes the target through v1', (verb) => {
  const { type, get } = terminal();
  type(`kubectl ${verb === 'replace' ? 'create' : verb} -f x.yaml`, 20, { 'x.yaml': v1(50) });
  type(`kubectl ${verb} -f x.yaml`, 1, { 'x.yaml': v1(70) });
  expect(get('hpa web')['spec']).toMatchObject({ metrics: [metric('cpu', 70)] });
  expect(type(`kubectl patch hpa.v1.autoscaling web -p '{"spec":{"maxReplicas":7}}'`)).toContain('patched');
});

test('a patch through v1 keeps what only v2 can express', () => {
  const { apply, type, get } = terminal();
  const metrics = JSON.stringify([metric('memory', 60), metric('cpu', 50)]);
  const behavior = { scaleDown: { stabilizationWindowSeconds: 30 } };
  apply(manifest('v2', `maxReplicas: 5, metrics: ${metrics}, behavior: ${JSON.stringify(behavior)}`));
  type(`kubectl patch hpa.v1.autoscaling web -p '{"spec":{"targetCPUUtilizationPercentage":70}}'`);
  expect(get('hpa web')['spec']).toMatchObject({
    metrics: [metric('memory', 60), metric('cpu', 70)],
    behavior,
  });
});

test('v1 gets the defaults and the validation of v2', () => {
  const { apply, get } = terminal();
  expect(apply(manifest('v1', 'minReplicas: 3, maxReplicas: 2'))).toContain('is invalid');
  apply(manifest('v1', 'maxReplicas: 2'));
  expect(get('hpa web')['spec']).toMatchObject({ metrics: [metric('cpu', 80)] });
});
