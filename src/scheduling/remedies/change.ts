import type { Node } from '../../kube/types/node.ts';
import type { PodSpec } from '../../kube/types/pod.ts';
import type { Text } from '../../protocol/text.ts';
import type { PriorityClass } from '../draft.ts';
import type { Claim } from '../framework/plugins/storage.ts';

/** How much each kind of change gives up. */
export const COSTS = {
  gates: 10,
  scheduler: 10,
  uncordon: 10,
  'max-unavailable': 10,
  'honor-taints': 10,
  'correct-selector': 10,
  namespaces: 10,
  preempt: 10,
  'create-claim': 10,
  request: 11,
  'min-domains': 12,
  'prefer-spread': 12,
  tolerate: 13,
  'drop-selector': 13.5,
  'prefer-nodes': 13.5,
  'prefer-affinity': 14,
  'prefer-anti-affinity': 14,
  label: 14,
  'add-node': 15,
  untaint: 16,
  'host-port': 17,
  'drop-request': 18,
  priority: 19,
} as const;

export interface Change {
  readonly kind: keyof typeof COSTS;
  readonly title: Text;
  readonly field: string;
  /** Among changes of one kind, the taint, label or resource. A later change of the same subject replaces this one. */
  readonly subject: string;
  readonly extraCost?: number;
  /** Applied to the Pod for the trial, and to its template for the command. */
  readonly edit?: (spec: PodSpec) => PodSpec;
  /** The command is `kubectl VERB NAMES ARGS`. */
  readonly nodes?: {
    readonly names: readonly string[];
    readonly verb: string;
    readonly args: readonly string[];
    readonly edit: (node: Node) => Node;
  };
  readonly maxUnavailable?: number;
  /** It is created unless it has a UID. */
  readonly priorityClass?: PriorityClass;
  readonly newNode?: Node;
  readonly newClaim?: Claim;
  readonly opensControlPlane?: boolean;
}

/** Changes that are made together. */
export type Plan = readonly Change[];

export const slotOf = ({ kind, subject }: Pick<Change, 'kind' | 'subject'>): string => `${kind} ${subject}`;

export const editsPod = (plan: Plan): boolean => plan.some(({ edit }) => edit !== undefined);

export const editedSpec = (plan: Plan, spec: PodSpec): PodSpec =>
  plan.reduce((result, { edit }) => edit?.(result) ?? result, spec);

export const settingOf = <F extends keyof Change>(plan: Plan, field: F): Change[F] | undefined =>
  plan.findLast((change) => change[field] !== undefined)?.[field];
