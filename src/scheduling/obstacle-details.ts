/**
 * Breaks a plugin's rejection down into the taints, terms or claims behind it. Where a plugin stops at its first
 * objection, it is asked again about copies of the Pod that have one rule each.
 */
import { groupBy } from '../base/collections/group-by.ts';
import { lookupTable } from '../base/lookup.ts';
import { selectorText } from '../kube/notation/labels.ts';
import { hostPortsConflict } from '../kube/pods/host-ports.ts';
import { claimNamesOf } from '../kube/pods/volumes.ts';
import type { Node } from '../kube/types/node.ts';
import { podKeyOf } from './cluster.ts';
import type { ObstacleDetail } from './explanation.ts';
import { type AffinityTerm, type AffinityTerms, NO_TERMS, termMatches } from './framework/affinity-terms.ts';
import { filterNode } from './framework/filtering.ts';
import type { FilterPlugin, NodeFilter, Snapshot } from './framework/framework.ts';
import { labelOf, type NodeInfo, withPod } from './framework/node-info.ts';
import { fitsRequest } from './framework/plugins/node-resources-fit.ts';
import type { SpreadFilter } from './framework/plugins/pod-topology-spread.ts';
import { isDoNotScheduleTaint, untolerated } from './framework/plugins/tolerations.ts';
import { type PodInfo, priorityOf } from './framework/pod-info.ts';
import { requirementText, unmetAffinity, unmetSelector } from './node-requirements.ts';
import { CORDON_TAINT } from './nodes.ts';

export interface Question {
  readonly plugin: FilterPlugin;
  readonly pod: PodInfo;
  readonly snapshot: Snapshot;
}

export type Detail = ObstacleDetail & { readonly reason?: string };
export type Describe = (node: NodeInfo, reasons: readonly string[]) => readonly Detail[];

/** Runs one plugin's PreFilter, and returns its Filter: the reasons against a node, or undefined if it fits. */
export function ask({ plugin, pod, snapshot }: Question): (node: NodeInfo) => readonly string[] | undefined {
  const filter = plugin.prepare(pod, snapshot);
  if (filter === null) return () => undefined;
  if ('refused' in filter) return () => [filter.refused];
  const active = [{ plugin: 0, filter }];
  return (node) => filterNode(active, pod, node, snapshot.nominated.get(node.name))?.reasons;
}

/** The Pods for which preemption has reserved room on the node. */
const nomineesOn = (node: NodeInfo, { pod, snapshot }: Question): readonly PodInfo[] =>
  (snapshot.nominated.get(node.name) ?? []).filter(
    (other) => other.key !== pod.key && priorityOf(other.pod) >= priorityOf(pod.pod),
  );

const withNominees = (node: NodeInfo, question: Question): NodeInfo =>
  nomineesOn(node, question).reduce(withPod, node);

function resources(question: Question): Describe {
  return (node, reasons) =>
    fitsRequest(question.pod, withNominees(node, question))
      .filter(({ reason }) => reasons.includes(reason))
      .map(({ resource, reason, requested, used, capacity }) => ({
        kind: 'resource',
        resource,
        reason,
        requested,
        free: Math.max(0, capacity - used),
      }));
}

function taints({ pod: { pod } }: Question): Describe {
  return ({ node, isUnschedulable }) =>
    (node?.spec.taints ?? [])
      .filter((taint) => untolerated([taint], pod.spec.tolerations ?? [], isDoNotScheduleTaint))
      .map((taint) =>
        isUnschedulable && taint.key === CORDON_TAINT ? { kind: 'cordon' } : { kind: 'taint', taint },
      );
}

function selectors({ pod: { pod } }: Question): Describe {
  return ({ node }) => {
    const unmet = [...unmetSelector(pod.spec, node as Node), ...unmetAffinity(pod.spec, node as Node)];
    return unmet.length === 0 ? [] : [{ kind: 'selector', missing: unmet.map(requirementText) }];
  };
}

function hostPorts(question: Question): Describe {
  return (node) =>
    question.pod.hostPorts.flatMap((wanted) => {
      const holders = withNominees(node, question).pods.filter((other) =>
        other.hostPorts.some((used) => hostPortsConflict(wanted, used)),
      );
      return holders.length === 0
        ? []
        : { kind: 'host-port', port: Number(wanted.split('/')[2]), pods: holders.map(podKeyOf) };
    });
}

