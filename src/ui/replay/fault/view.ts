/** What one picture of a fault's story shows. */
import type { Text } from '../../../protocol/text.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { Outage } from './health.ts';
import type { Focus } from './incident.ts';
import type { Named } from './texts.ts';

/** The wire of the Pod network, which does not pass kube-apiserver. */
export const NETWORK = 'network';

/** A message between a card and kube-apiserver, or on the Pod network. */
export interface Trail {
  readonly card: string;
  readonly verb: string;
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
}

export interface View {
  /** By part, or by the key of a node or a Pod. They replace the states that these have. */
  readonly marks?: ReadonlyMap<string, Note>;
  readonly linkNote?: Note | undefined;
  readonly trails?: readonly Trail[];
  /** A node that must be drawn, even on a phone. */
  readonly sender?: string;
  readonly stored?: Stored | undefined;
  /** With these, every node says what it still does. */
  readonly outages?: readonly Outage[];
  /** With a verdict, so does every component. */
  readonly verdict?: Note;
  readonly milestones?: readonly Milestone[];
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
  /** Its entry on the closing picture's timeline. */
  readonly milestone?: string;
}
