/** What the whole cluster's pose is read from. */

import type { PartId } from '../../../../protocol/ids.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Direction } from '../../../narration/direction.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import type { PodsByNode } from '../../../cluster-model/pods/pod-groups.ts';
import type { StepCards } from '../../../cluster-model/steps/story-frame.ts';
import type { Unfolded } from '../../../cluster-model/steps/subjects.ts';
import type { Topology } from '../../../cluster-model/components/topology.ts';
import type { Emphasis } from '../../../shapes/poses/cluster-pose.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import type { Snapshot } from '../../../cluster-model/objects/snapshot.ts';

/** The choices of the user and the page. */
export interface Viewing {
  readonly isLive: boolean;
  /** Where Submit is, if the user can act on the picture. */
  readonly controls: 'slots' | 'bar' | 'none';
  /** The object whose menu is open. */
  readonly menu: string;
  /** The form that the user or an inside view has opened. */
  readonly form: Direction | null;
  /** Components show their replicas, and nodes their programs. */
  readonly isOpen: boolean;
  readonly showsContainers: boolean;
  /** `always` has no button that folds them. */
  readonly systemPods: 'folded' | 'shown' | 'always';
  readonly podFilter: string;
  /** The keys of the selected Pods. */
  readonly selected: readonly string[];
  /** Folded system Pods appear while they are pointed at elsewhere. */
  readonly revealed: readonly string[];
  readonly selectedHop: number;
  /** The lists whose "+N" has been clicked. */
  readonly expanded: readonly string[];
  /** The users' card leads to the controls that send requests. */
  readonly canSend: boolean;
  /** The diagnosis of the users' failing requests. */
  readonly problem: string;
}

export const DEFAULT_VIEWING: Viewing = {
  isLive: true,
  controls: 'none',
  menu: '',
  form: null,
  isOpen: false,
  showsContainers: false,
  systemPods: 'folded',
  podFilter: '',
  selected: [],
  revealed: [],
  selectedHop: 0,
  expanded: [],
  canSend: false,
  problem: '',
};

export interface Moment {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly t: Translate;
  readonly topology: Topology;
  readonly viewing: Viewing;
  /** The captioned step, if there is one. */
  readonly focus: StepCards | undefined;
  readonly unfolded: Unfolded;
  /** The parts and objects that the step names. */
  readonly subjects: ReadonlySet<string>;
  /** The objects that the latest command wrote. */
  readonly latest: readonly string[];
  /** The same until the user's next action of any kind, which would seem to have written them. */
  readonly featured: readonly string[];
  readonly cluster: Snapshot;
  readonly pods: PodsByNode;
  /** Pods whose record is still on its way to the kubelet. */
  readonly awaited: ReadonlySet<string>;
}

export function emphasisOf({ focus }: Moment, card: string): Emphasis {
  if (!focus?.cards.size) return 'normal';
  return focus.cards.has(card) ? 'subject' : focus.passed?.includes(card) ? 'normal' : 'muted';
}

export function faultNoteOf({ trace, us, t }: Moment, part: PartId): Note | undefined {
  const fault = partFaultOn(trace, us, part);
  return fault === null ? undefined : { text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' };
}

export const labelOf = (...phrases: readonly (string | undefined)[]): string =>
  phrases.filter(Boolean).join(', ');
