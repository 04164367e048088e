import type { Action } from '../../../protocol/action.ts';
import type { Fault, FaultKind } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import type { Selection } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** One line of the menu: what happens when it is chosen. */
export interface FaultOption {
  readonly id: string;
  readonly kind: FaultKind | 'heal' | 'kubectl' | 'open';
  readonly label: TranslatableText;
  /** What it means, in half a sentence. */
  readonly hint: TranslatableText;
  /** Null for a line that leads on to another menu. */
  readonly action: Action | null;
  readonly opens?: Selection;
}

/** Options under a heading: a part, a link, a message. */
export interface FaultGroup {
  readonly id: string;
  readonly title: TranslatableText;
  readonly options: readonly FaultOption[];
}

/** The world as the menu needs it, at the playhead. */
export interface FaultContext {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  readonly nameOf: (part: PartId) => string;
  /** At Story a card stands for all parts of its kind, and for all that runs on a node. */
  readonly isStory?: boolean;
  /** A card's menu also lists the other replicas of its component, which may have no card of their own. */
  readonly listsReplicas?: boolean;
}

/** A line that begins a fault. `words` ends the codes of its texts where they are other than those of its kind. */
export function faultOption(
  fault: Fault,
  params: TranslatableText['params'],
  id: string = fault.kind,
  words: string = fault.kind,
): FaultOption {
  return {
    id,
    kind: fault.kind,
    label: { code: `fault.do.${words}`, params },
    hint: { code: `fault.hint.${words}`, params },
    action: { kind: 'fault', fault },
  };
}
