/** A motion is a fact from the trace. Its caption, its trails and what it opens all come from one function of it. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Caption } from '../../../protocol/cited-text.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Reason } from '../../../protocol/reason.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import type { SchedulingChanges } from '../../../protocol/what-if.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import type { CloseUp, DecisionStage } from '../../shapes/poses/close-up-pose.ts';
import type {
  Component,
  Field,
  NodeView,
  Passage,
  PodInside,
  RaftLogs,
  Trail,
} from '../../shapes/poses/pose.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { ChapterName } from '../texts.ts';
import type { NodeWork } from './node-work.ts';

export interface Attempt {
  readonly scheduler: PartId;
  readonly decision: Decision;
  /** After a preemption, the scheduler tries the nominated node first, and checks no other if it fits. */
  readonly isNominated: boolean;
}

export interface Deciding extends Attempt {
  /** Empty for What if, which shows the whole decision at once. */
  readonly plays: readonly DecisionStage[];
}

export interface UserInput {
  /** A node's name. */
  readonly guess?: string;
  /** The user's changes, and the scheduler's latest answer. */
  readonly whatIf?: { readonly changes: SchedulingChanges; readonly decision: Decision | null };
}

/** The Pod of a close-up. */
export interface Followed
  extends UserInput,
    Partial<Pick<CloseUp, 'draft' | 'command' | 'isQueued' | 'notes' | 'runtime'>> {
  readonly pod: Pod;
  readonly deciding?: Deciding;
  /** What the user typed, which its new record shows first. */
  readonly typedFields?: readonly Field[];
  /** Its kubelet has not heard of it yet. */
  readonly isUndelivered?: boolean;
  /** Each kubelet says what it watches. */
  readonly showsWatches?: boolean;
}

/** What a motion draws. */
export interface Staging {
  /** The keys of the records that it is about. Their owners and dependents are drawn with them. */
  readonly subjects: readonly string[];
  /** Further records that must not fold away. */
  readonly sources?: readonly string[];
  readonly trails?: readonly Trail[];
  /** By key. They replace the fields that a record usually shows. */
  readonly fields?: ReadonlyMap<string, readonly Field[]>;
  /** What the other records show: their Pod template, or what they select and refer to. `kinds` leaves them out. */
  readonly aspect?: 'template' | 'relations' | 'kinds' | undefined;
  /** The names of the Pods whose endpoints change. They are listed first, so that they never fold away. */
  readonly changedPods?: readonly string[];
  /** The only subject shows its values in full. */
  readonly isOpen?: boolean;
  readonly client?: Partial<Component>;
  readonly controllers?: Partial<Component>;
  readonly scheduler?: Partial<Component>;
  /** A form or a time strip that draws the step instead. */
  readonly picture?: Direction | undefined;
  readonly passage?: Passage;
  readonly logs?: RaftLogs;
  readonly openPod?: { readonly key: string; readonly inside: PodInside } | undefined;
  readonly rules?: NodeView['rules'];
  readonly followed?: Followed | undefined;
}

export interface Shot extends Staging, Caption {
  readonly chapter: ChapterName;
}

export interface Motion {
  /** When its last event happened. */
  readonly atUs: number;
  /** The writes that the story reaches with it. */
  readonly writes: readonly Write[];
  /** Those of them that only the next step shows, so that a Pod is seen terminating before it is gone. */
  readonly deferred?: readonly Write[];
  /** The key of the Pod whose scheduling it shows. */
  readonly scheduled?: string | undefined;
  /** A kubelet's Reason that it is about. */
  readonly reason?: Reason;
  /** Replay draws it on the nodes instead of the pose. */
  readonly nodeWork?: NodeWork;
  /** It has no further details. */
  readonly isFinal?: boolean;
  /** Gets the cluster after the motion. */
  readonly show: (cluster: Snapshot, t: Translate) => Shot;
}
