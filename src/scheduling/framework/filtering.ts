/** PreFilter and Filter: which nodes can take a Pod. Models framework/runtime framework.go RunPreFilterPlugins, RunFilterPluginsWithNominatedPods. */
import { memoizeByIdentity } from '../../base/collections/memo.ts';
import { NodeResultCache } from './node-result-cache.ts';
import type { FilterPlugin, NodeFilter, Rejection, Snapshot } from './framework.ts';
import { type NodeInfo, withPod } from './node-info.ts';
import { type PodInfo, priorityOf } from './pod-info.ts';

/** A filter that has something to check for the Pod. */
export interface ActiveFilter {
  /** Index in the profile's filters. */
  readonly plugin: number;
  readonly filter: NodeFilter;
}

/** What PreFilter came to. */
export interface PreFiltered {
  readonly active: readonly ActiveFilter[];
  /** Plugins that had nothing to do. */
  readonly skipped: readonly string[];
  /** The only nodes that come into question, with the plugins that said so; null = all. */
  readonly restricted: { readonly names: readonly string[]; readonly by: readonly string[] } | null;
  /** One plugin found that no node will do; the others were not asked any more. */
  readonly refusal: { readonly plugin: string; readonly message: string } | null;
}

function restrict(
  before: PreFiltered['restricted'],
  only: readonly string[],
  plugin: string,
): NonNullable<PreFiltered['restricted']> {
  const names = before === null ? only : before.names.filter((name) => only.includes(name));
  return { names, by: [...(before?.by ?? []), plugin].sort() };
}

export function preFilter(plugins: readonly FilterPlugin[], pod: PodInfo, snapshot: Snapshot): PreFiltered {
  const active: ActiveFilter[] = [];
  const skipped: string[] = [];
  let restricted: PreFiltered['restricted'] = null;
  for (let plugin = 0; plugin < plugins.length; plugin += 1) {
    const { name, prepare } = plugins[plugin] as FilterPlugin;
    const prepared = prepare(pod, snapshot);
    if (prepared === null) {
      skipped.push(name);
      continue;
    }
    if ('refused' in prepared)
      return { active, skipped, restricted, refusal: { plugin: name, message: prepared.refused } };
    active.push({ plugin, filter: prepared });
    if (prepared.only === undefined) continue;
    restricted = restrict(restricted, prepared.only, name);
    if (restricted.names.length > 0) continue;
    const { by } = restricted;
    const message =
      by.length === 1
        ? `node(s) didn't satisfy plugin ${by[0]}`
        : `node(s) didn't satisfy plugin(s) [${by.join(' ')}] simultaneously`;
    return { active, skipped, restricted, refusal: { plugin: '', message } };
  }
  return { active, skipped, restricted, refusal: null };
}

/** A node's refusal with the plugin that spoke it, as index in the profile's filters. */
export interface Refusal extends Rejection {
  readonly plugin: number;
}

function runFilters(active: readonly ActiveFilter[], node: NodeInfo): Refusal | null {
  for (const { plugin, filter } of active) {
    const rejection = filter.check(node);
    if (rejection !== null)
      return {
        plugin,
        resolvable: rejection.resolvable,
        reasons: rejection.reasons,
        ...(rejection.own && { own: rejection.own }),
      };
  }
  return null;
}

const answersOf = memoizeByIdentity<readonly FilterPlugin[], NodeResultCache<Refusal | null>>(
  () => new NodeResultCache(),
);

function signatureOf(active: readonly ActiveFilter[]): string | undefined {
  let all = '';
  for (const { plugin, filter } of active) {
    if (filter.signature === undefined) return undefined;
    all += `${plugin} ${filter.signature}\n`;
  }
  return all;
}

/** `filterNode` for a round of the nodes, each with its place in the snapshot. */
export function roundOfFilters(
  plugins: readonly FilterPlugin[],
  active: readonly ActiveFilter[],
  pod: PodInfo,
  { nodes, nominated }: Snapshot,
): (node: NodeInfo, place: number) => Refusal | null {
  if (nominated.size > 0) return (node) => filterNode(active, pod, node, nominated.get(node.name));
  return answersOf(plugins).asking(signatureOf(active), nodes.length, (node) => runFilters(active, node));
}

/** The filters as they would be with that Pod on the node as well (1), or no more (-1). */
export function changedFilters(
  active: readonly ActiveFilter[],
  other: PodInfo,
  node: NodeInfo,
  by: 1 | -1,
  areDiscarded = false,
): readonly ActiveFilter[] {
  return active.map(({ plugin, filter }) => ({
    plugin,
    filter: filter.changed?.(other, node, by, areDiscarded) ?? filter,
  }));
}

/**
 * Whether a node takes the Pod; null = it does. Room that was made for a Pod at least as important is counted as taken, and the node must do
 * without those Pods, too, since they may go elsewhere in the end.
 */
export function filterNode(
  active: readonly ActiveFilter[],
  pod: PodInfo,
  node: NodeInfo,
  nominated: readonly PodInfo[] | undefined,
): Refusal | null {
  if (nominated === undefined) return runFilters(active, node);
  const priority = priorityOf(pod.pod);
  const ahead = nominated.filter((other) => other.key !== pod.key && priorityOf(other.pod) >= priority);
  if (ahead.length > 0) {
    let filters = active;
    let fuller = node;
    for (const other of ahead) {
      fuller = withPod(fuller, other);
      filters = changedFilters(filters, other, fuller, 1);
    }
    const refusal = runFilters(filters, fuller);
    if (refusal !== null) return refusal;
  }
  return runFilters(active, node);
}
