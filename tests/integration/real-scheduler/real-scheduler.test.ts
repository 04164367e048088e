/** Compares the model with a real kube-scheduler. See docs/develop/testing.md. */
// oxlint-disable no-await-in-loop -- each Pod is scheduled on the result of the one before
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_FULL_RUN, testSize } from '../../../src/base/testing/test-size.ts';
import { keyOf, type KubeObject } from '../../../src/kube/json/value.ts';
import { ObjectIndex } from '../../../src/kube/relations/object-index.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { Decision } from '../../../src/protocol/view-state.ts';
import { schedulingClusterOf } from '../../../src/scheduling/cluster.ts';
import { type LoadedOptions, loadOptions } from '../../../src/scheduling/config/load.ts';
import { fileWith, INVALID_FILES } from '../../../src/scheduling/config/testing/invalid-files.ts';
import { explainPod } from '../../../src/scheduling/explain.ts';
import { decisionOf } from '../../../src/scheduling/framework/decision.ts';
import { profileOf } from '../../../src/scheduling/framework/profile.ts';
import { decide } from '../../../src/scheduling/place.ts';
import { ControlPlane } from './control-plane.ts';
import { collectionOf, createOn } from './objects.ts';
import { PRIORITIES, PROFILES, randomCluster } from './random-cluster.ts';
import { entriesOf, type RealDecision, realDecisionOf } from './real-decision.ts';

const SEEDS = Array.from({ length: testSize('SCHEDULER_SEEDS', 30) }, (_, i) => i + 1);
const PODS = '/api/v1/namespaces/default/pods';
const WAIT = { timeout: 30_000, interval: 10 };

/** The model is v1.36, and conda-forge has v1.34. These scores differ between the two. */
const CHANGED_SCORES = [
  // It now scores the change in balance (kubernetes/kubernetes#135573).
  'NodeResourcesBalancedAllocation',
  // It has since gained a score, which is 0 without claims and is not modelled.
  'DynamicResources',
];

const { options } = loadOptions(new Map(), fileWith(PROFILES)) as LoadedOptions;
const profiles = new Map(options.profiles.map((config) => [config.schedulerName, profileOf(config)]));
const compared = { decisions: 0, withVolumes: 0, messages: 0, scores: 0, preemptions: 0 };
const rejectors = new Set<string>();
let plane: ControlPlane;

const create = (given: KubeObject) => createOn(plane, given);
const listPods = async () => (await plane.call<{ items: readonly Pod[] }>('GET', PODS)).items;
const remove = (path: string) => plane.call('DELETE', `${path}?gracePeriodSeconds=0`);

function compareScores(ours: Decision, real: RealDecision): void {
  const comparable = (entries: readonly (readonly [string, unknown])[]) =>
    Object.fromEntries(entries.filter(([key]) => !CHANGED_SCORES.some((plugin) => key.startsWith(plugin))));
  const expected = comparable(Object.entries(real.scores));
  const actual = ours.nodes.flatMap(({ name, scores }) =>
    scores.map(({ plugin, normalized, weight }) => [`${plugin} ${name}`, normalized * weight] as const),
  );
  expect.soft(comparable(actual), `scores of ${ours.pod}`).toEqual(expected);
  compared.scores += Object.keys(expected).length;
}

/** Without a kubelet, the victims stay Terminating. They are then removed with their preemptor. */
async function comparePreemption({ pod, preemption }: Decision, path: string): Promise<void> {
  const { node, pods: victims = [] } = preemption?.chosen ?? {};
  await vi.waitFor(async () => {
    const pods = await listPods();
    const { status } = pods.find((one) => keyOf(one) === pod) as Pod;
    const leaving = pods.filter(({ metadata }) => metadata.deletionTimestamp).map(keyOf);
    expect(status?.conditions).toBeDefined();
    expect([node, victims.toSorted()], `preemption for ${pod}`).toEqual([
      status?.nominatedNodeName,
      leaving.sort(),
    ]);
  }, WAIT);
  await remove(path);
  await Promise.all(victims.map((key) => remove(`${PODS}/${key.split('/')[1]}`)));
  if (node !== undefined) compared.preemptions += 1;
}

