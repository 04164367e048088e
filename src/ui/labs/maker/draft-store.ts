/** What the teacher has typed and chosen. It survives closing the maker and reloading the page. */
import { savedValue } from '../state/saved-value.ts';
import type { DraftTexts } from './write-lab.ts';

export interface CommandCheck {
  readonly line: string;
  readonly prints: string;
}

export const NO_COMMAND: CommandCheck = { line: '', prints: '' };

export interface DraftChoices {
  /** Identifies the session that the draft was written for. Earlier releases did not store it. */
  readonly origin?: string;
  readonly texts: DraftTexts;
  /** The instant of the first action of the repair. */
  readonly repairUs: number | null;
  /** Deviations from the defaults: actions by their instant, and checks by their key. */
  readonly included: Readonly<Record<string, boolean>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly commands: readonly CommandCheck[];
  /** The check that is being typed. */
  readonly typed?: CommandCheck;
}

export const EMPTY_DRAFT: DraftChoices = {
  texts: { title: '', task: '', 'hint-1': '', 'hint-2': '', explanation: '' },
  repairUs: null,
  included: {},
  labels: {},
  commands: [],
};

export const DRAFT_KEY = 'lab-draft';

const draftOf = (stored: unknown): DraftChoices => ({ ...EMPTY_DRAFT, ...(Object(stored) as object) });

export const savedDraft = savedValue({
  key: DRAFT_KEY,
  read: draftOf,
  // Earlier releases used zustand's `persist`, which wraps the draft in `state`.
  migrate: (legacy, current) => current ?? draftOf((Object(legacy) as { state?: unknown }).state),
});

export const useDraft = savedDraft.use;

export const changeDraft = (change: (draft: DraftChoices) => Partial<DraftChoices>): void =>
  savedDraft.change((draft) => ({ ...draft, ...change(draft) }));

export const hasOwnText = ({ texts, labels, commands }: DraftChoices): boolean =>
  [...Object.values(texts), ...Object.values(labels)].some((text) => text.trim() !== '') ||
  commands.length > 0;

export const startNewDraft = (origin: string): void => savedDraft.change(() => ({ ...EMPTY_DRAFT, origin }));

export const include = (key: string | number, isIncluded: boolean): void =>
  changeDraft(({ included }) => ({ included: { ...included, [key]: isIncluded } }));
