/** The pose of the whole cluster at one instant, as Live, slow motion and lessons show it. */

import type { Cited } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { BalancerTarget } from '../../cluster-model/traffic/cloud-balancer.ts';
import type { LogCell } from '../../cluster-model/components/log-view.ts';
import type { Target } from '../../diagram/frame.ts';
import type { FormView } from '../sketch.ts';
import type { AppView, Gate, Note, PodView, RecordView, Barrier, Mark } from './pose.ts';
import type { IconName } from '../icons.ts';
import type { TimeStrip } from '../../cluster-model/history/strip.ts';

/** A `subject` is what the step is about. Beside one, the other things are `muted`. */
/** What a question supposes. Without words, it only asks about the subject. */
export interface Premise {
  readonly about: string;
  readonly words: string;
  readonly value: string;
}

export type Emphasis = 'subject' | 'normal' | 'muted';

/** A replica, an etcd member or a program on a node. */
export interface PartView {
  readonly part: PartId;
  readonly name: string;
  readonly label: string;
  readonly icon?: IconName | undefined;
  readonly note?: Note | undefined;
  readonly isSubject: boolean;
  readonly log?: readonly LogCell[] | undefined;
}

/** A client or a component of the control plane. */
export interface CardView {
  readonly target: Target;
  readonly name: string;
  readonly icon: IconName;
  readonly emphasis: Emphasis;
  readonly note: Note | undefined;
  /** Empty while they are folded. */
  readonly replicas: readonly PartView[];
  /** Its instances, whether or not they are folded. */
  readonly instances: readonly Cited[];
}

export interface ClientView extends CardView {
  readonly origin: 'built-in' | 'external' | 'own';
  readonly command?: string | undefined;
}

export interface EtcdView extends CardView {
  readonly records: readonly RecordView[];
  /** A lesson step is about the records. Otherwise they are context. */
  readonly hasSubjects: boolean;
  readonly apps: readonly AppView[];
  readonly appsLabel: string;
  /** The apps stand side by side, if there is room. */
  readonly isShelved: boolean;
  /** Lists the apps that have no room. */
  readonly toggle: Toggle;
  readonly emptyText: string;
}

export interface ApiserverView extends CardView {
  readonly gates: readonly Gate[];
  readonly activity: string;
}

export interface ControllersView extends CardView {
  readonly loops: readonly boolean[];
  readonly activity: string;
}

export interface SchedulerView extends CardView {
  readonly queue: readonly NamedPod[];
  readonly emptyText: string;
}

export interface Toggle {
  readonly label: string;
  readonly isOn: boolean;
}

export interface SandboxView {
  readonly isReady: boolean;
  readonly note: string;
  readonly containers: readonly {
    readonly name: string;
    readonly note: string;
    readonly isRunning: boolean;
    readonly pulled: number | null;
  }[];
}

/** A Pod that is drawn without its owner, so it has its app's name. */
export interface NamedPod extends PodView {
  /** What tells it from the other replicas. */
  readonly suffix: string;
  /** The ways to write what it is doing, fullest first. */
  readonly words: readonly string[];
  readonly label: string;
  readonly keys: readonly string[];
  readonly isMuted: boolean;
  readonly milliCpu?: number;
  /** Its image is not simulated. */
  readonly isStandIn?: boolean;
  /** It would exist after the gesture that the user points at. */
  readonly isPreview?: boolean;
  /** That gesture would remove it. */
  readonly isLeaving?: boolean;
  readonly sandbox?: SandboxView | undefined;
}

export interface VolumeView {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly colour: string;
  /** Undefined for the outline that a volume leaves when it moves. */
  readonly target: Target | undefined;
  readonly isSubject: boolean;
  readonly pods: readonly string[];
}

/** Something that a step says about each node. */
export interface Fact extends Note {
  readonly subject: string;
  /** Its score, as a share of the highest. */
  readonly share?: number;
}

