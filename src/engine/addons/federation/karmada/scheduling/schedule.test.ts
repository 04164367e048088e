import { describe, expect, it } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import { bindingSpecOf, clusterOf } from '../testing/objects.ts';
import type { BindingSpec, Cluster, Placement, ReplicaScheduling } from '../types.ts';
import { schedule } from './schedule.ts';

const result = (clusters: readonly Cluster[], spec: BindingSpec) => {
  const { targets, refusal } = schedule(clusters, spec, {});
  return (
    refusal?.message ??
    targets.map(({ name, replicas }) => (replicas === undefined ? name : `${name}:${replicas}`)).join(' ')
  );
};
const THREE = [clusterOf('member1'), clusterOf('member2'), clusterOf('member3')];
const AGGREGATED: ReplicaScheduling = {
  replicaSchedulingType: 'Divided',
  replicaDivisionPreference: 'Aggregated',
};
const BY_ROOM: ReplicaScheduling = {
  replicaSchedulingType: 'Divided',
  replicaDivisionPreference: 'Weighted',
  weightPreference: { dynamicWeight: 'AvailableReplicas' },
};
const only = (...clusterNames: readonly string[]) => ({ clusterNames });

describe('scheduling over clusters', () => {
  it('gives every cluster all replicas, or divides them by weights', () => {
    expect(result(THREE, bindingSpecOf(2, {}))).toBe('member1:2 member2:2 member3:2');
    const placement = (replicaScheduling: ReplicaScheduling): Placement => ({ replicaScheduling });
    expect(result(THREE, bindingSpecOf(6, placement({ replicaSchedulingType: 'Divided' })))).toBe(
      'member1:2 member2:2 member3:2',
    );
    const staticWeightList = [
      { targetCluster: only('member1'), weight: 2 },
      { targetCluster: only('member2'), weight: 1 },
    ];
    const weighted = placement({ replicaSchedulingType: 'Divided', weightPreference: { staticWeightList } });
    expect(result(THREE, bindingSpecOf(3, weighted))).toBe('member1:2 member2:1');
  });

  it('divides by room, or takes as few clusters as have room', () => {
    const clusters = [
      clusterOf('member1', { pods: 10 }),
      clusterOf('member2', { pods: 30 }),
      clusterOf('member3', { pods: 20 }),
    ];
    expect(result(clusters, bindingSpecOf(12, { replicaScheduling: BY_ROOM }))).toBe(
      'member1:2 member2:6 member3:4',
    );
    expect(result(clusters, bindingSpecOf(12, { replicaScheduling: AGGREGATED }))).toBe('member2:12');
    expect(result(clusters, bindingSpecOf(45, { replicaScheduling: AGGREGATED }))).toBe(
      'member2:27 member3:18',
    );
    expect(result(clusters, bindingSpecOf(61, { replicaScheduling: AGGREGATED }))).toBe(
      'failed to assign replicas: failed to scale up: Clusters available replicas 60 are not enough to schedule.',
    );
    const replicaRequirements = { resourceRequest: { cpu: '500m' } };
    const small = [clusterOf('member1', { cpu: '2' }), clusterOf('member2', { cpu: '1' })];
    expect(result(small, bindingSpecOf(6, { replicaScheduling: BY_ROOM }, { replicaRequirements }))).toBe(
      'member1:4 member2:2',
    );
  });

  it('says of all clusters why none of them fits', () => {
    const taints = [{ key: 'cluster.karmada.io/not-ready', effect: 'NoSchedule' }];
    const clusters = [clusterOf('member1', { spec: { taints } }), clusterOf('member2')];
    expect(result(clusters, bindingSpecOf(1, { clusterAffinity: only('member1') }))).toBe(
      '0/2 clusters are available: 1 cluster(s) did not match the placement cluster affinity constraint, 1 cluster(s) had untolerated taint {cluster.karmada.io/not-ready:NoSchedule}.',
    );
    expect(result([], bindingSpecOf(1, {}))).toBe('0/0 clusters are available: no cluster exists.');
  });

  it('leaves replicas on a tainted cluster, but gives an evicted one none', () => {
    const taints = [{ key: 'cluster.karmada.io/not-ready', effect: 'NoSchedule' }];
    const clusters = [clusterOf('member1', { spec: { taints } }), clusterOf('member2')];
    expect(result(clusters, bindingSpecOf(2, {}, { clusters: [{ name: 'member1', replicas: 2 }] }))).toBe(
      'member1:2 member2:2',
    );
    const gracefulEvictionTasks = [
      { fromCluster: 'member1', reason: 'TaintUntolerated', producer: 'TaintManager' },
    ];
    expect(result(clusters, bindingSpecOf(2, {}, { gracefulEvictionTasks }))).toBe('member2:2');
  });

  it('spreads over so many clusters, with room for all replicas', () => {
    const placement: Placement = {
      spreadConstraints: [{ spreadByField: 'cluster', minGroups: 2, maxGroups: 2 }],
      replicaScheduling: AGGREGATED,
    };
    expect(result(THREE, bindingSpecOf(2, { spreadConstraints: placement.spreadConstraints }))).toBe(
      'member1:2 member2:2',
    );
    expect(result([clusterOf('member1')], bindingSpecOf(2, placement))).toBe(
      'failed to select clusters: the number of feasible clusters is less than spreadConstraint.MinGroups',
    );
    const uneven = [
      clusterOf('member1', { pods: 2 }),
      clusterOf('member2', { pods: 2 }),
      clusterOf('member3', { pods: 9 }),
    ];
    expect(result(uneven, bindingSpecOf(12, placement))).toBe(
      'failed to select clusters: no enough resource when selecting 2 clusters',
    );
    expect(result(uneven, bindingSpecOf(11, placement))).toBe('member1:2 member3:9');
  });

  it('spreads over regions: the best cluster of each comes first', () => {
    const inRegion = (name: string, region: string) => clusterOf(name, { spec: { region } });
    const clusters = [inRegion('a1', 'a'), inRegion('a2', 'a'), inRegion('b1', 'b'), inRegion('c1', 'c')];
    const spread = (regions: number, count: number): Placement => ({
      spreadConstraints: [
        { spreadByField: 'region', minGroups: regions, maxGroups: regions },
        { spreadByField: 'cluster', minGroups: count, maxGroups: count },
      ],
    });
    expect(result(clusters, bindingSpecOf(1, spread(2, 2)))).toBe('a1:1 b1:1');
    expect(result(clusters, bindingSpecOf(1, spread(2, 3)))).toBe('a1:1 b1:1 a2:1');
    expect(result(clusters, bindingSpecOf(1, spread(4, 4)))).toBe(
      'failed to select clusters: the number of feasible region is less than spreadConstraint.MinGroups',
    );
    expect(result(clusters, bindingSpecOf(1, spread(2, 4)))).toBe(
      'failed to select clusters: the number of clusters is less than the cluster spreadConstraint.MinGroups',
    );
  });

  it('moves nothing that need not move when replicas come and go', () => {
    const words = new Int32Array(STREAM_WORDS);
    words.set(streamSeed(11, 'scaling'));
    const random = new WordStream(words, 0);
    for (let run = 0; run < 200; run += 1) {
      const clusters = Array.from({ length: random.between(1, 5) }, (_, i) =>
        clusterOf(`member${i}`, { pods: random.between(20, 90) }),
      );
      const placement = { replicaScheduling: random.between(0, 1) === 0 ? AGGREGATED : BY_ROOM };
      let spec = bindingSpecOf(random.between(1, 20), placement);
      for (let step = 0; step < 4; step += 1) {
        const before = new Map((spec.clusters ?? []).map(({ name, replicas = 0 }) => [name, replicas]));
        const { targets } = schedule(clusters, spec, {});
        const after = new Map(targets.map(({ name, replicas = 0 }) => [name, replicas]));
        const isGrowing = [...before.values()].reduce((a, b) => a + b, 0) <= (spec.replicas ?? 0);
        expect([...after.values()].reduce((a, b) => a + b, 0)).toBe(spec.replicas);
        for (const [name, own] of before)
          if (isGrowing) expect(after.get(name) ?? 0).toBeGreaterThanOrEqual(own);
          else expect(after.get(name) ?? 0).toBeLessThanOrEqual(own);
        spec = { ...spec, clusters: targets, replicas: random.between(1, 20) };
      }
    }
  });
});
