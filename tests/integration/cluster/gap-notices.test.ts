import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { createWorld } from '../../../src/engine/world/world.ts';
import { reportOn } from '../../../src/host/node/diagnose-scenario.ts';
import { gapName, gapsOf } from '../../../src/kube/support/gaps.ts';
import { ADD_ONS } from '../../../src/protocol/presets.ts';

const deployment = (podSpec: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: 'nginx:1.27' }]
      ${podSpec}
`;

test('a field that is not simulated gets one warning, and one note in the diagnosis', () => {
  const { apply, type, wait, timeline } = terminal();
  expect(apply(deployment('hostPID: true'))).toBe(
    'Warning: spec.template.spec.hostPID is not simulated by Kube Orrery; a real cluster may behave differently\n' +
      'deployment.apps/web created',
  );
  expect(type('kubectl label deployment web tier=front')).toBe('deployment.apps/web labeled');
  wait(20);
  expect(reportOn(createWorld('standard', 1), timeline).split('\n')).toEqual([
    expect.stringContaining('Note: Deployment `web` uses `spec.template.spec.hostPID`'),
    'No problems found.',
    '',
  ]);
});

test('an Ingress with basic authentication warns that it is not simulated', () => {
  const annotation = 'nginx.ingress.kubernetes.io/auth-type';
  const line = `kubectl create ingress admin --rule='admin.example/*=admin:80' --annotation=${annotation}=basic`;
  expect(terminal().type(line)).toContain(`Warning: metadata.annotations[${annotation}] is not simulated`);
});

test.each(['kubeadm', ...ADD_ONS.map((addOn) => `standard+${addOn}`)])(
  'preset %s uses only what is simulated',
  (preset) => {
    const gaps = createWorld(preset, 1).objects.flatMap(([key, object]) =>
      gapsOf(object).map((gap) => `${key} ${gapName(gap)}`),
    );
    expect(gaps).toEqual([]);
  },
);

test('matchLabelKeys limits anti-affinity to Pods of the same revision', () => {
  const { apply, type, wait } = terminal();
  const term =
    '{ topologyKey: kubernetes.io/os, labelSelector: { matchLabels: { app: web } }, matchLabelKeys: [pod-template-hash] }';
  const affinity = `affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`;
  apply(deployment(affinity).replace('replicas: 2', 'replicas: 1'));
  wait(20);
  type('kubectl set env deployment/web VERSION=2');
  wait(30);
  expect(type('kubectl rollout status deployment/web --timeout=1s')).toContain('successfully rolled out');
});
