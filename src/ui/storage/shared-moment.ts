import type { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import type { Locale } from '../kit/i18n.ts';
import type { Depth } from '../narration/depth.ts';
import type { SavedSession } from './journal.ts';
import type { RunProvenance } from './provenance.ts';

/** The view settings that a link carries. */
export interface SharedView {
  /** Only in links of earlier releases. */
  readonly depth?: Depth | undefined;
  readonly locale: Locale;
  readonly lesson: string | null;
  readonly inside: string | null;
  /** Absent in links to a lesson, and in those of earlier releases to a story in slow motion. */
  readonly mode?: 'learn' | 'playground' | undefined;
  readonly view?: 'cluster' | 'objects' | 'architecture';
  readonly layer?: (typeof ARCHITECTURE_LAYERS)[number] | undefined;
}

export interface Expansion {
  /** Where the expanded step holds. */
  readonly returnUs: number;
  /** Set if the user has opened this Pod's scheduling instead of the step's own details. */
  readonly pod?: string | undefined;
}

/** An open replay. Its step and progress follow from the moment's instant. */
export interface SharedReplay {
  /** When the command or fault began. Event IDs are not stored, because they change between releases. */
  readonly atUs: number;
  /** Which of the commands and faults at that instant, from 0. */
  readonly index: number;
  /** Earlier releases could expand a step. Outermost first. */
  readonly expansions: readonly Expansion[];
}

/** A moment opened from a link: a whole session and its view settings. */
export interface SharedMoment {
  readonly saved: SavedSession;
  readonly view: Partial<SharedView>;
  readonly replay?: SharedReplay;
  /** Set if the Code tab was open: its file, or empty for the default. */
  readonly code?: string;
  /** The sender's name, if they gave one. */
  readonly by?: string;
  /** The sender's release and run fingerprint. */
  readonly made?: RunProvenance;
}
