import { expect, test } from 'vitest';
import { bootedCluster } from './testing/booted-cluster.ts';
import { createTimeline, createWorld, type Timeline } from './world.ts';

const BOOTED_US = 4_000_000;

function hashesAfter(line: string, timeline: Timeline): readonly string[] {
  timeline.act(BOOTED_US, { kind: 'kubectl', session: 't1', line });
  timeline.run(3 * BOOTED_US);
  return [timeline.simulator.stateHash(), timeline.simulator.trace.hashText()];
}

test.each(['standard', 'kubeadm'])('a cached %s cluster runs like a new one after it was used', (preset) => {
  hashesAfter('kubectl run other --image=nginx', bootedCluster(preset, 42, BOOTED_US).timeline);
  const line = 'kubectl create deployment web --image=nginx --replicas=2';
  expect(hashesAfter(line, bootedCluster(preset, 42, BOOTED_US).timeline)).toEqual(
    hashesAfter(line, createTimeline(createWorld(preset, 42))),
  );
});