/** A node as a place for new Pods. Amounts are in milli-CPU. */
export interface Capacity {
  readonly allocatable: number;
  readonly largest: number;
  /** Requested by Pods that are not drawn. */
  readonly hidden: number;
  /** Some Pod in the cluster requests enough for a track to be worth its room. */
  readonly isSized: boolean;
  readonly free: string;
  readonly noRequest: string;
  readonly smallRequest: string;
  readonly taint: string;
  readonly zone: string | undefined;
  /** Those of the node's notes that are not marks. */
  readonly notes: readonly Note[];
  readonly marks: readonly Mark[];
  readonly barrier: Barrier | undefined;
  readonly barrierOpacity?: number | undefined;
  /** What a gesture would do here. Null if there is no room for a remark. */
  readonly remark?: Note | null | undefined;
}

export interface MachineView extends Cited {
  readonly capacity?: Capacity | undefined;
  readonly name: string;
  readonly target: Target;
  readonly emphasis: Emphasis;
  readonly notes: readonly Note[];
  readonly facts: readonly Fact[];
  readonly cpu:
    | {
        readonly text: string;
        readonly shares: readonly (readonly [colour: string, share: number])[];
      }
    | undefined;
  readonly system: (Toggle & { readonly count: number }) | undefined;
  readonly pods: readonly NamedPod[];
  /** Every node has few Pods, so the subjects can be enlarged on all of them alike. */
  readonly isSparse: boolean;
  readonly volumes: readonly VolumeView[];
  /** The kubelet comes first. If it is alone and no subject, it is a port on the node's edge. */
  readonly programs: readonly PartView[];
  readonly emptyText: string;
}

export interface ServiceCard extends Cited {
  readonly target: Target;
  readonly name: string;
  readonly colour: string;
  readonly note: Note;
  readonly endpoints: readonly { readonly node: string; readonly isReady: boolean }[];
  readonly isSubject: boolean;
}

export interface UsersView extends CardView {
  /** Whether each of the latest requests succeeded. */
  readonly responses: readonly boolean[];
  /** A packet's retransmissions, as shares of the time since it was first sent. */
  readonly dropped:
    | { readonly text: string; readonly time: string; readonly shares: readonly number[] }
    | undefined;
}

export interface BalancerView extends CardView {
  readonly targets: readonly (BalancerTarget & { readonly text: string })[];
}

export interface TrafficView {
  readonly users: UsersView | undefined;
  readonly balancer: BalancerView | undefined;
  /** The most relevant one first. */
  readonly services: readonly ServiceCard[];
  readonly toggle: Toggle;
  /** Why the users' requests fail. */
  readonly problem: string;
}

export interface ClusterPose {
  /** A lesson's subjects take room from their neighbours. Otherwise the cards keep their places. */
  readonly isDirected: boolean;
  /** The step asks to click a card, and puts a badge on each card's corner. */
  readonly hasBadges: boolean;
  readonly premises: readonly Premise[];
  /** The layout keeps `SLOTS` free for the page's controls. */
  readonly hasSlots: boolean;
  readonly planeTitle: string;
  readonly clients: readonly ClientView[];
  readonly etcd: EtcdView;
  readonly apiserver: ApiserverView;
  readonly controllers: ControllersView;
  readonly scheduler: SchedulerView;
  readonly nodes: readonly MachineView[];
  /** The counts above a large cluster's nodes. */
  readonly summary: readonly string[];
  readonly traffic: TrafficView | undefined;
  /** Pairs of subjects. */
  readonly arrows: readonly (Cited & { readonly from: string; readonly to: string })[];
  /** In place of the cards. */
  readonly form: FormView | undefined;
  /** Why the form that was asked for is not drawn. */
  readonly notice: string | undefined;
  /** Below the cards. */
  readonly strip: TimeStrip | undefined;
}

export const SLOTS = {
  submit: 'slot:submit',
  addNode: 'slot:add-node',
  hint: 'slot:hint',
} as const;
