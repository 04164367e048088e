import { expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

it('tells how the components are by asking them', () => {
  const { type, act } = terminal();
  const rows = () =>
    type('kubectl get componentstatuses')
      .split('\n')
      .map((row) => row.trim().split(/\s{2,}/));
  expect(rows()).toEqual([
    ['Warning: v1 ComponentStatus is deprecated in v1.19+'],
    ['NAME', 'STATUS', 'MESSAGE', 'ERROR'],
    ['controller-manager', 'Healthy', 'ok'],
    ['etcd-0', 'Healthy', 'ok'],
    ['scheduler', 'Healthy', 'ok'],
  ]);
  act({ kind: 'fault', fault: { kind: 'crash', part: 'kube-scheduler/cp-1' } });
  expect(rows().at(-1)).toEqual([
    'scheduler',
    'Unhealthy',
    'Get "https://127.0.0.1:10259/healthz": dial tcp 127.0.0.1:10259: connect: connection refused',
  ]);
  expect(type('kubectl get cs/nobody')).toContain('componentstatus "nobody" not found');
});
