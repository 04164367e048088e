import type { ReactNode } from 'react';
import type { MockExam } from '../../../labs/exams.ts';
import type { LabProgress } from '../progress/progress.ts';

/** What the details panel shows. `place` is where it was chosen, because a lab can be listed in several places. */
export type Selection = { readonly place: string } & (
  | { readonly kind: 'lab'; readonly id: string }
  | { readonly kind: 'exam'; readonly mockExam: MockExam }
);

/** The props of every part of the index in which something can be selected. */
export interface ChoiceProps {
  readonly progress: LabProgress;
  readonly selection: Selection;
  readonly onSelect: (selection: Selection) => void;
  /** In a narrow window, the details are shown below the selected item. */
  readonly inlineDetails: ReactNode;
}

export const isLabSelected = (selection: Selection, id: string, place: string): boolean =>
  selection.kind === 'lab' && selection.id === id && selection.place === place;