function volumes(question: Question): Describe {
  const { pod } = question.pod;
  const each = (pod.spec.volumes ?? []).map((volume) => {
    const copy = { ...pod, spec: { ...pod.spec, volumes: [volume] } };
    const filter = question.plugin.prepare({ ...question.pod, pod: copy }, question.snapshot);
    return {
      isPreFilter: filter !== null && 'refused' in filter,
      claim: claimNamesOf(copy)[0]?.name ?? volume.name,
      check: ask({ ...question, pod: { ...question.pod, pod: copy } }),
    };
  });
  return (node) => {
    const alone = each.flatMap(({ claim, check, isPreFilter }) =>
      (check(node) ?? []).map((reason): Detail => ({ kind: 'volume', claim, reason, isPreFilter })),
    );
    // Claims can also fail only together, as when they compete for one volume.
    return alone.length > 0 ? alone : claimNamesOf(pod).map(({ name }) => ({ kind: 'volume', claim: name }));
  };
}

function spread(question: Question): Describe {
  const prepared = question.plugin.prepare(question.pod, question.snapshot) as NodeFilter;
  return (node) => {
    const filter = nomineesOn(node, question).reduce(
      (one, other) => one.changed?.(other, node, 1) ?? one,
      prepared,
    ) as SpreadFilter;
    return filter.constraints.flatMap(({ topologyKey }, i) =>
      (filter.checkConstraint(i, node)?.reasons ?? []).map(
        (reason): Detail => ({
          kind: 'spread',
          topologyKey,
          domain: labelOf(node, topologyKey) ?? null,
          reason,
        }),
      ),
    );
  };
}

const termFields = ({ selector, topologyKey }: AffinityTerm) => ({
  selector: selectorText(selector),
  topologyKey,
});

/** For a node, the Pods in its domains that conflict with the Pod, by anti-affinity term. */
function conflicts(question: Question, isTheirs: boolean): (node: NodeInfo) => readonly Detail[] {
  const { pod, snapshot } = question;
  const found: { term: AffinityTerm; domain: string; key: string }[] = [];
  for (const node of snapshot.nodes)
    for (const other of withNominees(node, question).pods) {
      const [holder, target] = isTheirs ? [other, pod.pod] : [pod, other.pod];
      for (const term of holder.terms.requiredAnti) {
        const domain = labelOf(node, term.topologyKey);
        const namespace = snapshot.listers.namespaces.get(target.metadata.namespace ?? '');
        if (domain !== undefined && termMatches(term, target, namespace?.metadata.labels))
          found.push({ term, domain, key: podKeyOf(other) });
      }
    }
  const rules = [
    ...groupBy(found, ({ term }) => `${term.topologyKey} ${selectorText(term.selector)}`).values(),
  ].map((group) => ({
    fields: termFields(group[0]?.term as AffinityTerm),
    byDomain: new Map<string | undefined, string[]>(
      [...groupBy(group, ({ domain }) => domain)].map(([domain, pods]) => [
        domain,
        pods.map(({ key }) => key),
      ]),
    ),
  }));
  return (node) =>
    rules.flatMap(({ fields, byDomain }) => {
      const pods = byDomain.get(labelOf(node, fields.topologyKey));
      return pods === undefined ? [] : { kind: 'anti-affinity', ...fields, pods, isTheirs };
    });
}

function podAffinity(question: Question): Describe {
  const { required, requiredAnti } = question.pod.terms;
  const askAbout = (terms: Partial<AffinityTerms>) =>
    ask({ ...question, pod: { ...question.pod, terms: { ...NO_TERMS, ...terms } } });
  const checkTheirs = askAbout({});
  const checkAnti = required.length === 0 ? undefined : askAbout({ requiredAnti });
  const [theirs, own] = [conflicts(question, true), conflicts(question, false)];
  const wanted = required.map((term): Detail => ({ kind: 'affinity', ...termFields(term) }));
  return (node, [reason]) => {
    const [antiReason, theirReason] = [checkAnti ? checkAnti(node)?.[0] : reason, checkTheirs(node)?.[0]];
    return [
      // Affinity is checked first, and one Pod must match all of its terms.
      ...(reason === antiReason ? [] : wanted),
      ...(antiReason === theirReason ? [] : own(node).map((one) => ({ ...one, reason: antiReason }))),
      ...(theirReason === undefined ? [] : theirs(node).map((one) => ({ ...one, reason: theirReason }))),
    ];
  };
}

/** By plugin. They are only called for nodes that the plugin has rejected. */
export const DESCRIBERS: Readonly<Record<string, (question: Question) => Describe>> = lookupTable({
  NodeUnschedulable: (): Describe => () => [{ kind: 'cordon' }],
  TaintToleration: taints,
  NodeAffinity: selectors,
  NodePorts: hostPorts,
  NodeResourcesFit: resources,
  VolumeRestrictions: volumes,
  NodeVolumeLimits: volumes,
  VolumeBinding: volumes,
  VolumeZone: volumes,
  PodTopologySpread: spread,
  InterPodAffinity: podAffinity,
});