/** Creates the Pod again on a node that does not depend on the real scheduler's random tie-break. */
async function place(manifest: KubeObject, nodeName: string, order: number): Promise<void> {
  const { metadata, spec } = manifest as Pod;
  // Different start times leave preemption no ties.
  const status = { startTime: new Date((order + 1) * 1000).toISOString() };
  await create({
    ...manifest,
    metadata: { ...metadata, name: `${metadata.name}-placed` },
    spec: { ...spec, nodeName },
    status,
  });
}

async function compareCluster(seed: number): Promise<void> {
  const { objects, pods } = randomCluster(seed);
  const stored = await Promise.all(objects.map(create));
  // A new process has synced its caches before its first decision.
  const scheduler = plane.runScheduler(
    fileWith(
      `${PROFILES}\nleaderElection: {leaderElect: false}\nclientConnection: {kubeconfig: ${JSON.stringify(plane.kubeconfig)}}`,
    ),
  );
  onTestFinished(async () => {
    await scheduler.stop();
    await Promise.all(
      [...new Set([...objects, ...pods].map(({ kind }) => collectionOf(kind).path))].map(remove),
    );
  });
  for (const [order, manifest] of pods.entries()) {
    const { name = '' } = manifest.metadata;
    const path = `${PODS}/${name}`;
    const placed = (await listPods()).map((object) => ({ key: `pods/${keyOf(object)}`, object }));
    const cluster = schedulingClusterOf(new ObjectIndex([...stored, ...placed]), { profiles });
    const pod = (await create(manifest)).object as Pod;
    const real = await vi.waitUntil(() => realDecisionOf(scheduler.lines, name), WAIT);
    const record = decide(cluster, pod);
    const ours = decisionOf(record);
    const passed = ours.nodes.filter(({ filters }) => filters.every(({ fits }) => fits));
    const unobstructed = explainPod(cluster, pod).nodes.filter(({ obstacles }) => obstacles.length === 0);
    for (const nodes of [passed, unobstructed])
      expect(nodes.map((node) => node.name).sort(), `feasible nodes of ${name}`).toEqual(real.feasible);
    expect.soft(ours.message, `message of ${name}`).toBe(real.message);
    compareScores(ours, real);
    if (real.chosen === '') await comparePreemption(ours, path);
    else {
      // Only the deletion of a bound Pod frees its place at once, and one with an unbound claim is still waiting.
      await plane
        .call('POST', `${path}/binding`, { metadata: { name }, target: { name: real.chosen } })
        .catch((error: unknown) => expect(String(error)).toContain('already assigned'));
      await remove(path);
      await place(manifest, ours.chosen, order);
    }
    for (const plugin of record.rejectors) rejectors.add(plugin);
    compared.decisions += 1;
    compared.messages += Number(real.message !== '');
    compared.withVolumes += Number(pod.spec.volumes !== undefined);
  }
}

describe.runIf(IS_FULL_RUN)('the real kube-scheduler', { timeout: 120_000 }, () => {
  beforeAll(async () => {
    plane = new ControlPlane();
    await plane.start();
    for (const [name, fields] of Object.entries(PRIORITIES))
      await plane.call('POST', collectionOf('PriorityClass').path, { metadata: { name }, ...fields });
  }, 420_000);

  afterAll(() => plane?.stop());

  test.each(SEEDS)('makes the same decisions in cluster %i', compareCluster);

  test('was compared on preemption and on the filters', () => {
    console.log('Compared with kube-scheduler:', compared);
    expect(compared.preemptions).toBeGreaterThan(0);
    const filters = profiles.get('default-scheduler')?.filters.map(({ name }) => name);
    expect(filters?.filter((name) => !rejectors.has(name))).toEqual(['NodeName', 'NodeDeclaredFeatures']);
  });

  test.each(INVALID_FILES)('has the same error for invalid file %#', async (file) => {
    const { lines, closed } = plane.runScheduler(file);
    await closed;
    const error = entriesOf(lines).find(({ msg }) => msg === 'command failed')?.err;
    expect(loadOptions(new Map(), file)).toEqual({ error });
  });
});
