import { expect, test } from 'vitest';
import type { ApiserverDetail } from '../../../protocol/view-state.ts';
import { pod, rig } from './testing/rig.ts';

test('the face shows requests that wait for etcd with their stages, open watches and the caches by their resource', () => {
  const { simulator, send, run } = rig();
  send('GET', '/api/v1/nodes?watch=true&resourceVersion=0');
  run(10_000);
  send('POST', '/api/v1/namespaces/default/pods', pod('web'));
  run(1000);
  const server = simulator.indexOf('kube-apiserver/cp-1');
  const viewState = simulator.partAt(server).viewState(simulator.states[server], simulator.nowUs);
  expect(viewState.status).toBe('ready');
  const detail = viewState.detail as ApiserverDetail;
  expect(detail.requests.map((r) => `${r.verb} ${r.user}`)).toEqual(['create kubernetes-admin']);
  expect(detail.requests[0]?.stages.map((mark) => mark.stage)).toEqual(detail.stageNames);
  expect(detail.watches).toEqual([{ client: 'kubectl', uri: '/api/v1/nodes?watch=true&resourceVersion=0' }]);
  expect(detail.caches.find((cache) => cache.resource === 'nodes')).toMatchObject({ objects: 1 });
  expect(structuredClone(viewState)).toEqual(viewState);
});
