import type { KubeObject } from '../json/value.ts';

/** Whom a FlowSchema means: a user, a group or a service account, `*` for all. */
export interface FlowSubject {
  readonly kind: string;
  readonly user?: { readonly name?: string };
  readonly group?: { readonly name?: string };
  readonly serviceAccount?: { readonly name?: string; readonly namespace?: string };
}

export interface FlowResourceRule {
  readonly verbs?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly clusterScope?: boolean;
  readonly namespaces?: readonly string[];
}

export interface FlowPathRule {
  readonly verbs?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

export interface FlowRules {
  readonly subjects?: readonly FlowSubject[];
  readonly resourceRules?: readonly FlowResourceRule[];
  readonly nonResourceRules?: readonly FlowPathRule[];
}

/** flowcontrol.apiserver.k8s.io/v1 FlowSchema: which requests go to which priority level. */
export interface FlowSchema extends KubeObject {
  readonly spec: {
    readonly matchingPrecedence?: number;
    readonly priorityLevelConfiguration?: { readonly name?: string };
    readonly distinguisherMethod?: { readonly type?: string };
    readonly rules?: readonly FlowRules[];
  };
}

interface Shares {
  readonly nominalConcurrencyShares?: number;
  readonly lendablePercent?: number;
  readonly borrowingLimitPercent?: number;
}

/** flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration. */
export interface PriorityLevel extends KubeObject {
  readonly spec: {
    readonly type?: string;
    readonly exempt?: Shares;
    readonly limited?: Shares & {
      readonly limitResponse?: {
        readonly type?: string;
        readonly queuing?: {
          readonly queues?: number;
          readonly handSize?: number;
          readonly queueLengthLimit?: number;
        };
      };
    };
  };
}
