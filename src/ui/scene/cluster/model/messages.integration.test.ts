import { expect, test } from 'vitest';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { PLACES } from '../../layout.ts';
import { clusterLayoutOf } from '../layout.ts';
import { placeMessages } from './messages.ts';
import { topologyOf } from './topology.ts';

test('a request that has just reached kube-apiserver has not passed its gates', () => {
  const harness = openStoryHarness();
  const { trace } = harness;
  harness.act({ kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx' });
  harness.runTo(trace.frontierUs + 1_000_000);
  const topology = topologyOf(harness.roster, []);
  const places = {
    topology,
    layout: clusterLayoutOf(topology, 'wide'),
    detail: { textSize: 15, isOpen: true },
    hasBalancer: false,
    tileOf: () => undefined,
  };
  const posts = trace.hops.filter(({ from, verb }) => from === 'kubectl' && verb === 'POST');
  const placed = placeMessages(posts, places, {
    trace,
    us: posts[0]?.dueAtUs ?? 0,
    frame: undefined,
    pinned: [],
    isStill: false,
  });
  expect(placed.map(({ at }) => at.x)).toEqual([PLACES.apiserver.x]);
});
