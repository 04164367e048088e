/** What a pose adds while it follows one Pod: the nodes' tracks, the scheduler's view, or the Pod's open node. */

import type { Cited, Evidence } from '../../../protocol/evidence.ts';
import type { Emphasis } from './cluster-pose.ts';
import type { Field, NodeView, Note, Place, PodState, PodView, Barrier, Standing } from './pose.ts';

/** A Pod, or several that are counted. Shares and lengths are fractions of the longest track. */
export interface TrackBlock extends Cited {
  readonly key: string;
  readonly name: string;
  readonly note: string;
  /** Empty if it cannot be selected. */
  readonly label: string;
  readonly colour: string;
  readonly share: number;
  readonly state: PodState;
  readonly emphasis: Emphasis;
}

export interface Track {
  readonly length: number;
  /** The share of one CPU, or 0 if width means nothing. */
  readonly unit: number;
  readonly blocks: readonly TrackBlock[];
  /** The share that the followed Pod needs. */
  readonly request: number;
  /** It covers only the free part: the Pods that run there stay. */
  readonly barrier?: Barrier | undefined;
  readonly barrierOpacity?: number | undefined;
}

export interface TrackedNode extends NodeView {
  readonly track: Track;
  readonly capacity: string;
  /** The Pods that request no CPU. */
  readonly unsized: readonly PodView[];
  readonly runtime: string;
  /** Beside its kubelet. */
  readonly remark: Note | undefined;
  /** The copy that its kubelet has just received. */
  readonly received: Pick<TrackBlock, 'name' | 'colour' | 'evidence'> | undefined;
  /** Set on the node that the user has guessed. */
  readonly guess: string | undefined;
}

export type DecisionStage = 'filter' | 'score' | 'choose' | 'preempt' | 'unschedulable';

export interface Switch {
  readonly id: string;
  readonly text: string;
  readonly isOn: boolean;
}

/** A node in the scheduler's cache. */
export interface Candidate {
  readonly name: string;
  readonly track: Track;
  readonly free: string;
  readonly unsized: readonly PodView[];
  /** The labels and Pods that the Pod's constraints refer to. */
  readonly facts: string;
  /** The resources that the track does not show. */
  readonly gauges: readonly { readonly name: string; readonly track: Track }[];
  /** Its tone is plain if the node was not checked. */
  readonly verdict: Note;
  readonly detail: string;
  /** The filters that it has passed, if no node was rejected. */
  readonly checks: readonly string[];
  readonly standing: Standing | undefined;
  /** The user's plugin failed to score it. */
  readonly error?: Note;
  readonly barrier: Barrier | undefined;
  /** One for each plugin, once the node has been scored. */
  readonly points: readonly { readonly value: number; readonly text: string }[];
  readonly victims: readonly TrackBlock[];
  readonly isChosen: boolean;
  readonly switches: readonly Switch[];
}

export interface DecisionView extends Cited {
  readonly title: string;
  /** The stages that have been reached, and those among them that this step plays. */
  readonly stages: readonly DecisionStage[];
  readonly plays: readonly DecisionStage[];
  readonly candidates: readonly Candidate[];
  readonly plugins: readonly { readonly meaning: string; readonly name: string; readonly isOwn: boolean }[];
  readonly footnote: string;
  /** The chosen node, or why there is none. */
  readonly result: Note | undefined;
  /** Why the guessed node won or lost. */
  readonly feedback: string;
  readonly slider:
    | { readonly share: number; readonly maxInMilliCpu: number; readonly text: string }
    | undefined;
  readonly words: { readonly nodes: string; readonly feasible: string; readonly unsized: string };
}

export interface RuntimeView extends Cited {
  readonly action: 'sandbox' | 'pull' | 'start' | 'stop' | 'probe';
  readonly hasFailed: boolean;
  /** The kubelet's calls so far. The last one is the step's. */
  readonly calls: readonly Note[];
  readonly sandbox: Field;
  /** Set if the sandbox has no address of its own, but that of this Node. */
  readonly host?: Evidence | undefined;
  /** What the pause container is for. */
  readonly pause: string;
  /** Set if the kubelet will repeat the call. */
  readonly retry?: string | undefined;
  /** One without a name is an empty slot. */
  readonly containers: readonly {
    readonly name: string;
    readonly state: PodState;
    readonly note: string;
    readonly isSubject: boolean;
    readonly limits?: string;
  }[];
  readonly image:
    | { readonly name: string; readonly wholeName: string; readonly note: string; readonly registry: string }
    | undefined;
}

/** Where a new Pod's record is: at its sender, in front of the gates, past them, or in etcd. */
export const STOPS = ['sender', 'entrance', 'exit', 'etcd'] as const;
export type Stop = (typeof STOPS)[number];

export interface Draft extends Cited {
  readonly place: Place;
  readonly from: Stop;
  readonly to: Stop;
}

export interface CloseUp {
  readonly pod: Cited & {
    readonly key: string;
    readonly kind: string;
    readonly name: string;
    readonly fullName: string;
    readonly app: string;
    readonly colour: string;
  };
  readonly nodes: readonly TrackedNode[];
  readonly command: string;
  readonly draft: Draft | undefined;
  /** The scheduler's queue holds a copy of the record. */
  readonly isQueued: boolean;
  readonly notes: Readonly<Partial<Record<'etcd' | 'apiserver' | 'scheduler' | 'kubelet', Note>>>;
  readonly decision: DecisionView | undefined;
  readonly runtime: RuntimeView | undefined;
  readonly words: Readonly<Record<'plane' | 'queue' | 'cpu' | 'request', string>>;
}

/** More nodes are a funnel, whose tracks always show CPU. */
export const CANDIDATE_ROWS_MAX = 3;
