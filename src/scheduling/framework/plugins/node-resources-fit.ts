import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { FilterPlugin, Rejection, ScorePlugin } from '../framework.ts';
import { emptyNodeInfo, type NodeInfo, withNode } from '../node-info.ts';
import type { PluginArgs } from '../plugin-args.ts';
import { type PodInfo, podInfoOf, signatureOfResource } from '../pod-info.ts';
import { amountOf, CPU_AND_MEMORY, resourcesOf, sharesWith } from './resource-shares.ts';
import { leastAllocated, leastRequested, strategyOf } from './scoring-strategies.ts';

/** One resource of which there is too little. Models plugins/noderesources InsufficientResource. */
export interface InsufficientResource {
  readonly resource: string;
  readonly reason: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

const NOTHING_MISSING: readonly InsufficientResource[] = [];

function lack(
  resource: string,
  requested: number,
  used: number,
  capacity: number,
): readonly InsufficientResource[] {
  if (requested <= 0 || requested <= capacity - used) return NOTHING_MISSING;
  return [{ resource, reason: `Insufficient ${resource}`, requested, used, capacity }];
}

/** The common case by four comparisons: this is asked for every Pod and every node. */
function fitsAtOnce({ requests }: PodInfo, { allocatable, requested, pods, allowedPods }: NodeInfo): boolean {
  if (pods.length >= allowedPods || requests.ephemeralStorage > 0) return false;
  if (requests.milliCpu > 0 && requests.milliCpu > allocatable.milliCpu - requested.milliCpu) return false;
  if (requests.memory > 0 && requests.memory > allocatable.memory - requested.memory) return false;
  for (const _name in requests.scalars) return false;
  return true;
}

/** Which resources the node has too little of for the Pod; empty = it fits. Models noderesources fit.go fitsRequest. */
export function fitsRequest(pod: PodInfo, node: NodeInfo): readonly InsufficientResource[] {
  if (fitsAtOnce(pod, node)) return NOTHING_MISSING;
  const { requests } = pod;
  const { allocatable, requested: used, pods, allowedPods } = node;
  const missing: InsufficientResource[] = [];
  if (pods.length + 1 > allowedPods)
    missing.push({
      resource: 'pods',
      reason: 'Too many pods',
      requested: 1,
      used: pods.length,
      capacity: allowedPods,
    });
  missing.push(...lack('cpu', requests.milliCpu, used.milliCpu, allocatable.milliCpu));
  missing.push(...lack('memory', requests.memory, used.memory, allocatable.memory));
  missing.push(
    ...lack(
      'ephemeral-storage',
      requests.ephemeralStorage,
      used.ephemeralStorage,
      allocatable.ephemeralStorage,
    ),
  );
  for (const name in requests.scalars) {
    missing.push(
      ...lack(
        name,
        requests.scalars[name] as number,
        used.scalars[name] ?? 0,
        allocatable.scalars[name] ?? 0,
      ),
    );
  }
  return missing;
}

function ignores(args: PluginArgs['NodeResourcesFit'], resource: string): boolean {
  return (
    (args?.ignoredResources ?? []).includes(resource) ||
    (resource.includes('/') && (args?.ignoredResourceGroups ?? []).includes(resource.split('/')[0] ?? ''))
  );
}

/** The node could take the Pod if nobody else were there, and has more than before of something that the Pod needs. */
function offersMore(pod: PodInfo, old: Node | null, now: Node): boolean {
  const after = withNode(emptyNodeInfo(''), now);
  if (fitsRequest(pod, after).length > 0) return false;
  if (old === null) return true;
  const before = withNode(emptyNodeInfo(''), old);
  if (after.allowedPods > before.allowedPods) return true;
  const more = (name: string) =>
    amountOf(pod.requests, name) > 0 &&
    amountOf(after.allocatable, name) > amountOf(before.allocatable, name);
  return ['cpu', 'memory', 'ephemeral-storage', ...Object.keys(pod.requests.scalars)].some(more);
}

/** A Pod was resized and leaves room. */
function asksForLess(old: Pod, now: Pod): boolean {
  const [before, after] = [podInfoOf(old).requests, podInfoOf(now).requests];
  return after.milliCpu < before.milliCpu || after.memory < before.memory;
}

/** Models fit.go Filter: a request above what the whole node has cannot be helped by evicting anybody. */
export function nodeResourcesFitFilter(args: PluginArgs['NodeResourcesFit']): FilterPlugin {
  return {
    name: 'NodeResourcesFit',
    prepare: (pod) => ({
      signature: signatureOfResource(pod.requests),
      check: (node): Rejection | null => {
        let missing = fitsRequest(pod, node);
        if (missing.length > 0 && args !== undefined)
          missing = missing.filter(({ resource }) => !ignores(args, resource));
        if (missing.length === 0) return null;
        const resolvable = missing.every(
          ({ resource, requested, capacity }) => resource === 'pods' || requested <= capacity,
        );
        return { resolvable, reasons: missing.map(({ reason }) => reason) };
      },
    }),
    mayHelp: (pod, event) => {
      if (event.on === 'node') return event.now !== null && offersMore(pod, event.old, event.now);
      if (event.on === 'storage') return false;
      if (event.now === null) return true;
      return event.old !== null && event.old.spec !== event.now.spec && asksForLess(event.old, event.now);
    },
  };
}

/** The emptier the node would be, the better, unless the profile says otherwise. */
export function nodeResourcesFitScore(args: PluginArgs['NodeResourcesFit']): ScorePlugin {
  const resources = resourcesOf(args?.scoringStrategy?.resources);
  const rate = strategyOf(args?.scoringStrategy);
  return {
    name: 'NodeResourcesFit',
    weight: 1,
    prepare: (pod) => {
      const usual = resources === CPU_AND_MEMORY && rate === leastAllocated;
      return {
        signature: `${pod.nonZeroMilliCpu} ${pod.nonZeroMemory} ${signatureOfResource(pod.requests)}`,
        score: (node) =>
          usual ? leastOfBoth(pod, node) : rate(resources, sharesWith(pod, node, resources, 'nonZero')),
      };
    },
  };
}

/** The default strategy over CPU and memory, without lists: it is asked for every Pod and every node. */
function leastOfBoth(pod: PodInfo, { allocatable, nonZeroMilliCpu, nonZeroMemory }: NodeInfo): number {
  let sum = 0;
  let weights = 0;
  if (allocatable.milliCpu > 0) {
    sum += leastRequested(nonZeroMilliCpu + pod.nonZeroMilliCpu, allocatable.milliCpu);
    weights += 1;
  }
  if (allocatable.memory > 0) {
    sum += leastRequested(nonZeroMemory + pod.nonZeroMemory, allocatable.memory);
    weights += 1;
  }
  return weights === 0 ? 0 : Math.trunc(sum / weights);
}
