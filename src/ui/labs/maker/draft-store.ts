/** What the teacher has typed and chosen. It survives closing the maker and reloading the page. */
import { create } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';
import type { DraftTexts } from './write-lab.ts';

export interface DraftChoices {
  readonly texts: DraftTexts;
  /** The instant of the first action of the repair. */
  readonly repairUs: number | null;
  /** Deviations from the defaults: actions by their instant, and checks by their key. */
  readonly included: Readonly<Record<string, boolean>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly commands: readonly { readonly line: string; readonly prints: string }[];
}

export const EMPTY_DRAFT: DraftChoices = {
  texts: { title: '', task: '', 'hint-1': '', 'hint-2': '', explanation: '' },
  repairUs: null,
  included: {},
  labels: {},
  commands: [],
};

export const useDraft = create<DraftChoices>()(
  persist(() => EMPTY_DRAFT, {
    name: 'kube-orrery.lab-draft',
    storage: createJSONStorage(() => localStorage),
  }),
);

export const include = (key: string | number, isIncluded: boolean): void =>
  void useDraft.setState(({ included }) => ({ included: { ...included, [key]: isIncluded } }));
