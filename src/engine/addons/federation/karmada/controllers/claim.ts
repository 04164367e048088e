/** Which policy has claimed a template: it says so itself, and so does its binding. Models pkg/detector claim.go and compare.go. */
import type { KubeObject, ObjectMeta } from '../../../../../kube/json/value.ts';
import {
  CLUSTER_POLICY_FINALIZER,
  CLUSTER_POLICY_ID,
  CLUSTER_POLICY_NAME,
  POLICY_FINALIZER,
  POLICY_ID,
  POLICY_NAME,
  POLICY_NAMESPACE,
} from '../names.ts';
import { CLUSTER_POLICIES, type ResourceRef, POLICIES } from '../resources.ts';
import { selectorPriority, MISMATCH } from '../selectors.ts';
import type { PropagationPolicy } from '../types.ts';

/** Policies of a namespace, or of the whole cluster. */
export interface PolicyScope {
  readonly place: ResourceRef;
  readonly idLabel: string;
  readonly finalizer: string;
  /** Annotations that name a policy. */
  readonly namesOf: (policy: ObjectMeta) => Readonly<Record<string, string>>;
  /** How Events call it. */
  readonly title: (policy: ObjectMeta) => string;
}

export const OF_NAMESPACE: PolicyScope = {
  place: POLICIES,
  idLabel: POLICY_ID,
  finalizer: POLICY_FINALIZER,
  namesOf: ({ name = '', namespace = '' }) => ({ [POLICY_NAMESPACE]: namespace, [POLICY_NAME]: name }),
  title: ({ name, namespace }) => `policy(${namespace}/${name})`,
};

export const OF_CLUSTER: PolicyScope = {
  place: CLUSTER_POLICIES,
  idLabel: CLUSTER_POLICY_ID,
  finalizer: CLUSTER_POLICY_FINALIZER,
  namesOf: ({ name = '' }) => ({ [CLUSTER_POLICY_NAME]: name }),
  title: ({ name }) => `cluster policy(${name})`,
};

export const SCOPES: readonly PolicyScope[] = [OF_NAMESPACE, OF_CLUSTER];

export const idOfPolicy = (scope: PolicyScope, { metadata }: KubeObject): string | undefined =>
  metadata.labels?.[scope.idLabel];

/** The key of the policy that a template or binding says it belongs to, and its id; null when it belongs to none of this scope. */
export function claimOf(
  scope: PolicyScope,
  { metadata: { labels, annotations } }: KubeObject,
): { readonly id: string; readonly key: string } | null {
  const id = labels?.[scope.idLabel];
  const [first, second] = Object.keys(scope.namesOf({})).map((name) => annotations?.[name]);
  if (!id || !first) return null;
  return { id, key: second === undefined ? first : `${first}/${second}` };
}

/** What a merge patch has to say so that an object belongs to a policy no more. */
export const unclaimed = (scope: PolicyScope): object => ({
  metadata: {
    labels: { [scope.idLabel]: null },
    annotations: Object.fromEntries(Object.keys(scope.namesOf({})).map((name) => [name, null])),
  },
});

/** The policy that gets a template nobody has claimed: by priority, then by how exactly it means it, then by name. */
export function bestPolicy(
  template: KubeObject,
  policies: Iterable<PropagationPolicy>,
): PropagationPolicy | undefined {
  let best: PropagationPolicy | undefined;
  let bestRank: readonly [number, number] = [0, 0];
  for (const policy of policies) {
    const { priority = 0, resourceSelectors } = policy.spec;
    const exact = policy.metadata.deletionTimestamp
      ? MISMATCH
      : selectorPriority(template, resourceSelectors);
    if (exact === MISMATCH) continue;
    const isBetter =
      best === undefined ||
      priority > bestRank[0] ||
      (priority === bestRank[0] &&
        (exact > bestRank[1] ||
          (exact === bestRank[1] && (policy.metadata.name ?? '') < (best.metadata.name ?? ''))));
    if (!isBetter) continue;
    best = policy;
    bestRank = [priority, exact];
  }
  return best;
}
