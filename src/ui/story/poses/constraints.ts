/** Which labels and Pods a Pod's scheduling constraints refer to, so that the scene can show them on the nodes. */
import { formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ScenePod } from './node-usage.ts';
import { shortLabels } from './names.ts';

const HOSTNAME = 'kubernetes.io/hostname';

function podTermsOf({ spec: { affinity, topologySpreadConstraints = [] } }: Pod) {
  return [
    ...topologySpreadConstraints,
    ...[affinity?.podAffinity, affinity?.podAntiAffinity].flatMap((rules) => [
      ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => term.podAffinityTerm),
    ]),
  ];
}

/** The node labels that the Pod selects, prefers or spreads by. A node's own name is shown anyway. */
export function labelKeysOf(pod: Pod): readonly string[] {
  const { nodeSelector = {}, affinity: { nodeAffinity = {} } = {} } = pod.spec;
  const terms = [
    ...(nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []),
    ...(nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ preference }) => preference,
    ),
  ];
  const keys = [
    ...Object.keys(nodeSelector),
    ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
    ...podTermsOf(pod).map(({ topologyKey }) => topologyKey),
  ];
  return [...new Set(keys)].filter((key) => key !== HOSTNAME);
}

/** `zone` for `topology.kubernetes.io/zone`. Only the well-known keys of nodes lose their prefix without an ellipsis. */
export const shortLabelKey = (key: string): string =>
  shortLabels(key.replace(/^(?:(?:topology|node|node-role)\.)?kubernetes\.io\//, ''));

export const hostPortsOf = ({ spec }: Pod): readonly number[] =>
  spec.containers.flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => (hostPort ? [hostPort] : [])));

/** What the Pods of a node mean to the subject: `2 × app=web`, or `hostPort 80`. */
export function podFactsOf(subject: ScenePod, pods: readonly ScenePod[]): readonly string[] {
  const others = pods.filter(({ key }) => key !== subject.key);
  const neighbours = others.filter(({ app }) => app.namespace === subject.app.namespace);
  const matches = podTermsOf(subject.object).flatMap((term) => {
    const { labelSelector } = term;
    // Topology spread does not count terminating Pods, but affinity does.
    const { length } = neighbours.filter(
      ({ object, isTerminating }) =>
        !(isTerminating && 'maxSkew' in term) && matchesLabelSelector(labelSelector, object.metadata.labels),
    );
    return length === 0 ? [] : [`${length > 1 ? `${length} × ` : ''}${formatLabelSelector(labelSelector)}`];
  });
  const taken = new Set(others.flatMap(({ object }) => hostPortsOf(object)));
  const ports = hostPortsOf(subject.object).flatMap((port) => (taken.has(port) ? [`hostPort ${port}`] : []));
  return [...new Set([...matches, ...ports])];
}

/** Whether a Pod attracts, repels or competes with the subject. Replicas of one app are spread by default. */
export function relevanceTo(subject: ScenePod): (pod: ScenePod) => boolean {
  const terms = podTermsOf(subject.object);
  const ports = hostPortsOf(subject.object);
  return ({ app, object }) =>
    app.id === subject.app.id ||
    (app.namespace === subject.app.namespace &&
      terms.some(({ labelSelector }) => matchesLabelSelector(labelSelector, object.metadata.labels))) ||
    (ports.length > 0 && hostPortsOf(object).some((port) => ports.includes(port)));
}
