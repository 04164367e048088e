/** Explaining a Pending Pod in a cluster with 20 Pods on each node. The goals for 100 nodes are 50 ms, and 300 ms for remedies. */
import { diagnose } from '../src/diagnosis/diagnose.ts';
import type { KubeObject } from '../src/kube/json/value.ts';
import type { Pod } from '../src/kube/types/pod.ts';
import { schedulingClusterOf } from '../src/scheduling/cluster.ts';
import { explainPod } from '../src/scheduling/explain.ts';
import { ZONE } from '../src/scheduling/framework/node-info.ts';
import { findRemedies } from '../src/scheduling/remedies/search.ts';
import { byHost, deployment, indexOf, node, pod, tainted } from '../src/scheduling/testing/objects.ts';
import { medianOf } from './statistics.ts';

const ROUNDS = 5;

const times = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));

const spread = [
  {
    maxSkew: 1,
    topologyKey: ZONE,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'web' } },
  },
];

/** Each ends with the Pod to explain. */
const CASES: Readonly<Record<string, (nodes: number) => readonly KubeObject[]>> = {
  'one-pod': () => [pod('web', '3', { nodeSelector: { disk: 'ssd' } })],
  'many-replicas': (nodes) =>
    deployment(
      'web',
      times(nodes * 7, (i) => pod(`web-${i}`, '1', i < nodes * 2 ? { nodeName: `node-${i % nodes}` } : {})),
    ),
  'anti-affinity': (nodes) =>
    deployment(
      'web',
      times(nodes * 1.5, (i) =>
        pod(`web-${i}`, '500m', {
          affinity: { podAntiAffinity: byHost('web') },
          topologySpreadConstraints: spread,
          ...(i < nodes && { nodeName: `node-${i}` }),
        }),
      ),
    ),
};

function timed<T>(work: () => T): readonly [T, number] {
  const startInMs = performance.now();
  return [work(), performance.now() - startInMs];
}

/** Every round has new objects, so that nothing is cached. */
function measure(nodes: number, workload: readonly KubeObject[]): Readonly<Record<string, number>> {
  const objects = indexOf([
    ...times(nodes, (i) =>
      node(`node-${i}`, i % 10 === 0 ? tainted(`team-${i % 3}`) : {}, { [ZONE]: `zone-${i % 3}` }),
    ),
    ...times(nodes * 20, (i) => pod(`app${i % 50}-${i}`, '100m', { nodeName: `node-${i % nodes}` })),
    ...workload,
  ]);
  const pending = workload.at(-1) as Pod;
  const [cluster, build] = timed(() => schedulingClusterOf(objects));
  const [, explain] = timed(() => explainPod(cluster, pending));
  const [remedies, search] = timed(() => findRemedies(cluster, pending));
  const [, diagnosis] = timed(() => diagnose({ objects, unixUs: 0 }));
  return {
    build_ms: build,
    explain_ms: explain,
    remedies_ms: search,
    diagnose_ms: diagnosis,
    remedies: remedies.length,
  };
}

export function run(): void {
  for (const nodes of [100, 1000])
    for (const [name, workloadOf] of Object.entries(CASES)) {
      const rounds = times(ROUNDS, () => measure(nodes, workloadOf(nodes)));
      const medians = Object.keys(rounds[0] ?? {}).map((key) => [
        key,
        Math.round(medianOf(rounds.map((round) => round[key] ?? 0))),
      ]);
      process.stdout.write(
        `${JSON.stringify({ bench: 'scheduling', case: name, nodes, ...Object.fromEntries(medians) })}\n`,
      );
    }
}
