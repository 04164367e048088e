/** Why a Pod fits on a node or not, as data. Pod keys are object keys: `pods/default/web`. */
import type { Node, Taint } from '../kube/types/node.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { Action } from '../protocol/action.ts';
import type { Text } from '../protocol/text.ts';
import type { ResourceAmounts } from '../protocol/view-state.ts';

export type ObstacleDetail =
  /** One for each resource, including `pods`. CPU is in thousandths. */
  | {
      readonly kind: 'resource';
      readonly resource: string;
      readonly requested: number;
      readonly free: number;
    }
  /** One for each taint, except the taint of a cordon. */
  | { readonly kind: 'taint'; readonly taint: Taint }
  | { readonly kind: 'cordon' }
  /** nodeSelector and node affinity: `disk=ssd`, `zone in (a,b)`. */
  | { readonly kind: 'selector'; readonly missing: readonly string[] }
  | { readonly kind: 'affinity'; readonly selector: string; readonly topologyKey: string }
  /** `isTheirs`: the rule belongs to `pods`, not to the Pod that is being placed. */
  | {
      readonly kind: 'anti-affinity';
      readonly selector: string;
      readonly topologyKey: string;
      readonly pods: readonly string[];
      readonly isTheirs: boolean;
    }
  /** `domain` is null if the node lacks the label. */
  | { readonly kind: 'spread'; readonly topologyKey: string; readonly domain: string | null }
  /** The name of the claim, or of an inline volume. `isPreFilter`: it is refused before any node is checked. */
  | { readonly kind: 'volume'; readonly claim: string; readonly isPreFilter?: boolean }
  | { readonly kind: 'host-port'; readonly port: number; readonly pods: readonly string[] }
  | { readonly kind: 'other' };

export type Obstacle = {
  readonly plugin: string;
  /** In kube-scheduler's words. */
  readonly reason: string;
  /** The kubelet checks it again on admission. */
  readonly isRechecked: boolean;
} & ObstacleDetail;

export type ObstacleOf<K extends Obstacle['kind']> = Extract<Obstacle, { readonly kind: K }>;

export interface NodeObstacles {
  readonly name: string;
  readonly node: Node;
  readonly obstacles: readonly Obstacle[];
}

export interface NodeFit extends NodeObstacles {
  readonly allocatable: ResourceAmounts;
  readonly free: ResourceAmounts;
  readonly pods: readonly {
    readonly key: string;
    readonly pod: Pod;
    readonly requests: ResourceAmounts;
    readonly priority: number;
  }[];
  /** Null if the Pod does not fit. */
  readonly score: number | null;
}

export interface SpreadCounts {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  /** The global minimum. */
  readonly fewest: number;
  readonly domains: readonly {
    readonly name: string;
    readonly count: number;
    readonly nodes: readonly string[];
    readonly isCounted: boolean;
  }[];
}

export interface Explanation {
  readonly pod: Pod;
  readonly requests: ResourceAmounts;
  readonly priority: number;
  /** Every node, by name, with every obstacle. A PreFilter refusal is an obstacle of every node. */
  readonly nodes: readonly NodeFit[];
  /** The nodes that share the highest score; empty if none fits. */
  readonly best: readonly string[];
  /** One for each DoNotSchedule constraint. */
  readonly spread: readonly SpreadCounts[];
  /** Set if no node fits and preemption would make room. */
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | null;
  /** `0/3 nodes are available: …`; empty if a node fits. */
  readonly message: string;
  /** Why no scheduler looks at the Pod. The nodes are still judged. */
  readonly held: 'gated' | 'no-scheduler' | null;
  /** Deciding facts that the obstacles do not show, most important first. Backticks mark code. */
  readonly notes: readonly Text[];
}

export interface KubectlCommand {
  readonly args: readonly string[];
  /** JSON for its standard input. */
  readonly input?: string;
  readonly outputFile?: string;
}

export interface Remedy {
  readonly id: string;
  /** `field` is the short name of what changes: `tolerations`, `requests.cpu`. */
  readonly changes: readonly { readonly kind: string; readonly title: Text; readonly field: string }[];
  readonly sideEffect: Text;
  /** A single action, so that one Undo takes it back. */
  readonly action: Action;
  /** The same, with long patches in files. */
  readonly shortAction: Action;
  /** What `action` runs, for writing it in another shell. Empty if it adds a node. */
  readonly commands: readonly KubectlCommand[];
  /** On the changed copy. `after.best` is the destination, also if the Pod gets there by preemption. */
  readonly after: Explanation;
}
