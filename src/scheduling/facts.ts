/** Facts that decide why a Pod fits nowhere, but that no single obstacle shows. */
import { closestName, editDistance } from '../base/edit-distance.ts';
import { matchesLabels, selectorText } from '../kube/notation/labels.ts';
import { isRollingUpdate, replicasOf } from '../kube/pods/rolling-update.ts';
import type { Pod } from '../kube/types/pod.ts';
import { extensionOf, EXTENSIONS_NAMESPACE } from '../protocol/addons/extensions.ts';
import type { Text } from '../protocol/text.ts';
import { canBePlaced, fill } from './capacity.ts';
import { infoOf, type SchedulingCluster, withoutPods } from './cluster.ts';
import type { NodeObstacles, SpreadCounts } from './explanation.ts';
import { termMatches } from './framework/affinity-terms.ts';
import { ofKind, spreadOf } from './obstacles.ts';
import { activeDeploymentOf, hasSameController, replicasAround } from './owners.ts';
import { isOvercommittable, parseAmount, requestSourceOf } from './requests.ts';
import { text } from './texts.ts';

/** All new replicas would fit if the old ones were gone. */
export function isOnlySurgeBlocked(cluster: SchedulingCluster, pod: Pod): boolean {
  const deployment = activeDeploymentOf(cluster.objects, pod);
  if (deployment === undefined || !isRollingUpdate(deployment)) return false;
  const bound = replicasAround(cluster.objects, pod).filter(({ spec }) => spec.nodeName);
  const old = bound.filter((other) => !hasSameController(other, pod));
  const missing = Math.max(1, replicasOf(deployment) - (bound.length - old.length));
  return old.length > 0 && fill(withoutPods(cluster, old), pod, missing).placed === missing;
}

export const isBarredFromPreempting = (cluster: SchedulingCluster, pod: Pod): boolean =>
  pod.spec.preemptionPolicy === 'Never' &&
  canBePlaced(cluster, { ...pod, spec: { ...pod.spec, preemptionPolicy: 'PreemptLowerPriority' } });

/** Set if the Pods that the affinity asks for run only in namespaces that it does not search. */
export function affinityTargetElsewhere(
  { snapshot }: SchedulingCluster,
  pod: Pod,
): { readonly selector: string; readonly namespace: string } | undefined {
  for (const term of infoOf(pod).terms.required) {
    const targets = snapshot.nodes.flatMap(({ pods }) =>
      pods.map((one) => one.pod).filter(({ metadata }) => matchesLabels(term.selector, metadata.labels)),
    );
    const isFound = targets.some((one) =>
      termMatches(term, one, snapshot.listers.namespaces.get(one.metadata.namespace ?? '')?.metadata.labels),
    );
    const namespace = targets[0]?.metadata.namespace;
    if (!isFound && namespace !== undefined) return { selector: selectorText(term.selector), namespace };
  }
  return undefined;
}

/** A domain that holds the global minimum down, although taints keep the Pod off all its nodes. */
export function taintedDomainIn(
  { domains, fewest }: SpreadCounts,
  nodes: readonly NodeObstacles[],
): string | undefined {
  const tainted = new Set(
    nodes
      .filter(({ obstacles }) => obstacles.some(({ kind }) => kind === 'taint' || kind === 'cordon'))
      .map(({ name }) => name),
  );
  const emptiest = domains.filter(({ isCounted, count }) => isCounted && count === fewest);
  return emptiest.every((domain) => domain.nodes.every((name) => tainted.has(name)))
    ? emptiest[0]?.name
    : undefined;
}

function spreadNotes(counts: SpreadCounts, nodes: readonly NodeObstacles[]): readonly Text[] {
  const { topologyKey, minDomains, domains } = counts;
  const isViolated = nodes.some((node) =>
    ofKind('spread', node).some((one) => one.topologyKey === topologyKey && one.domain !== null),
  );
  if (!isViolated) return [];
  if (domains.filter(({ isCounted }) => isCounted).length < minDomains)
    return [text('note.min-domains', { minDomains })];
  const domain = taintedDomainIn(counts, nodes);
  return domain === undefined ? [] : [text('note.tainted-domain', { domain })];
}

function requestNotes({ objects }: SchedulingCluster, pod: Pod, resource: string): readonly Text[] {
  const { origin, value, container } = requestSourceOf(objects, pod, resource);
  const overhead = pod.spec.overhead?.[resource];
  const isPlain =
    origin === 'request' ||
    origin === 'overhead' ||
    (origin.endsWith('limit') && !isOvercommittable(resource));
  return [
    ...(isPlain ? [] : [text(`note.request.${origin}`, { resource, value, container })]),
    ...(overhead === undefined ? [] : [text('note.request.overhead', { resource, value: overhead })]),
  ];
}

/** "At most 0 left" reads as if the devices were busy, also if there are none. */
function offerNotes(resource: string, nodes: readonly NodeObstacles[]): readonly Text[] {
  if (!resource.includes('/')) return [];
  const offered = new Set(
    nodes.flatMap(({ node }) =>
      Object.entries(node.status?.allocatable ?? {}).flatMap(([name, amount]) =>
        parseAmount(name, amount) > 0 ? name : [],
      ),
    ),
  );
  if (offered.has(resource)) return [];
  // Another vendor's or another model's name is a few letters away too.
  const closest = closestName(resource, offered);
  const isTypo = closest !== undefined && editDistance(resource, closest) <= 2;
  return [
    isTypo
      ? text('note.not-offered.misspelt', { resource, closest })
      : text('note.not-offered', { resource }),
  ];
}

/** Of a node that would take the Pod if it allowed more. */
function podLimitNotes(nodes: readonly NodeObstacles[]): readonly Text[] {
  const full = nodes.find(({ obstacles }) =>
    obstacles.every((one) => one.kind === 'resource' && one.resource === 'pods'),
  );
  if (full === undefined) return [];
  return [
    text('note.pod-limit', {
      node: full.name,
      count: parseAmount('pods', full.node.status?.allocatable?.['pods']),
    }),
  ];
}

/** Most important first. */
export function notesOn(
  cluster: SchedulingCluster,
  pod: Pod,
  nodes: readonly NodeObstacles[],
): readonly Text[] {
  const hasPlugins = cluster.objects
    .list('configmaps', EXTENSIONS_NAMESPACE)
    .some(({ object }) => extensionOf(object)?.kind === 'plugin');
  const caveats = [
    ...(hasPlugins ? [text('note.user-plugins')] : []),
    ...(pod.spec['resourceClaims'] ? [text('note.resource-claims')] : []),
  ];
  if (nodes.some(({ obstacles }) => obstacles.length === 0)) return caveats;
  const elsewhere =
    nodes.some((node) => ofKind('affinity', node).length > 0) && affinityTargetElsewhere(cluster, pod);
  const lacking = new Set(nodes.flatMap((node) => ofKind('resource', node).map(({ resource }) => resource)));
  return [
    ...(isOnlySurgeBlocked(cluster, pod) ? [text('note.surge')] : []),
    ...(isBarredFromPreempting(cluster, pod) ? [text('note.no-preemption')] : []),
    ...(elsewhere ? [text('note.other-namespace', elsewhere)] : []),
    ...spreadOf(cluster, pod).flatMap((counts) => spreadNotes(counts, nodes)),
    ...[...lacking].flatMap((resource) => offerNotes(resource, nodes)),
    ...podLimitNotes(nodes),
    ...[...lacking].flatMap((resource) => requestNotes(cluster, pod, resource)),
    ...caveats,
  ];
}
