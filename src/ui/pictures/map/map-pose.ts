/** What the map shows, as plain data with translated text and no sizes. */
import type { Cited, Evidence } from '../../../protocol/evidence.ts';
import type { Target } from '../../diagram/frame.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';

/** A fixed place on the map. `front` and `back` are the two Pod slots of the open node. */
export type StationId =
  | 'dashboard'
  | 'kubectl'
  | 'karmada'
  | 'load-balancer'
  | 'etcd'
  | 'apiserver'
  | 'controller-manager'
  | 'scheduler'
  | 'kubelet'
  | 'runtime'
  | 'kube-proxy'
  | 'kernel'
  | 'front'
  | 'back'
  | 'prometheus'
  | 'metrics-server'
  | 'filebeat'
  | 'logstash'
  | 'elasticsearch'
  | 'kibana'
  | 'ingress'
  | 'coredns'
  | 'cloud-load-balancer'
  | 'users';

export type Purpose = 'api' | 'storage' | 'traffic' | 'metrics' | 'logs' | 'system';

export interface Station {
  readonly title: string;
  /** What it does, or a Pod's status. */
  readonly role: string;
  readonly target: Target;
  /** Where an add-on runs. */
  readonly tag?: string | undefined;
  /** A Pod's app colour. */
  readonly colour?: string | undefined;
  /** A Pod that is not ready, or a client that has no way into this cluster. */
  readonly isDashed?: boolean | undefined;
  readonly fault?: string | undefined;
  /** Its Pods. */
  readonly evidence?: Evidence | undefined;
}

/** Something too small for a station: a replica, an etcd member, or anything on a folded node. */
export interface Chip extends Cited {
  readonly title: string;
  readonly target: Target;
  readonly icon?: IconName | undefined;
  readonly purpose?: Purpose | undefined;
  readonly colour?: string | undefined;
  /** It is lit when this station is. */
  readonly station?: StationId | undefined;
  readonly isLeader?: boolean | undefined;
  readonly isDown?: boolean | undefined;
  /** Pods that have not started. */
  readonly isDashed?: boolean | undefined;
}

export interface MemberChip extends Chip {
  /** The leader's latest message to it. */
  readonly raftEvidence: Evidence | undefined;
}

/** By the ID of a line. One without evidence is idle, and has no arrowhead. */
type LineEvidence = Readonly<Record<string, Evidence | undefined>>;

export interface MapNode {
  readonly name: string;
  readonly target: Target;
  readonly note: Note | undefined;
  /** What is left of its grace period, while its kubelet is silent. */
  readonly graceShare?: number | undefined;
  readonly pods: readonly Cited[];
  /** For its branches of the lines that every node has. */
  readonly lineEvidence: LineEvidence;
  readonly agents: readonly Chip[];
  readonly addOns: readonly Chip[];
  /** One for each app. On the open node, only those without a slot. */
  readonly apps: readonly Chip[];
}

export interface Stop {
  readonly number?: string | undefined;
  /** What its number cites. */
  readonly numberEvidence?: Evidence | undefined;
  readonly action?: string | undefined;
  readonly colour?: string | undefined;
  /** The progress of the motion at which it lights up. */
  readonly cue?: number | undefined;
}

export interface LitLine extends Cited {
  readonly id: string;
  readonly colour?: string | undefined;
  /** What a lesson calls it. */
  readonly subject?: string | undefined;
  /** The part of the motion in which it is drawn. */
  readonly span?: readonly [from: number, to: number] | undefined;
  /** The response that has come back along it. */
  readonly response?: Pick<LitLine, 'colour' | 'span' | 'evidence'> | undefined;
}

export interface Sheet extends Cited {
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  readonly fields: readonly (readonly [name: string, value: string])[];
  /** Its replicas, and how many of them exist. */
  readonly slots?: { readonly count: number; readonly filled: number };
}

/** What travels along a layer's path. At rest, the corner holds the key. */
export type Corner =
  | { readonly kind: 'key' | 'none' | 'federation' }
  | { readonly kind: 'record'; readonly sheet: Sheet }
  | {
      readonly kind: 'facts';
      readonly rows: readonly (readonly [number: string, name: string, value: string, evidence: Evidence])[];
    }
  | Series
  | Listing;

export interface Series extends Cited {
  readonly kind: 'series';
  readonly app: string;
  readonly name: string;
  readonly samples: readonly (readonly [time: string, value: number])[];
}

export interface Field {
  /** It is shown as it is, unless it has the text `map.field.<name>`. */
  readonly name: string;
  readonly value: string;
  readonly colour?: string | undefined;
  /** The latest stop has added it. */
  readonly isNew?: boolean | undefined;
}

/** Named values, such as those that a stage adds to a log line. */
export interface Listing extends Cited {
  readonly kind: 'listing';
  /** Its text is `map.listing.<title>`. */
  readonly title: string;
  readonly params?: Readonly<Record<string, string | number>>;
  readonly icon: IconName;
  readonly text?: string | undefined;
  /** It is large, and beside the log pipeline instead of in the corner. */
  readonly isBeside?: boolean | undefined;
  /** There is room for three, or for two below a text. */
  readonly fields: readonly Field[];
}

/** Whatever a light leaves out is dimmed. */
export interface Light {
  readonly colour: string;
  /** By station, or by the ID of a chip or a node. */
  readonly stops: Readonly<Record<string, Stop>>;
  readonly lines: readonly LitLine[];
  readonly cargo?: 'record' | 'packet' | undefined;
  /** A line that every node has is lit to the folded nodes too. */
  readonly hasBranches?: boolean | undefined;
  /** It says how many lines are left out. */
  readonly remark?: string | undefined;
}

export interface MapPose {
  readonly planeTitle: string;
  readonly stations: Partial<Readonly<Record<StationId, Station>>>;
  readonly members: readonly MemberChip[];
  readonly replicas: readonly Chip[];
  /** The first one is open. */
  readonly nodes: readonly MapNode[];
  /** The kubelets of all nodes, starting with those of `nodes`, and what stands for the nodes that are not drawn. */
  readonly allNodes: { readonly kubelets: readonly Cited[]; readonly target: Target };
  readonly lineEvidence: LineEvidence;
  /** Lines between Pods are drawn at rest only if the cluster has used them. */
  readonly usedLines: readonly string[];
  readonly light: Light | undefined;
  readonly corner: Corner;
  /** Records that wait because of a fault, or that the tour is about. They take the place of etcd's members. */
  readonly waiting?: readonly Sheet[] | undefined;
  /** The station or chip that has a halo, and from which the next picture unfolds. */
  readonly subject?: string | undefined;
  /** Whether the map leaves room for the subject's card. */
  readonly hasCard?: boolean | undefined;
  /** Stations that are not built yet, but already have their names. */
  readonly awaited?: readonly StationId[] | undefined;
  /** While the map is built up, only these stations are drawn. */
  readonly built?: readonly StationId[] | undefined;
}
