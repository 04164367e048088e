/** What one picture of a fault's story shows. */
import type { FaultEnds } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { Outage } from './health.ts';
import type { Focus } from './incident.ts';
import type { PlaneView } from './plane-view.ts';
import type { Named } from './texts.ts';

/** The wire of the Pod network, which does not pass kube-apiserver. */
export const NETWORK = 'network';

/** A message between a card and kube-apiserver, or on the Pod network. */
export interface Trail {
  readonly card: string;
  readonly verb: string;
  /** The replica or daemon within the card. By default, the leader or the kubelet. */
  readonly part?: PartId;
  /** It runs toward kube-apiserver. */
  readonly isInbound?: boolean;
  readonly fails?: boolean;
  readonly isSlow?: boolean;
}

/** The object in etcd that the step is about. */
export interface Stored {
  readonly kind: string;
  readonly name: string;
  readonly note: Note;
}

export interface Milestone {
  readonly afterInUs: number;
  readonly text: string;
  /** Names the wait that ends here. */
  readonly wait?: string | undefined;
}

export interface Timeline {
  /** Those that the story has reached. */
  readonly milestones: readonly Milestone[];
  readonly totalInUs: number;
}

/** An amount under the fault, beside the usual one. */
export interface Meter {
  readonly title: string;
  readonly usual: readonly [amount: number, text: string];
  readonly now: readonly [amount: number, text: string];
  readonly max?: number;
  /** `usual` is a limit instead. */
  readonly isLimit?: boolean;
  /** The names of the equal parts that `now` consists of. */
  readonly parts?: readonly string[];
}

export interface View {
  /** By part, or by the key of a node or a Pod. They replace the states that these have. */
  readonly marks?: ReadonlyMap<string, Note>;
  readonly link?: FaultEnds | undefined;
  readonly linkNote?: Note | undefined;
  readonly trails?: readonly Trail[];
  /** With it, the control plane has the picture to itself. */
  readonly plane?: PlaneView;
  /** The limit that a controller has waited for. */
  readonly countdown?: { readonly seconds: number; readonly label: string } | undefined;
  /** How many Pods the kubelet has refused to admit. */
  readonly rejected?: number;
  /** A node that must be drawn, even on a phone. */
  readonly sender?: string;
  readonly stored?: Stored | undefined;
  /** With these, every node says what it still does. */
  readonly outages?: readonly Outage[];
  /** With a verdict, so does every component. */
  readonly verdict?: Note;
  readonly timeline?: Timeline | undefined;
  readonly meters?: readonly Meter[];
}

export interface Scene extends View, Focus {
  readonly us: number;
  readonly t: Translate;
}

/** One click. It shows the cluster or a form. */
export interface Shot {
  readonly atUs: number;
  readonly chapter: Named<'chapter'>;
  readonly what: Text;
  readonly why: Text;
  readonly picture: View | Direction;
  /** What stays in the later pictures. */
  readonly keeps?: View;
  /** Its entry on the timeline. */
  readonly milestone?: string;
  readonly wait?: string | undefined;
  /** The picture is taken this much later, so that it has the writes that follow at once. */
  readonly settleInUs?: number | undefined;
}

export const shotAbout = (shots: readonly Shot[], name: Named<'what'>): Shot | undefined =>
  shots.find(({ what }) => what.code === `replay.fault.${name}.what`);
