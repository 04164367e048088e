import { expect, test } from 'vitest';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isKubeletUnreachable, partFaultOn } from './part-fault.ts';

const traceWith = (status: string) =>
  ({ faultsAt: () => [], viewStateAt: () => ({ status }) }) as unknown as TraceWindow;

test('a component that is down without a fault is drawn as stopped', () => {
  expect(partFaultOn(traceWith('stopped'), 0, 'kube-apiserver/cp-1')).toBe('stop');
  expect(partFaultOn(traceWith('ready'), 0, 'kube-apiserver/cp-1')).toBeNull();
  expect(isKubeletUnreachable(traceWith('stopped'), 0, 'kubelet/node-1')).toBe(true);
});
