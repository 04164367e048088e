import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/fault.ts';
import type { GraphEdge } from '../graph/graph-edge.ts';
import { edgeFaultOf } from './edge-fault.ts';

const KUBELET = 'kubelet/node-1';
const REPLICAS = ['kube-apiserver/cp-1', 'kube-apiserver/cp-2', 'kube-apiserver/cp-3'] as const;
const EDGE: GraphEdge = {
  id: 'edge',
  a: 'machine/node-1',
  b: 'kube-apiserver',
  wire: 'http',
  pattern: 'watch',
  pairs: ['load-balancer', ...REPLICAS].map((server) => [KUBELET, server]),
};
const isolate = (part: string): Fault => ({ kind: 'isolate', part });

test('isolating some replicas leaves the shared wire intact', () => {
  expect(edgeFaultOf(EDGE, REPLICAS.slice(0, 1).map(isolate))).toBe('');
  expect(edgeFaultOf(EDGE, REPLICAS.slice(0, 2).map(isolate))).toBe('');
});

test('the wire is cut when the client, the load balancer or every replica is isolated', () => {
  for (const parts of [[KUBELET], ['load-balancer'], REPLICAS])
    expect(edgeFaultOf(EDGE, parts.map(isolate))).toBe('cut');
});

test('a cut to one replica, or in one direction, names its link instead of cutting the wire', () => {
  expect(edgeFaultOf(EDGE, [{ kind: 'cut', a: KUBELET, b: REPLICAS[1] }])).toBe(
    `cut|${KUBELET}|${REPLICAS[1]}|↔`,
  );
  expect(edgeFaultOf(EDGE, [{ kind: 'cut', from: KUBELET, to: '*' }])).toBe(`cut|${KUBELET}|*|→`);
  expect(edgeFaultOf(EDGE, [{ kind: 'cut', a: KUBELET, b: '*' }])).toBe('cut');
});
